/**
 * What the server says of a level: see app/learn/levels/frames.py.
 *
 * @typedef {'unsafe'|'stalls'|'harmless'} Verdict
 * @typedef {{file: string, lines: [string, string][]}} Hunk
 * @typedef {import('../../types.js').Message & {name: string, new: boolean}} Flying
 * @typedef {{move: string, skipped: boolean, time: number, nodes: Record<string, import('../../types.js').NodeView>,
 *   messages: Flying[], unsaved: Record<string, string[]>, events: import('../../types.js').Event[], seq: number,
 *   trace: any[][]}} Frame
 * @typedef {{frame: Frame, offers: string[]}} Step a frame, and the moves that were on offer in it
 * @typedef {{frames: Frame[], outcome: string, offers: string[], loop: number|null, parts: number|null}} Position
 * @typedef {{changed: Frame[], correct: Frame[], at: number|null, code: Hunk[]}} Comparison
 * @typedef {{nodes: number, requests: string[], timeouts: number, crashes: number, duplicates: number,
 *   states: number, runs: number}} Searched
 * @typedef {Record<string, string>} Text by language
 * @typedef {{name: string, protocol: string, par: number, most: number, within: string, verdict: Verdict, title: Text,
 *   rule: Text, task: Text, why: Text, hints: Record<string, string[]>, diff: Hunk[], solution: string[], show: string[],
 *   instant: string[], searched: Searched|null, services: Record<string, import('../../types.js').Service>,
 *   start: Position, progress: string|null}} Level
 */

export {};
