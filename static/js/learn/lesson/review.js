/** A lesson's page in a review: the sentence before a prediction, and then that one step. *Back* shows more of what led
 * to it. Nothing is recorded but the guess, so the lesson's own answers and place stay as they are. */

import {html} from '../../../vendor/lit-html/lit-html.js';
import {noteLessonGuess} from '../progress/guesses.js';
import {latestPath} from '../progress/paths.js';
import {linkAfterQuestion} from '../review/sequence.js';
import {Card} from './card.js';
import {Navigation} from './navigation.js';

/** @import {LessonCtx} from '../../types.js' */
/** @import {Lesson} from './source.js' */
/** @import {Place} from '../review/sequence.js' */

class ReviewNavigation extends Navigation {
  guess = '';

  get answer() {
    return this.isLast ? this.guess : '';
  }
  get isAsked() {
    return this.isLast && !this.guess;
  }
  get sequels() {
    return this.isLast ? super.sequels.filter(it => it === 'mistake' || it === 'explanation') : [];
  }

  begin() {
    if (this.route.length > 1) this.go(this.route[this.route.length - 2], 'end');
    else this.go(this.last, 'start');
  }

  /** @param {string} choice */
  choose(choice) {
    if (!this.step.predict?.choices.some(({id}) => id === choice)) return undefined;
    noteLessonGuess(this.lesson.name, this.step, choice);
    this.guess = choice;
    return this.play();
  }

  /** Not knowing the answer counts as a wrong guess. */
  peek() {
    noteLessonGuess(this.lesson.name, this.step, '');
    return super.peek();
  }

  note() {}
}

class ReviewCard extends Card {
  /** @param {HTMLElement} root @param {LessonCtx} ctx @param {Navigation} navigation @param {Place} place
   * @param {{href: string, key: string}} onward */
  constructor(root, ctx, navigation, place, onward) {
    super(root, ctx, navigation);
    this.place = place;
    this.onward = onward;
  }

  get isFixed() {
    return true;
  }
  get position() {
    return this.t('review.place', this.place);
  }
  get count() {
    return `${this.place.number} / ${this.place.of}`;
  }

  sentence() {
    if (this.navigation.isLast) return super.sentence();
    return html`<p class="l-kind">${this.t('review.before', this.place)}</p>${super.sentence()}`;
  }

  verdict() {
    return this.navigation.isLast ? super.verdict() : html``;
  }

  /** The header's line shows how far the review has come, and not the lesson. */
  drawSteps() {
    document.getElementById('topbar')?.style.setProperty('--progress', `${(100 * this.place.number) / this.place.of}%`);
  }

  dots() {
    return [];
  }

  nextLink() {
    const {href, key} = this.onward;
    return html`<a class="button l-button l-next primary" id="next" href=${href}>${this.t(key)} <span aria-hidden="true">→</span></a>`;
  }
}

/** The steps after the prediction, and those before it that the learner's path has left out.
 * @param {Lesson} lesson @param {number} at the prediction's index */
function stepsLeftOut({steps}, at) {
  /** @type {string[]} */ const without = JSON.parse(document.body.dataset.paths ?? '{}')[latestPath()]?.without ?? [];
  const isOnPath = !without.includes(steps[at].id);
  return steps.filter(({id}, i) => i > at || (isOnPath && without.includes(id))).map(({id}) => id);
}

/** Builds the page's parts for the prediction that the address names, or returns null if it names none.
 * @param {LessonCtx} ctx @param {Lesson} lesson @param {Place} place @param {HTMLElement} root @param {() => void} onChange */
export async function prepareReview(ctx, lesson, place, root, onChange) {
  const id = location.hash.slice(1);
  const at = lesson.steps.findIndex(step => step.id === id && step.predict);
  if (at < 0) return null;
  const [onward] = await Promise.all([
    linkAfterQuestion({kind: 'lesson', name: lesson.name, id}, place),
    ctx.i18n.more('review'),
  ]);
  const navigation = new ReviewNavigation(ctx, lesson, onChange, stepsLeftOut(lesson, at));
  return {navigation, card: new ReviewCard(root, ctx, navigation, place, onward)};
}
