/** What the quorum store's board and phases claim. */

const reasons = (events, ...rules) =>
  events.flatMap(e => e.why.flatMap(([rule, data]) => (rules.includes(rule) ? [{...data, node: e.node}] : [])));

/** Whether one version replaces another: by time where the last write wins, else by its vector clock. */
function isNewer(a, b, byTime) {
  const order = ({stamp}) => `${String(stamp.at + 1e12).padStart(16)} ${stamp.node} ${String(stamp.counter).padStart(9)}`;
  return byTime ? order(a) > order(b) : a.past.some(([node, count]) => node === b.stamp.node && count >= b.stamp.counter);
}

function isHeldTrue({id, cells: {holds}}, {view, state, options}) {
  if (!holds.apples) return true;
  const [, key] = /^(?:no )?(\S+) (?:=|yet$)/.exec(holds.text);
  const versions = state(id).store?.[key] ?? [];
  if (!versions.length) return holds.text === `no ${key} yet` && holds.apples.join() === 'hollow';
  const all = Object.keys(view.nodes).flatMap(one => (state(one).store ?? state(one).seen)?.[key] ?? []);
  const kinds = versions.map(v => (all.some(w => isNewer(w, v, options.versions === 'last-write-wins')) ? 'stale' : 'fresh'));
  const homes = state(id).hints.filter(hint => hint.key === key);
  return (
    holds.text === `${key} = ${versions.map(v => v.value).join(' | ')}` &&
    holds.apples.join() === kinds.join() &&
    holds.sub.startsWith('kept for') === homes.length > 0
  );
}

function isPhaseTrue({steps, at, failed, client, serial}, {state, events, members}) {
  const {pending, answers} = state(client);
  if (pending?.command.serial !== serial) {
    const {outcome, op, result} = answers.find(a => a.serial === serial);
    const isTold = op === 'put' || steps.at(-1) === `${client} gets ${result ?? 'nothing'}`;
    return outcome === 'ok' ? at === steps.length && !failed && isTold : failed;
  }
  const [, have, need] = /: (\d+) of (\d+)$/.exec(steps[1]).map(Number);
  const name = `${client}/${serial}`;
  const answering = events.filter(e => e.kind === 'send' && /^(Stored|Fetched)$/.test(e.body[1]) && e.body[2].operation === name);
  const isPossible = have <= Math.min(members.length, new Set([pending.server, ...answering.map(e => e.node)]).size);
  return !failed && at < steps.length && isPossible && (at ? at === 1 || have === need : !have);
}

function isRemarkTrue({remark, rows, columns}, {view, state, options}) {
  const both = rows.filter(({cells}) => cells.w && cells.r).map(({id}) => id);
  const [, client, value, wanted] = /^Stale read: (\S+) got \S+ = (.*), not (.*)\.$/.exec(remark?.text) ?? [];
  if (client) {
    const writes = Object.keys(view.nodes).flatMap(id => state(id).answers ?? []);
    const isMissed = read =>
      writes.some(w => w.op === 'put' && w.outcome === 'ok' && w.value === wanted && w.answered <= read.asked);
    const reads = state(client).answers.filter(a => a.op === 'get' && a.result === value);
    return value !== wanted && reads.some(isMissed) && (/ used /.test(remark.sub) || Boolean(remark.sub) === !both.length);
  }
  if (remark?.text.startsWith('W + R')) return Number(columns[1].title.slice(4)) + Number(columns[2].title.slice(4)) <= options.n;
  return remark?.tone !== 'good' || remark.text.match(/\bn\d+/g).join() === both.sort().join();
}

export default function claims(frame) {
  const {board, members, operations, events} = frame;
  const heard = (column, rule) =>
    board.rows.every(({id, cells}) => !cells[column] || reasons(events, rule).some(({replica}) => replica === id));
  return {
    'each machine has its row': board.rows.map(row => row.id).join() === members.join(),
    'each apple is what that node holds': board.rows.every(row => isHeldTrue(row, frame)),
    'those marked W have acknowledged a write': heard('w', 'write-acknowledged'),
    'those marked R have answered a read': heard('r', 'read-answered'),
    'the remark is true': isRemarkTrue(board, frame),
    'each operation has come so far': operations.every(one => isPhaseTrue(one, frame)),
  };
}
