/** What all actions share: may this person act, and how a command leaves for the shown moment. */

import {bringFocusAlong} from '../../core/focus.js';

/** @typedef {import('../../types.js').Ctx} Ctx */

/** True, or why this person cannot change the cluster now. @param {Ctx} ctx @returns {true|string} */
export function mayAct(ctx) {
  if (ctx.connection.state !== 'open') return 'actions.why.offline';
  return ctx.playhead.mayDrive ? true : 'actions.why.viewer';
}

/** The first reason that is not true. @param {...(true|string)} reasons @returns {true|string} */
export function firstRefusal(...reasons) {
  return reasons.find(r => r !== true) ?? true;
}

/** Where an intervention applies: nowhere in particular when live, else the moment gone to. @param {Ctx} ctx */
export function moment(ctx) {
  const {live, branch, seq, time} = ctx.playhead.meant;
  return live ? undefined : {branch, seq: Math.max(seq, ctx.store.oldest), time: Math.floor(time)};
}

/** Gives a command. What comes of a fault or a request is told as a story. @param {Ctx} ctx @param {string} text */
export function command(ctx, text) {
  const answer = skipsToAnswer(ctx, text);
  return EXPERIMENTS.test(text) && !answer ? experiment(ctx, [text]) : send(ctx, text, answer ? {answer} : {});
}

const EXPERIMENTS = /^(?:(?:crash|restart|pause|resume) \S+$|(?:partition|heal|cut|request)\b)/;

/** Gives commands that have one story together. @param {Ctx} ctx @param {string[]} texts at least one */
export async function experiment(ctx, texts) {
  const first = nextEvent(ctx);
  const teller = tellsStories(ctx) ? tellerOf(ctx).catch(() => null) : null; // offline, the commands count without a story
  const give = (/** @type {string} */ text) => send(ctx, text, teller ? {hold: true} : {});
  let done = await give(texts[0]);
  try {
    for (const text of texts.slice(1)) done = await give(text);
  } finally {
    teller?.then(it => it?.tellOf([first, done.seq], done.branch).then(focusStory));
  }
  return done;
}

/** A short window, as at 400 %, scrolls to a story and away from the button that began it. */
const focusStory = () => bringFocusAlong(document.querySelector('.stage-box.focus > .caption'));

/** @type {WeakMap<Ctx['store'], Promise<import('../../figure/story/teller.js').Teller>>} */
const tellers = new WeakMap();

/** The page's teller, which is fetched when it is first needed. @param {Ctx} ctx */
export function tellerOf(ctx) {
  const known = tellers.get(ctx.store);
  if (known) return known;
  const teller = import('../../figure/story/start.js').then(m => m.startStories(ctx));
  tellers.set(ctx.store, teller);
  teller.catch(() => tellers.delete(ctx.store));
  return teller;
}

/** The event with which a command that is given now begins, at the earliest. @param {Ctx} ctx */
const nextEvent = ctx => (moment(ctx)?.seq ?? ctx.store.head) + 1;

/** Whether this page's commands have a conclusion: not in a lesson's whole room, where finding it is the learner's task. @param {Ctx} ctx */
export const hasExperiments = ({story, showing}) =>
  Boolean(story && (story.hasMoves || !(story.waits || showing.ofLesson)));

/** Virtual per wall: a room that is made to run faster is not there to be read. */
const QUICKEST_TOLD = 0.1;

/** Whether they are told as stories now: not at a speed that somebody has chosen. @param {Ctx} ctx */
export function tellsStories(ctx) {
  const {playhead, store, story} = ctx;
  const {speed} = store.transport;
  const isUsual = speed === store.room?.config?.speed && speed <= QUICKEST_TOLD;
  return hasExperiments(ctx) && isUsual && (playhead.wantsPace || Boolean(story?.led));
}

/** Sends a command; one given in the past starts a branch there. A picture that lags behind the room cuts to it.
 * @param {Ctx} ctx @param {string} text @param {{answer?: boolean, hold?: boolean}} more */
async function send(ctx, text, more) {
  const {playhead} = ctx;
  const at = moment(ctx);
  playhead.tell(text);
  try {
    const done = await ctx.connection.command(text, at, more);
    playhead.cutTo(done.seq);
    const hasStory = more.hold && !ctx.story?.events && (playhead.playing || ctx.story?.hasMoves);
    ctx.commentary?.tellCommand(done.seq, Boolean(hasStory));
    if (at && hasExperiments(ctx)) tellOfBranch(ctx, at.branch).catch(() => {}); // the command counts without it
    const client = text.split(' ')[1];
    if (done.answered === 0) ctx.actions.notice(ctx.i18n.t('actions.no-answer', {client}));
    else if (!(more.hold && playhead.playing) && ctx.store.event(done.seq)?.why.some(([rule]) => rule === 'queued'))
      ctx.actions.notice(ctx.i18n.t('actions.queued', {client}));
    return done;
  } finally {
    playhead.tell('');
  }
}

/** Says how to get back to the future that a command in the past has left. @param {Ctx} ctx @param {string} old its branch */
async function tellOfBranch({i18n, store, actions, layers}, old) {
  await i18n.more('branched');
  const ids = store.branches.map(({id}) => id);
  const key = layers?.isFolded ? 'branched.kept.quiet' : 'branched.kept';
  if (store.branch !== old && ids.includes(old) && actions.enabled('branch.switch') === true)
    actions.notice(i18n.t(key, {old, at: ids.indexOf(store.branch) + 1, of: ids.length}));
}

/** Does what the picture does not show, and says so. @param {Ctx} ctx @param {string} text @param {string} said @param {any} params */
export async function commandUnseen(ctx, text, said, params) {
  const done = await command(ctx, text);
  ctx.actions.notice(ctx.i18n.t(said, params));
  return done;
}

/** A branch of one's own, for who may not drive the room. @param {Ctx} ctx */
export async function branchOff(ctx) {
  const arrived = new Promise(resolve => {
    const leave = ctx.store.subscribe(() => {
      if (!ctx.store.isPrivate) return;
      leave();
      resolve(undefined);
    });
  });
  await ctx.connection.send({type: 'fork', at: moment(ctx)});
  await arrived;
  ctx.actions.notice(ctx.i18n.t('invitation.own'));
}

/** Whether somebody who asks for something is shown the answer, and not the long way to it: where the service's way is long,
 * and the story sets the pace. @param {Ctx} ctx @param {string} text */
const skipsToAnswer = ({lens, showing, playhead}, text) =>
  ASKS.test(text) && Boolean(lens.answersLate) && !showing.pair && playhead.playing && playhead.paced;

/** What a client is told to ask a service. */
export const ASKS = /^(request|tell) /;

/** A new client joins, under this name or, where somebody had it before, the next that is free.
 * @param {Ctx} ctx @param {string} name @param {string} [side] */
export async function newClient(ctx, name, side = '') {
  for (;;) {
    try {
      await command(ctx, `join ${name}${side}`);
      return name;
    } catch (/** @type {any} */ error) {
      if (error?.code !== 'name-used') throw error;
      name = error.params.free;
    }
  }
}

/** One word to the server, whatever is in it; a plain one stays plain. @param {string} word */
export const quoteWord = word => (/^[\w.:+*/@%-]+$/.test(word) ? word : `'${word.replaceAll("'", `'"'"'`)}'`);

/** @param {Ctx} ctx @param {string} id */
export function node(ctx, id) {
  return ctx.playhead.shown.view?.nodes[id];
}

/** @param {Ctx} ctx @param {string|number} id */
export function message(ctx, id) {
  return ctx.playhead.shown.view?.messages[id];
}

/** @param {Ctx} ctx */
export function network(ctx) {
  return ctx.playhead.shown.view?.network ?? {cut: [], groups: [], manual: false, rules: []};
}

/** The end of a command that says which service is meant, where a room has several. @param {Ctx} ctx @param {string} service */
export const onService = (ctx, service) => (ctx.lenses.names.length > 1 ? ` on ${service}` : '');

/** @param {Ctx} ctx @returns {string[]} */
export function members(ctx) {
  const nodes = ctx.playhead.shown.view?.nodes ?? {};
  return Object.keys(nodes).filter(id => !nodes[id].client);
}

/** @param {Ctx} ctx @returns {string[]} */
export function clients(ctx) {
  const nodes = ctx.playhead.shown.view?.nodes ?? {};
  return Object.keys(nodes).filter(id => nodes[id].client);
}
