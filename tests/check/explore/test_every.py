"""Every schedule of a small cluster: none is forgotten, and what is found plays."""

from collections import Counter
from collections.abc import Hashable, Iterator, Set
from functools import cache
from itertools import chain
from pathlib import Path
from typing import Any, cast

import pytest

import quorumscope
from app.__main__ import main
from app.check.explore.every.answer import every_schedule, growing
from app.check.explore.every.behaviour import Behaviours
from app.check.explore.every.changes import NAMES, SHORT_CUTS, SPENT, Moment
from app.check.explore.every.judging import Histories, LawBroken
from app.check.explore.every.limits import Limits, Small, cluster_of
from app.check.explore.every.nodes import Nodes
from app.check.explore.every.search import Search
from app.check.explore.every.values import essence_of
from app.sim.errors import Refused
from app.sim.expectations import run_scenario
from app.sim.grammar import parse
from app.sim.process import CRASHED
from app.sim.scenario import open_scenario
from app.sim.simulation import Simulation
from protocols.key_value import Command
from protocols.law import Ledger
from tests.sweeping import sampled

pytestmark = pytest.mark.usefixtures("registry")

Left = tuple[int, int, int]
"""Requests, time-outs and crashes that may still come."""


def slowly(small: Small) -> int:
    """How many moments there are, by commands to the simulator alone: each is played, nothing is left out."""
    first = Simulation(small.config)
    first.execute(parse("network manual"))
    limits = small.limits
    ahead = [(first, (len(small.ways), limits.timeouts, limits.crashes))]
    seen = {looks(*ahead[0])}
    while ahead:
        sim, left = ahead.pop()
        for commands, after in ways(sim, left, small):
            following = sim.copy()
            for command in commands:
                try:
                    following.execute(parse(command))
                except Refused:
                    break
                if "save" in commands[0] and command == commands[1]:
                    (node,) = commands[0].split()[1:2]
                    if following.cluster.machines[node].status != CRASHED:
                        break  # it wrote nothing
            else:
                if (key := looks(following, after)) not in seen:
                    seen.add(key)
                    ahead.append((following, after))
    return len(seen)


def ways(sim: Simulation, left: Left, small: Small) -> Iterator[tuple[list[str], Left]]:
    """What may happen next, and what is left then."""
    requests, timeouts, crashes = left
    servers = [p for p in sim.cluster.processes if not p.machine.is_client]
    arrivals = [(f"deliver #{i}", e.body[0], left) for i, e in sim.cluster.in_flight.items()]
    fired = [
        (f"timeout {p.node} {timer}", p.node, (requests, timeouts - 1, crashes))
        for p in servers
        for timer in (p.timers if timeouts else ())
    ]
    for command, node, after in chain(arrivals, fired):
        yield [command], after
        if crashes and node in small.config.nodes:
            yield [f"crash {node} before save", command, f"restart {node}"], (*after[:2], crashes - 1)
    for p in servers if crashes else ():
        yield [f"crash {p.node}", f"restart {p.node}"], (requests, timeouts, crashes - 1)
    for command in small.ways[-requests] if requests else ():
        yield [command], (requests - 1, timeouts, crashes)


def looks(sim: Simulation, left: Left) -> Hashable:
    """All that the moment is, but for times."""
    cluster = sim.cluster
    nodes = [(essence_of(p.state), essence_of(p.disk), frozenset(p.timers)) for p in cluster.processes]
    flying = Counter((e.node, e.body[0], essence_of(e.body[2])) for e in cluster.in_flight.values())
    laws = [essence_of(law) for laws in cluster.laws.values() for law in laws.all]
    return (*nodes, frozenset(flying.items()), *laws, left)


@pytest.mark.parametrize(
    ("protocol", "limits"),
    sampled(
        [
            ("2pc", Limits(2, ("transfer 100 at n1",), timeouts=1, crashes=1)),
            ("raft", Limits(2, (), timeouts=2, crashes=1)),
            ("ricart-agrawala", Limits(3, 2, timeouts=0, crashes=0)),
        ],
        2,
    ),
)
def test_it_counts_what_a_slow_search_counts(protocol: str, limits: Limits) -> None:
    small = cluster_of(protocol, limits)
    search = Search(small, short_cuts=set())
    for _ in search.run():
        pass
    assert search.is_complete
    assert search.moments == slowly(small)


@pytest.mark.parametrize(
    ("protocol", "limits", "moments"),
    sampled(
        [
            ("2pc", Limits(3, 1, timeouts=1, crashes=1), 544),
            ("3pc", Limits(3, 1, timeouts=1, crashes=0), 531),
            ("raft", Limits(3, 1, timeouts=1, crashes=0), 436),
            ("paxos", Limits(3, 1, timeouts=0, crashes=0), 265),
            ("quorum", Limits(3, 1, timeouts=1, crashes=1), 123),
        ],
        2,
    ),
)
def test_whoever_makes_it_faster_leaves_the_numbers_as_they_are(
    protocol: str, limits: Limits, moments: int
) -> None:
    """These are told, so a change needs a reason: something that was tried twice, or forgotten."""
    *_, tried = every_schedule(cluster_of(protocol, limits))
    assert (tried.whole, tried.moments) == (True, moments)


@pytest.mark.parametrize("protocol", sampled(["paxos", "zab"], 1))
def test_a_search_tells_the_same_after_another_of_the_same_cluster(
    protocol: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    """It runs no handler again, but names only what it has tried itself."""
    few, more = (cluster_of(protocol, Limits(3, (), timeouts, 0)) for timeouts in (1, 2))
    behaviours = Behaviours()
    (alone, large) = (
        [*every_schedule(small, most=2_000, behaviour=behaviours.of(small))][-1] for small in (few, more)
    )
    monkeypatch.delattr(Nodes, "_run_handler")
    *_, after = every_schedule(few, most=2_000, behaviour=behaviours.of(few))
    assert str(after) == str(alone)
    assert {*large.untried} < {*alone.untried}


def test_a_wrong_answer_is_wrong_each_time() -> None:
    """A search may come to it again when it begins anew."""
    histories = Histories("raft", cluster_of("raft", Limits()).trial)
    get = Command("get", "x", client="c1", serial=1)
    asked = histories.next_history(histories.start, "c1", [("issue", {"op": get})])
    for _ in range(2):
        with pytest.raises(LawBroken, match="linearizable"):
            histories.next_history(asked, "c1", [("answered", {"op": get, "result": "never written"})])


def nameless(stand: list[Hashable]) -> Hashable:
    """How nodes stand to one another, whatever they are called."""

    def without(told: Any) -> Any:
        if isinstance(told, str):
            return "a node" if told in ("n1", "n2", "n3") else told
        return type(told)(map(without, told)) if isinstance(told, tuple | frozenset) else told

    return frozenset(Counter(without((kind, *rest)) for kind, _, *rest in cast(Any, stand)).items())


def stands(nodes: Nodes, node: int) -> Hashable:
    """A node, but for what its actor says that nothing reads."""
    actor = nodes.processes[nodes.nodes_seen[node].process].actor
    return essence_of(nodes.nodes_seen[nodes.without_unread_fields(node, actor.unread)])


@pytest.mark.ci
@pytest.mark.parametrize(
    "short_cuts",
    [*({one} for one in sorted(SHORT_CUTS)), SHORT_CUTS],
    ids=lambda chosen: " ".join(sorted(chosen)),
)
@pytest.mark.parametrize(
    ("protocol", "limits"),
    sampled(
        [
            ("2pc", Limits(2, 1, timeouts=1, crashes=1)),
            ("zab", Limits(2, (), timeouts=1, crashes=0)),
            ("raft", Limits(2, ("put x 1 at n1",), timeouts=1, crashes=1)),
            ("raft", Limits(3, (), timeouts=1, crashes=0)),
            ("paxos", Limits(2, ("propose a at n1", "propose b at n2"), timeouts=0, crashes=0)),
        ],
        1,
    ),
)
def test_what_is_left_out_hides_nothing(protocol: str, limits: Limits, short_cuts: Set[str]) -> None:
    """However the servers can stand to one another, they do so with each short cut, and with all of them."""
    (few, short) = situations(protocol, limits, frozenset(short_cuts), NAMES in short_cuts)
    (many, full) = situations(protocol, limits, frozenset(), NAMES in short_cuts)
    assert short == full
    assert few <= many


@cache
def situations(
    protocol: str, limits: Limits, short_cuts: frozenset[str], without_names: bool
) -> tuple[int, set[Hashable]]:
    """How many moments there are, and how the servers stand to one another in them."""
    search, seen = Search(cluster_of(protocol, limits), short_cuts=short_cuts), set[Hashable]()

    def is_new(self: Search, moment: Moment) -> bool:
        stand = [stands(search.nodes, self.node(moment, server)) for server in self.servers]
        seen.add(nameless(stand) if without_names else tuple(stand))
        return real(self, moment)

    real = Search.is_new
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(Search, "is_new", is_new)
        for _ in search.run():
            pass
    assert search.is_complete
    return search.moments, seen


def test_a_message_is_kept_that_matters_after_a_node_has_dropped_what_nothing_reads() -> None:
    """The copy of a request changes nothing while the proposer is at work, and is answered afterwards."""
    small = cluster_of("paxos", Limits(2, ("propose a at n1",), timeouts=0, crashes=0, duplicates=1))
    assert arrivals(small, SHORT_CUTS) == arrivals(small, SHORT_CUTS - {SPENT})


def arrivals(small: Small, short_cuts: Set[str]) -> set[Hashable]:
    """Each message that arrives and changes something, with how all servers stand then."""
    search = Search(small, short_cuts=short_cuts)
    for _ in search.run():
        pass
    nodes, found = search.nodes, set[Hashable]()
    for moment in search._moments:
        stand = [nodes.nodes_seen.essences[search.node(moment, server)] for server in search.servers]
        moves = [search.moves[step[0]] for step in search.possible_steps(moment)]
        found |= {(*stand, nodes.messages.essences[it.what]) for it in moves if it.kind == "deliver"}
    return found


@pytest.mark.parametrize(
    ("protocol", "mutant", "limits", "law", "steps"),
    sampled(
        [
            ("raft", "votes-twice", Limits(3, (), 2, 0), "election-safety", 6),
            ("raft", "vote-not-durable", Limits(3, (), 2, 1), "election-safety", 7),
            (
                "paxos",
                "paxos-ignores-reported-value",
                Limits(3, ("propose a at n1", "propose b at n2"), 0, 0),
                "paxos-agreement",
                9,
            ),
        ],
        2,
    ),
)
def test_the_shortest_schedule_of_a_bug_plays(
    protocol: str, mutant: str, limits: Limits, law: str, steps: int, tmp_path: Path
) -> None:
    *_, tried = every_schedule(cluster_of(protocol, limits, mutant=mutant))
    assert (tried.found, tried.steps) == (law, steps)
    file = tmp_path / "found.toml"
    file.write_text(tried.scenario, encoding="utf-8")
    result = run_scenario(open_scenario(str(file)).config)
    assert all(outcome.met for outcome in result.verdicts)


@pytest.mark.parametrize(
    ("nodes", "mutant", "found"),
    sampled(
        [
            (3, "", ""),
            (3, "generals-no-signature-check", "generals-loyal-commander"),
            (4, "", ""),
            (4, "generals-believes-commander", "generals-same-order"),
        ],
        1,
    ),
)
def test_generals_have_a_traitor_and_hear_everything_in_time(nodes: int, mutant: str, found: str) -> None:
    *_, tried = every_schedule(cluster_of("byzantine-generals", Limits(nodes), mutant=mutant))
    assert (tried.found, tried.whole, bool(tried.scenario)) == (found, not found, bool(found))
    assert "1 traitor" in str(tried)


def test_it_says_all_only_where_nothing_was_left() -> None:
    small = cluster_of("2pc", Limits(2, ("transfer 100",), 1, 0))
    *_, whole = every_schedule(small)
    *_, part = every_schedule(small, most=whole.moments - 1)
    assert whole.whole
    assert not part.whole
    size = "2 nodes, 1 request (transfer 100), 1 time-out"
    assert str(whole).startswith(f"{size}: explored all {whole.moments} states and found no violations.")
    assert "The search is exhaustive only up to" in str(part)
    assert "全部" in whole.describe("zh")


def test_a_small_cluster_grows_until_something_breaks(capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["hunt", "raft", "--mutant", "votes-twice", "--every"]) == 1
    said = capsys.readouterr()
    assert "“election-safety” is violated (steps: 6)" in said.err
    assert 'law = "election-safety"' in said.out


@pytest.mark.parametrize(
    ("protocol", "mutant", "how"),
    sampled(
        [
            ("2pc", "2pc-counts-duplicate-votes", "1 message that arrives twice"),
            ("2pc", "2pc-majority", "4 nodes"),
            ("saga", "saga-compensates-forwards", "refuse"),
            ("paxos", "paxos-ignores-reported-value", "at n2"),
        ],
        1,
    ),
)
def test_some_bugs_need_a_duplicate_a_fourth_node_an_order_or_requests_apart(
    protocol: str, mutant: str, how: str
) -> None:
    *_, tried = growing(protocol, mutant=mutant, most=20_000)
    assert tried.scenario
    assert how in str(tried)


@pytest.mark.ci
def test_a_notebook_is_told_how_large_it_was(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("app.python_api.hunting.MOMENTS", 5_000)
    tried = quorumscope.hunt("2pc", every=True)
    assert tried.whole
    assert not tried.scenario
    assert tried.moments > 100


def test_a_notebook_says_how_much_happens() -> None:
    tried = quorumscope.hunt("2pc", every={"timeouts": 2, "crashes": 0})
    assert "With" not in str(tried)
    assert "2 time-outs: explored all" in str(tried)
    for sizes, told in (({"timeout": 1}, "Did you mean: timeouts"), ({"crashes": "two"}, "whole number")):
        with pytest.raises(quorumscope.Refused, match=told):
            quorumscope.hunt("3pc", every=sizes)


@pytest.mark.parametrize(
    ("words", "told"),
    [
        (["60-figure-8"], "is a scenario"),
        (["raft", "--runs", "3"], "do not apply"),
        (["raft", "--request", "fly"], "operation “fly”"),
        (["raft", "--request", "transfer 1"], "operation “transfer”"),
        (["raft", "--request", "get x at n9"], "n9"),
        (["raft", "--request", "tell leader transfer n2"], "“leader”"),
        (["raft", "--request", "tell n1 dance"], "“dance”"),
        (["ricart-agrawala", "--request", "put x 1"], "“put”"),
        (["raft", "--request", "get {1} {"], "request c1"),
    ],
)
def test_what_it_cannot_try_is_refused(
    words: list[str], told: str, capsys: pytest.CaptureFixture[str]
) -> None:
    assert main(["hunt", "--every", *words]) == 2
    assert told in capsys.readouterr().err


COUNTER = """
from quorumscope import Actor, Law, Options, Protocol, State, Trial, Volatile

class Count(State):
    n: Volatile[int] = 0

class Counter(Actor[Count, Options]):
    orders = {"up": ()}

    def initial(self, durable):
        return Count()

    def order_up(self, s, args, out):
        s.n += 1

class Never(Law[Count]):
    fields = frozenset({"n"})

    def judge(self, node, s, before):
        return {"n": s.n} if s.n else None

PROTOCOL = Protocol(Counter, Count, Options, {}, (Never,), trials=(Trial(orders=("{node} up",), clients=0),))
"""


@pytest.mark.parametrize("how", [["--timeouts", "1"], ["--runs", "9"]])
def test_an_actor_without_messages_is_hunted(
    how: list[str], tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    file = tmp_path / "my_counter.py"
    file.write_text(COUNTER, encoding="utf-8")
    assert main(["hunt", str(file), *how]) == 1
    said = capsys.readouterr()
    assert said.err.startswith("“never” is violated")
    assert 'protocol = "my-counter"' in said.out


def test_a_protocol_that_nobody_can_ask_for_anything_is_tried(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    file = tmp_path / "my_counter.py"
    text = COUNTER.replace('orders = {"up": ()}', "").replace('orders=("{node} up",), ', "")
    file.write_text(text, encoding="utf-8")
    assert main(["hunt", str(file), "--every"]) == 0
    assert "nothing to explore, because no messages are sent" in capsys.readouterr().err


@pytest.mark.parametrize("how", [["--timeouts", "1"], ["--runs", "9"]])
def test_without_a_law_it_says_once_that_none_could_break(
    how: list[str], tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    file = tmp_path / "my_counter.py"
    file.write_text(COUNTER.replace("(Never,)", "()"), encoding="utf-8")
    assert main(["hunt", str(file), *how]) == 0
    assert capsys.readouterr().err.count("my-counter defines no laws") == 1


ALARMS = """
from quorumscope import Actor, Law, Options, Protocol, Span, State, Trial, Volatile

class Alarm(State):
    first: Volatile[str] = ""

class Alarms(Actor[Alarm, Options]):
    timers = ("long", "short")

    def initial(self, durable):
        return Alarm()

    def start(self, s, out):
        out.set_timer("long", Span(90_000))
        out.set_timer("short", Span(10_000))

    def on_long_timeout(self, s, out):
        s.first = s.first or "long"

    def on_short_timeout(self, s, out):
        s.first = s.first or "short"

class ShortComesFirst(Law[Alarm]):
    fields = frozenset({"first"})

    def judge(self, node, s, before):
        return {"node": node} if s.first == "long" else None

PROTOCOL = Protocol(Alarms, Alarm, Options, {}, (ShortComesFirst,), trials=(Trial(faults=FAULTS),))
"""


@pytest.mark.parametrize("how", [["--every"], ["--runs", "99"]])
@pytest.mark.parametrize(("faults", "broken"), [(("cut",), 0), (("cut", "timeout"), 1)])
def test_timers_fire_early_only_where_the_protocol_withstands_it(
    how: list[str], faults: tuple[str, ...], broken: int, tmp_path: Path
) -> None:
    file = tmp_path / "alarms.py"
    file.write_text(ALARMS.replace("FAULTS", repr(faults)), encoding="utf-8")
    assert main(["hunt", str(file), *how]) == broken


@pytest.mark.parametrize(("does", "status"), [("1 / 0", 1), ("raise KeyboardInterrupt", 2)])
def test_a_handler_that_fails_or_never_ends_is_told_with_its_line(
    does: str,
    status: int,
    tmp_path: Path,
    capsys: pytest.CaptureFixture[str],
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """Whoever waits for a loop that never ends interrupts it there."""
    monkeypatch.setattr("app.check.explore.cli.ENDLESS", 0)
    file = tmp_path / "alarms.py"
    text = ALARMS.replace("FAULTS", '("timeout",)').replace('s.first = s.first or "short"', does)
    file.write_text(text, encoding="utf-8")
    assert main(["hunt", str(file), "--every"]) == status
    line = text[: text.index(does)].count("\n") + 1
    assert f"alarms.py, line {line}: " in capsys.readouterr().err


class Rumour:
    """An object that is nothing but its attributes."""

    def __init__(self, **told: object) -> None:
        vars(self).update(told)


class Name(str):
    """A text that can have attributes."""


def test_values_are_told_apart_where_a_handler_could() -> None:
    short, long = Ledger[int](), Ledger[int]()
    short.add(1)
    long.add(1)
    twin = long.copy()
    long.add(2)
    assert essence_of(short) == essence_of(twin) != essence_of(long)
    assert len({essence_of(value) for value in (1, True, 1.0, "1", (1,), [1], {1: 1}, {1})}) == 8
    assert essence_of({1: 2, 3: 4}) == essence_of({3: 4, 1: 2})
    one, same, other = Rumour(a=1, b=2), Rumour(b=2, a=1), Rumour(a=1, b=2.0)
    assert essence_of(one) == essence_of(same) != essence_of(other)
    assert essence_of(Name("n1")) == essence_of(Name("n1")) != essence_of(Name("n2"))


def test_it_names_what_never_happened() -> None:
    """Without acknowledgements nobody sends Ack, and nobody has told a participant to refuse."""
    *_, tried = every_schedule(cluster_of("2pc", Limits(2, ("transfer 100",), 1, 0)))
    assert {"Ack", "refuse"} <= {*tried.untried}
    assert not {"Prepare", "Vote", "transfer"} & {*tried.untried}
    assert "Not tried: " in tried.describe()
