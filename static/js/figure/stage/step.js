/** What a lesson's step adds to the room's picture: the facts of those whom its sentence is about. */

import {endpointsOf, namesOf} from './direction.js';
import {SAID_BY_LANES, withPadlock} from './quiet.js';

/** @import {Board, Note} from '../../lenses/shared/boards/types.js' */
/** @import {View} from '../../types.js' */
/** @import {Figure} from './messages.js' */
/** @import {Shot} from './shot.js' */

/** A label has a role, and under it facts. What the board in sight says of a node is not repeated.
 * @param {ReturnType<typeof import('./model.js').nodeModel>} model @param {string} id @param {Shot} shot
 * @param {{board?: Board, note?: Note, ledEras: string[], isCounted: boolean}} around note: of its row, in sight or not;
 *   ledEras: the leaders' terms; isCounted: slots show its votes */
export function stepNode(model, id, shot, {board, note, ledEras, isCounted}) {
  const {repeated, named, topics = [], isFreeText: isAsked, hasCrowns} = shot;
  const {standing, status, eraText, quietLabel} = model;
  const isSubject = Boolean(repeated?.includes(id));
  const isNoted = shot.outlined.includes(`note ${id}`);
  const isNamed = endpointsOf(named).includes(id) || (isNoted && !board);
  const hasLogs = board?.kind === 'logs';
  const isSaid = Boolean(board && !hasLogs) || Boolean(board?.rows.find(row => row.id === id)?.mark);
  const isUsual = standing === 'follows' && status === 'up' && !model.isOutside;
  const hasRole = board
    ? isNamed && (isUsual ? !isSaid && topics.includes('followers') : !isSaid || hasCrowns)
    : isSubject || !isUsual || model.balance !== undefined || topics.includes('followers');
  const isAboutEra = topics.includes('era') || (!board && topics.includes('promise'));
  const isOwnEra = standing === 'leads' || !ledEras.includes(eraText);
  const hasEra = isAboutEra ? isNamed || isOwnEra : isAsked && isNamed && isOwnEra;
  const hasValue = board?.money
    ? isNamed && isUsual && !model.balance
    : !board || (hasLogs ? topics.includes('state') : isNamed);
  const facts = [
    ...(namesOf(shot.focus, 'measure').includes('machines') ? model.machineFacts : []),
    isNoted && !board && !note?.isTally ? note?.text : '',
    quietLabel?.era || (hasEra && !isSaid ? eraText : ''),
    isCounted || (isNoted && board) ? '' : quietLabel?.votes?.[0],
    hasValue ? model.balance || model.value : '',
  ];
  const isOdd = model.isOutside || status === 'paused';
  const signs = withPadlock(board?.money ? model.signs.filter(({sign}) => !SAID_BY_LANES.includes(sign)) : model.signs);
  return {
    ...model,
    roleText: hasRole || isOdd ? model.roleText : '',
    facts: facts.filter(Boolean),
    signs,
  };
}

/** The clients up to the last one that has a name, has asked for something or is spoken of. The others come when they have a part.
 * @param {string[]} clients @param {Shot} shot @param {View} view @param {import('../../types.js').Ctx} ctx */
export function clientsOnStage(clients, {repeated}, {nodes}, {lens, i18n}) {
  const hasPart = (/** @type {string} */ id) => {
    const {answers, pending} = nodes[id].services[lens.client]?.state ?? {};
    const isKnown = repeated?.includes(id) || i18n.has(`role.client.${id}`);
    return isKnown || answers?.length !== 0 || pending || nodes[id].status !== 'up';
  };
  return clients.slice(0, Math.max(1, clients.findLastIndex(hasPart) + 1));
}

/** One message has words, or one of each type that the sentence names. A named type has them for its yes and for its no.
 * @param {Figure[]} figures that could have words @param {Shot} shot @param {View|null} view
 * @param {(id: number) => boolean} hasPill */
export function wordedIn(figures, {focus, named}, view, hasPill) {
  const [types, inFocus] = [named, focus].map(objects => namesOf(objects, 'message'));
  const said = [...endpointsOf(named), ...namesOf(named, 'board').flatMap(name => name.split(' '))];
  const lit = endpointsOf(focus);
  const isAboutLosses = namesOf(focus, 'measure').includes('losses');
  const claimOf = (/** @type {Figure} */ {m, id, dead, glyph}) =>
    [
      types.includes(m.type),
      inFocus.includes(m.type),
      !glyph.small,
      hasPill(id) && !dead,
      said.includes(m.src) && said.includes(m.dst),
      said.includes(m.src),
      dead === isAboutLosses,
      said.includes(m.dst),
      glyph.reply && !glyph.ok,
      Boolean(m.fields.accepted),
      lit.includes(m.src) && lit.includes(m.dst),
    ].reduce((sum, is) => 2 * sum + Number(Boolean(is)), 0);
  const isNoNews = (/** @type {Figure} */ {m, dead}) =>
    dead && !isAboutLosses && view?.nodes[m.dst]?.status === 'crashed';
  const ranked = figures.filter(one => !isNoNews(one)).sort((a, b) => claimOf(b) - claimOf(a) || a.id - b.id);
  const isFirstOfKind = (/** @type {Figure} */ one) =>
    one === ranked.find(({m, glyph}) => m.type === one.m.type && glyph.ok === one.glyph.ok);
  return ranked.filter((one, i) => !i || (types.includes(one.m.type) && isFirstOfKind(one)));
}
