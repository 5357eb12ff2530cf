/**
 * What the stage shows in each step of the lessons, computed by its own modules: the signs that it draws, the names on messages, and
 * its words. `node stage.js LESSONS.json`: a list of `{recording, steps}`, with the steps as lessons are given to pages.
 */

import {Clock, makeContext} from '../../judge/theatre.js';
import {readFileSync} from 'node:fs';
import {decodeEvent, reduce} from '../../../static/js/core/reduce.js';
import {hasShelves} from '../../../static/js/figure/choice.js';
import {asTaught} from '../../../static/js/figure/taught.js';
import {Moment} from '../../../static/js/lenses/shared/boards/moment.js';
import {layout} from '../../../static/js/figure/stage/layout.js';
import {clientModel, nodeModel} from '../../../static/js/figure/stage/model.js';

const STANDINGS = {leads: 'crown', looks: 'dashed border', observes: 'smaller server'};
/** The signs that the ring with shelves draws. It has words for the others. */
const WITH_SHELVES = ['crown', 'smaller server', 'ring in a server', 'lock sign', 'cut network'];

/** What is seen of one step. */
class Seen {
  signs = new Set();
  words = new Set();
  flying = new Set();
  letters = new Set();

  /** @param {string} name @param {any} isDrawn */
  sign(name, isDrawn) {
    if (isDrawn) this.signs.add(name);
  }
  toJSON() {
    return Object.fromEntries(Object.entries(this).map(([name, found]) => [name, [...found]]));
  }
}

/** @param {Seen} seen @param {any} model @param {any} lens @param {any} here */
function lookAtNode(seen, model, lens, here) {
  if (model.down) return;
  const {state = {}} = here.view.nodes[here.id].services[lens.service] ?? {};
  seen.sign(STANDINGS[model.standing], model.standing in STANDINGS);
  seen.sign('ring in a server', model.timer >= 0);
  seen.sign('colour of an era', lens.era(state));
  for (const {sign} of model.signs) seen.sign(`${sign === 'padlock' ? 'lock' : sign} sign`, true);
  for (const words of [model.roleText, model.eraText, ...model.lines.map(line => line.label)]) seen.words.add(words);
}

/** What the replicas hold is drawn as apples, also in plain steps. @param {Seen} seen @param {any} ctx @param {any} view */
function lookAtApples(seen, {lens, i18n, store}, view) {
  for (const {cells} of lens.board(new Moment(view, lens, view.time, i18n, store), null).rows) {
    for (const kind of cells.holds?.apples ?? []) seen.sign(`${kind === 'hollow' ? 'none' : kind} apple`, true);
    seen.sign('rails of the quorums', cells.r);
  }
}

/** What stands over a client of a lock. @type {Record<string, string>} */
const IN_LINE = {locks: 'lock sign', watches: 'eye of a watch', undone: 'undone sign'};

/** @param {Seen} seen @param {any} model */
function lookAtClient(seen, model) {
  seen.sign('ring round a client', model.waiting >= 0);
  const kind = model.told?.kind;
  if (kind) seen.sign(IN_LINE[kind] ?? `${kind} apple`, true);
  seen.sign('eye of a watch', model.watching);
}

/** What an event makes fly or flash. @param {Seen} seen @param {any} event @param {any} view @param {any} ctx */
function lookAtEvent(seen, event, view, {lens, i18n}) {
  const m = event.kind === 'send' && view.messages[event.seq];
  if (m && [lens.service, lens.client].includes(m.service)) {
    seen.flying.add(m.type);
    if (lens.pill(m, i18n).includes(m.type)) seen.letters.add(m.type);
  }
  if (view.network.slow) seen.words.add(i18n.t('stage.slow'));
  seen.sign('cut network', view.network.groups.length > 1 || view.network.cut.length);
}

/** @param {any} lesson @returns {Promise<Seen[]>} */
async function look({recording, steps}) {
  const ctx = await makeContext({...recording, show: steps[0].show[0]}, 'en', new Clock());
  const cast = Object.keys(recording.view.nodes);
  const isClient = id => recording.view.nodes[id].client;
  const box = layout(900, 600, cast.filter(id => !isClient(id)), cast.filter(isClient));
  const events = recording.events.map(decodeEvent);
  let {view} = recording;
  ctx.selection = {get: () => ({})};
  return steps.map(step => {
    const seen = new Seen();
    const stages = step.show.map(name => ({...ctx, lens: asTaught(() => step)(ctx.lenses.of(name))}));
    seen.sign('board', !step.plain && [step, ...step.beats].some(({hide}) => !hide.includes('board')));
    while (events.length && events[0].seq <= step.end.seq) {
      const event = events.shift();
      view = reduce(view, event);
      for (const stage of stages) {
        lookAtEvent(seen, event, view, stage);
        if (!event.patch.length) continue;
        if (event.seq <= steps[0].start.seq && event.service !== stage.lens.service) continue; // not started yet
        const here = {view, id: event.node, time: view.time, i18n: ctx.i18n};
        if (event.node in box.nodes) lookAtNode(seen, nodeModel(stage, view, event.node, view.time, box, []), stage.lens, here);
        else if (event.node in view.nodes) lookAtClient(seen, clientModel(stage, view, event.node, view.time));
      }
    }
    const hasBoard = [step, ...step.beats].some(({hide}) => !hide.includes('board'));
    for (const stage of stages) if (hasBoard && stage.lens.service === 'quorum') lookAtApples(seen, stage, view);
    if (!step.picture && stages.every(({lens}) => hasShelves(lens)))
      seen.signs = new Set(WITH_SHELVES.filter(sign => seen.signs.has(sign)));
    return seen;
  });
}

const found = [];
for (const lesson of JSON.parse(readFileSync(process.argv[2], 'utf8'))) found.push(await look(lesson));
console.log(JSON.stringify(found));
