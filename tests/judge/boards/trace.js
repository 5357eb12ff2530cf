/** What oracles read from a trace and from a strip of phases. */

/** Each use of a rule so far, with who has used it and when. */
export const uses = (events, rule) =>
  events.flatMap(e => e.why.flatMap(([one, data]) => (one === rule ? [{...data, by: e.node, seq: e.seq}] : [])));

/** Each message of a type that has been sent. */
export const sends = (events, type) =>
  events.flatMap(e => (e.kind === 'send' && e.body[1] === type ? [{...e.body[2], src: e.node, dst: e.body[0]}] : []));

/** The words and the two numbers of the present phase. */
export function countIn({steps, at}) {
  const [, what, have, need] = /^(.+?)(?:: has|:| has(?= \d+ conf)) (\d+)(?:(?: of|(?: confirmations?)?, needs) (\d+))?/.exec(steps[at] ?? '') ?? [];
  return {what, have: Number(have), need: Number(need)};
}

/** Whether no message shows only its type, or a gap where a value belongs. */
export const areWorded = pills => pills().every(words => !/^[A-Z]\w+$|undefined|[{∅–]|pill\./.test(words));
