/** Where a visitor stands in the game's graph. All of it follows from the path: the ids of the turns that they chose. */

/** @import {Design, Game, Recording} from './types.js' */
/** A recording, with the rules under which it ran. @typedef {Recording & {design: Design}} Showing */

export const NONE = 'none';
/** The question at which the cards turn over. */
export const NAMES = 'names';

/** @param {Game} game @param {string[]} path */
export const turnAt = (game, path) => game.turns[path.at(-1) ?? 'start'];

/** @param {Game} game @param {string[]} path */
const decisionAt = (game, path) => game.questions[turnAt(game, path).question];

/** @param {Game} game @param {string[]} path */
export function questionAt(game, path) {
  const decision = decisionAt(game, path);
  const isTried = decision.offers.some(it => path.includes(it.turn));
  return isTried && decision.conclusion ? decision.conclusion : decision;
}

/** @param {Game} game @param {string[]} path */
export function offersAt(game, path, question = questionAt(game, path)) {
  const dealt = question.offers.filter(it => !it.follows || path.includes(it.follows));
  return dealt.filter(it => !dealt.some(other => other.follows === it.turn));
}

/** As much of a link's path as can be played. @param {Game} game @param {string[]} path */
export function playablePath(game, path) {
  const wrong = path.findIndex((id, i) => {
    const before = path.slice(0, i);
    return !offersAt(game, before, decisionAt(game, before)).some(it => it.turn === id);
  });
  return wrong < 0 ? path : path.slice(0, wrong);
}

/** The attack that the last choice answered. @param {Game} game @param {string[]} path */
export const attackBefore = (game, path) => turnAt(game, path.slice(0, -1)).recordings.at(-1)?.attack;

/** What the last choice plays. @param {Game} game @param {string[]} path @returns {Showing[]} */
export function showingsAt(game, path) {
  const {recordings, design} = turnAt(game, path);
  return recordings.filter(it => !it.isRepeat || it.attack === attackBefore(game, path)).map(it => ({...it, design}));
}

/** The attacks that failed when they were last played. @param {Game} game @param {string[]} path @param {number} unseen of the last turn's showings */
export function beatenAt(game, path, unseen) {
  const all = path.flatMap((_, i) => showingsAt(game, path.slice(0, i + 1)));
  const latest = new Map(all.slice(0, all.length - unseen).map(it => [it.attack, it]));
  return [...latest.values()].filter(it => it.outcome === 'held');
}

/** Whether the last choice leads back to its own question. @param {Game} game @param {string[]} path */
export const isWrongTurn = (game, path) =>
  decisionAt(game, path) === decisionAt(game, path.slice(0, -1)) && !decisionAt(game, path).conclusion;

/** The choices up to Paxos, or none. @param {Game} game @param {string[]} path */
export const winningPath = (game, path) => path.slice(0, path.findIndex(id => game.turns[id].question === NAMES) + 1);

/** The choices that lead to Paxos without a wrong turn. @param {Game} game */
export function directPath(game) {
  const won = Object.values(game.turns).find(it => it.question === NAMES);
  return Object.keys(game.options).map(card => `${card}-${won?.design[card]}`);
}

/** @param {Game} game @param {Design} design @param {string} card */
export const isInPlay = (game, design, card) =>
  Object.entries(game.requires[card] ?? {}).every(([other, options]) => options.includes(design[other]));

/** @param {Game} game @param {Design} design @param {string} card */
export const optionsOf = (game, design, card) =>
  isInPlay(game, design, card) ? game.options[card].filter(it => isInPlay(game, design, `${card}.${it}`)) : [NONE];

/** The design that these wishes make: a card in play has an option, and any other none. @param {Game} game @param {Design} wishes */
export function designOf(game, wishes) {
  /** @type {Design} */ const design = {};
  for (const card of Object.keys(game.options)) {
    const options = optionsOf(game, design, card);
    design[card] = options.find(it => it === wishes[card]) ?? options[0];
  }
  return design;
}

/** The cards that have just got a rule which nobody wished for. @param {Design} before @param {Design} wishes @param {Design} design */
export const forcedCards = (before, wishes, design) =>
  Object.keys(design).filter(card => ![NONE, before[card], wishes[card]].includes(design[card]));

/** @param {Design} design */
export const idOf = design => Object.values(design).join('-');

/** @param {Game} game @param {string} id @returns {Design|null} */
export function designNamed(game, id) {
  const design = designOf(
    game,
    Object.fromEntries(Object.keys(game.options).map((card, i) => [card, id.split('-')[i]])),
  );
  return idOf(design) === id ? design : null;
}
