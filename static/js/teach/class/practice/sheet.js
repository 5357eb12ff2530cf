/** A practice question on a page of a class, drawn and marked as at /practice. */

import {html} from '../../../../vendor/lit-html/lit-html.js';
import {foldedChange} from '../../../learn/levels/code.js';
import {grade} from '../../../learn/practice/grade.js';
import {QuestionView} from '../../../learn/practice/question.js';

/** @typedef {import('../../../learn/practice/types.js').Response} Response */

export class SheetView {
  /** @param {import('../../../learn/practice/question.js').Settings} settings */
  constructor(settings) {
    this.view = new QuestionView(document.createElement('div'), settings);
    /** @type {any} */ this.sheet = null;
    /** The id and the question that are shown. */ this.shown = '';
  }

  /** A sheet that comes again, as after a lost connection, leaves what has been selected.
   * @param {any} sheet @param {Response|null} response that the server has @returns {boolean} whether it replaced another question */
  show(sheet, response) {
    if (sheet === this.sheet) return false;
    const {view} = this;
    const shown = JSON.stringify([sheet.id, sheet.question]);
    const isReplaced = Boolean(this.shown) && shown !== this.shown;
    if (shown !== this.shown || view.verdict) view.show(sheet.question, response ?? {});
    Object.assign(this, {sheet, shown});
    // A level's wrong verdicts have no diagnosis and no lesson of their own.
    const key = sheet.key && sheet.diff ? {...sheet.key, mistakes: []} : sheet.key;
    if (key && response) view.reveal(grade(key, response));
    else if (key) view.revealKey(key);
    return isReplaced;
  }

  /** @param {Response} response @param {string} none what stands for a field without a selection */
  inWords(response, none) {
    const {view} = this;
    return (view.question?.fields ?? []).map(field => view.labels(field, response) || none).join(' · ');
  }

  template() {
    const {diff} = this.sheet;
    return html`<div class="k-sheet ${diff ? 'k-level' : ''}">${this.view.root}${diff ? foldedChange(diff, this.view) : ''}</div>`;
  }
}
