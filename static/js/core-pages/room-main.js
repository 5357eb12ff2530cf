/** A room's own page. If the room was opened from a lesson, the lesson's challenge stands above it. */

import {context, started} from '../room/room.js';
import {expectAction} from '../core/server.js';
import {reloadsAfter} from '../core/loading.js';
// Two of the parts that a room fetches later import each of these. From here, they are downloaded only once.
import '../core/cutoff.js';
import '../figure/story/motion.js';
import '../lenses/conclusions/saying.js';
import '../lenses/shared/second-try.js';
import '../lenses/stories/cues.js';

started.then(expectAction, () => {}); // room.js reports a failure

const query = new URLSearchParams(location.search);
if (query.has('lesson')) {
  const {classList} = document.body;
  classList.toggle('awaits-moves', query.get('challenge') === 'moves');
  import('../learn/lesson/room.js')
    .then(({mountAside}) => mountAside(context, query, started))
    .catch(reloadsAfter) // after any other error, the room works without it
    .finally(() => classList.remove('awaits-moves'));
}
