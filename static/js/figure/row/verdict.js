/** What the playground says beside its formula: how many of the possible reads would miss the write now, and whether the formula
 * promises that none does. */

import {formulaAbout, say, subjectOfFormula} from './model.js';
import {allSets, coordinatorOf} from './sets.js';

/** @import {I18n} from '../../types.js' */
/** @import {Facts} from './facts.js' */
/** @typedef {{kind: string, text: string, tone?: 'good'|'bad'}} Verdict */

/** The sets of R replicas: `all`, those that can answer together, and those of them that would miss a confirmed write.
 * @param {Facts} facts */
export function possibleReads(facts) {
  const {scene, replicas, settings} = facts;
  const all = allSets(scene, replicas, settings.r);
  const possible = all.filter(ids => coordinatorOf(scene, ids));
  return {all, possible, stale: possible.filter(ids => facts.wouldBeStale(ids))};
}

/** @param {Facts} facts @param {ReturnType<typeof possibleReads>} reads @returns {[kind: string, tone?: Verdict['tone']]} */
function kindOf(facts, {possible, stale}) {
  const {write, settings} = facts;
  const {n, w, r, sloppy} = settings;
  if (!possible.length) return ['no-read', 'bad'];
  if (write && !write.outcome) return ['open'];
  const isOfThis = write && stale.every(ids => facts.missedAt(ids, [write]));
  if (stale.length) return [isOfThis ? 'misses' : 'misses.earlier', 'bad'];
  if (write && write.outcome !== 'ok') return ['failed', 'bad'];
  if (w + r <= n && !(write && formulaAbout(facts, write).promises)) return ['may-miss'];
  if (sloppy) return ['sloppy'];
  if (!write) return ['will-meet', 'good'];
  return formulaAbout(facts, write).promises ? ['meets', 'good'] : ['none-now'];
}

/** The dials have the present settings, so the verdict says if its write was made with others.
 * @param {Facts} facts @param {I18n} i18n @returns {Verdict} */
export function verdictOf(facts, i18n) {
  const reads = possibleReads(facts);
  const [kind, tone] = kindOf(facts, reads);
  const {settings} = facts;
  const text = say(i18n, `verdict.${kind}`, {stale: reads.stale.length, of: reads.possible.length, r: settings.r});
  const write = kind === 'misses.earlier' ? subjectOfFormula(facts) : facts.write;
  if (!write || !/^(misses|meets)/.test(kind)) return {kind, tone, text};
  const {n, w, note} = formulaAbout(facts, write);
  const used = [w !== settings.w && `W = ${w}`, n !== settings.n && `N = ${n}`].filter(Boolean).join(', ');
  const why = note === 'sloppy' ? say(i18n, 'note.sloppy-write') : used && say(i18n, 'note.used', {used});
  return {kind, tone, text: why ? say(i18n, 'verdict.because', {text, why}) : text};
}
