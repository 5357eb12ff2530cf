/** Computes the row's shot, the description of all that one frame shows except the moving messages. model.js has what follows
 * from the store alone. This adds what the story, the lesson and the visitor's marks contribute. */

import {serversOf} from '../../core/leaders.js';
import {markOfMessage} from '../../core/pending.js';
import {isFarthest} from '../../lenses/quorum/board.js';
import {Scene} from '../../lenses/shared/scene.js';
import {sidesOf} from '../board/headed.js';
import {sceneOf} from '../ring/position.js';
import {serverOf} from '../ring/shot-servers.js';
import {presentIn} from '../stage/direction.js';
import {measureOf} from '../stage/measures.js';
import {castOf} from './cast.js';
import {Facts} from './facts.js';
import {formulaInWords} from './formula.js';
import {areApart, modelOf, say} from './model.js';
import {verdictOf} from './verdict.js';

/** @import {Phrase} from '../../lenses/shared/shelf-types.js' */
/** @import {Ctx, View} from '../../types.js' */
/** @import {Scene as RingScene} from '../ring/shot.js' */
/** @import {Server as RingServer, Shot as RingShot} from '../ring/types.js' */
/** @import {Aim, Model, Replica, Side} from './model.js' */

/** @typedef {RingServer & Pick<Replica, 'value'|'version'|'tone'> & {note: Phrase, isPointedAt?: boolean}} Server */
/**
 * @typedef {object} RowParts
 * @property {Server[]} servers
 * @property {string[]} order the servers by their places. One that the frame does not show keeps its place
 * @property {'control'|'drawn'|''} header what the formula over the picture is
 * @property {import('./verdict.js').Verdict} [verdict]
 * @property {number[]} parked the held messages, which do not fly
 * @property {boolean} [hasApples] whether copies are a fresh or a stale apple
 * @property {boolean} [isFormulaPointedAt]
 */
/** @typedef {Omit<Model, 'servers'> & Pick<RingShot, 'shelves'|'sides'|'cutLinks'|'isBroken'> & RowParts} Shot */

/** @param {Phrase} parts @returns {Phrase} */
const joined = parts => parts.filter(it => it.text).flatMap((it, i) => (i ? [{text: ' · '}, it] : [it]));

/** How far away the server is to which the most slow links lead, or '' for any other. @param {RingScene} scene @param {string} id */
function delayOf({view, lens, i18n}, id) {
  if (!isFarthest({view, members: serversOf(view, lens)}, id)) return '';
  const delays = (view.network.slow ?? []).flatMap(([, to, delay]) => (to === id ? delay : []));
  return say(i18n, 'far', {time: i18n.span(Math.max(...delays))});
}

/** @param {RingScene} scene @param {Replica} replica @param {Model} model @param {string[]} pointed @returns {Server} */
function withStory(scene, {id, cells, value, version, tone, note, side = '', isStandIn}, {overlap}, pointed) {
  const server = serverOf(scene, id, {cells, role: []});
  const both = overlap.includes(id) ? say(scene.i18n, 'both') : '';
  const conditions = server.status === 'crashed' ? [] : server.shelf.role.filter(it => it.text !== ' · ');
  return {
    ...{...server, value, version, tone},
    isSpare: server.status !== 'crashed' && (isStandIn || tone === 'spare'),
    isPointedAt: pointed.includes(`${id} at holds`),
    note: joined([
      {text: both, tone: 'ink'},
      {text: note},
      {text: side, tone: 'bad'},
      {text: delayOf(scene, id)},
      ...conditions,
    ]),
    said: [server.said, version, note, both].filter(Boolean).join(', '),
  };
}

/** The sides of a partition, and the cut links that those do not explain. @param {View} view */
function networkOf(view) {
  const sides = sidesOf(view, view.network.groups);
  return {sides, cutLinks: view.network.cut.filter(link => !areApart(sides, link))};
}

/** @param {Ctx} ctx of one stage @param {View} view @param {number} time
 * @param {(facts: Facts) => Record<Side, Aim>} [aimsAt] if the page has the playground's controls */
export function readShot(ctx, view, time, aimsAt) {
  const {lens, lenses, i18n, beat, direction} = ctx;
  const scene = sceneOf(ctx, view, time);
  const isInPlayground = Boolean(lenses.playground?.isOn);
  const facts = new Facts(new Scene(scene.view, lens), isInPlayground);
  const cast = castOf(ctx, view);
  const {subject} = scene.position;
  const model = modelOf(facts, i18n, aimsAt?.(facts), {homes: cast.homes, named: beat?.subject ?? subject});
  const [hidden, pointed] = [direction?.hide ?? [], beat?.parts ?? []];
  const present = direction && presentIn(direction);
  const isShown = (/** @type {{id: string}} */ {id}) => !present || present.includes(id);
  const showsFormula = model.formula && !hidden.includes('phases');
  const held = facts.scene.flying.filter(m => m.held);
  const markOf = (/** @type {number} */ id) => held.filter(m => m.id === id).map(m => markOfMessage(ctx, m))[0];
  /** @type {Shot} */ const shot = {
    ...model,
    ...networkOf(scene.view),
    order: cast.servers,
    servers: model.servers.filter(isShown).map(it => withStory(scene, it, model, pointed)),
    clients: (hidden.includes('clients') ? [] : model.clients.filter(isShown)).map(it => ({
      ...it,
      sub: measureOf(beat?.measures ?? [], ctx, view, it.id, time)[0] ?? it.sub,
      isSubject: it.id === subject[0] && it.isLatest,
      isPointedAt: pointed.includes(`column ${it.side}`),
    })),
    late: hidden.includes('messages') ? [] : model.late.filter(isShown).map(it => ({...it, mark: markOf(it.message)})),
    unreached: hidden.includes('messages') ? [] : model.unreached.filter(isShown),
    parked: held.filter(m => facts.late.includes(m) && !view.network.manual).map(m => m.id),
    header: aimsAt ? 'control' : lens.isValuesOnly ? '' : 'drawn',
    formula: !showsFormula ? undefined : isInPlayground ? {...facts.settings, note: ''} : model.formula,
    verdict: showsFormula && isInPlayground ? verdictOf(facts, i18n) : undefined,
    isFormulaPointedAt: pointed.includes('remark'),
    hasApples: direction?.topics?.includes('state') && direction.pointers?.length !== 0, // without pointers, topics are a guess
    shelves: {hasLabels: false},
    isBroken: scene.isBroken,
  };
  return {scene, facts, shot};
}

/** What the picture shows besides its servers, for a screen reader. @param {Shot} shot @returns {string[]} */
export const shotInWords = ({clients, late, formula, verdict}) => [
  ...clients.map(({title, sub, request}) => [title, sub, ...(request?.quorum ?? [])].filter(Boolean).join(', ')),
  ...late.map(({id, text}) => `${id}: ${text}`),
  ...(formula ? [[formulaInWords(formula), formula.note, verdict?.text].filter(Boolean).join(', ')] : []),
];
