"""The judge finds bugs, shortens what it found, and its scenario shows the same."""

from collections import Counter
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path
from random import Random
from typing import Any
from unittest.mock import Mock

import pytest

from app.__main__ import main
from app.check.explore import cli, judge, mail, moments, runs
from app.check.explore.acting import Acting, Step
from app.check.explore.any_time import AnyTime
from app.check.explore.beginning import Unstartable
from app.check.explore.captions import caption
from app.check.explore.clusters import of_protocol, of_scenario
from app.check.explore.groups import Groups
from app.check.explore.judge import Progress, hunt, search
from app.check.explore.kept import as_test
from app.check.explore.mail import Mail
from app.check.explore.moments import Moments
from app.check.explore.phases import Phases
from app.check.explore.problem import Judge, Problem
from app.check.explore.replay import Schedule
from app.check.explore.story import scenario_text
from app.check.explore.turns import Turns
from app.sim.config import read_config
from app.sim.expectations import run_scenario
from app.sim.scenario import load_scenario
from app.sim.simulation import Simulation
from protocols.registry import PROTOCOLS
from protocols.trial import Trial
from tests.protocols.driving import log_of
from tests.sweeping import for_each, sampled

PINGER = """
from quorumscope import Actor, Message, Options, Span, State, Volatile

class Ping(Message):
    number: int

class PingState(State):
    heard: Volatile[dict[int, str]] = {}

class Pinger(Actor[PingState, Options]):
    messages = (Ping,)
    timers = ("ping",)

    def initial(self, durable):
        return PingState()

    def start(self, s, out):
        out.set_timer("ping", Span(50_000))

    def on_ping_timeout(self, s, out):
        s.heard = s.heard | {len(s.heard): self.me}
        out.send(self.peers[0], Ping(len(s.heard)))
        self.start(s, out)

    def on_ping(self, s, src, m, out):
        s.heard[m.number - 1]  # is it there already?
"""


pytestmark = pytest.mark.usefixtures("registry")


def last(protocol: str, **given: Any) -> Progress:
    *_, progress = hunt(protocol, **given)
    return progress


@pytest.mark.parametrize(
    ("service", "mutant", "law"),
    sampled(
        [
            ("raft", "votes-twice", "election-safety"),
            ("2pc", "2pc-forgets-to-undo", "2pc-conservation"),
            ("hdfs", "hdfs-promise-not-durable", "hdfs-epochs-rise"),  # first somebody has to lead
        ],
        1,
    ),
)
def test_what_it_finds_plays_as_a_scenario(service: str, mutant: str, law: str) -> None:
    found = last(service, mutant=mutant, runs=100)
    assert (found.found, found.done) == (law, True)
    config = load_scenario(found.scenario, "found").config
    assert not run_scenario(config).failed
    assert sum(len(step.do) for step in config.script) == found.steps
    right = run_scenario(config.model_copy(update={"mutants": {}}))
    assert not any(right.simulation.cluster.broken.values()) if right.simulation else False


def test_a_find_is_kept_as_a_test_that_fails_while_the_bug_is_there() -> None:
    found = last("raft", mutant="votes-twice", runs=100).scenario
    kept = load_scenario(as_test(found), "kept").config
    assert run_scenario(kept).failed
    assert not run_scenario(kept.model_copy(update={"mutants": {}})).failed


@pytest.mark.parametrize(
    ("wrong_at", "said"),
    [
        (50_000, [None, "n1 crashes. n1’s promised ballot dropped from 1.n2 to 0."]),
        (50_001, ["n1 crashes.", "n1’s promised ballot dropped from 1.n2 to 0."]),
    ],
)
def test_what_breaks_a_law_at_once_is_told_with_it(wrong_at: int, said: list[str | None]) -> None:
    """Nobody could read two sentences of the same moment one by one."""
    told = {"node": "n1", "promised": "1.n2", "now": 0}
    problem = Problem(wrong_at, law="paxos-promise-kept", told=told)
    config, trial = read_config({"services": ["paxos"]}), PROTOCOLS["paxos"].trials[0]
    text = scenario_text(Schedule(config, trial, (Step(50_000, "crash n1"),), problem))
    script = load_scenario(text, "found").config.script
    assert [step.say and step.say["en"] for step in script][1:] == said


def test_the_same_seed_finds_the_same() -> None:
    found = [last("raft", mutant="votes-twice", seed=3, runs=60) for _ in range(2)]
    assert found[0].scenario
    assert found[0] == found[1]


def broken(steps: int, law: str = "election-safety") -> Schedule:
    """A schedule of so many commands."""
    config, trial = read_config({"services": ["raft"]}), PROTOCOLS["raft"].trials[0]
    return Schedule(config, trial, (Step(1, "heal"),) * steps, Problem(5, law=law))


@pytest.mark.parametrize(
    ("lengths", "told"),
    [
        ([25, 40, 12, 9, 1], [25, 25, 12, 9]),  # nine are few enough
        ([12, *[13] * 100], [12] * 26),  # as many runs again, and more for its length
    ],
)
def test_while_a_schedule_is_long_another_is_looked_for(
    lengths: list[int], told: list[int], monkeypatch: pytest.MonkeyPatch
) -> None:
    found = [broken(n) for n in lengths]
    monkeypatch.setattr(judge, "run_after_run", lambda begin, seed: enumerate(found, 1))
    monkeypatch.setattr(judge, "shorten_schedule", lambda schedule, replay: iter(()))
    monkeypatch.setattr(judge, "SHORT", 10)
    shortest = {p.runs: p.steps for p in search(of_protocol("raft", {}))}
    assert [*shortest.values()] == told


def test_what_stays_long_is_left_for_another_and_shortened_if_there_is_none(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    found = [broken(90), broken(3, law="log-matching")]  # the second is about something else
    monkeypatch.setattr(judge, "run_after_run", lambda begin, seed: enumerate(found, 1))
    monkeypatch.setattr(judge, "Replays", lambda: Mock(count=400))
    monkeypatch.setattr(judge, "shorten_schedule", lambda schedule, replay: map(broken, (80, 70)))
    told = [(p.runs, p.steps) for p in search(of_protocol("raft", {}))]
    assert told == [(1, 0), (1, 90), (2, 90), (2, 80), (2, 70), (2, 70)]


def raft_run(nodes: int, *commands: str) -> Acting:
    """Raft on so many nodes, after these commands."""
    sim = Simulation(read_config({"services": ["raft"], "nodes": nodes}))
    run = Acting(sim, PROTOCOLS["raft"].trials[0], Random(1))
    for command in commands:
        assert run.execute(command)
    return run


def mail_of(run: Acting) -> Mail:
    """In which every message arrives once, unless a test says otherwise."""
    found = Mail(run, Counter())
    found.copies = found.gappy = found.brittle = found.tardy = 0
    return found


def test_what_is_delivered_is_named_so_that_others_can_be_left_out() -> None:
    run = raft_run(3, "network manual", "timeout n1 election", "timeout n1 election")
    for _ in range(2):
        assert run.deliver_one("first RequestVote n1 -> n2")
    commands = [step.command for step in run.steps[-2:]]
    assert commands == [f"deliver {end} RequestVote n1 -> n2" for end in ("first", "last")]


def test_every_trial_comes_before_any_comes_again() -> None:
    """And so do the ways in which a cluster is set up: a bug may need one of them."""
    begin, rng = of_protocol("quorum", {}), Random(1)
    trials = PROTOCOLS["quorum"].trials
    for _ in range(3):
        assert {id(begin(rng)[0].trial) for _ in trials} == set(map(id, trials))


@pytest.mark.ci
@pytest.mark.parametrize(
    ("strategy", "service", "mutant", "seed"),
    sampled(
        [
            (
                Turns,
                "paxos",
                "paxos-sums-over-ballots",
                2,
            ),  # two proposers, each cut short after one acceptance
            (
                AnyTime,
                "3pc",
                "3pc-recovers-to-time-out",
                1,
            ),  # two crashes, each at its stage of one transaction
            (
                Phases,
                "zookeeper",
                "zookeeper-keeps-connection",
                1,
            ),  # a client sleeps too long for its session
        ],
        1,
    ),
)
def test_each_strategy_finds_what_it_is_for(
    strategy: type[runs.Strategy], service: str, mutant: str, seed: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(runs, "STRATEGIES", (strategy,))
    found = next((p for p in hunt(service, mutant=mutant, seed=seed, runs=600) if p.found), None)
    assert found


def test_of_late_messages_those_arrive_that_their_receiver_does_not_ignore(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(mail, "ANSWERS", 0)
    run = raft_run(3, "network manual", "timeout n1 election", "timeout n2 election", "timeout n2 election")
    letters = mail_of(run)
    letters.turn_start = run.sim.seq
    assert letters.choose_late_message({"n2"}) == ""  # n1 asks for a vote in a term that is over there
    assert letters.choose_late_message({"n1", "n2"}).endswith("-> n1")


def test_of_late_messages_half_the_time_one_comes_that_does_what_late_ones_seldom_did() -> None:
    """And else any: what often does nothing harmful may do harm once."""
    run = raft_run(
        5, "network manual", "timeout n1 election", "deliver RequestVote * -> *", "timeout n5 election"
    )
    letters = mail_of(run)
    letters.turn_start = run.sim.seq
    for sent in run.sim.cluster.in_flight.values():
        if sent.body[1] == "RequestVote":
            letters.effects[letters.effect(sent)] = 10**6
    arrived = [letters.choose_late_message({"n1", "n2", "n3"}) for _ in range(200)]
    assert 140 < sum("RequestVoteReply " in message for message in arrived) < 180  # of any it would be 114


def test_a_turn_stops_when_somebody_says_something_certain() -> None:
    run = raft_run(3, "network manual", "timeout n1 election")
    mail_of(run).flow(run.nodes, 60, kind="AppendEntries")
    assert run.leaders_among(run.nodes) == ["n1"]
    assert {p.state.leader_id for p in run.sim.cluster.processes if p.node in ("n2", "n3")} == {None}


def test_all_that_a_node_has_heard_may_come_again() -> None:
    run = raft_run(3, "network manual", "timeout n1 election")
    letters = mail_of(run)
    letters.echoed = "n2"
    letters.flow(run.nodes, 60)
    copied = [run.sim.cluster.in_flight[number].body for number in letters.later]
    assert {(dst, kind) for dst, kind, *_ in copied} >= {("n2", "RequestVote"), ("n2", "AppendEntries")}
    assert {dst for dst, *_ in copied} == {"n2"}


def test_the_others_go_on_without_whoever_began() -> None:
    drawn = []
    for number in range(100):
        groups = Groups(["n1", "n2", "n3", "n4", "n5"], Random(number))
        groups.beginner = "n2"
        drawn.append(sorted(groups.draw()[0]))
    assert drawn.count(["n1", "n3", "n4", "n5"]) > 50


def test_what_a_handler_raises_is_found_with_its_line() -> None:
    found = last("pinger", source=PINGER, runs=20)
    line = PINGER[: PINGER.index("# is it there")].count("\n") + 1
    assert found.found.startswith(f"pinger.py, line {line}: KeyError: ")


def test_a_known_bug_that_leads_handlers_astray_does_not_end_the_hunt(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    kind, _ = PROTOCOLS["raft"].mutants["votes-twice"]

    def fails(*_: Any) -> None:
        raise KeyError("t4")

    monkeypatch.setattr(kind, "on_election_timeout", fails)  # so nobody ever leads, and no law breaks
    assert last("raft", mutant="votes-twice", runs=3).runs == 3


@pytest.mark.ci
def test_answers_that_no_single_copy_could_give_are_found_without_a_law() -> None:
    """A deposed leader answers reads from what it knows (diss. §6.4)."""
    laws = replace(
        PROTOCOLS["raft"], laws=(), trials=(Trial({"reads": ("index",)}, requests=("put x {n}", "get x")),)
    )
    PROTOCOLS["raft"] = laws
    found = last("raft", mutant="reads-unconfirmed", seed=2, runs=1500)
    assert found.found == "linearizable"
    assert not run_scenario(load_scenario(found.scenario, "found").config).failed


ALWAYS = """
protocol = "raft"
nodes = 3
clients = 0
network = { delay = "exp(5)" }

[[step]]
at = "10ms"
do = "timeout n1 election"

[[expect]]
that = "n1.role == 'leader'"
at = "100ms"

[[expect]]
that = "n2.role != 'leader'"
always = true
"""


SAYS_OK = """
from quorumscope import Actor, ClientReply, ClientRequest, Options, State

class Store(Actor[State, Options]):
    messages = (ClientRequest,)

    def initial(self, durable):
        return State()

    def on_client_request(self, s, src, m, out):
        out.send(src, ClientReply(m.command.serial, "ok", "ok"))
"""


def test_whoever_answers_wrongly_reads_what_would_be_right() -> None:
    *_, last = hunt("store", source=SAYS_OK, runs=3)
    assert "put x returns ok to c1," in last.scenario
    assert "It could have returned 1." in last.scenario
    assert "合法的返回值是1。" in last.scenario


def test_what_a_scenario_always_expects_is_judged_under_faults_and_what_it_expects_at_a_time_is_not() -> None:
    config = load_scenario(ALWAYS, "always").config
    *_, found = search(of_scenario(config), runs=40)
    assert found.found == "n2.role != 'leader'"
    assert not run_scenario(config).failed
    assert not run_scenario(load_scenario(found.scenario, "found").config).failed


def test_whoever_has_had_enough_gets_what_was_found_so_far(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def interrupted(*_: Any, **__: Any) -> Iterator[Progress]:
        yield Progress(7, "election-safety", 12, broken(12))
        raise KeyboardInterrupt

    monkeypatch.setattr(cli, "hunt", interrupted)
    assert main(["hunt", "raft", "--output", str(tmp_path / "found.toml")]) == 1
    assert (tmp_path / "found.toml").read_text() == scenario_text(broken(12))


def test_a_hunt_that_finds_nothing_says_that_it_writes_no_file(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(cli, "hunt", lambda *_, **__: iter([Progress(7)]))
    assert main(["hunt", "raft", "--output", str(tmp_path / "found.toml")]) == 0
    assert "found.toml was not written" in capsys.readouterr().err


SELFISH = """from quorumscope import Actor, Message, Options, State

class Ping(Message):
    pass

class Selfish(Actor[State, Options]):
    messages = (Ping,)
    def initial(self, durable): return State()
    def start(self, s, out): out.send(self.me, Ping())
    def on_ping(self, s, src, m, out): pass
"""


@pytest.mark.parametrize("wrong", ["no-such-thing", "nothing.py", "nothing.toml", "selfish.py"])
def test_what_is_wrong_is_one_sentence(
    wrong: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capfd: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.chdir(tmp_path)
    Path("selfish.py").write_text(SELFISH)
    assert main(["hunt", wrong]) == 2
    assert capfd.readouterr().err.count("\n") == 1


@pytest.mark.parametrize("words", ["hunt raft --runs 0", "hunt raft --minutes nan", "serve --workers -1"])
def test_a_number_that_makes_no_sense_is_named(words: str, capfd: pytest.CaptureFixture[str]) -> None:
    with pytest.raises(SystemExit) as ended:
        main(words.split())
    assert ended.value.code == 2
    assert "number above 0" in capfd.readouterr().err


def test_all_that_is_done_to_messages_is_told_in_a_sentence() -> None:
    done = {
        "network manual": "From now on, every message must be delivered manually.",
        "drop every * n1 -> n2": "From now on, every message from n1 to n2 is lost.",
        "hold every Accept n1 -> n2": "From now on, every Accept from n1 to n2 is held in transit.",
        "hold first Accept n1 -> n2": "Accept from n1 to n2 is held in transit.",
    }
    assert [caption([command])["en"] for command in done] == list(done.values())


def test_it_goes_on_from_moments_that_are_rare() -> None:
    """In the usual one nobody leads; in a single one somebody does."""
    config = read_config({"services": ["raft"], "nodes": 3})
    trial, known = PROTOCOLS["raft"].trials[0], Moments()
    for number in range(40):
        run = Acting(Simulation(config), trial, Random(number))
        if number == 20:
            run.advance(1_000_000)
            assert run.leaders_among(run.nodes)
        assert known.offer(run, Judge(config, trial)) == (number == 20)
    again = [known.resume_rare_moment(Random(number))[0] for number in range(2)]
    assert all(run.leaders_among(run.nodes) for run in again)


def test_it_goes_on_from_moments_in_which_a_node_did_something_rare(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(moments, "relations_between_servers", lambda cluster: frozenset({"alike"}))
    config = read_config({"services": ["raft"], "nodes": 3})
    trial, known = PROTOCOLS["raft"].trials[0], Moments()
    for number in range(40):
        run, judge = Acting(Simulation(config), trial, Random(number)), Judge(config, trial)
        if number == 20:
            assert run.execute("timeout n1 election")
        judge.listen(run.sim)
        assert known.offer(run, judge) == (number == 20)


@for_each(
    ("one", "other", "relation"),
    [
        (3, 3, "="), (2, 3, "<"), ((1, 2), (1,), ">"), ((1, 2), (1, 3), "#"), (None, 3, "<"),
        ("leader", "follower", "leader follower"), ("put x 1", "put x 2", "#"), ({1: 2}, {1: 3}, "#"),
        ("leader", 3, "#"), (log_of([1, 1]), log_of([1, 1, 2]), "<"), (log_of([1, 2]), log_of([1, 1]), "#"),
    ],
)  # fmt: skip
def test_how_two_nodes_stand_to_one_another(one: Any, other: Any, relation: str) -> None:
    assert moments.relation(one, other) == relation


def test_a_node_that_cannot_start_ends_the_hunt_with_its_line() -> None:
    """The first node is tried as the file is read, the others in the first cluster."""
    start = "    def start(self, s, out):\n"
    source = PINGER.replace(start, f'{start}        self.members[9 * (self.me == "n2")]\n')
    with pytest.raises(Unstartable, match=r"pinger.py, line \d+: IndexError: "):
        last("pinger", source=source, runs=3)
