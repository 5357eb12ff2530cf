"""A backup of PBFT among four, one input at a time: which votes count, and what it says after a restart."""

from protocols.key_value import Command, Session
from protocols.pbft.actor import Pbft
from protocols.pbft.messages import (
    Checkpoint,
    Commit,
    Prepare,
    PrePrepare,
    Reply,
    Request,
    Stable,
    StateTransfer,
    Status,
    ViewChange,
    digest,
    digest_of,
    gist,
    sign,
)
from protocols.pbft.state import PbftOptions, Snapshot
from tests.protocols.one_node import SAVE, Node

WHAT = digest_of(Command("add", "x", "1", "c1", 2))
AFTER = Snapshot({"x": "1"}, {"c1": Session(2, "1")})
STATE = digest(AFTER)


def backup():
    """Its watermarks are two apart."""
    return Node(Pbft, "n3", PbftOptions(checkpoint_every=1), 4)


def to_all(message):
    return [(it, message) for it in ("n1", "n2", "n4")]


def request(serial=2):
    command = Command("add", "x", "1", "c1", serial)
    return Request(command, sign("c1", digest_of(command)))


def proposal(n=1):
    return PrePrepare(0, n, WHAT, request(), sign("n1", 0, n, WHAT))


def prepare(name, view=0, what=WHAT, n=1):
    return Prepare(view, n, what, sign(name, view, n, what))


def checkpoint(name, state=STATE):
    return Checkpoint(1, state, sign(name, 1, state))


def stable(*names):
    return Stable(1, STATE, {it: checkpoint(it).signature for it in names})


def view_change(name, view):
    return ViewChange(view, Stable(), {}, sign(name, "view", gist(view, Stable(), {})))


def executed():
    n3 = backup()
    for src, message in (
        ("n1", proposal()),
        ("n2", prepare("n2")),
        *((it, Commit(0, 1, WHAT)) for it in ("n1", "n2")),
    ):
        n3.hears(src, message)
    return n3


def test_a_number_is_accepted_once_and_only_between_the_watermarks():
    n3 = backup()
    assert n3.hears("n1", proposal(0)) == n3.hears("n1", proposal(3)) == [("n1", Status(0, 0, 0))]
    assert n3.hears("n1", proposal(2)) == [SAVE, *to_all(prepare("n3", n=2))]
    assert (n3.restarts(), n3.timers) == (to_all(Status(0, 0, 0)), {"patience": True, "resend": True})
    assert n3.hears("n1", proposal(2)) == []
    assert n3.hears("n4", Status(0, 0, 1)) == [("n4", prepare("n3", n=2))]
    assert n3.hears("n4", Status(0, 0, 2)) == n3.hears("n4", Status(1, 0, 1)) == []


def test_only_votes_of_this_view_for_this_request_count_and_each_once():
    n3, commit = backup(), Commit(0, 1, WHAT)
    n3.hears("n1", proposal())
    for src, vote in (
        ("n1", prepare("n1")),
        ("n4", prepare("n4", 1)),
        ("n4", prepare("n4", what="other")),
        ("n4", prepare("n2")),
    ):
        assert n3.hears(src, vote) == []
    assert n3.hears("n2", prepare("n2")) == [SAVE, *to_all(commit)]
    for src, vote in (
        ("n1", commit),
        ("n1", commit),
        ("n2", Commit(1, 1, WHAT)),
        ("n4", Commit(0, 1, "other")),
    ):
        assert n3.hears(src, vote) == []
    assert n3.hears("n2", commit) == [("c1", Reply(0, 2, "1")), SAVE, *to_all(checkpoint("n3"))]
    assert n3.timers == {"patience": False, "resend": False}
    assert n3.hears("n4", commit) == n3.hears("n4", prepare("n4")) == []


def test_only_the_last_request_is_answered_again_and_only_a_clients_own_is_relayed():
    n3 = executed()
    n3.restarts()
    assert [n3.hears("c1", request(it)) for it in (1, 2, 3)] == [
        [],
        [("c1", Reply(0, 2, "1"))],
        [("n1", request(3))],
    ]
    assert (n3.hears("n2", request(3)), n3.timers) == ([], {})


def test_a_checkpoint_is_stable_with_three_equal_votes_and_the_own_outlasts_a_restart():
    n3 = executed()
    n3.restarts()
    for src, vote in (
        ("n1", checkpoint("n1")),
        ("n1", checkpoint("n1")),
        ("n2", checkpoint("n1")),
        ("n4", checkpoint("n4", "other")),
    ):
        assert n3.hears(src, vote) == []
    assert n3.hears("n2", checkpoint("n2")) == [SAVE]
    n3.restarts()
    proof = stable("n1", "n2", "n3")
    assert (n3.state.stable, n3.state.log, n3.state.prepared) == (proof, {}, {})
    assert n3.hears("n4", checkpoint("n4")) == []
    assert n3.hears("n4", Status(0, 0, 0)) == [("n4", StateTransfer(proof, AFTER.data, AFTER.sessions))]
    assert n3.hears("n4", Status(0, 0, 1)) == [("n4", checkpoint("n3"))]


def test_a_state_is_taken_once_and_only_with_its_proof():
    n3, proof = backup(), stable("n1", "n2", "n4")
    for told, data, saves in (
        (stable("n1", "n2"), AFTER.data, 0),
        (proof, {}, 0),
        (proof, AFTER.data, 1),
        (proof, AFTER.data, 0),
    ):
        assert n3.hears("n1", StateTransfer(told, data, AFTER.sessions)) == [SAVE] * saves
    n3.restarts()
    assert (n3.state.executed, n3.state.data, n3.state.sessions) == (1, AFTER.data, AFTER.sessions)


def test_it_joins_the_lowest_view_that_two_want_and_stays_out_of_the_old_one_after_a_restart():
    n3, asks = backup(), [SAVE, *to_all(view_change("n3", 1))]
    for src, view in (("n1", 0), ("n4", 3), ("n4", 3)):
        assert n3.hears(src, view_change(src, view)) == []
    assert (n3.hears("n2", view_change("n2", 1)), n3.timers["patience"]) == (asks, True)
    assert (n3.restarts(), n3.timers["patience"]) == (asks, False)
    assert (n3.hears("n1", proposal()), n3.rings("resend")) == ([], asks[1:])
