"""Which steps of the lessons teach each skill. Practice offers a skill only to a learner who has reached them
(static/js/learn/progress/taught.js). A step is written `LESSON#STEP`."""

TAUGHT: dict[str, tuple[str, ...]] = {
    "raft-electable": ("raft-replication#new-leader",),
    "raft-append": ("raft-replication#repair",),
    "raft-safe": ("raft-figure-8#own-term",),
    "raft-possible": ("raft-figure-8#overwritten",),
    "paxos-value": ("paxos-safe#rule",),
    "paxos-possible": ("paxos-safe#latecomer",),
    "commit-recovery": ("2pc-single-point#no-help",),
    "zab-leader": ("zab-election#again",),
    "zab-sync": ("zab-recovery#half",),
    "zookeeper-program": ("zk-stale#own", "zk-sessions#client", "zk-watches#twice"),
    "quorum": ("pigeons#down",),
    "history": ("consistency-models#effect",),
    "clocks": ("vector-clocks#compare",),
    "cut": ("snapshot#twice",),
    "snapshot": ("snapshot#twice",),
    "delivery": ("ordered-delivery#total",),
    "kafka-write": ("kafka-leader#crash", "kafka-acks#back", "kafka-unclean#unclean"),
    "kafka-truncate": ("kafka-epochs#same",),
}
"""What a skill's questions need, by the skill's name."""

TAUGHT_LATER: dict[str, dict[str, str]] = {
    "raft-append": {
        "always-truncate": "raft-replication#overtaken",
        "heartbeat-unchecked": "raft-figure-8#empty",
    },
    "commit-recovery": {"restarts-count": "two-crashes#finish", "any-group": "3pc-partition#third-way"},
}
"""Wrong rules that a further step refutes. The questions on which such a rule fails wait for its step, and
for those of the rules before it. If it fails only on harder questions, those difficulties wait too."""
