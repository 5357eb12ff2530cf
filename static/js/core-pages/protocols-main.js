/** The page of the protocols: a living picture and the famous moments of each, and ways to a cluster of one's own. */

import {Page} from '../core/page.js';
import {fetchJson} from '../core/api.js';
import {ClusterForm, StoryForm} from './home/forms.js';
import {Gallery} from './home/gallery.js';
import {byId, keepLabels, mountOpeners, mountSwitches, wordsOf} from '../pages/page.js';
import {mountShares} from '../pages/share/buttons.js';

async function start() {
  const page = new Page('');
  const i18n = wordsOf(page);
  await i18n.ready();
  const gallery = new Gallery(i18n);
  page.attach({i18n, playhead: gallery});
  const cluster = new ClusterForm(byId('make'), i18n);
  const story = new StoryForm(byId('own'), i18n);
  mountOpeners(i18n);
  mountShares(i18n);
  mountSwitches({page});
  keepLabels(i18n, 'protocols.title');
  i18n.subscribe(() => {
    gallery.speak();
    gallery.changed({all: true, lang: true});
  });
  fetchJson('/api/protocols')
    .then(protocols => cluster.offer(protocols))
    .catch(() => {}); // the form then has no more than it shows
  gallery.speak();
  cluster.draw();
  story.draw();
}

start();
