/** The words under one stage. */

/** @import {Part} from '../../core/i18n.js' */
/**
 * @typedef {object} Speech
 * @property {'welcome'|'event'|'beat'|'situation'|'introduction'} kind
 * @property {Part[]} parts
 * @property {string} source the small line under the words
 * @property {Part[]} [brief] shorter words, for a caption in which `parts` do not fit
 * @property {string} [service] whose lens colours the words, if not that of the stage
 * @property {string} [beat] identifies a story's sentence, whose words change with its counts and the language
 */

/** @type {Speech} */
export const SILENCE = {kind: 'introduction', parts: [], source: ''};

/** @param {Part[]} parts */
export const textOf = parts => parts.map(({text}) => text).join('');
