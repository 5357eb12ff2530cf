/** What somebody has written stays in this browser, also after a crash; each tab has a draft of its own. */

import {keepForGood} from '../../core/lasting.js';
import {inTab} from '../../core/keeping.js';
import {newDraftId, progress} from '../progress/store.js';

const MINE = 'quorumscope.draft';
const CHOSEN = 'quorumscope.chosen';

/** @typedef {{name: string, source: string, scenario: string}} Written */
/** @typedef {Written & {id: string, at: number}} Draft */

/** As long as no other tab writes: the list is drawn again and again. @type {Draft[]|null} */
let known = null;
addEventListener('storage', () => {
  known = null;
});

/** The latest first. @returns {Draft[]} */
export function drafts() {
  known ??= progress
    .names('draft')
    .map(id => ({...progress.of('draft', id), id}))
    .sort((a, b) => b.at - a.at);
  return known;
}

/** Whether that was written here, as far as the browser knows. @param {string} source */
export const isMine = source => drafts().some(draft => draft.source === source);

/** This tab's, also after a reload, or what was chosen there and not changed; in a new tab the latest of all.
 * @returns {{name: string, source: string, scenario?: string}|undefined} */
export function latestDraft() {
  const all = drafts();
  return all.find(({id}) => id === inTab.read(MINE)) ?? inTab.readJson(CHOSEN) ?? all[0];
}

/** What is written from now on is another draft. @param {string} [id] or that one again
 * @param {object|null} [chosen] what it begins with: that is no draft until somebody changes it */
export function begin(id = '', chosen = null) {
  inTab.write(MINE, id);
  inTab.write(CHOSEN, chosen);
}

/** Two tabs have one draft if both have chosen it, or one was duplicated. The second to change it then gets a new one.
 * @param {Written} written @param {Omit<Written, 'name'>} before what this tab has changed @returns {boolean} whether the browser keeps it */
export function keepDraft(written, before) {
  let id = inTab.read(MINE);
  const {source, scenario} = progress.has('draft', id) ? progress.of('draft', id) : before;
  if (!id || source !== before.source || scenario !== before.scenario) begin((id = newDraftId()));
  return storeDraft(written, id);
}

/** @param {Written} written @returns {boolean} whether the browser keeps it */
export function storeDraft({name, source, scenario}, id = newDraftId()) {
  const draft = {name, source, scenario, at: Date.now()};
  const isKept = progress.note('draft', id, draft);
  known = [{...draft, id}, ...drafts().filter(other => other.id !== id)];
  if (isKept) keepForGood();
  return isKept;
}
