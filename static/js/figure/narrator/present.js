/** The present situation on one stage, in words: what a glance at the picture tells. What a lesson hides is left out. */

import {lawsOnStage} from '../../core/laws.js';
import {leaders} from '../../core/leaders.js';
import {serviceName, roleAndEra} from '../../core/words.js';
import {summaryOf} from '../board/summary.js';
import {presentIn} from '../stage/direction.js';
import {moneyLine} from '../stage/reading.js';
import {textOf} from './speech.js';

/** @import {Ctx, Shown, View} from '../../types.js' */
/** @import {Board, Operation} from '../../lenses/shared/boards/types.js' */

/** @param {Ctx} ctx of that stage @param {Shown} shown
 * @param {{board: Board, operation: Operation|null}|null} found its board, and the operation that this follows
 * @param {string} caption @param {string[]} [remarks] what the picture shows besides the board @returns {string} */
export function presentInWords(ctx, {view, playing, live}, found, caption, remarks) {
  if (!view) return '';
  const {i18n, lens, story, direction} = ctx;
  const shows = (/** @type {string} */ part) => !direction?.hide?.includes(part);
  const setsTime = story && !document.body.matches('[data-seat="student"]:not(.exploring)'); // else the teacher does
  const money = shows('board') && found?.board.money;
  const accounts = money ? [moneyLine(money, i18n.t)] : [];
  const isStuck = found?.operation?.failed && found.operation.isUndecided; // that is news also where no phases are drawn
  const saysPhase = shows('phases') && shows('board') && (!remarks || isStuck); // a picture with remarks has no strip of phases
  const glance = [...(remarks ?? []), ...accounts];
  return [
    ...question(ctx, view),
    i18n.t('access.now.protocol', {protocol: serviceName(ctx, lens.service)}),
    ...(shows('roles') ? leading(ctx, view) : []),
    ...statuses(ctx, view),
    ...cuts(ctx, view),
    ...brokenLaws(ctx, view),
    found?.operation && saysPhase ? phase(ctx, found.operation) : '',
    ...glance.map(words => i18n.t('access.board.sentence', {words})),
    ...(found && shows('board') ? summaryOf(found.board, i18n) : []),
    ctx.playhead.arrangement?.length ? '' : caption,
    setsTime && !playing ? i18n.t('story.said.paused') : '',
    setsTime && !live && !ctx.linked?.isAtEnd ? i18n.t('access.now.past') : '',
  ]
    .filter(Boolean)
    .join(' ');
}

/** The marks that wait, or else the question of the link that is being read. @param {Ctx} ctx @param {View} view */
function question({playhead, narrator, linked, i18n}, view) {
  const count = playhead.arrangement?.length;
  if (!count) return [linked?.title];
  return [i18n.t('access.now.marks', {count}), textOf(narrator?.readMarks?.(view) ?? [])];
}

/** @param {Ctx} ctx @param {View} view */
function leading(ctx, view) {
  const {i18n, lens, store} = ctx;
  const found = leaders(view, lens).map(node =>
    i18n.t('access.now.leader', {node, role: roleAndEra(ctx, lens, view.nodes[node].services[lens.service].state)}),
  );
  const elects = Object.values(store.services[lens.service]?.landmarks ?? {}).includes('election');
  return found.length || !elects ? found : [i18n.t('access.now.no-leader')];
}

/** @param {Ctx} ctx @param {View} view */
function statuses({i18n, direction}, view) {
  const drawn = (direction && presentIn(direction)) ?? Object.keys(view.nodes);
  const faulty = ['crashed', 'paused'].flatMap(status => {
    const nodes = drawn.filter(id => view.nodes[id]?.status === status);
    return nodes.length ? [i18n.t(`access.now.${status}`, {nodes})] : [];
  });
  return faulty.length ? faulty : [i18n.t('access.now.up', {nodes: drawn.filter(id => !view.nodes[id]?.client)})];
}

/** A partition by its sides, and then the cuts that it does not explain. @param {Ctx} ctx @param {View} view */
function cuts({i18n}, {network: {groups, cut, manual}}) {
  const sideOf = (/** @type {string} */ id) => groups.findIndex(group => group.includes(id));
  const links = cut.filter(([a, b]) => sideOf(a) < 0 || sideOf(b) < 0 || sideOf(a) === sideOf(b));
  const isBoth = (/** @type {string} */ a, /** @type {string} */ b) => links.some(([x, y]) => x === b && y === a);
  return [
    ...(groups.length ? [i18n.t('access.now.partition', {count: groups.length})] : []),
    ...groups.map((nodes, i) => i18n.t('access.now.side', {number: i + 1, nodes})),
    ...links
      .filter(([a, b]) => !isBoth(a, b) || a < b)
      .map(([src, dst]) => i18n.t(isBoth(src, dst) ? 'access.now.cut.both' : 'access.now.cut', {src, dst})),
    manual ? i18n.t('panels.did.network.manual') : '',
  ];
}

/** @param {Ctx} ctx @param {View} view */
function brokenLaws(ctx, view) {
  const {t} = ctx.i18n;
  const broken = ctx.lens.hidesLaws ? [] : Object.entries(lawsOnStage(ctx, view)).filter(([, seq]) => seq);
  return broken.map(([law]) => t('panels.did.violation', {law: t(`law.${law}`)}));
}

/** @param {Ctx} ctx @param {Operation} operation */
function phase({i18n: {t}}, {title, steps, at, failed, isUndecided}) {
  const step = steps[failed ? Math.min(at, steps.length - 1) : at] ?? t('access.now.phase.over');
  if (!failed) return t('access.now.phase', {title, step});
  if (at >= steps.length) return t('access.now.phase.failed', {title, step});
  return t(`access.now.phase.${isUndecided ? 'undecided' : 'stopped'}`, {title, step}); // it may still succeed
}
