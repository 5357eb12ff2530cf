"""Editions of the protocols: a correction that changes what a run does begins with the next one.

A journal names the edition it was made with, so that it goes on giving the same run; new runs have the
latest. A correction adds a constant here and changes the handler. What the handler did before becomes an
override in the `editions.py` of its folder, which `earlier.py` applies. `docs/storage.md` lists the editions.
"""

FIRST = 1
"""What journals were made with that name none."""

CORRECTED_ZOOKEEPER = 2
"""No watch tells a client of a znode that it may not read; a real client keeps its watches itself; `setquota`
warns of every limit exceeded, `reconfig` prints its usage, `redo` reaches every line."""

LONE_VOTE_WRITTEN = 3
"""A Raft server that is a majority by itself leads once its own vote is on its disk."""

LATE_COPY_DROPPED = 4
"""An HDFS JournalNode that still copies a segment gives that up when the next one begins."""

SNAPSHOT_REPLACED = 5
"""A ZAB server whose snapshot holds what its leader cuts asks for the whole state instead."""

WRITE_BACKS_APART = 6
"""A coordinator of the quorum store that has restarted, and is asked for the same read again, takes no old
acknowledgement for a new one."""

LEADER_OF_SERVICE = 7
"""`leader` in a command to one service is that service's leader, and not that of the first."""

NO_CLIENT_ADDRESSES = 7
"""ZooKeeper's configuration names no addresses for clients: those of the run are none that a real client can
reach."""

LONGEST_WAIT_COUNTS = 7
"""A backup of PBFT times the request that waits longest, whatever else is executed: no client is starved."""

ROUNDS_END = 7
"""The Byzantine generals: an order counts only until its round is over, and one who comes back from a crash
stays out of battles that may have begun without him."""

OLD_STEPS_REFUSED = 7
"""A step of a saga that is long over is not taken for a new one."""

MONEY_MUST_BE_THERE = 7
"""The compensation of a saga overdraws no account."""

OLD_REQUESTS_IGNORED = 7
"""Mutual exclusion: an old request that comes twice does not take the place of a newer one that waits."""

EARLY_BLOCKS_COUNT = 7
"""A miner that knows a longer chain goes over to it, also where a block came before its parent."""

ATTACK_BEFORE_PAYMENT = 7
"""A miner's secret branch parts before the block with the payment that it takes back."""

JUDGED_BY_MORE = 7
"""What clients of PBFT believe is compared with what correct replicas have executed, a miner's chain with all
that it knows; TCC is judged by all or nothing, sagas by whether an account is overdrawn."""

WRITER_CHECKED = 7
"""An HDFS JournalNode takes edits only from the writer that began its segment there, and a segment that is
recovered late leaves the later ones as they are."""

ERASED_CAUGHT_UP = 7
"""A Raft leader that a follower refuses twice what it once confirmed takes its disk for lost."""

ASKS_ANY_SERVER = 7
"""A client whose server is silent asks another one, chosen at random, and not always the next."""

LOST_WRITES_NOTICED = 7
"""ZAB's laws look at a leader as soon as it is established, and not at its first broadcast."""

ONE_SNAPSHOT_AT_A_TIME = 8
"""A Raft leader sends a follower no other snapshot while one is on its way, and keeps what follows it."""

SLOW_LINKS_TOLD = 9
"""The trace tells which links are slow."""

ENDED_REFUSES = 9
"""The machine of a NameNode that has ended refuses connections, and the trace says so."""

LONE_ABORT_TOLD = 9
"""The known bug of 2PC, a participant that aborts by itself, says what it does."""

MORE_OF_MEMBERS_TOLD = 9
"""A Raft leader's state says which servers are silent, and a server's which address it has."""

PINGS_TWICE = 10
"""ZAB's leader pings its learners twice a tick."""

CONNECTS_SOON = 10
"""A ZAB server asks a leader that was not ready again after 100 ms, however long a tick is."""

IDENTITIES_END = 10
"""A ZooKeeper client that has closed its session is nobody in the next one, until it proves who it is."""

NAMENODE_STATE_WATCHED = 10
"""A failover controller of HDFS notices that its NameNode has restarted, and is not active any more."""

STARTS_CHECKED = 10
"""A cluster does not start in states that no run can lead to."""

NEWS_IN_ANY_ORDER = 10
"""A selfish miner answers what others have found, in whichever order blocks arrive."""

WHOLE_RUN_CHECKED = 11
"""Laws have no fixed windows: a verdict covers the whole run, and an endless room keeps what its servers
still hold."""

DELETED_NOT_COMPACTED = 11
"""A Raft server takes no snapshot up to an applied entry that a bug has deleted from its log."""

BUSY_TIMERS_RUN_OUT = 12
"""Sending does not restart a timer that runs: a busy Kafka client asks who leads, and a lost step of a saga
or call of TCC is repeated while other transactions go on."""

FORMER_REPLICAS_HAND_OFF = 13
"""The quorum store's laws let a replica hand off its copy once a smaller N has made it a stand-in."""

SHELL_FOLLOWS_SESSION = 14
"""A ZooKeeper client's shell is closed only while the client has no session that it wants to keep. Lines wait
until a session has been closed, and a client that loses its connection meanwhile does not reconnect."""

LATEST = 14
"""New runs are made with this one. It is not released yet, so further corrections can join it."""
