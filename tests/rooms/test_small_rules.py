"""Which actions a branch keeps, whose copy makes way, who may lead, and who gets a share of a limit."""

import time
from types import SimpleNamespace

import pytest
from msgspec.structs import replace

from app.rooms import actions, copies
from app.rooms.actions import Action, Left
from app.rooms.bucket import Bucket
from app.rooms.shares import exceeds_share, holder_of
from app.rooms.viewer import Viewer
from app.rooms.wire import At, Mark, Origin
from app.rooms.write_barrier import WriteBarrier
from app.sim.errors import Refused
from tests.sweeping import for_each


def action(seq, chars=0, left=False):
    marks = (Mark("kind", "n1", ("x" * chars,)),)
    return Action(f"a{seq}", "me", seq, 0, ("raft", ""), marks, left=Left(At("b1", 0, 0)) if left else None)


def viewer(**fields):
    made = Viewer("v", "en", None, None)
    vars(made).update(fields)
    return made


def test_a_fork_inherits_earlier_actions_and_the_departure_that_arrived_there():
    earlier, arrived = action(4), action(5, left=True)
    assert actions.inherited((earlier, arrived, action(5), action(6, left=True)), 5) == (earlier, arrived)


@for_each(
    ("given", "oldest_event", "kept"),
    [
        ([action(3), action(4), action(5)], 5, [4, 5]),
        ([action(1, left=True), action(4)], 5, [1, 4]),
        ([action(1, left=True), action(2), action(4)], 5, [4]),
        ([action(1, 1), action(2, 1), action(3, 199_999)], 0, [2, 3]),
        ([action(1), action(2, 200_001)], 0, [2]),
        (list(map(action, range(1001))), 0, list(range(1, 1001))),
    ],
)
def test_the_latest_actions_are_kept_without_a_gap(given, oldest_event, kept):
    assert [it.seq for it in actions.within_limits(given, oldest_event)] == kept


def test_an_origin_goes_to_the_last_action_unless_its_story_began_before_that():
    given, origin = (action(1), action(5), action(9, left=True)), Origin(5, 0, 0, ((6, 7),), 7)
    told = actions.with_origin(given, origin)
    assert told == (given[0], replace(given[1], origin=origin), given[2])
    assert [actions.count_shared(given, it) for it in (told, given[:2], given)] == [1, 2, 3]
    for other in (origin, None, replace(origin, since=4), replace(origin, actions=())):
        assert actions.with_origin(told, other) is told


@for_each(
    ("fields", "leads"),
    [
        ({"drives": True}, True),
        ({"drives": True, "seat": "lead"}, True),
        ({"drives": True, "seat": "p1"}, False),
        ({"private": "copy", "seat": "p1"}, True),
        ({}, False),
        ({"drives": True, "wants_lead": False}, False),
        ({"drives": True, "is_away": True}, False),
        ({"private": "copy", "host": viewer()}, False),
    ],
)
def test_a_branch_waits_only_for_an_attentive_driver_or_the_owner_of_a_copy(fields, leads):
    assert viewer(**{"wants_lead": True} | fields).may_lead == leads


@for_each(
    ("watched", "idle_seconds", "fields", "forgotten"),
    [
        (1, [1, 2], {}, []),
        (2, [], {}, None),
        (2, [], {"drives": True}, []),
        (2, [1, 2], {"seat": "p1"}, []),
        (1, [1, 800, 2], {}, None),
        (1, [1000, 2000, 1], {}, [2000]),
        (1, [1, 800, 2], {"drives": True}, [800]),
        (4, [], {"drives": True}, None),
    ],
)
def test_at_a_limit_of_two_copies_the_longest_unwatched_makes_way(watched, idle_seconds, fields, forgotten):
    now, gone = time.monotonic(), []
    left = [SimpleNamespace(id=it, watchers={}, last_used=now - it) for it in idle_seconds]
    used = [SimpleNamespace(watchers={"other": viewer()})] * watched
    tree = SimpleNamespace(copies=lambda: used + left, forget=gone.append)
    if forgotten is None:
        with pytest.raises(Refused):
            copies.make_way_for_copy(tree, viewer(**fields), 2)
    else:
        copies.make_way_for_copy(tree, viewer(**fields), 2)
    assert gone == (forgotten or [])


def test_nothing_is_sent_before_its_write_is_settled_or_after_the_end():
    sent, barrier = [], WriteBarrier()
    database = SimpleNamespace(last_settled_write=1, listen=id, ignore=id)
    barrier.wait_for(database)

    def say(number):
        barrier.needed_write = number
        barrier.run_when_durable(lambda: sent.append(number))

    def settle(number):
        database.last_settled_write = number
        barrier.run_due()
        return sent

    for number in (1, 2, 3):
        say(number)
    assert settle(2) == [1, 2]
    barrier.hold()
    say(4)
    assert settle(4) == [1, 2, 3]
    barrier.needed_write = 5
    barrier.release()
    assert sent == [1, 2, 3]
    say(6)
    assert settle(5) == [1, 2, 3, 4]
    barrier.close()
    assert settle(6) == [1, 2, 3, 4]


def test_from_four_fifths_on_nobody_gets_more_places_than_are_free():
    cases = {(79, 79): False, (20, 80): True, (19, 80): False, (1, 99): True, (0, 100): False}
    assert {it: exceeds_share("holder", *it, 100) for it in cases} == cases
    assert not exceeds_share("", 99, 99, 100)
    holders = {
        "::1": "",
        "::ffff:127.0.0.1": "",
        "::ffff:192.0.2.1": "192.0.2.1",
        "2001:db8::5": "2001:db8::/64",
    }
    assert {it: holder_of(it) for it in holders} == holders


def test_refused_requests_cost_at_most_one_burst_and_a_pause_saves_at_most_one(monkeypatch):
    clock = SimpleNamespace(monotonic=lambda: now)
    monkeypatch.setattr("app.rooms.bucket.time", clock)
    now = 0
    bucket = Bucket(1, 2)
    taken = [(bucket.take(), bucket.is_exhausted) for _ in range(5)]
    assert taken == [(True, False), (True, False), (False, False), (False, True), (False, True)]
    now = 2.5
    assert bucket.is_empty
    now = 3
    assert (bucket.is_empty, bucket.is_full) == (False, False)
    now = 4
    assert bucket.is_full
    now = 99
    assert [bucket.take() for _ in range(3)] == [True, True, False]
