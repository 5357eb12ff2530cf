/** What the answer about a transfer claims of the last picture. Whether it was certain, tests/predictions checks with copies of the run. */

const has = (p, pic, id, kind) => pic.state(id).log.some(it => it.txn === p.txn && it.kind === kind);
const participants = (p, pic) => pic.members.filter(id => id !== p.coordinator);
const running = (p, pic) => participants(p, pic).filter(id => pic.runs(id));
const applied = (p, past, ...rules) => past.applied(...rules).filter(({txn}) => txn === p.txn);

const isCommitted = (p, pic) => ({'the running participants have committed': running(p, pic).every(id => has(p, pic, id, 'commit'))});
const isAborted = (p, pic) => ({
  'none has committed': !pic.members.some(id => has(p, pic, id, 'commit')),
  'one has aborted': pic.members.some(id => has(p, pic, id, 'abort')),
});
const allVoted = (p, pic) => ({...isCommitted(p, pic), 'all have voted yes': participants(p, pic).every(id => has(p, pic, id, 'yes'))});
const isBlocked = (p, pic) => ({
  'they are in doubt': p.nodes.every(id => pic.state(id).inDoubt.includes(p.txn)),
  'they do not reach the coordinator': !p.nodes.some(id => pic.near(id).includes(p.coordinator)),
  'they ask nobody else': !pic.option('cooperative'),
});

const areUnaware = (p, pic) => ({'they are down, and undecided': !p.nodes.some(id => pic.runs(id) || has(p, pic, id, 'commit') || has(p, pic, id, 'abort'))});

export const OUTCOMES = {
  'answer.blocked': isBlocked,
  'answer.blocked.peer': (p, pic) => ({
    ...isBlocked(p, pic),
    'that peer is in reach, and not in doubt': p.nodes.some(id => pic.near(id).includes(p.peer)) && !pic.state(p.peer).inDoubt?.includes(p.txn),
  }),
  'answer.missing': (p, pic, past) => ({...isAborted(p, pic), 'their votes were not counted': !applied(p, past, 'vote-counted').some(({voter}) => p.nodes.includes(voter))}),
  'answer.refusing': (p, pic) => ({...isAborted(p, pic), 'they have not voted yes': !p.nodes.some(id => has(p, pic, id, 'yes'))}),
  'answer.uncovered': (p, pic, past) => ({...isAborted(p, pic), 'it has said so': applied(p, past, 'vote-no-balance').some(({node}) => p.nodes.includes(node))}),
  'answer.all-yes': allVoted,
  'answer.voted': (p, pic) => ({...allVoted(p, pic), 'they are down': !p.nodes.some(id => pic.runs(id))}),
  'answer.logged.commit': (p, pic) => ({...isCommitted(p, pic), 'the coordinator has it': has(p, pic, p.coordinator, 'commit')}),
  'answer.logged.abort': isAborted,
  'answer.told': (p, pic) => ({...(p.isCommit ? isCommitted : isAborted)(p, pic), 'the coordinator has decided so': has(p, pic, p.coordinator, p.isCommit ? 'commit' : 'abort')}),
  'answer.alone.commit': (p, pic) => ({...isCommitted(p, pic), 'they had preCommit': running(p, pic).every(id => has(p, pic, id, 'precommit'))}),
  'answer.alone.abort': (p, pic) => ({...isAborted(p, pic), 'none had preCommit': !running(p, pic).some(id => has(p, pic, id, 'precommit'))}),
  'answer.alone.commit.down': (p, pic) => ({...OUTCOMES['answer.alone.commit'](p, pic), ...areUnaware(p, pic)}),
  'answer.alone.abort.down': (p, pic) => ({...OUTCOMES['answer.alone.abort'](p, pic), ...areUnaware(p, pic)}),
  'answer.split': (p, pic) => ({
    'they have aborted without preCommit': p.aborted.every(id => has(p, pic, id, 'abort') && !has(p, pic, id, 'precommit')),
    'the others have committed': p.committed.every(id => has(p, pic, id, 'commit')),
  }),
};
