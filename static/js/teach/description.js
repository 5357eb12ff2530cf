/** The description of a slide's image. */

/** Earlier versions filled it with the file's name: `raft-log`, `Slide 3`, `Screenshot 2026-03-01 at 10.15`. */
const FILE_NAME = /^[\w.()-]+$|^(\p{sc=Latin}+|幻灯片|投影片|图片) ?\(?\d+\)?$|^\S+( \S+)? ?\d{4}-\d\d-\d\d/u;

/** @param {{label?: string}} slide @returns {string} empty if the image is not described */
export const descriptionOf = ({label = ''}) => (FILE_NAME.test(label.trim()) ? '' : label.trim());

/** @param {{image?: string, label?: string}} part of a plan */
export const lacksDescription = part => Boolean(part.image) && !descriptionOf(part);
