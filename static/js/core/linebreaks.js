/**
 * Where a line may end. Browsers break Chinese after any character, and a large caption then tears words apart:
 * 心 | 跳. Here <wbr> marks the ends of words, and the styles keep the rest together (`word-break: keep-all`).
 */

const HAN = /\p{Script=Han}/u;
/** They end a word that the dictionary doesn't know (领导者, 宕机, 落盘), or lean on the one before (了, 的).
 * The dictionary joins some of them with 的: 客户 | 端的. */
const LEANS =
  /^[的地得了着过吗呢吧们者人端器机盘派票时位额入取启住选滚半段上中里内外到好完掉出来起成作化性数量区块层点号权率]的?$/u;

/** @type {Intl.Segmenter|undefined} Older browsers have none: their lines end after commas and full stops. */
const dictionary = 'Segmenter' in Intl ? new Intl.Segmenter('zh', {granularity: 'word'}) : undefined;

/** The places in the text where a line may end and the browser doesn't know. @param {string} text */
function breakPlaces(text) {
  const found = [];
  let before = '';
  for (const {segment, index} of HAN.test(text) && dictionary ? dictionary.segment(text) : []) {
    const whole = before.length > 1 || LEANS.test(before); // 不, 在 or 最 belongs to what follows
    if (whole && HAN.test(before.slice(-1)) && HAN.test(segment) && !LEANS.test(segment)) found.push(index);
    before = segment;
  }
  return found;
}

/** The texts that make up a caption, each in pieces: between two of them a line may end. Before a text whose first piece
 * is empty, too. @param {string[]} texts @returns {string[][]} */
export function pieces(texts) {
  const breaks = breakPlaces(texts.join(''));
  let from = 0;
  return texts.map(text => {
    const start = from;
    from += text.length;
    const cuts = breaks.filter(at => at >= start && at < from).map(at => at - start);
    return [0, ...cuts].map((cut, i) => text.slice(cut, cuts[i]));
  });
}

/** A label whose lines end between its words. @param {string} text */
export function wordsOnLines(text) {
  const span = Object.assign(document.createElement('span'), {className: 'whole-words'});
  span.append(...pieces([text])[0].flatMap((piece, i) => (i ? [document.createElement('wbr'), piece] : [piece])));
  return span;
}

/** No line ends inside “x = 5” or “60 ms”. @param {string} text */
export const withoutBreaks = text =>
  text.replace(/ (?=[=<>+−×] )|(?<= [=<>+−×]) |(?<=\d) (?=ms|s\b|%|毫秒|秒|个|次|台|份|条|跳)/g, '\u00a0');
