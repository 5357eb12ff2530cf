/** What Raft's board and phases claim. */

const start = s => s.snapshot?.lastIncludedIndex ?? 0;
const entryAt = (s, index) => s.log?.[index - 1 - start(s)];
const reasons = (events, id, rule) =>
  events.filter(e => e.node === id).flatMap(e => e.why.flatMap(([one, data]) => (one === rule ? [data] : [])));

function isCellTrue(cell, s, index) {
  const entry = entryAt(s, index);
  if (!entry) return index <= start(s) ? cell?.text === 'snapshot' : !cell;
  const {command} = entry;
  const says = command ? command.op !== 'put' || cell?.text === `${command.key}=${command.value}` : cell?.text === 'no-op';
  return says && cell?.sub === `term ${entry.term}` && (cell.look === 'solid') === index <= s.commitIndex;
}

function isNoteTrue({id, note}, {state, events}) {
  const s = state(id);
  const [, verb, whom] = /^(votes for|refuses|has) (\w+)/.exec(note?.text ?? '') ?? [];
  if (verb === 'votes for') return s.votedFor === whom;
  if (note?.text === 'has a lease') return s.leased;
  if (verb === 'has') return s.votes.length === Number(whom);
  const rule = note?.sub === 'its own log is newer' ? 'vote-denied-log' : 'vote-denied-term';
  return !verb || reasons(events, id, rule).some(({candidate}) => candidate === whom);
}

function isPhaseTrue({steps, at, election, client, serial, about}, {state, members, up}) {
  const [, candidate, votes, needs] = /^(\S+) has (\d+) \S*votes?, needs (\d+)/.exec(steps[at] ?? '') ?? [];
  if (election && at < steps.length && steps.at(-1).endsWith(' leads')) return false;
  if (candidate) return state(candidate).votes.length === Number(votes) && Number(needs) === Math.floor(members.length / 2) + 1;
  const [, what, have, need] = /^(\S+) counts (\d+) cop(?:y|ies), needs (\d+)/.exec(steps[at] ?? '') ?? [];
  if (/voters: has|both majorities/.test(steps[at])) return state(about.leader ?? about.node).configuration.oldVoters.length > 0;
  if (!what && steps[at]?.includes('needs')) return false; // a count in other words would go unchecked
  if (what && Number(need) !== Math.floor(members.length / 2) + 1) return false;
  if (what && what === about.leader) {
    const {term} = entryAt(state(about.leader), about.index);
    const holders = members.filter(id => entryAt(state(id), about.index)?.term === term || start(state(id)) >= about.index);
    if (term !== state(about.leader).currentTerm) return false; // no count commits an entry of an old term
    return Number(have) <= holders.length && state(about.leader).commitIndex < about.index;
  }
  if (election && at === steps.length) return up.some(id => state(id).role === 'leader' && steps.at(-1) === `${id} leads`);
  return !client || (at === steps.length) === (state(client).pending?.serial !== serial);
}

export default function claims(frame) {
  const {board, state, members, operations} = frame;
  const last = frame.events.flatMap(({why}) => why).findLast(([rule]) => rule === 'commit')?.[1];
  const isKept = last && members.some(id => entryAt(state(id), last.index)?.term === last.term);
  const committed = Math.max(isKept ? last.index : 0, ...members.map(id => Math.max(state(id).commitIndex ?? 0, start(state(id)))));
  const counted = board.columns.filter(({foot}) => foot);
  return {
    'each machine has its row': board.rows.map(row => row.id).join() === members.join(),
    'each cell is in that log': board.rows.every(({id, cells}) =>
      board.columns.every(({key}) => isCellTrue(cells[key], state(id), Number(key))),
    ),
    'a mutant’s board guarantees nothing': !frame.mutant || !/majority|will be/i.test(JSON.stringify([board.remark, frame.operations.map(it => it.steps.slice(0, it.at))])),
    'another entry is committed in the place of a doomed one': board.rows.every(({id, cells}) =>
      Object.keys(cells).every(
        key =>
          cells[key].look !== 'doomed' ||
          members.some(one => state(one).commitIndex >= key && entryAt(state(one), key)?.term !== entryAt(state(id), key).term),
      ),
    ),
    'the line is behind what is committed':
      !board.line || Number(board.line.after) === Math.min(committed, Number(board.columns.at(-1).key)),
    'the copies are counted right': counted.every(({key, foot}) =>
      members.some(one => {
        const term = entryAt(state(one), Number(key))?.term;
        return members.filter(id => entryAt(state(id), Number(key))?.term === term).length === parseInt(foot.text, 10);
      }),
    ),
    'each has voted as its row says': board.rows.every(row => isNoteTrue(row, frame)),
    'each operation has come so far': operations.every(one => isPhaseTrue(one, frame)),
  };
}
