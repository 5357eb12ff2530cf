"""Everything a run can say has its text, in both languages, with everything filled in."""

import re
from collections.abc import Iterator
from pathlib import Path
from random import Random
from statistics import median
from typing import Any, NamedTuple

import pytest

from app.learn.lessons.words import width
from app.sim.config import read_config
from app.sim.errors import sentence, texts
from app.sim.expectations import end_of
from app.sim.grammar import parse
from app.sim.scenario import catalogue
from app.sim.simulation import Simulation
from app.sim.source import source_map
from app.sim.trace import Event
from app.sim.transcript import rule_key, text_lines, word
from protocols.actor import field_table
from protocols.registry import PROTOCOLS, clients, protocol_of
from protocols.zab.rules import BROADCAST
from tests.once import once
from tests.protocols.commit_schedules import ASK, MISSED, Schedule, three
from tests.protocols.test_broadcast import flooded
from tests.protocols.test_byzantine_generals import campaign
from tests.protocols.test_mutants import without_the_bug
from tests.protocols.test_paxos import decrees
from tests.protocols.test_pbft import service as pbft_service
from tests.protocols.test_raft_orders import RARE
from tests.protocols.test_ricart_agrawala import nodes
from tests.protocols.test_tcc import erased
from tests.protocols.test_zab_faults import ZabChaos, zab_config
from tests.protocols.test_zab_rules import CORNERS
from tests.sim.chaos import KINDS, Chaos, random_config
from tests.sim.commit_chaos import commit_config
from tests.sim.compensation_chaos import suffer_and_recover
from tests.sim.hdfs_chaos import operated
from tests.sim.kafka_chaos import brokers, rare_runs
from tests.sim.miner_chaos import miners
from tests.sim.pbft_chaos import replicas
from tests.sim.quorum_chaos import QuorumChaos, quorum_config
from tests.sim.test_multi_paxos_faults import MultiPaxosChaos, random_multi_paxos
from tests.sim.test_paxos_faults import PaxosChaos, random_paxos
from tests.sim.test_three_phase_faults import ThreePhaseChaos
from tests.sim.test_two_phase_faults import TwoPhaseChaos
from tests.sweeping import for_each
from tests.zookeeper.chaos import ZooKeeperChaos, zookeeper_config
from tests.zookeeper.tour import tour

FIRST = 6000
"""Of so many events, the lines of a transcript are read."""
PLACEHOLDER = re.compile(r"\{(\w+)\}")
SERVICES = (*PROTOCOLS, *clients())
SIDES = [protocol_of(s) for s in SERVICES]
LAWS = list(dict.fromkeys(law for side in SIDES for law in side.laws))
MUTANTS = [mutant for p in PROTOCOLS.values() for mutant in p.mutants]
RULES = [(s, rule) for s in SERVICES for rule in protocol_of(s).rules]
OWN_RULES = [(s, rule) for s, rule in RULES if s != "zookeeper" or rule not in BROADCAST]
"""Without what ZooKeeper's servers say of ZAB, in ZAB's words."""


def runs() -> Iterator[list[Event]]:
    """Many and various: scenarios, with their bugs and without, and random faults."""
    for scenario in catalogue():
        for config in (scenario.config, *([without_the_bug(scenario)] if scenario.config.mutants else [])):
            sim = Simulation(config)
            sim.advance(min(end_of(config), 4_000_000))
            yield sim.take()
    for seed in range(4):
        rng = Random(seed)
        options = {"preVote": seed % 2 == 0, "checkQuorum": seed % 4 < 2}
        chaos = Chaos(random_config(rng, options={"raft": options}), rng, KINDS)
        chaos.run(60)
        yield chaos.sim.take()
    yield RARE.run(None)[0].take()
    timer_runs_on = Simulation(read_config({"options": {"raft": {"timerRunsOn": True}}}))
    timer_runs_on.advance(2_000_000)
    yield timer_runs_on.take()
    for seed in range(6):
        paxos = PaxosChaos(random_paxos(rng := Random(seed)), rng, KINDS)
        paxos.run(60)
        yield paxos.sim.take()
        multi = MultiPaxosChaos(random_multi_paxos(rng := Random(seed)), rng, KINDS)
        multi.run(60)
        yield multi.sim.take()
    yield from commit_runs()
    yield from zab_runs()
    yield decrees(0)
    yield tour().take()
    for seed in range(8):
        zookeeper = ZooKeeperChaos(zookeeper_config(rng := Random(seed)), rng)
        zookeeper.run(100)
        yield zookeeper.sim.take()
    for seed in range(4):
        quorum = QuorumChaos(quorum_config(rng := Random(seed)), rng, KINDS)
        quorum.run(100)
        yield quorum.sim.take()
    yield alone_with_a_token()
    yield from liars_runs()
    for seed in range(6):
        chaos = miners(seed, KINDS)
        chaos.run(60)
        yield chaos.sim.take()
    for seed in range(8):
        hdfs = operated(seed, KINDS)
        hdfs.run(60)
        yield hdfs.sim.take()
    for seed in range(8):
        kafka = brokers(seed, KINDS)
        kafka.run(100)
        yield kafka.sim.take()
    yield from rare_runs()
    mutex = nodes(3, 3, "mutex-ignores-numbers", "1ms..400ms")
    mutex.advance(1_500_000)
    yield mutex.take()
    yield flooded().take()
    yield erased().take()
    for service in ("tcc", "saga"):
        for seed in range(5):
            yield suffer_and_recover(service, seed).sim.take()


def liars_runs() -> Iterator[list[Event]]:
    for seed in range(12):
        yield campaign(seed).take()
    yield pbft_service("byzantine n1 forges", "request c1 put x 7").take()
    for seed in range(4):
        pbft = replicas(seed, KINDS)
        pbft.run(60)
        yield pbft.sim.take()


def alone_with_a_token() -> list[Event]:
    """The only replica that has what the client demands is down."""
    options = {"quorum": {"w": 1, "r": 1}}
    sim = Simulation(read_config({"services": ["quorum"], "nodes": 3, "options": options}))
    for text in ("hold every StoreRequest n1 -> *", "tell c1 token on", "request c1 put x 1 at n1"):
        sim.execute(parse(text))
    sim.advance(200_000)
    for text in ("crash n1", "request c1 get x at n2", "tell c1 policy y 2 strict off"):
        sim.execute(parse(text))
    sim.advance(1_000_000)
    return sim.take()


def commit_runs() -> Iterator[list[Event]]:
    everybody = [(55, f"crash n{i}") for i in (1, 2, 3)] + [(99, f"restart n{i}") for i in (1, 2, 3)]
    yield three((10, "request c1 transfer 1 at n1"), *everybody).run()[0].take()
    undecided = [ASK, (15, "request c2 transfer 5 at n1"), (42, "crash n1"), (60, "restart n1")]
    yield Schedule(undecided).run()[0].take()
    yield MISSED.run()[0].take()
    for seed in range(8):
        rng = Random(seed)
        presume, cooperative = rng.choice(["nothing", "abort"]), seed % 2 == 0
        options = {"presume": presume, "cooperative": cooperative, "lockAlarm": "60ms"}
        two_phase = TwoPhaseChaos(commit_config("2pc", rng, options), rng, KINDS)
        two_phase.run(60)
        two_phase.execute("request c1 transfer much at n1")
        two_phase.recover()
        yield two_phase.sim.take()
        options = {"termination": ("elected", "quorum")[seed % 2], "lockAlarm": "60ms"}
        three_phase = ThreePhaseChaos(commit_config("3pc", rng, options), rng, KINDS)
        three_phase.run(60)
        three_phase.execute("request c1 transfer much at n1")
        three_phase.undo_faults()
        three_phase.sim.advance(three_phase.sim.now + 2_000_000)
        yield three_phase.sim.take()


def zab_runs() -> Iterator[list[Event]]:
    for seed in range(4):
        zab = ZabChaos(zab_config(rng := Random(seed)), rng, KINDS)
        zab.run(60)
        yield zab.sim.take()
    for corner in CORNERS.values():
        yield corner.run(None)[0].take()


class Told(NamedTuple):
    """What all those runs said."""

    rules: dict[tuple[str, str], list[dict[str, Any]]]
    """For each rule of each service: some hundred times, the data that it was told with."""
    violations: list[tuple[str, dict[str, Any]]]
    """Laws that broke, and how."""
    lines: dict[str, list[str]]
    """The first events as text, in each language."""


def all_told() -> Told:
    rules: dict[tuple[str, str], list[dict[str, Any]]] = {}
    violations, first = [], []
    for events in runs():
        for e in events:
            for rule, data in e.why:
                rules.setdefault((e.service, rule), []).append(data)
            if e.kind == "violation":
                violations.append((e.body[0], e.body[1]))
        first += events[: FIRST - len(first)]
    some = {rule: data[:50] + data[50 :: len(data) // 50 + 1] for rule, data in rules.items()}
    return Told(some, violations, {lang: list(text_lines(first, lang)) for lang in ("en", "zh")})


@pytest.fixture(scope="module")
def told(common_folder: Path) -> Told:
    return once(common_folder, "told", all_told)


@pytest.mark.parametrize("lang", ["en", "zh"])
def test_every_name_has_its_text(lang: str) -> None:
    known = texts(lang)
    wanted = [f"rule.{s}.{rule}" for s, rule in RULES]
    wanted += [f"field.{s}.{f.wire}" for s in SERVICES for f in field_table(protocol_of(s).state)]
    wanted += [f"law.{law.id}{part}" for law in LAWS for part in ("", ".text", ".broken")]
    wanted += [f"mutant.{name}{part}" for name in MUTANTS for part in ("", ".text")]
    assert [key for key in wanted if not known.get(key)] == []


@for_each("service", SERVICES)
def test_the_code_tab_finds_every_rule(service: str) -> None:
    """Each rule is explained somewhere in the source that is shown, and nothing else is."""
    found = source_map(service)
    assert set(found["rules"]) == set(protocol_of(service).rules)
    shown = found["source"].splitlines()
    for rule, (line, function, first, last) in found["rules"].items():
        assert first <= line <= last
        assert f"def {function}(" in shown[first - 1]
        assert any(rule in text for text in shown[line - 1 : line + 7])
    programs = protocol_of(service).actor.programs
    assert found["programs"].keys() == programs.keys()
    for name, (first, last) in found["programs"].items():
        assert shown[first - 1].startswith(f"async def {programs[name].__name__}(")
        assert not shown[last - 1].startswith("async def")


def unfilled(text: str, told_with: list[dict[str, Any]]) -> set[str]:
    """The placeholders for which one of these had nothing."""
    names = set(PLACEHOLDER.findall(text))
    return {name for data in told_with for name in names - data.keys()}


@pytest.mark.ci
def test_every_rule_is_applied_in_some_run(told: Told) -> None:
    assert [rule for rule in OWN_RULES if rule not in told.rules] == []


@pytest.mark.ci
@pytest.mark.parametrize("lang", ["en", "zh"])
def test_a_rules_sentence_is_filled_by_what_it_is_told_with(lang: str, told: Told) -> None:
    """By the data that runs really carry."""
    holes = {
        (s, rule): unfilled(texts(lang)[f"rule.{s}.{rule}"], told.rules[s, rule][:50]) - {"node"}
        for s, rule in OWN_RULES
    }
    assert {rule: names for rule, names in holes.items() if names} == {}


TWO_LINES = 56
"""Chinese characters that a caption has room for at 1024 pixels, a projector's width."""


def filled(key: str, lang: str, data: dict[str, Any]) -> str:
    return sentence(key, {name: word(value, lang, name) for name, value in data.items()}, lang)


@pytest.mark.ci
@pytest.mark.parametrize("lang", ["en", "zh"])
def test_what_explains_a_step_fits_two_lines_of_a_projector(lang: str, told: Told) -> None:
    """As it mostly is: filled with what runs told it with."""
    long = {}
    for (service, rule), seen in told.rules.items():
        key = rule_key(service, rule)
        columns = median(width(filled(key, lang, {"node": "n1", **data})) for data in seen[::4])
        if columns > TWO_LINES:
            long[service, rule] = columns
    assert long == {}


NEVER_BROKEN = {"leader-append-only", "log-matching", "zab-global-primary-order"}


@pytest.mark.ci
def test_a_broken_laws_sentence_is_filled(told: Told) -> None:
    seen: dict[str, list[dict[str, Any]]] = {law.id: [] for law in LAWS}
    for law, how in told.violations:
        seen[law].append(how)
    assert {law for law, told_with in seen.items() if not told_with} <= NEVER_BROKEN
    for lang in ("en", "zh"):
        holes = {
            law: unfilled(texts(lang)[f"law.{law}.broken"], told_with) for law, told_with in seen.items()
        }
        assert {law: names for law, names in holes.items() if names} == {}


@pytest.mark.ci
@pytest.mark.parametrize("lang", ["en", "zh"])
def test_no_line_of_a_trace_has_a_hole(lang: str, told: Told) -> None:
    assert len(told.lines[lang]) >= FIRST
    for line in told.lines[lang]:
        assert not PLACEHOLDER.search(line), line
        assert "rule." not in line


@pytest.mark.parametrize(("lang", "words"), [("en", "It begins."), ("zh", "开始了。")])
def test_a_caption_is_printed_as_words_of_one_language(lang: str, words: str) -> None:
    said = Event(1, 0, "say", "", "", 0, ({"en": "It begins.", "zh": "开始了。"},))
    (line,) = text_lines([said], lang)
    assert line.endswith(f"say {words}")


def test_what_is_missing_is_none() -> None:
    assert word(None, "en", "accepted") == word(None, "en", "leader") == "none"
    assert word((), "en", "slots") == "none"
    assert word(None, "zh", "accepted") == "无"
    assert word([], "zh", "waiting") == "无"


def test_a_protocol_has_its_own_words_for_phases_and_outcomes() -> None:
    assert word("discovery", "zh", "phase", "zab") == word("discovery", "zh", "phase", "zookeeper") == "发现"
    assert word(("attack", "retreat"), "zh", "orders", "byzantine-generals") == "进攻、撤退"
    assert word("commit", "zh", "value", "2pc") == "commit", "what somebody wrote stays as it is"
