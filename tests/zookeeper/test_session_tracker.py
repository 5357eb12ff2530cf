"""What the leader notes of sessions. Session 1 is at n1, nobody owns 2, and the end of 3 is proposed."""

from types import SimpleNamespace

from protocols.zookeeper.database import ClientWrite
from protocols.zookeeper.errors import Code
from protocols.zookeeper.operations import CloseSession, CreateSession, Delete, DeleteContainer
from protocols.zookeeper.sessions import SessionTracker
from tests.sweeping import for_each

DEADLINES, OWNERS = {1: 50, 2: 60}, {1: "n1"}


def leader():
    state = SimpleNamespace(sessions={1: 10, 2: 20, 3: 30}, deadlines=DEADLINES, owners=OWNERS, tree="tree")
    return SessionTracker(SimpleNamespace(me="n1", options=None, voters=("n1", "n2"))), state


@for_each(
    "server, session, operation, code, deadlines, owners",
    [
        ("n1", 1, Delete("/a"), Code.OK, DEADLINES, OWNERS),
        ("n2", 1, Delete("/a"), Code.SESSION_MOVED, DEADLINES, OWNERS),
        ("n2", 1, CloseSession(), Code.SESSION_MOVED, DEADLINES, OWNERS),
        ("n1", 1, CloseSession(), Code.OK, {2: 60}, {}),
        ("n2", 2, Delete("/a"), Code.OK, DEADLINES, {1: "n1", 2: "n2"}),
        ("n1", 3, Delete("/a"), Code.SESSION_EXPIRED, DEADLINES, OWNERS),
        ("n1", 0, DeleteContainer("/a"), Code.OK, DEADLINES, OWNERS),
        ("n2", 4, CreateSession(2), Code.OK, {1: 50, 2: 60, 4: 2_007}, {1: "n1", 4: "n2"}),
    ],
)
def test_a_write_needs_a_session_that_is_at_its_server(server, session, operation, code, deadlines, owners):
    tracker, state = leader()
    found = tracker.check(state, ClientWrite(server, session, 1, operation), SimpleNamespace(now=7))
    assert (found, state.deadlines, state.owners) == (code, deadlines, owners)


def test_a_sign_of_life_gives_a_full_time_out_but_revives_no_session():
    tracker, state = leader()
    tracker.touch(state, (1, 3, 4), 100)
    tracker.renew(state, 3, 100)
    assert state.deadlines == {1: 110, 2: 60}
    assert [tracker.take_over(state, "n2", session, 200) for session in (1, 3, 4)] == [True, False, False]
    assert (state.deadlines, state.owners) == ({1: 210, 2: 60}, {1: "n2"})


def test_a_new_leader_forgets_owners_and_what_was_only_proposed():
    tracker, state = leader()
    tracker.track_all(state, 100)
    assert (state.deadlines, state.owners, state.prepared) == ({1: 110, 2: 120, 3: 130}, {}, "tree")
