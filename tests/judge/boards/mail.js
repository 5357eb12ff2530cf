/** The messages of a trace, for the oracles of lanes. */

/** All that was sent, with how its way has ended. */
export function mailOf(events) {
  const ends = new Map(events.filter(({kind}) => kind === 'deliver' || kind === 'drop').map(e => [e.body[0], e]));
  return events
    .filter(({kind}) => kind === 'send')
    .map(({seq, node, time, body: [dst, type, fields, , , copyOf]}) => {
      const end = ends.get(seq);
      return {...fields, src: node, dst, type, seq, time, copyOf, end: end?.kind, endSeq: end?.seq, endTime: end?.time};
    });
}

export const fits = (mark, m) => m.end === {flying: undefined, lost: 'drop', late: 'deliver', arrived: 'deliver'}[mark.fate ?? 'arrived'];

/** Each mark of a line is one of these messages, and each of them that has arrived is marked so at both ends. */
export function isLineTrue(marks, mail) {
  const says = ({sign}, m) => (sign === 'no') === (m.ok === false);
  const isSent = ([id, mark]) =>
    mail.some(m => (mark.sign === 'to' ? m.dst === id && fits(mark, m) : m.src === id && says(mark, m) && (!mark.fate || fits(mark, m))));
  const isMarked = m => m.end !== 'deliver' || [m.src, m.dst].every(id => marks[id] && !marks[id].fate);
  return Object.entries(marks).every(isSent) && mail.every(isMarked);
}

/** The nodes that have applied one of these rules to a transaction. */
export const who = (events, txn, ...rules) =>
  new Set(events.filter(e => e.why.some(([rule, data]) => rules.includes(rule) && data.txn === txn)).map(e => e.node));

/** The numbers in a text, with their signs. */
export const numbersIn = (text = '') => (text.replace('−', '-').match(/-?\d+/g) ?? []).map(Number).join();

/** A transfer without a name: its client waits for it, and the coordinator has begun none since it asked. */
export function isOnlyAskedFor({client, serial, at}, {state, events}) {
  const latest = (name, isIt = () => true) => events.findLastIndex(e => isIt(e) && e.why.some(([rule]) => rule === name));
  return at === 0 && state(client).pending?.serial === serial && latest('issue', e => e.node === client) > latest('begin');
}
