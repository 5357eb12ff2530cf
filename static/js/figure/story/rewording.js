/** A teacher's own words for the sentences of a story. They are found by name, so a sentence that a later version adds or
 * rewrites keeps its generated words. */

/** @import {Beat, Narration} from './types.js' */
/** By a sentence's name, and then by language. @typedef {Record<string, Record<string, string>>} OwnSentences */

/** Each sentence of one stage by its name: its key, `#`, and which of the sentences with that key it is.
 * @param {Beat[]} beats @param {string} service @returns {Map<Narration, string>} */
export function namesOfSentences(beats, service) {
  const sentences = [...new Set(beats.flatMap(({narrations}) => narrations?.[service] ?? []))];
  const occurrence = (/** @type {number} */ i) =>
    sentences.slice(0, i + 1).filter(({key}) => key === sentences[i].key).length;
  return new Map(sentences.map((it, i) => [it, `${it.key}#${occurrence(i)}`]));
}

/** @param {Beat[]} beats @param {string} service @param {OwnSentences} [own] @returns {Beat[]} */
export function reworded(beats, service, own) {
  if (!own) return beats;
  const names = namesOfSentences(beats, service);
  return beats.map(beat => {
    const narration = beat.narrations?.[service];
    const words = narration && own[names.get(narration) ?? ''];
    return words ? {...beat, narrations: {...beat.narrations, [service]: {...narration, words}}} : beat;
  });
}
