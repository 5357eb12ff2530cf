/** What the board and phases of ZAB, and of ZooKeeper on top of it, claim. */

const number = text => text.split('.').reduce((epoch, counter) => epoch * 2 ** 32 + Number(counter));
const zxidOf = cell => number(cell.sub.replace('zxid ', ''));
const entries = row => Object.entries(row.cells).filter(([, cell]) => cell.sub);
const holds = (s, zxid) => s.log.some(txn => txn.zxid === zxid) || s.snapshot.zxid >= zxid;
const reasons = (events, ...rules) => events.flatMap(e => e.why.flatMap(([rule, data]) => (rules.includes(rule) ? [{...data, node: e.node}] : [])));

/** A row shows consecutive entries of its log, each as it is there. */
function isRowTrue(row, {state, board}, says) {
  const s = state(row.id);
  const places = entries(row).map(([key, cell]) => [Number(key), s.log.findIndex(txn => txn.zxid === zxidOf(cell)), cell]);
  const hasLast = !places.length || places.at(-1)[1] === s.log.length - 1 || places.at(-1)[0] === Number(board.columns.at(-1).key);
  return (
    hasLast &&
    places.every(
      ([column, at, cell]) =>
        at >= 0 &&
        column - at === places[0][0] - places[0][1] &&
        says(cell.text, s.log[at].command) &&
        (cell.look === 'solid') === (cell.look !== 'doomed' && zxidOf(cell) <= s.committed),
    )
  );
}

function isLineTrue({board, members, state, events}) {
  const earlier = events.flatMap(({patch}) => patch.flatMap(([field, value]) => (field === 'committed' ? [value] : [])));
  const known = Math.max(...earlier, ...members.map(id => state(id).committed ?? 0));
  const line = Number(board.line?.after ?? 0);
  const cells = board.rows.flatMap(entries);
  return (
    cells.every(([key, cell]) => cell.look !== 'solid' || Number(key) <= line) &&
    (!line || cells.some(([key, cell]) => Number(key) === line && zxidOf(cell) <= known))
  );
}

function isNoteTrue({id, note}, {state, events}) {
  const s = state(id);
  const [, whom] = /^votes for (\w+)/.exec(note?.text ?? '') ?? [];
  const since = events.slice(events.findLastIndex(e => e.node === id && e.why.some(([rule]) => rule === 'look-for-leader')));
  if (note?.text === 'has the history') return reasons(since, 'new-leader').some(({node}) => node === id);
  if (note?.text.startsWith('accepted epoch')) return note.text.endsWith(` ${s.acceptedEpoch}`);
  if (!whom) return true;
  if (s.role !== 'looking' || s.vote.leader !== (whom === 'itself' ? id : whom)) return false;
  const [, what, theirs, mine] = /^(epoch|zxid) (\S+) > (\S+)$/.exec(note.sub) ?? [];
  const isSameEpoch = s.vote.peerEpoch === s.currentEpoch;
  if (what === 'epoch') return Number(theirs) === s.vote.peerEpoch && Number(mine) === s.currentEpoch && theirs - mine > 0;
  if (what === 'zxid') return isSameEpoch && number(theirs) === s.vote.zxid && s.vote.zxid > s.lastProcessed;
  if (note.sub === 'tie: higher myid') return isSameEpoch && s.vote.zxid === s.lastProcessed && whom.slice(1) - id.slice(1) > 0;
  return whom === 'itself' && (note.sub === 'empty log' ? !s.log.length : number(note.sub.split(' ').at(-1)) === s.lastProcessed);
}

function isPhaseTrue({steps, at, client, about}, {state, members, up, events}) {
  const isObserver = id => state(id).role === 'observing' || (up.includes(id) && !state(id).vote);
  const voters = members.filter(id => !isObserver(id));
  const [, what, have, need] = /^(\w+)(?::| counts) (\d+) (?:of|cop(?:y|ies), needs) (\d+)/.exec(steps[at] ?? '') ?? [];
  const [, candidate] = /^Election: .* for (\w+)$/.exec(steps[at] ?? '') ?? [];
  const [, elected] = /^(\w+) elected$/.exec(steps[0]) ?? [];
  const votes = up.filter(id => state(id).phase !== 'broadcast' && state(id).vote?.leader === candidate).length;
  if (need > Math.floor(members.length / 2) + 1 || have - need >= 0) return false;
  if (candidate) return have ? have <= votes : 2 * votes > voters.length;
  if (elected) {
    const {role, phase, newEpoch} = state(elected);
    const field = what === 'Discovery' ? 'acceptedEpoch' : 'currentEpoch';
    const ready = voters.filter(id => id === elected || state(id)[field] >= newEpoch).length;
    return role === 'leading' && phase === (what?.toLowerCase() ?? 'broadcast') && !(have > ready);
  }
  if (!client || !about.zxid) return true;
  const copies = voters.filter(id => holds(state(id), about.zxid)).length;
  const isCommitted = reasons(events, 'apply').some(({zxid}) => Number(zxid) === about.zxid) ||
    reasons(events, 'established').some(({node, epoch}) => epoch * 2 ** 32 > about.zxid && holds(state(node), about.zxid));
  return at >= 3 ? isCommitted : !(have > copies) && (at === 1) === (copies === 1);
}

/** @param says whether a cell's text is true of a transaction's command */
export const claimsWith = says => frame => {
  const {board, members, operations, events} = frame;
  const doomed = board.rows.flatMap(entries).flatMap(([, cell]) => (cell.look === 'doomed' ? [zxidOf(cell)] : []));
  const columns = new Map(board.rows.flatMap(entries).map(([key, cell]) => [cell.sub, key]));
  return {
    'each machine has its row': board.rows.map(row => row.id).join() === members.join(),
    'each cell is in that log': board.rows.every(row => isRowTrue(row, frame, says)),
    'a column names the epoch of each of its entries': board.rows.flatMap(entries).every(([key, cell]) =>
      board.columns.find(column => column.key === key).title.match(/\d+/g).includes(/\d+/.exec(cell.sub)[0]),
    ),
    'a transaction has one column': board.rows.flatMap(entries).every(([key, cell]) => columns.get(cell.sub) === key),
    'the line is behind what is committed': isLineTrue(frame),
    'what will be cut was never applied': !doomed.length || !reasons(events, 'apply').some(({zxid}) => doomed.includes(Number(zxid))),
    'each has come as far as its row says': board.rows.every(row => isNoteTrue(row, frame)),
    'each operation has come so far': operations.every(one => isPhaseTrue(one, frame)),
  };
};

export default claimsWith((text, {op, key, value}) => (op === 'put' ? text === `${key}=${value}` : text.includes(key)));
