/** The way of shown time through one step of a story: legs, each with its end in virtual µs and its speed. */

/** @typedef {Pick<import('../figure/story/types.js').Step, 'start'|'legs'>} Course */

/** Where the leg that follows a time ends; after the last leg, that time itself. @param {Course} course @param {number} time */
export const endOfLeg = ({legs}, time) => legs.find(([to]) => time < to)?.[0] ?? time;

/** The time after `ms` wall ms, and how many µs pass there in a wall ms.
 * @param {Course} course @param {number} from @param {number} ms
 * @param {(time: number, rate: number) => number} haste by which factor a leg goes faster than planned */
export function advance({start, legs}, from, ms, haste) {
  let [time, rate] = [Math.max(from, start), 0];
  for (const [to, speed] of legs) {
    if (time >= to || ms < 0) continue;
    rate = 1000 * speed * haste(time, 1000 * speed);
    [time, ms] = [Math.min(to, time + ms * rate), ms - (to - time) / rate];
  }
  return {time, rate};
}
