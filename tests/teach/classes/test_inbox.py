"""Which messages wait for the player of a Raft node, and what each answer to them is judged as."""

import pytest

from app.sim.config import ClusterConfig
from app.sim.errors import Refused
from app.sim.events import Sent
from app.teach.classes import play
from tests.rooms.people import make_room
from tests.sweeping import for_each


def asked_for_votes(*candidates):
    """Return a room in which n2 is played, and the ids of the requests by sender and receiver."""
    room = make_room(ClusterConfig(services=["raft"], nodes=3, seed=3, network={"delay": "10ms"}))
    for node in candidates:
        room.command(f"timeout {node} election", None)
    cluster = room.tree.current.cluster
    room.tree.current.timeline.advance(cluster.now + 4000)
    play.play(room, "n2", ["raft"])
    return room, {(it.node, Sent(*it.body).dst): id for id, it in cluster.in_flight.items()}


def held(room):
    return [id for id, it in room.tree.current.cluster.moved.items() if it.held]


def test_a_message_on_its_way_waits_only_for_the_player_of_its_receiver():
    room, ids = asked_for_votes("n1")
    own, other = ids["n1", "n2"], ids["n1", "n3"]
    assert held(room) == [own]
    assert play.answering_node(room, own, "break-rule") == "n2"
    for refused in (
        lambda: play.answering_node(room, other, "grant"),
        lambda: play.answering_node(room, own, "vote-not-durable"),
        lambda: play.choose(room, "n2", other, "grant"),
    ):
        with pytest.raises(Refused):
            refused()
    play.play(room, "n2", [])
    assert (held(room), room.tree.current.cluster.network.rules) == ([], ())


@for_each(
    ("has_voted", "way", "right", "done", "vote"),
    [
        (False, "grant", True, "", "n3"),
        (False, "deny", False, "ignore", None),
        (False, "ignore", False, "ignore", None),
        (False, "vote-not-durable", False, "vote-not-durable", "n3"),
        (True, "deny", True, "", "n1"),
        (True, "grant", False, "votes-twice", "n3"),
    ],
)
def test_a_wrong_answer_is_carried_out_as_a_known_bug_or_as_silence(has_voted, way, right, done, vote):
    room, ids = asked_for_votes("n1", "n3")
    if has_voted:
        play.choose(room, "n2", ids["n1", "n2"], "grant")
    outcome = play.choose(room, "n2", ids["n3", "n2"], way)
    (n2,) = room.tree.current.cluster.machines["n2"].processes
    assert (outcome.right, outcome.done, n2.state.voted_for) == (right, done, vote)
    assert ids["n3", "n2"] not in held(room)


@for_each(("crashed", "left"), [("", ["n1", "n3"]), ("n1", ["n3"]), ("n2", [])])
def test_a_request_stops_waiting_when_its_sender_or_its_receiver_crashes(crashed, left):
    room, ids = asked_for_votes("n1", "n3")
    if crashed:
        room.command(f"crash {crashed}", None)
    play.Inboxes(room, lambda: {"n2"}, lambda: None).on_events(
        [room.tree.current.cluster.in_flight[ids["n1", "n2"]]]
    )
    assert held(room) == [ids[it, "n2"] for it in left]
