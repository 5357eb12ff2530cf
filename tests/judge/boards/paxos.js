/** What Paxos's board and phases claim. The board reads rules; this reads messages and changes of state. */

const nameOf = ({round, node, decree = 0}) => `${decree} ${round} ${node}`;
const INKS = {red: 'propose', blue: 'forward', purple: 'discover', green: 'vote', gold: 'ack-line'};

/** Each node's acceptances in order, without one that a crash undid before anybody was told. */
function acceptancesOf(events) {
  const all = [];
  for (const {kind, node, patch} of events) {
    const change = patch.find(([field]) => field === 'accepted');
    const last = all.findLast(one => one.node === node);
    if (kind === 'send' && last) last.isTold = true;
    if (kind === 'crash' && change && last && !last.isTold) all.splice(all.indexOf(last), 1);
    else if (kind !== 'crash' && change?.[1]) all.push({node, name: nameOf(change[1].ballot), value: change[1].value});
  }
  return all;
}

/** What has happened in the ballot of a column or an operation. */
function factsOf(title, {events, members, state, options}) {
  const decree = Math.max(...members.map(id => state(id).promised?.decree ?? 0));
  const [node, round] = [/n\d+/.exec(title)[0], /ballot (\d+)/i.exec(title)[1]];
  const name = nameOf({round, node, decree});
  const sent = type =>
    events.filter(({kind, body}) => kind === 'send' && body[1] === type && nameOf(body[2].ballot) === name);
  const restarted = events.findLastIndex(e => e.kind === 'restart' && e.node === node);
  const delivered = new Set(events.slice(restarted + 1).filter(({kind}) => kind === 'deliver').map(({body}) => body[0]));
  const votes = acceptancesOf(events).filter(one => one.name === name);
  const voters = value => new Set(votes.filter(one => one.value === value).map(one => one.node));
  const need = Math.floor((options.acceptors ?? members).length / 2) + 1;
  return {
    ...{node, name, sent, votes, voters, need},
    heard: type => new Set(sent(type).filter(e => e.body[0] === node && delivered.has(e.seq)).map(e => e.node)).size,
    isHeardBefore: (message, seq) => events.some(e => e.kind === 'deliver' && e.body[0] === message.seq && e.seq <= seq && e.why.some(([rule]) => rule === 'promise-counted')),
    chosen: votes.find(({value}) => voters(value).size >= need)?.value,
    knowing: value => members.filter(id => state(id).learned === value && (state(id).promised.decree ?? 0) === decree),
  };
}

function isCellTrue(cell, id, {votes, sent, isHeardBefore}) {
  const vote = votes.findLast(({node}) => node === id);
  const promise = sent('Promise').findLast(({node}) => node === id);
  if (vote) return cell?.text === `accepted ${vote.value}` && (cell.look === 'doomed' || cell.colour === (INKS[vote.value] ?? cell.colour));
  if (cell?.text.startsWith('accepted')) return false;
  if (cell?.look === 'doomed') return true;
  if (sent('Nack').some(({node}) => node === id)) return cell?.text === 'refused';
  if (!promise || cell?.text === 'refused') return true; // its own promise, or a refusal without a message
  const {accepted} = promise.body[2];
  const [proposal] = sent('Accept');
  if (cell?.sub === 'not heard in time') return !proposal || !isHeardBefore(promise, proposal.cause);
  if (accepted?.ballot.round && cell?.sub !== `from ballot ${accepted.ballot.round}`) return false;
  return cell?.text === (accepted ? `promised, reports ${accepted.value}` : 'promised');
}

function isFootTrue({text, sub} = {}, {chosen, voters, need, knowing, sent}, members) {
  if (chosen !== undefined) {
    const nodes = knowing(chosen);
    const who = {0: 'no node knows', 1: `${nodes[0]} knows it`, [members.length]: 'all nodes know it'};
    const others = members.filter(id => !nodes.includes(id));
    const some = [`${nodes.join(', ')} know it`, `all but ${others.join(', ')} know it`, members.length > 6 && `${nodes.length} nodes know it`];
    return text === `${chosen} is chosen` && (who[nodes.length] ? sub === who[nodes.length] : some.includes(sub));
  }
  const [, value] = /^(.+) proposed$/.exec(text) ?? [];
  if (value) return !sub || sub === `${voters(value).size} accepted, needs ${need}`;
  return !text?.endsWith('is chosen') && !sent('Accept').length;
}

function isPhaseTrue({steps, at, failed}, {node, name, need, heard, sent, chosen, votes}, {state, view, mutant}) {
  const s = state(node);
  const [, have, needs] = /(\d+) of (\d+)/.exec(steps[at] ?? '') ?? [];
  if (at === steps.length) return at === 3 ? !sent('Accept').length : chosen !== undefined || 'paxos-learned' in view.laws;
  if (failed) return !['prepare', 'accept'].includes(s.phase) || nameOf(s.ballot) !== name;
  if (s.phase !== (at < 2 ? 'prepare' : 'accept')) return false;
  const own = at < 2 ? node in s.promises : votes.some(one => one.node === node);
  const reports = Object.values(s.promises).filter(Boolean);
  const highest = Math.max(...reports.map(({ballot}) => ballot.round));
  const isBound = reports.some(({ballot, value}) => value === s.value && ballot.round === highest);
  const takes = mutant ? 'Takes' : 'Must take';
  const picks = at < 2 ? 'Pick a value' : `${isBound ? takes : 'Picks'} ${s.value}`;
  const counts = Number(needs) === need && Number(have) === heard(at < 2 ? 'Promise' : 'Accepted') + Number(own);
  return steps[2] === picks && (at === 0 || counts);
}

export default function claims(frame) {
  const {board, members, operations, state} = frame;
  const columns = board.columns.map(column => ({...column, facts: factsOf(column.title, frame)}));
  const proposing = members.filter(id => ['prepare', 'accept'].includes(state(id).phase));
  return {
    'each machine has its row': board.rows.map(row => row.id).join() === members.join(),
    'each proposer has its phases': proposing.every(id => operations.some(({title}) => title.endsWith(`.${id}`))),
    'each acceptor has answered as its cell says': columns.every(({key, facts}) =>
      board.rows.every(({id, cells}) => isCellTrue(cells[key], id, facts)),
    ),
    'each ballot has come to what its foot says': columns.every(({foot, facts}) => isFootTrue(foot, facts, members)),
    'each proposer has come so far': operations.every(one => isPhaseTrue(one, factsOf(one.title, frame), frame)),
  };
}
