/** The page of a topic or a comparison. */

import {entitle} from '../../core/base.js';
import {byId, enable, mountPage} from '../../pages/page.js';
import {mountRuns} from './runs.js';

mountPage(ctx => {
  const {i18n} = ctx;
  document.body.dataset.prefersRow = 'yes'; // see figure/row/live.js
  mountRuns(ctx);
  byId('print').addEventListener('click', () => print());
  enable(byId('print'));
  return () => entitle(`${byId('title').textContent} · ${i18n.t('topics.summary')} · Quorumscope`);
});
