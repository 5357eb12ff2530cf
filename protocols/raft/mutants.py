"""Bugs that implementations of Raft had: each is the actor with a method or two overridden, and its law.

A test runs each until that law catches it.
"""

from __future__ import annotations

from collections.abc import Collection

from msgspec.structs import replace

from protocols.actor import Effects
from protocols.key_value import Command
from protocols.raft.actor import Raft
from protocols.raft.figure_2 import RaftState
from protocols.raft.log import Configuration, Log
from protocols.raft.messages import (
    AppendEntries,
    AppendEntriesReply,
    PreVote,
    RequestVote,
    RequestVoteReply,
)
from protocols.raft.state import Read, Snapshot


class VoteNotDurable(Raft):
    """Answers before its vote is on disk; after a crash it votes again. Breaks Election Safety."""

    def grant_vote(self, s: RaftState, candidate: str, out: Effects) -> None:
        s.voted_for = candidate
        out.save(replace(s, voted_for=None))
        out.set_timer("election", self.options.election_timeout)
        out.send(candidate, RequestVoteReply(s.current_term, True))


class TermNotDurable(Raft):
    """Never writes the term by itself, only entries carry theirs. Breaks Election Safety."""

    def observe_term(self, s: RaftState, term: int, out: Effects) -> None:
        if term > s.current_term:
            self.become_follower(s, term, out)

    def grant_vote(self, s: RaftState, candidate: str, out: Effects) -> None:
        s.voted_for = candidate
        out.save(replace(s, current_term=s.log.last_term))
        out.set_timer("election", self.options.election_timeout)
        out.send(candidate, RequestVoteReply(s.current_term, True))


class VoteClearedOnStepDown(Raft):
    """Forgets its vote when it steps down within its own term. Breaks Election Safety."""

    def become_follower(self, s: RaftState, term: int, out: Effects) -> None:
        super().become_follower(s, term, out)
        s.voted_for = None


class OwnVoteUnrecorded(Raft):
    """Counts its own vote without recording it, and so can vote for another. Breaks Election Safety."""

    impossible = ()  # a leader that votes starts its election timer

    def may_vote_for(self, s: RaftState, candidate: str) -> bool:
        return super().may_vote_for(s, candidate) or s.voted_for == self.me


class VotesTwice(Raft):
    """Votes for whoever asks, a second time in the same term too. Breaks Election Safety."""

    impossible = ()  # as above

    def may_vote_for(self, s: RaftState, candidate: str) -> bool:
        return True


class NoLogCheck(Raft):
    """Votes for anybody, however old the candidate's log. Breaks Leader Completeness."""

    def is_up_to_date(self, s: RaftState, m: RequestVote | PreVote) -> bool:
        return True


class LengthOnlyLogCheck(Raft):
    """Takes the longer log for the newer one. Breaks Leader Completeness."""

    def is_up_to_date(self, s: RaftState, m: RequestVote | PreVote) -> bool:
        return m.last_log_index >= s.log.last_index


class TruncatesAlways(Raft):
    """Cuts its log after any AppendEntries, even an old one. Breaks Leader Completeness."""

    def store(self, s: RaftState, m: AppendEntries, out: Effects) -> None:
        super().store(s, m, out)
        end = max(self.last_verified_index(s, m), s.log.base)
        if s.log.last_index > end:
            s.log = s.log.log_up_to(end)
            out.save(s)


class CountsOldTerms(Raft):
    """Commits by counting replicas of entries of earlier terms (figure 8). Breaks State Machine Safety."""

    def may_commit(self, s: RaftState, index: int) -> bool:
        return True


class CommitsWithTwoCopies(Raft):
    """Commits what two servers hold, however many there are. Breaks Leader Completeness."""

    def majority_match(self, s: RaftState) -> int:
        return max(s.match_index.values(), default=s.log.last_index)


class CommitsAlone(Raft):
    """Commits what it has stored itself, and waits for no follower. Breaks Leader Completeness."""

    def majority_match(self, s: RaftState) -> int:
        return s.log.last_index

    def go_on_alone(self, s: RaftState, out: Effects) -> None:
        super().go_on_alone(s, out)
        if s.role == "leader":
            self.advance_commit(s, out)


class AcknowledgesOwnLastIndex(Raft):
    """Acknowledges all it has instead of all it verified. Breaks State Machine Safety."""

    def on_append_entries(self, s: RaftState, src: str, m: AppendEntries, out: Effects) -> None:
        super().on_append_entries(s, src, m, out)
        to, reply = out.outbox[-1]
        if isinstance(reply, AppendEntriesReply) and reply.success:
            out.outbox[-1] = (to, replace(reply, match_index=s.log.last_index))


class NoConsistencyCheck(Raft):
    """Acknowledges entries without looking at what precedes them. Breaks State Machine Safety."""

    def on_append_entries(self, s: RaftState, src: str, m: AppendEntries, out: Effects) -> None:
        """Accept the entries whatever the log has before them."""
        prev = min(m.prev_log_index, s.log.last_index)
        unseen = replace(m, prev_log_index=prev, prev_log_term=s.log.term_at(prev))
        super().on_append_entries(s, src, unseen, out)
        to, reply = out.outbox[-1]
        if isinstance(reply, AppendEntriesReply) and reply.success:
            out.outbox[-1] = (to, replace(reply, match_index=m.prev_log_index + len(m.entries)))


class CommitsPastVerified(Raft):
    """Follows leaderCommit beyond what the message verified. Breaks State Machine Safety."""

    def learn_commit(self, s: RaftState, m: AppendEntries, out: Effects) -> None:
        commit = min(m.leader_commit, s.log.last_index)
        if commit > s.commit_index:
            s.commit_index = commit
            out.explain("commit-learned", leader=m.leader_id, index=commit)
            self.apply(s, out)


class UsesStaleReplies(Raft):
    """Takes a reply of an earlier term for one of its own. Breaks State Machine Safety."""

    def is_current_reply(self, s: RaftState, peer: str, term: int) -> bool:
        return s.role == "leader" and peer in s.match_index


class CountsDuplicateVotes(Raft):
    """Counts replies instead of voters: a duplicated message is two votes. Breaks Election Safety."""

    def count_vote(self, s: RaftState, voter: str, out: Effects) -> None:
        s.votes = (*s.votes, voter)
        out.explain("vote-counted", voter=voter, have=len(s.votes), need=s.configuration.votes_needed)


class ChangesTooEarly(Raft):
    """Changes members before an entry of its own term is committed: the bug of the single-server change as it
    was first published. Breaks Leader Completeness."""

    def may_change(self, s: RaftState) -> bool:
        return True


class OneQuorumOfBoth(Raft):
    """In a joint configuration, takes a majority of all instead of one of the old and one of the new. Breaks
    Election Safety."""

    def has_quorum(self, s: RaftState, names: Collection[str]) -> bool:
        return sum(s.configuration.may_vote(n) for n in names) > len(self.voters(s)) // 2

    def majority_match(self, s: RaftState) -> int:
        return Configuration(self.voters(s)).held_by_most({**s.match_index, self.me: s.log.last_index})


class SnapshotPastCommit(Raft):
    """Takes all that is in its log for committed when it takes a snapshot. Breaks State Machine Safety."""

    def snapshot_index(self, s: RaftState) -> int:
        s.commit_index = s.last_applied = s.log.last_index
        s.waiting = {}  # who asked for what was skipped is never answered
        return s.last_applied


class SnapshotDiscardsSuffix(Raft):
    """Installs any snapshot and keeps nothing of its log: a late one discards what it acknowledged since.
    Breaks Leader Completeness."""

    def is_news(self, s: RaftState, snapshot: Snapshot) -> bool:
        return True

    def rest_of_log(self, s: RaftState, snapshot: Snapshot) -> Log:
        return Log((), snapshot.last_included_index, snapshot.last_included_term)


class ReadsUnconfirmed(Raft):
    """Answers reads at once, without asking whether it still leads: a deposed leader's are stale."""

    def is_query(self, c: Command) -> bool:
        return c.op == "get"

    def query(self, s: RaftState, client: str, c: Command, out: Effects) -> None:
        self.answer_query(s, Read(c, client), out)


class AcknowledgesBeforeDurable(Raft):
    """TiKV's issue 994: acknowledges entries that are still in memory; they are written with what is saved
    next. Breaks Leader Completeness."""

    def store(self, s: RaftState, m: AppendEntries, out: Effects) -> None:
        log = s.log
        super().store(s, m, out)
        if s.log is not log:
            out.save(replace(s, log=log))


class DeniesInOldTerm(Raft):
    """Refuses its vote to a candidate with an older log and stays in its own older term. Delays elections
    (liveness)."""

    def on_request_vote(self, s: RaftState, src: str, m: RequestVote, out: Effects) -> None:
        if self.is_up_to_date(s, m):
            super().on_request_vote(s, src, m, out)
        else:
            self.deny_old_log(s, src, m, out)


class TimerResetByDenial(Raft):
    """Starts its election timer anew even when it denies the vote. Delays elections (liveness)."""

    impossible = ()  # a leader starts it, too

    def deny_vote(self, s: RaftState, candidate: str, out: Effects) -> None:
        super().deny_vote(s, candidate, out)
        out.set_timer("election", self.options.election_timeout)


class TimerResetByStale(Raft):
    """Starts its election timer anew on any AppendEntries, also of a leader whose term is over. Delays
    elections (liveness)."""

    def on_append_entries(self, s: RaftState, src: str, m: AppendEntries, out: Effects) -> None:
        super().on_append_entries(s, src, m, out)
        if s.role != "leader":
            out.set_timer("election", self.options.election_timeout)


class WrongHint(Raft):
    """Hints one past the conflict, so that the leader never backs up far enough (liveness)."""

    def conflict(self, s: RaftState, prev_log_index: int) -> AppendEntriesReply:
        return AppendEntriesReply(s.current_term, False, conflict_index=prev_log_index + 1)

    def back_up(self, s: RaftState, peer: str, m: AppendEntriesReply, out: Effects) -> None:
        s.next_index = {**s.next_index, peer: min(m.conflict_index, s.log.last_index + 1)}
        out.explain("back-up", peer=peer, index=s.next_index[peer])


MUTANTS: dict[str, tuple[type[Raft], str]] = {
    "vote-not-durable": (VoteNotDurable, "election-safety"),
    "term-not-durable": (TermNotDurable, "election-safety"),
    "vote-cleared-on-step-down": (VoteClearedOnStepDown, "election-safety"),
    "own-vote-unrecorded": (OwnVoteUnrecorded, "election-safety"),
    "counts-duplicate-votes": (CountsDuplicateVotes, "election-safety"),
    "votes-twice": (VotesTwice, "election-safety"),
    "no-log-check": (NoLogCheck, "leader-completeness"),
    "length-only-log-check": (LengthOnlyLogCheck, "leader-completeness"),
    "truncates-always": (TruncatesAlways, "leader-completeness"),
    "counts-old-terms": (CountsOldTerms, "state-machine-safety"),
    "acknowledges-own-last-index": (AcknowledgesOwnLastIndex, "state-machine-safety"),
    "no-consistency-check": (NoConsistencyCheck, "state-machine-safety"),
    "commits-past-verified": (CommitsPastVerified, "state-machine-safety"),
    "uses-stale-replies": (UsesStaleReplies, "state-machine-safety"),
    "changes-too-early": (ChangesTooEarly, "leader-completeness"),
    "one-quorum-of-both": (OneQuorumOfBoth, "election-safety"),
    "acknowledges-before-durable": (AcknowledgesBeforeDurable, "leader-completeness"),
    "snapshot-past-commit": (SnapshotPastCommit, "state-machine-safety"),
    "snapshot-discards-suffix": (SnapshotDiscardsSuffix, "leader-completeness"),
    "reads-unconfirmed": (ReadsUnconfirmed, ""),
    "timer-reset-by-denial": (TimerResetByDenial, ""),
    "timer-reset-by-stale": (TimerResetByStale, ""),
    "denies-in-old-term": (DeniesInOldTerm, ""),
    "wrong-hint": (WrongHint, ""),
    "commits-with-two-copies": (CommitsWithTwoCopies, "leader-completeness"),
    "commits-alone": (CommitsAlone, "leader-completeness"),
}
"""Each mutant's name, its actor, and the law that catches it ("" where only progress suffers)."""
