/** A client's request and its answer, in the two short lines that stand at its disc. */

import {shortText, valueInk} from '../values.js';
import {SEQUENTIAL, requestText, shortPath, shortPrefix} from './znode-requests.js';

/** @import {Fields, I18n, Lens, Why} from '../../types.js' */
/** @import {Phrase} from './boards/types.js' */
/** Each line has its longest form first. With `unknown`, the client has given up, and the request may still take effect.
 * @typedef {{request: Phrase[], answer: Phrase[], outcome: 'waiting'|'confirmed'|'refused'|'unknown', isPlain?: boolean}} Asked
 *   isPlain: the answer says no more than the outcome */
/** A client's state at the latest action, and since then the rules that it has applied and the fields of its messages.
 * With `isWhole`, any earlier answer counts too.
 * @typedef {{before: Fields, rules: Why[], sent?: Fields[], isWhole?: boolean}} Since */

/** @param {...string} texts @returns {Phrase[]} */
const forms = (...texts) => texts.map(text => [{text}]);

/** @param {Phrase[]} request @param {Asked['outcome']} outcome @param {I18n} i18n @returns {Asked} */
const plainly = (request, outcome, {t}) => ({
  request,
  outcome,
  isPlain: true,
  answer: forms(t(`stage.asked.${outcome}`)),
});

/** @param {string[]} keys @param {string} value @param {I18n} i18n @returns {Phrase[]} */
const inColour = (keys, value, {t}) =>
  [...keys.map(key => t(`stage.asked.${key}`, {value})), value].map(text => [{text, ink: valueInk(value)}]);

/** @param {Lens} lens @param {Fields} request @param {I18n} i18n */
function requestForms(lens, request, i18n) {
  const {op, key, value} = request;
  const amount = String(value).replace(/^-/, '');
  if (op === 'propose') return inColour(['propose', 'propose.short'], value, i18n);
  if (op === 'transfer')
    return forms(
      i18n.t('stage.client.transfer', {amount}),
      i18n.t('stage.asked.transfer', {amount, to: value < 0 ? 'A' : 'B'}),
      String(amount),
    );
  const short = lens.say('op', request, i18n);
  if (op === 'put') return forms(i18n.t('stage.asked.put', {op: short}), short);
  const long = {get: 'stage.asked.get', delete: 'stage.client.delete'}[/** @type {string} */ (op)];
  return forms(long ? i18n.t(long, {key}) : short, short);
}

/** Of a client that has one request at a time. @param {Lens} lens @param {Fields} state
 * @param {Since} since @param {I18n} i18n @returns {Asked|null} */
export function askedOfService(lens, {pending, answers}, {rules, isWhole}, i18n) {
  if (pending) return plainly(requestForms(lens, pending, i18n), 'waiting', i18n);
  const last = answers?.at(-1);
  const answered = rules.findLast(([rule]) => rule === 'answered');
  if (!last || !(answered || isWhole)) return null;
  const {op, value, result = null} = last;
  const request = requestForms(lens, answered?.[1]?.op?.again ? answered[1].op : last, i18n);
  if (op === 'propose') {
    const answer = inColour(['told', 'told.short'], result, i18n);
    return {request, answer, outcome: result === value ? 'confirmed' : 'refused'};
  }
  if (op !== 'get') return plainly(request, lens.refuses(result) ? 'refused' : 'confirmed', i18n);
  const got = result === null ? i18n.t('stage.asked.nothing') : i18n.t('stage.asked.got', {value: shortText(result)});
  return {request, answer: forms(got, shortText(result)), outcome: 'confirmed'};
}

/** Of a client of ZooKeeper, which forgets a request when that is answered, or when its connection ends.
 * @param {Fields} state @param {Since} since @param {I18n} i18n @returns {Asked|null} */
export function askedOfZooKeeper(state, {rules, before, sent = []}, i18n) {
  /** @type {(operation: Fields, outcome: Asked['outcome']) => Asked} */
  const of = ({op, path, flags}, outcome) => {
    const short = path ? (flags & SEQUENTIAL ? shortPrefix : shortPath)(path) : op;
    return plainly(forms(requestText({op, path, flags}, i18n), short), outcome, i18n);
  };
  const [open, earlier] = [state, before].map(openOperation);
  if (open) return of(open, 'waiting');
  const [rule, {request = '', error = ''} = {}] = rules.findLast(isOfRequest) ?? [];
  if (!rule) return earlier ? of(earlier, 'unknown') : null;
  const [op, ...words] = request.split(' ');
  const path = words.join(' ');
  const flags = [earlier, ...sent.map(it => it.operation)].findLast(it => it?.path === path)?.flags;
  return of({op, path, flags}, rule === 'client-asks' ? 'unknown' : error === 'OK' ? 'confirmed' : 'refused');
}

/** Requests with a negative xid only restore watches and logins. @param {Fields} state */
const openOperation = ({requests = [], unsent = []}) => [...requests, ...unsent].find(({xid}) => xid > 0)?.operation;

/** After a reconnect, a client restores its watches by itself. @param {Why} why */
const isOfRequest = ([rule, data]) =>
  (rule === 'client-asks' || rule === 'answer-to') && !data.request.startsWith('setWatches');
