"""Nodes of Multi-Paxos, HDFS and the ordered broadcast, one input at a time: what is stale counts for
nothing, and what was promised outlasts a restart."""

from protocols.broadcast.actor import ChatOptions, Member
from protocols.broadcast.messages import Post, Submit
from protocols.hdfs import messages as h
from protocols.hdfs.actor import Hdfs
from protocols.hdfs.state import HdfsOptions
from protocols.key_value import Command
from protocols.multi_paxos import MultiPaxos, MultiPaxosOptions
from protocols.multi_paxos import messages as m
from protocols.paxos.ballot import Ballot
from tests.protocols.one_node import SAVE, Node

X, Y = (Command("put", key, "1") for key in "xy")
OLD, OWN = Ballot(1, "n1"), Ballot(2, "n1")
EDITS = tuple(h.Edit(txid, "mkdir") for txid in range(1, 5))


def test_a_proposer_counts_only_answers_to_its_present_ballot_and_each_once():
    n1 = Node(MultiPaxos, "n1", MultiPaxosOptions(), 5)
    n1.rings("election")
    n1.restarts()
    assert n1.rings("election")[:2] == [SAVE, ("n2", m.Prepare(OWN, 1))]
    reported = {1: m.Proposal(OLD, X)}
    for src, ballot in (("n2", OLD), ("n3", OWN), ("n3", OWN)):
        assert n1.hears(src, m.Promise(ballot, 1, reported, ())) == []
    n1.hears("n5", m.Nack(OLD, Ballot(1, "n5")))
    assert ("n2", m.Accept(OWN, 1, X, 0)) in n1.hears("n4", m.Promise(OWN, 1, {}, ()))
    assert n1.hears("n5", m.Promise(OWN, 1, {2: m.Proposal(OLD, Y)}, ())) == []
    for src, ballot in (("n2", OLD), ("n3", OWN), ("n3", OWN)):
        n1.hears(src, m.Accepted(ballot, 1))
    n1.hears("n5", m.Learn(1, (Y,)))
    assert not n1.state.log
    n1.hears("n4", m.Accepted(OWN, 1))
    assert (list(n1.state.log), n1.state.proposals) == ([X], {})
    n1.hears("n5", m.Nack(OWN, Ballot(7, "n5")))
    assert (n1.state.role, n1.timers) == ("follower", {"heartbeat": False, "election": True})


def test_an_acceptor_learns_only_what_it_accepted_from_that_very_leader():
    n3, new = Node(MultiPaxos, "n3", MultiPaxosOptions()), Ballot(2, "n2")
    n3.hears("n1", m.Accept(OLD, 1, X, 0))
    assert n3.hears("n2", m.Accept(new, 2, Y, 0)) == [SAVE, ("n2", m.Accepted(new, 2))]
    n3.restarts()
    assert n3.hears("n2", m.Prepare(new, 1)) == []
    for stale in (m.Prepare(OLD, 1), m.Accept(OLD, 3, X, 2), m.Heartbeat(OLD, 2)):
        assert (n3.hears("n1", stale), n3.timers) == ([("n1", m.Nack(OLD, new))], {})
    assert (n3.hears("n2", m.Heartbeat(new, 2)), n3.state.chosen) == ([("n2", m.Fetch(1))], {2: Y})
    for value in (None, X):
        n3.hears("n2", m.Learn(1, (value,)))
    assert (list(n3.state.log), n3.state.chosen, n3.hears("n2", m.Heartbeat(new, 2))) == ([None, Y], {}, [])


def journalnode():
    """It is writing edits 1 and 2 for epoch 1."""
    n3 = Node(Hdfs, "n3", HdfsOptions(), 5)
    assert n3.hears("n1", h.StartLogSegment(1, 1, 1)) == done(1, 1)
    assert n3.hears("n1", h.Journal(1, 2, 1, EDITS[:2])) == done(1, 2)
    return n3


def done(epoch, serial, **fields):
    return [SAVE, *answered(epoch, serial, **fields)]


def answered(epoch, serial, error="", **fields):
    return [("n1", h.JournalReply(epoch, serial, error, **fields))]


def test_a_journalnode_writes_only_the_next_edit_of_the_writer_that_began_the_segment():
    assert journalnode().hears("n1", h.Journal(1, 2, 1, EDITS[2:])) == []
    assert journalnode().hears("n1", h.Journal(2, 1, 1, EDITS[2:])) == done(2, 1, error="out-of-sync")
    for request in (
        h.Journal(1, 3, 1, EDITS[1:]),
        h.Journal(1, 3, 1, EDITS[3:]),
        h.Journal(1, 3, 2, EDITS[2:]),
        h.FinalizeLogSegment(1, 3, 1, 1),
        h.FinalizeLogSegment(1, 3, 1, 3),
        h.StartLogSegment(1, 3, 1),
    ):
        assert journalnode().hears("n1", request) == answered(1, 3, "out-of-sync"), request


def test_a_journalnode_shows_only_finalized_edits_unless_a_range_is_named():
    n3 = journalnode()
    assert n3.hears("n1", h.FinalizeLogSegment(1, 3, 1, 2)) == done(1, 3)
    assert n3.hears("n1", h.Journal(1, 4, 1, EDITS[2:])) == answered(1, 4, "out-of-sync")
    n3.hears("n1", h.StartLogSegment(1, 5, 3))
    n3.hears("n1", h.Journal(1, 6, 3, EDITS[2:]))
    for asked, edits in (((1,), EDITS[:2]), ((2,), EDITS[1:2]), ((3, 3), EDITS[2:3])):
        assert n3.hears("n1", h.GetEdits(1, 7, *asked)) == answered(1, 7, edits=edits)
    n3.hears("n1", h.StartLogSegment(1, 8, 5))
    assert n3.hears("n1", h.NewEpoch(2, 1)) == done(2, 1, last_segment=3)
    n3.restarts()
    assert n3.hears("n1", h.NewEpoch(2, 1)) == answered(2, 1, "old-epoch")


def test_a_journalnode_accepts_only_a_whole_copy_for_its_present_call_and_remembers_that():
    n3, longer = journalnode(), h.Segment(1, 3)
    n3.hears("n1", h.AcceptRecovery(2, 1, longer, "n4"))
    assert n3.hears("n4", h.JournalReply(2, 1, edits=EDITS[:2])) == []
    assert n3.hears("n1", h.AcceptRecovery(2, 2, longer, "n4")) == [("n4", h.GetEdits(2, 2, 1, 3))]
    for stale in ((2, 1), (1, 2)):
        assert n3.hears("n4", h.JournalReply(*stale, edits=EDITS[:3])) == []
    assert n3.hears("n4", h.JournalReply(2, 2, edits=EDITS[:3])) == done(2, 2)
    n3.restarts()
    told = done(3, 1, segment=longer, last_writer_epoch=1, accepted_in_epoch=2)
    assert (n3.hears("n1", h.PrepareRecovery(3, 1, 1)), n3.state.edits) == (told, EDITS[:3])
    n3.hears("n1", h.AcceptRecovery(3, 2, h.Segment(1, 4), "n4"))
    n3.hears("n1", h.FinalizeLogSegment(4, 1, 1, 3))
    assert (n3.hears("n4", h.JournalReply(3, 2, edits=EDITS)), n3.state.accepted) == ([], ())


def test_each_post_is_delivered_once_and_waits_for_a_gap_that_another_order_has_left():
    n3 = Node(Member, "n3", ChatOptions())
    first, second = (Post("n1", n, "", "none", (n, 0, 0)) for n in (1, 2))
    third, reply = Post("n1", 3, "", "fifo", (3, 0, 0)), Post("n2", 1, "", "causal", (1, 1, 0))
    for post in (second, second, third, third, reply):
        n3.hears(post.sender, post)
        n3.restarts()
    assert (n3.state.chat, n3.state.held) == ((second,), (third, reply))
    for post in (first, first, reply):
        n3.hears(post.sender, post)
    assert (n3.state.chat, n3.state.held, n3.state.count) == ((second, first, third, reply), (), 4)


def test_the_sequencer_gives_a_post_one_position_also_across_a_restart():
    n1 = Node(Member, "n1", ChatOptions())
    for number, position in ((2, 1), (1, 2)):
        submit, placed = (
            Submit(Post("n2", number, "", "total", ())),
            Post("n2", number, "", "total", (), position),
        )
        assert n1.hears("n2", submit) == [SAVE, ("n2", placed), ("n3", placed)]
        n1.restarts()
        assert n1.hears("n2", submit) == []
