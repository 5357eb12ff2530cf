/**
 * The words of a caption, in parts: `{text}`, and with `ref` if the part names an object, whose colour it then wears.
 */

import {bodyOf} from '../../core/events.js';
import {WITH_TREE} from '../../core/showing.js';
import {clientName, serviceName} from '../../core/words.js';
import {eraNumber, eraLook, namedHue} from '../../lenses/values.js';
import {situationsOf} from '../../lenses/shared/scene.js';
import {plainSentence} from './sentences.js';
import {splitAtValues} from './value-words.js';
import {reasonsToTell} from './weight.js';
import {h} from '../../core/dom.js';
import {pieces} from '../../core/linebreaks.js';

/** @import {Ctx, Event as TraceEvent, Lens} from '../../types.js' */
/** @import {Colours} from '../../lenses/shared/shelf-types.js' */

/** The sentences of these reasons of an event; without any, the one that says what happened.
 * @param {Ctx} ctx @param {TraceEvent} event @param {TraceEvent['why']} reasons @returns {any[]} */
export function partsOf(ctx, event, reasons) {
  const {i18n} = ctx;
  const sentences = reasons.map(([rule, data]) =>
    i18n.parts(i18n.ruleKey(event.service, rule), {node: event.node, ...data}),
  );
  if (!sentences.length) return plainParts(ctx, event);
  const space = i18n.lang() === 'zh' ? '' : ' '; // a Chinese full stop brings its own
  return sentences.flatMap((parts, i) => (i ? [{text: space}, ...parts] : parts));
}

/** A narration's words; null for a situation that is over, or an event that is not known yet.
 * The result of the previous press says so, or it would pass for the answer to this one.
 * @param {Ctx} ctx @param {import('../story/types.js').Narration} narration @param {import('../../types.js').View} view */
export function partsOfNarration(ctx, narration, view) {
  const parts = sentenceParts(ctx, narration, view);
  return parts && narration.params?.isPrevious ? [{text: ctx.i18n.t('beat.previously')}, ...parts] : parts;
}

/** @param {Ctx} ctx @param {import('../story/types.js').Narration} narration @param {import('../../types.js').View} view */
function sentenceParts(ctx, {key, params, words, about, event: seq}, view) {
  const own = words?.[ctx.i18n.lang()]?.trim();
  if (own) return withNodes(ctx, own);
  const event = seq ? ctx.store.event(seq) : undefined;
  if (seq) return event ? partsOf(ctx, event, reasonsToTell(event, ctx.lenses).reasons.slice(0, 1)) : null;
  if (ctx.lens.service === WITH_TREE && !about && !ctx.i18n.has(key)) {
    // A driver's story of the tree has reached a page that shows the ring.
    if (!ctx.i18n.extras.has('tree')) ctx.i18n.more('tree').catch(() => {});
    return null;
  }
  const told = about ? situationsOf(view, ctx.lens).find(one => one.about === about) : {key, params};
  return told ? ctx.i18n.parts(told.key, told.params) : null;
}

/** An event that gives no reason still says what happened. @param {Ctx} ctx @param {TraceEvent} event */
function plainParts(ctx, event) {
  return withNodes(ctx, `${plainSentence(ctx, event)} ${brokenHow(event, ctx.i18n)}`.trim());
}

/** Splits a sentence into parts, and links the names of nodes. @param {Ctx} ctx @param {string} said */
function withNodes({i18n, playhead}, said) {
  const ids = Object.keys(playhead.shown.view?.nodes ?? {});
  return said.split(/([A-Za-z][\w-]*)/).map(text => {
    const id = ids.find(it => it === text || clientName(it, i18n) === text);
    return id ? {text, ref: {kind: i18n.classify('node', id), value: id}} : {text};
  });
}

/** How a law was broken, where its catalogue entry tells. @param {TraceEvent} event @param {import('../../types.js').Ctx['i18n']} i18n */
function brokenHow(event, i18n) {
  if (event.kind !== 'violation') return '';
  const {law, data} = bodyOf.violation(event);
  const key = `law.${law}.broken`;
  return i18n.has(key) ? i18n.t(key, data) : '';
}

/** Where the words of an event can be read up: sections of papers, and the event's number.
 * @param {Ctx} ctx @param {TraceEvent} event @param {TraceEvent['why']} reasons */
export function sourceOf(ctx, event, reasons) {
  const {i18n, lenses} = ctx;
  const sections = [...new Set(reasons.map(([rule]) => i18n.sectionOf(event.service, rule)).filter(Boolean))].join(
    ', ',
  );
  const service = serviceName(ctx, lenses.of(event.service).service);
  const namesPaper = [service, 'Raft'].some(name => sections.startsWith(name)); // clients do as Raft's, in all protocols
  return [namesPaper ? sections : sections && `${service} ${sections}`, i18n.t('stage.event', {seq: event.seq})]
    .filter(Boolean)
    .join(' · ');
}

/** Returns the coloured pieces of a part that names no value of the story. @param {any} part @param {Lens} lens
 * @param {Colours} [colours] @returns {{text: string, look?: string}[]} */
function looksOf({text, ref}, lens, colours) {
  if (ref?.kind === 'client' && lens.hueOf) return [{text, look: lens.hueOf(text)}];
  if (ref?.kind === 'value' && colours) return [{text, look: colours.ofName(ref.value?.value ?? text) ?? 'ink'}];
  if (ref) return [{text, look: (ref.kind === 'value' && namedHue(text)) || `${ref.kind} ${eraClass(ref, lens)}`}];
  return text.split(lens.wordPattern).map((/** @type {string} */ it) => ({text: it, look: lens.wordColour(it)}));
}

/** Words that name an object wear its colour; so do values and the names of messages.
 * @param {any[]} parts @param {Lens} lens @param {Colours} [colours] @returns {(Node|string)[]} */
export function colouredWords(parts, lens, colours) {
  const words = parts.flatMap(part =>
    splitAtValues(part.text, colours).flatMap(({text, tone}) =>
      tone ? [{text, look: tone}] : looksOf({...part, text}, lens, colours),
    ),
  );
  return pieces(words.map(({text}) => text)).flatMap((found, i) => {
    const {look} = words[i],
      nodes = found.flatMap((piece, k) => (k ? [h('wbr'), piece] : [piece]));
    return look ? [h('b', {class: `word ${look}`, translate: 'no'}, nodes)] : nodes;
  });
}

/** Where colours stand for values, as in Paxos, a ballot has none. @param {{kind: string, value: any}} ref @param {Lens} lens */
function eraClass(ref, lens) {
  const number = ref.kind === 'era' && !lens.isLeaderless ? eraNumber(ref.value) : 0;
  return number ? `era-${eraLook(number)}` : '';
}
