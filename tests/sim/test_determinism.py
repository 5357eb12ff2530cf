"""The same seed and commands give the same trace, however, wherever and in whatever pieces it is run."""

import hashlib
import os
import subprocess
import sys
from random import Random
from typing import Any

import msgspec
import pytest
from hypothesis import given
from hypothesis import strategies as st

from app.sim.build import build
from app.sim.chance import BLOCK, Stream
from app.sim.cluster import Cluster
from app.sim.config import ClusterConfig
from app.sim.errors import Refused
from app.sim.execute import execute
from app.sim.grammar import parse
from app.sim.scenario import catalogue
from app.sim.simulation import Simulation
from app.sim.timeline import Timeline
from app.sim.trace import Event, as_plain_values, lines
from tests.sim.chaos import GUESTS, Chaos, random_config
from tests.sweeping import examples, sampled

END = 3_000_000
SCRIPT: list[tuple[int, str]] = [
    (400_000, "load c1 90ms"),
    (700_000, "crash leader"),
    (1_000_000, "link * -- * loss 0.1 duplicate 0.1"),
    (1_100_000, "join k1"),
    (1_150_000, "load k1 80ms"),
    (1_400_000, "partition n1 n2 | n3 n4 n5"),
    (1_900_000, "heal"),
    (1_950_000, "leave k1"),
    (1_960_000, "join k2 on raft"),
    (2_000_000, "network manual"),
    (2_100_000, "network auto"),
    (2_300_000, "clock n3 2.5"),
]
ROUGH = ClusterConfig.model_validate(
    {"seed": 99, "clients": 2, "disk": {"latency": "1ms..5ms"}, "options": {"raft": {"preVote": True}}}
)


def digest(events: list[Event]) -> str:
    """Two long traces, told apart without printing them."""
    return hashlib.sha256(lines(events)).hexdigest()


def drive(sim: Any, cuts: list[int]) -> None:
    """Run to END with the commands of SCRIPT, stopping also at these times."""
    moments = sorted({*cuts, *(at for at, _ in SCRIPT), END})
    for moment in moments:
        sim.advance(moment)
        for at, text in SCRIPT:
            if at == moment:
                sim.execute(parse(text))


def run_hash(cuts: list[int], config: ClusterConfig = ROUGH) -> str:
    sim = Simulation(config)
    drive(sim, cuts)
    return digest(sim.take())


WHOLE = run_hash([])


def test_twice_the_same() -> None:
    assert run_hash([]) == WHOLE


def test_another_seed_is_another_run() -> None:
    assert run_hash([], ROUGH.model_copy(update={"seed": 100})) != WHOLE


@given(st.lists(st.integers(0, END), max_size=40))
@examples(12)
def test_any_pieces_of_time(cuts: list[int]) -> None:
    assert run_hash(cuts) == WHOLE


@given(st.lists(st.integers(1, 400), min_size=1, max_size=20))
@examples(12)
def test_any_pieces_of_events(sizes: list[int]) -> None:
    """A room's pump stops after so many events, too."""
    t = Timeline(ROUGH)
    for n, (at, text) in enumerate([*SCRIPT, (END, "")]):
        size = sizes[n % len(sizes)]
        while len(t.advance(at, size)) >= size:
            pass
        if text:
            t.execute(text)
    assert t.hash() == WHOLE


def test_event_by_event() -> None:
    whole, stepped = Timeline(ROUGH), Timeline(ROUGH)
    whole.advance(800_000)
    while stepped.head < whole.head:
        assert stepped.step()
    assert digest(stepped.events(1, whole.head)) == whole.hash()


@pytest.mark.ci
def test_another_process_with_another_hash_seed() -> None:
    code = "from tests.sim.test_determinism import WHOLE; print(WHOLE)"
    env = {**os.environ, "PYTHONHASHSEED": "4242"}
    done = subprocess.run([sys.executable, "-c", code], env=env, capture_output=True, text=True, check=True)
    assert done.stdout.strip() == WHOLE


ONE_EACH = {tuple(scenario.config.services): scenario for scenario in catalogue()}
"""For each protocol, and for those that run together, a scenario."""


@pytest.mark.parametrize("scenario", sampled(ONE_EACH.values(), 3), ids=lambda s: s.name)
def test_scenarios_in_any_pieces(scenario: Any) -> None:
    whole, pieces = Simulation(scenario.config), Simulation(scenario.config)
    whole.advance(2_000_000)
    rng = Random(scenario.name)
    while pieces.now < 2_000_000:
        pieces.advance(min(2_000_000, pieces.now + rng.randint(1, 90_000)), rng.choice([3, 50, 10_000]))
    pieces.advance(2_000_000)
    assert digest(pieces.take()) == digest(whole.take())


# --- what is recorded does not change what happens ----------------------------------------------------------


def silently(record: Any) -> Cluster:
    cluster = build(ROUGH, record)
    for at, text in SCRIPT:
        cluster.run(at, 1 << 62)
        cluster.now = max(cluster.now, at)
        execute(cluster, parse(text))
    cluster.run(END, 1 << 62)
    return cluster


def final(cluster: Cluster) -> Any:
    view = cluster.view()
    return view["nodes"], view["messages"], view["network"], view["seq"], cluster.pushed


def test_recording_nothing_or_little_gives_the_same_run() -> None:
    full, traffic, none = (silently(r) for r in ("full", "traffic", "none"))
    assert final(full) == final(traffic) == final(none)
    assert [(e.seq, e.time, e.kind, e.node, e.body) for e in full.events] == [
        (e.seq, e.time, e.kind, e.node, e.body) for e in traffic.events
    ]
    assert not any(e.patch or e.why for e in traffic.events)
    assert not none.events


def test_what_an_event_has_changed_is_the_same_whenever_it_is_read() -> None:
    config = ClusterConfig.model_validate({"seed": 7, "services": ["raft", "2pc", "quorum"]})
    late, early = Simulation(config), Simulation(config)
    at_once: list[Event] = []
    while early.now < 1_000_000:
        early.step()
        at_once += (msgspec.structs.replace(e, patch=as_plain_values(e.patch)) for e in early.take())
    late.reach(early.seq)
    events = late.take()
    assert lines(events) == lines(at_once)
    assert sum(len(e.patch) for e in events) == sum(len(e.patch) for e in at_once) > len(events) / 4


def test_a_step_that_waits_for_a_rule_comes_in_a_full_record_alone() -> None:
    script = [{"when": "rule('start-election') >= 1", "do": ["crash n1"]}]
    config = ClusterConfig.model_validate({"seed": 3, "script": script})
    for record, comes in (("full", True), ("traffic", False)):
        sim = Simulation(config, record)  # type: ignore[arg-type]
        sim.advance(END)
        assert any(e.kind == "crash" for e in sim.take()) is comes


# --- chance -------------------------------------------------------------------------------------------------


def arrivals(events: list[Any]) -> dict[tuple[str, str], list[int]]:
    """For each link, how long its messages take, in the order they were sent."""
    found: dict[tuple[str, str], list[int]] = {}
    for e in events:
        if e.kind == "send":
            found.setdefault((e.node, e.body[0]), []).append(e.body[3] - e.time)
    return found


def test_an_intervention_in_one_place_leaves_the_chance_of_other_links_alone() -> None:
    plain, disturbed = Simulation(ROUGH), Simulation(ROUGH)
    disturbed.execute(parse("link n1 -> n2 loss 0.9 duplicate 0.5"))
    disturbed.execute(parse("timeout n5 election"))
    disturbed.execute(parse("pause n4"))
    for sim in (plain, disturbed):
        sim.advance(2_000_000)
    ours, theirs = arrivals(plain.take()), arrivals(disturbed.take())
    compared = 0
    for link in ours:
        if link != ("n1", "n2"):
            both = list(zip(ours[link], theirs.get(link, []), strict=False))
            assert all(a == b for a, b in both), link
            compared += len(both)
    assert compared > 200


@given(st.integers(0, 2**63 - 1), st.text(max_size=8), st.integers(0, 3 * BLOCK))
@examples(30)
def test_a_copied_stream_goes_on_as_the_original(seed: int, name: str, drawn: int) -> None:
    stream = Stream(seed, name)
    for _ in range(drawn):
        stream.word()
    twin = stream.copy()
    assert [twin.word() for _ in range(2 * BLOCK)] == [stream.word() for _ in range(2 * BLOCK)]


def test_streams_of_different_names_or_seeds_differ() -> None:
    first = [[Stream(s, n).word() for _ in range(4)] for s, n in ((1, "a"), (1, "b"), (2, "a"), (11, "a"))]
    assert len({tuple(words) for words in first}) == 4


def test_chance_is_fair_enough() -> None:
    stream = Stream(5, "fair")
    draws = [stream.draw_between(10, 19) for _ in range(20_000)]
    assert set(draws) == set(range(10, 20))
    assert all(1_850 < draws.count(n) < 2_150 for n in range(10, 20))
    assert 4_800 < sum(stream.draw_chance(0.25) for _ in range(20_000)) < 5_200
    mean = sum(stream.exponential(1000) for _ in range(20_000)) / 20_000
    assert 970 < mean < 1030


def test_certain_outcomes_draw_nothing() -> None:
    """Switching a fault on and off again must not shift the chance of what follows."""
    stream, twin = Stream(1, "x"), Stream(1, "x")
    assert (stream.draw_between(7, 7), stream.draw_chance(0), stream.draw_chance(1)) == (7, False, True)
    assert stream.word() == twin.word()


# --- copies -------------------------------------------------------------------------------------------------


@pytest.mark.parametrize("seed", sampled(range(6), 3))
def test_a_kept_moment_goes_on_as_the_run_did(seed: int) -> None:
    """Whatever is under way: held messages, writes, traps, pauses, queued timers."""
    rng = Random(seed)
    chaos = Chaos(random_config(rng), rng, GUESTS)
    chaos.run(40)
    chaos.sim.take()
    twin = chaos.sim.copy()
    commands = ["heal", "network auto", "restart n1", "resume n2", "timeout n3 election", "crash n2"]
    for sim in (chaos.sim, twin):
        sim.advance(sim.now + 400_000)
        for text in commands:
            try:
                sim.execute(parse(text))
            except Refused:
                continue
        sim.advance(sim.now + 900_000)
    assert digest(twin.take()) == digest(chaos.sim.take())
