/** Text on its way into XML, where some characters are not allowed even when they are escaped. */

/** All but the characters of XML 1.0. With the flag `u`, that includes a lone surrogate, but no pair. */
const FORBIDDEN = /[^\t\n\r -\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu;

/** `XMLSerializer` writes such a character as it is, and then nothing can read the file. @param {string} text */
export const withoutForbidden = text => text.replace(FORBIDDEN, '');
