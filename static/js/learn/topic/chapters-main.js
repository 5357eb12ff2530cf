/** The page of the ZooKeeper course. */

import {mountPage, queryAll} from '../../pages/page.js';
import {startFolds} from '../../pages/unfold.js';
import {drawPath} from '../lesson/path-card.js';
import {leavePath} from '../lesson/path.js';
import {mountRuns} from './runs.js';

/** Names an opened chapter in the address, so that Back and a reload return to it. @param {HTMLElement} chapter */
function keepInAddress(chapter) {
  chapter.querySelector('summary')?.addEventListener('click', () => {
    if (!chapter.hasAttribute('open')) history.replaceState(null, '', `#${chapter.querySelector('h3')?.id}`);
  });
}

mountPage(ctx => {
  const draw = () => {
    for (const card of queryAll('[data-stops]')) drawPath(card, ctx.i18n, document);
  };
  mountRuns(ctx);
  startFolds();
  queryAll('.ch-chapter').forEach(keepInAddress);
  addEventListener('pageshow', draw); // back from a lesson
  addEventListener('click', leavePath); // the links of the path name it again
  return draw;
});
