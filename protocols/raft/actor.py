"""Raft: Ongaro & Ousterhout, "In Search of an Understandable Consensus Algorithm" (extended version, 2014).

Sections cited as section 5.2 and so on are the paper's; "diss." is Ongaro's dissertation (2014). Log indices
start at 1, as in the paper.

    figure_2.py       state, terms, roles, elections, replication, commitment   section 5
    stable_leader.py  pre-vote, stickiness, check-quorum                        diss. 4.2.3, 6.2, 9.6
    snapshots.py      log compaction                                            section 7
    erased.py         a follower whose disk was erased
    membership.py     configurations, and how they change                       section 6, diss. 4
    autopilot.py      dead servers are removed, and come back                   Consul, Vault
    addresses.py      a server whose address has changed                        etcd
    transfer.py       leadership transfer                                       diss. 3.10
    reads.py          reads that bypass the log                                 diss. 6.4

Figure 2 is a whole Raft. `Raft` below says at which of its moments which extension acts; no extension changes
a method of figure 2 or of another one. Left out: snapshots sent in pieces (section 7).
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, get_args

import msgspec
from msgspec import UnsetType

from protocols.actor import Effects, Impossible
from protocols.client import ClientReply, ClientRequest
from protocols.raft.addresses import Addresses, only_here
from protocols.raft.autopilot import Autopilot
from protocols.raft.erased import Erased
from protocols.raft.figure_2 import RaftState
from protocols.raft.log import Log
from protocols.raft.membership import Membership, check_members
from protocols.raft.messages import BETWEEN_SERVERS, AppendEntriesReply, Call
from protocols.raft.reads import Reads, check_reads
from protocols.raft.snapshots import Snapshots
from protocols.raft.stable_leader import StableLeader
from protocols.raft.state import RaftOptions, Snapshot, read_log, read_snapshot
from protocols.raft.transfer import Transfer


class Raft(StableLeader, Snapshots, Erased, Autopilot, Addresses, Membership, Transfer, Reads):
    """One server: figure 2 with its extensions."""

    messages = (*BETWEEN_SERVERS, ClientRequest)
    timers = (
        "election",
        "heartbeat",
        "quorum",
        "lease",
        "commit",
        "snapshot",
        "catchup",
        "transfer",
        "cleanup",
        "promote",
    )
    orders = {
        "transfer": ("node",),
        "add": ("node",),
        "remove": ("node",),
        "learn": ("node",),
        "change": ("node*",),
        "force-new-cluster": (),
        "move": ("address",),
        "update": ("node", "address"),
    }

    def __init__(self, me: str, members: tuple[str, ...], options: RaftOptions) -> None:
        super().__init__(me, members, options)
        self.handlers |= {kind: only_here(self.handlers[kind]) for kind in get_args(Call)}
        self.sticky = options.pre_vote or options.check_quorum or options.timer_runs_on
        if options.promote_after is not None:
            answered = self.handlers[AppendEntriesReply]
            self.handlers[AppendEntriesReply] = self.also_from_outside(answered)

    @classmethod
    def check(cls, members: tuple[str, ...], options: RaftOptions) -> None:
        check_reads(options)
        check_members(members, options)

    def leadership(self, s: RaftState) -> int | None:
        return s.current_term if s.role == "leader" else None

    # --- start and restart ----------------------------------------------------------------------------------

    def initial(self, durable: Mapping[str, Any]) -> RaftState:
        """Return the state at the beginning. `durable` may give currentTerm, votedFor, snapshot, and log
        (terms, or tables of term and command).

        Raises ValueError for what no run could have left on a disk.
        """
        values = dict(durable)
        snapshot = values["snapshot"] = read_snapshot(values.get("snapshot", {}))
        base, term = snapshot.last_included_index, snapshot.last_included_term
        values["log"] = Log(read_log(values.get("log", ()), term), base, term)
        s = msgspec.convert(values, RaftState, strict=True)
        s.configuration = self.options.first_configuration(self.members)
        if s.current_term < 0:
            raise ValueError("currentTerm is 0 or more")
        if s.voted_for not in (None, *self.members):
            raise ValueError(f"votedFor is one of {', '.join(self.members)}")
        if "currentTerm" in durable and s.current_term < s.log.last_term:
            raise ValueError(f"currentTerm is at least the term of the last entry, {s.log.last_term}")
        s.current_term = max(s.current_term, s.log.last_term)
        return s

    def check_start(self, states: Mapping[str, RaftState]) -> None:
        """Raise Impossible if no majority of the voters has the entries that a node's snapshot stands for, or
        if two snapshots of the same entries differ. A snapshot holds committed entries only, so a majority
        has them (section 7)."""
        seen: dict[int, tuple[str, Snapshot]] = {}
        for node, s in states.items():
            last, term = s.snapshot.last_included_index, s.snapshot.last_included_term
            other, first = seen.setdefault(last, (node, s.snapshot))
            if first != s.snapshot:
                raise Impossible("start-two-snapshots", node=node, other=other, index=last)
            voters = (s.snapshot.configuration or s.configuration).voters
            logs = {name: states[name].log for name in voters if name in states}
            holders = [name for name, log in logs.items() if has_entry(log, last, term)]
            if last and 2 * len(holders) <= len(voters):
                raise Impossible("start-lone-snapshot", node=node, index=last, holders=", ".join(holders))

    def unread(self, s: RaftState) -> tuple[str, ...]:
        """Return the fields that are not read: votes count until the server leads."""
        return ("votes",) if s.role == "leader" else ()

    def start(self, s: RaftState, out: Effects) -> None:
        self.load_snapshot(s)
        self.adopt_configuration(s, out)
        if self.may_stand(s):
            out.set_timer("election", self.options.election_timeout)

    def restart(self, s: RaftState, out: Effects) -> None:
        """Recover from a crash with the persistent state alone; the rest is learned again (section 5.1,
        figure 2)."""
        out.explain("recovered", term=s.current_term, index=s.log.last_index)
        self.start(s, out)
        if self.options.reads == "lease":  # whom it heard from is forgotten, but a leader may count on it
            self.trust_leader(s, out)

    # --- clients (section 8), each request executed once (diss. 6.3; the sessions are in `key_value.py`) ----

    def on_client_request(self, s: RaftState, src: str, m: ClientRequest, out: Effects) -> None:
        c = m.command
        session = s.sessions.get(c.client)
        if s.role != "leader":
            out.explain("redirect", client=src, leader=s.leader_id)
            out.send(src, ClientReply(c.serial, "redirect", leader=s.leader_id))
        elif s.transfer is not None:
            out.explain("request-refused", client=src, target=s.transfer)
            out.send(src, ClientReply(c.serial, "redirect"))
        elif session is not None and session.serial >= c.serial:
            out.explain("already-executed", client=src, serial=c.serial)
            out.send(src, ClientReply(c.serial, "ok", session.result))
        elif any(c.is_same_request(s.log.entry(i).command) for i in s.waiting):
            out.explain("already-in-log", client=src, serial=c.serial)
        elif self.is_query(c):
            self.query(s, src, c, out)
        else:
            self.accept(s, src, c, out)

    # --- what extensions do at the moments of figure 2 ------------------------------------------------------

    adopt_configuration = Membership.use_latest_configuration
    may_stand = Membership.is_needed
    send_snapshot = Snapshots.ship_snapshot
    call = Addresses.call_at_known_address
    on_configuration = Autopilot.begin_promotion
    doubt = Erased.forget_match_if_refused_twice
    goes_on_following = StableLeader.follow_on_if_led

    def leader_is_alive(self, s: RaftState, candidate: str) -> bool:
        """Return whether this server refuses to help to replace the leader. With pre-vote or check-quorum it
        refuses while it hears from a leader, or leads with a quorum itself. Where each server has to notice
        the silence itself, it refuses while it still knows another leader."""
        if self.options.notice_alone:
            return s.leader_id not in (None, candidate)
        return self.sticky and (s.leader_alive or s.role == "leader")

    def on_elected(self, s: RaftState, out: Effects) -> None:
        if self.options.check_quorum:
            out.set_timer("quorum", self.options.check_every)
        self.begin_cleanup(s, out)
        self.begin_promotion(s, out)

    def heard_from_leader(self, s: RaftState, out: Effects) -> None:
        if self.sticky:
            self.trust_leader(s, out)

    def heartbeat_due(self, s: RaftState, out: Effects) -> None:
        self.call_outside(s, out)
        self.expire_snapshots(s)
        self.begin_lease_round(s)

    def heard_from_follower(self, s: RaftState, peer: str, round: int | UnsetType, out: Effects) -> None:
        if self.options.check_quorum:
            self.note_follower(s, peer)
        self.note_sign_of_life(s, peer)
        self.note_round(s, peer, round, out)

    def follower_advanced(self, s: RaftState, peer: str, out: Effects) -> None:
        self.finish_catch_up(s, out)
        self.finish_transfer(s, peer, out)

    def on_committed(self, s: RaftState, out: Effects) -> None:
        if any(not read.index for read in s.reads):  # they have waited for a commitment in our term
            self.begin_reads(s, out)
        self.finish_change(s, out)


def has_entry(log: Log, index: int, term: int) -> bool:
    """Return whether a log has the entry of this index and term, or a snapshot that may stand for it."""
    return log.base > index or (log.last_index >= index and log.term_at(index) == term)
