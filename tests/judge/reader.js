/** From a sentence back to what it claims: which text of the catalogues it is, and what stands in its gaps. */

const SPOKEN = /^(situation|welcome|aside)\.|^protocol\..*\.text$|^panels\.did\.violation$/;
/** A text's own words; of `{have:has|have}`, either. */
const escaped = text =>
  text
    .replace(/[.*+?^${}()|[\]\\]/g, '\\$&')
    .replace(/\\\{\w+:(.+?)\\\}/g, (_all, words) => `(?:${words.replaceAll('\\|', '|')})`);

/** @param {Record<string, string>} texts a catalogue @param {RegExp} [spoken] the keys of what may be said */
export function makeReader(texts, spoken = SPOKEN) {
  const known = Object.entries(texts)
    .filter(([key]) => spoken.test(key))
    .map(([key, text]) => {
      const pieces = text.split(/\{(\w+)\}/);
      const pattern = pieces.map((piece, i) => (i % 2 ? '(.+?)' : escaped(piece))).join('');
      return {key, gaps: pieces.filter((_, i) => i % 2), pattern: new RegExp(`^${pattern}$`), said: text.length};
    })
    .sort((a, b) => b.said - a.said);
  const read = sentence =>
    known.flatMap(({key, gaps, pattern}) => {
      const found = pattern.exec(sentence);
      return found ? [{key, params: Object.fromEntries(gaps.map((gap, i) => [gap, found[i + 1]]))}] : [];
    });
  /** What has been read already: most sentences stand for many frames. @type {Map<string, ReturnType<typeof read>>} */ const before = new Map();
  /** All that a sentence may be: two protocols may say something in the same words. @param {string} sentence */
  return sentence => {
    if (!before.has(sentence)) before.set(sentence, read(sentence));
    return before.get(sentence);
  };
}
