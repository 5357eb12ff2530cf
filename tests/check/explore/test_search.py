"""Shortest schedules: found where the theory says that there are some, excluded where it says that there are
none, and played by the room as they were found.
"""

from typing import Any

import pytest

from app.check.explore.script import play
from app.check.explore.store import StoreSearch, What
from app.sim.simulation import Simulation
from tests.sweeping import for_each, sampled

LEVELS = [(n, w, r) for n in range(1, 6) for w in range(1, n + 1) for r in range(1, n + 1)]
MEETING = [(n, w, r) for n, w, r in LEVELS if w + r > n and n < 5]


def find(what: What, n: int = 3, **options: Any) -> StoreSearch:
    search = StoreSearch(what, n, {"n": n, **options})
    for _ in search.run():
        pass
    return search


def length(search: StoreSearch) -> int | None:
    return len(search.finding.moves) if search.finding else None


@for_each(("n", "w", "r"), LEVELS, sample=3)
def test_a_stale_read_exists_exactly_where_quorums_need_not_meet(n: int, w: int, r: int) -> None:
    """Dynamo, section 4.5: R + W > N. The shortest has two requests; W - 1 others store the write and say so,
    and of the rest R - 1 are asked and answer."""
    for repairs in (False, True):
        found = find("stale", n, w=w, r=r, readRepair=repairs)
        assert length(found) == (2 + 2 * (w - 1) + 2 * (r - 1) if w + r <= n else None)
        assert found.is_complete == (w + r > n)


@for_each(("n", "w", "r"), MEETING, sample=3)
def test_quorums_that_meet_are_not_linearizable_unless_reads_ask_everybody(n: int, w: int, r: int) -> None:
    """New, then old: only the write's coordinator has it yet; the first reader asks it, the second not."""
    found = find("non-linearizable", n, w=w, r=r, readRepair=False)
    assert length(found) == (3 + 4 * (r - 1) if r < n else None)
    assert found.is_complete == (r == n)


@pytest.mark.parametrize(("n", "w", "r"), sampled([(3, 2, 2), (4, 3, 2), (5, 3, 3)], 1))
def test_write_back_leaves_nothing_to_be_found(n: int, w: int, r: int) -> None:
    """Attiya, Bar-Noy & Dolev, section 3."""
    found = find("non-linearizable", n, w=w, r=r, readRepair=False, writeBack=True)
    assert (found.finding, found.is_complete) == (None, True)


@pytest.mark.ci
def test_a_larger_store_is_searched_whole() -> None:
    assert find("stale", 7, w=4, r=4).is_complete
    assert length(find("non-linearizable", 7, w=4, r=4, readRepair=False)) == 15


@pytest.mark.parametrize(
    ("what", "law", "options"),
    [
        ("stale", "quorum-regular", {"w": 1, "r": 1}),
        ("stale", "quorum-regular", {"w": 2, "r": 1}),
        ("stale", "quorum-regular", {"w": 1, "r": 2}),
        ("non-linearizable", "quorum-linearizable", {"w": 2, "r": 2}),
        ("non-linearizable", "quorum-linearizable", {"w": 3, "r": 1}),
        ("non-linearizable", "quorum-linearizable", {"n": 5, "w": 3, "r": 3}),
    ],
)
def test_a_room_plays_it_and_its_law_catches_it(what: What, law: str, options: dict[str, Any]) -> None:
    sim = Simulation(play(find(what, **options)))
    sim.advance(3_000_000)
    events = sim.take()
    assert not [e.body for e in events if e.kind == "refused"]
    assert sim.next_step == len(sim.config.script)
    assert {e.body[0] for e in events if e.kind == "violation"} == {law}
