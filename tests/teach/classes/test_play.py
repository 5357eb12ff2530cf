"""Students who are nodes: what waits for them, and what comes of each answer."""

from __future__ import annotations

import contextlib
from collections.abc import Callable, Iterator
from typing import Any

import pytest

from app.rooms.wire import At
from app.sim.expectations import end_of
from app.sim.scenario import catalogue
from app.sim.simulation import Simulation
from app.teach.classes.session import Session
from app.texts import full_catalogue
from protocols.playing import IGNORE, PlayerAnswer
from protocols.registry import PROTOCOLS
from tests.sweeping import sampled
from tests.teach.classes.held import MakeClass

ALL = [
    (service, type, answer)
    for service, protocol in PROTOCOLS.items()
    for type, answers in protocol.answers.items()
    for answer in answers
]


def mutants_of(answer: PlayerAnswer) -> set[str]:
    return {answer.instead, *answer.wrong.values()} - {"", IGNORE}


BUGS = sorted({(service, type, mutant) for service, type, answer in ALL for mutant in mutants_of(answer)})
SHOWN = {mutant: s.config for s in reversed(catalogue()) for mutant in s.config.mutants.values()}


# --- the answers that are offered ---


def test_every_answer_names_messages_and_rules_that_exist_and_has_its_words() -> None:
    for service, type, answer in ALL:
        protocol = PROTOCOLS[service]
        assert type in {message.__name__ for message in protocol.actor.messages}
        assert {*answer.right, *answer.wrong} <= set(protocol.rules)
        assert answer.order in ("", *protocol.actor.orders)
        if not answer.instead:
            assert f"class.play.{answer.name}" in full_catalogue("zh")
        elif answer.crash:
            assert f"class.play.wrong.{answer.name}" in full_catalogue("zh"), (
                "a crash that comes with it is told"
            )


@pytest.mark.parametrize(("service", "type", "mutant"), sampled(BUGS, 7))
def test_a_wrong_answer_breaks_the_law_that_is_named(service: str, type: str, mutant: str) -> None:
    """The protocol is right, and so are all answers but those to messages of this type. Where only progress
    suffers, no law is broken."""
    sim = Simulation(SHOWN[mutant].model_copy(update={"mutants": {}}))
    kind, law = PROTOCOLS[service].mutants[mutant]
    for p in sim.cluster.processes:
        if p.service == service:
            wrong = kind(p.actor.me, p.actor.members, p.actor.options).handlers
            p.handlers = {m: wrong[m] if m.__name__ == type else right for m, right in p.handlers.items()}
    sim.advance(end_of(sim.config))
    broken = {e.body[0] for e in sim.take() if e.kind == "violation"}
    assert law in broken if law else not broken


# --- a student is a node ---


class Playing:
    """Ada is n2; the others run by themselves."""

    def __init__(self, a_class: MakeClass, stack: contextlib.ExitStack, **config: Any) -> None:
        self.held = held = a_class(**({"nodes": 3, "clients": 1, "network": {"delay": "10ms"}} | config))
        self.room = held.served.hub.rooms[held.room["id"]]
        self.lead = stack.enter_context(held.lead.talk(held.id, "lead"))
        self.page = stack.enter_context(held.student().talk(held.id, "student"))
        stack.enter_context(held.lead.watch(held.room["id"], "lead"))  # else time stands still
        self.does("set speed 1/1000")
        if self.room.config.services[0] in ("zab", "zookeeper"):  # they have a leader first
            self.until(lambda: all(self.state(n)["phase"] == "broadcast" for n in ("n1", "n2", "n3")))
        line = self.room.tree.current.timeline
        self.before = At("b1", line.head, line.time)
        self.lead.does("play", on=True)
        self.page.does("claim", node="n2")

    def does(self, *commands: str) -> None:
        for text in commands:
            self.held.served.inside(lambda text=text: self.room.command(text, None))  # type: ignore[misc]

    def does_before(self, command: str) -> None:
        """At the moment before Ada took n2: a new branch."""
        self.held.served.inside(lambda: self.room.command(command, self.before))

    @property
    def view(self) -> dict[str, Any]:
        view: dict[str, Any] = self.room.tree.current.timeline.view()
        return view

    def state(self, node: str = "n2", service: str = "") -> dict[str, Any]:
        services = self.view["nodes"][node]["services"]
        state: dict[str, Any] = services[service or self.room.config.services[0]]["state"]
        return state

    @property
    def inbox(self) -> list[dict[str, Any]]:
        return [m for m in self.view["messages"].values() if m["held"] and m["dst"] == "n2"]

    def waiting(self, type: str, src: str = "") -> int:
        """The message of that type that comes to wait for Ada."""
        for _ in range(400):
            for m in self.inbox:
                if m["type"] == type and src in ("", m["src"]):
                    return int(m["id"])
            self.goes_on(5)
        raise AssertionError(f"no {type}")

    def goes_on(self, ms: int) -> None:
        """Of the cluster's time."""
        self.held.served.inside(lambda: self.room.tick(float(ms)))

    def until(self, true: Callable[[], Any]) -> None:
        for _ in range(400):
            if true():
                return
            self.goes_on(5)
        raise AssertionError("it never came true")

    def answers(self, type: str, way: str) -> tuple[bool, str, str]:
        """Was it right, by which rule, and what was done instead?"""
        answer = self.page.ask("act", message=self.waiting(type), way=way)
        assert answer["type"] == "ok", answer
        verdict = answer["verdict"]
        return verdict["right"], verdict["rules"][0][0], verdict["done"]

    def broken(self) -> set[str]:
        self.goes_on(100)
        return {law for law, seq in self.view["laws"].items() if seq}


Play = Callable[..., Playing]


@pytest.fixture
def play(a_class: MakeClass) -> Iterator[Play]:
    with contextlib.ExitStack() as stack:
        yield lambda **config: Playing(a_class, stack, **config)


@pytest.mark.parametrize(
    ("way", "rule", "decided"), [("yes", "vote-yes", "c"), ("no", "vote-no-refused", "a")]
)
def test_a_student_votes_and_the_protocol_decides(play: Play, way: str, rule: str, decided: str) -> None:
    ada = play(services=["2pc"])
    ada.does("request c1 transfer 10")
    vote = ada.waiting("Prepare")
    assert {m["dst"] for m in ada.view["messages"].values() if m["held"]} == {"n2"}, (
        "others run by themselves"
    )
    assert ada.page.ask("act", message=vote, way="promise")["code"] == "class-inbox"
    assert ada.answers("Prepare", way) == (True, rule, "")
    assert ada.page.ask("act", message=vote, way=way)["code"] == "message-gone"
    ada.until(lambda: decided in ada.state("n3")["states"].values())


def test_whoever_has_no_node_predicts_and_the_class_sees_how_well(play: Play) -> None:
    """Bob and Zoe, who come when the message waits already."""
    ada = play(services=["2pc"], clients=2)
    ada.does("request c1 transfer 10")
    vote = ada.waiting("Prepare")
    held = ada.held
    with (
        held.student("Bob").talk(held.id, "student") as bob,
        held.student("Zoe").talk(held.id, "student") as zoe,
    ):
        assert bob.ask("act", message=vote, way="promise")["code"] == "class-prediction"
        for way in ("no", "yes"):  # the last one counts
            assert bob.ask("act", message=vote, way=way)["type"] == "ok"
        assert zoe.ask("act", message=vote, way="break-rule")["type"] == "ok"
        (told,) = bob.until("class", here=3)["ballots"]
        assert (told["predicted"], "predictions" in told) == (2, False), "how, is told afterwards"
        assert ada.answers("Prepare", "yes")[0]
        assert bob.until("you", predicted=1)["foresaw"] == 1
        assert zoe.until("you", predicted=1)["foresaw"] == 0
        (told,) = ada.page.until("class", here=3)["ballots"]
        while not told["way"]:
            (told,) = ada.page.hear("class")["ballots"]
        assert (told["predictions"], told["right"]) == ({"yes": 1, "break-rule": 1}, "yes")
        assert bob.ask("act", message=vote, way="yes")["code"] == "message-gone"
        ada.does("request c2 transfer 10")
        assert zoe.ask("act", message=ada.waiting("Prepare"), way="break-rule")["type"] == "ok"
        ada.answers("Prepare", "2pc-unlocks-at-vote")
        assert zoe.until("you", predicted=2)["foresaw"] == 1
    session = held.served.classes.get(held.id)
    again = Session(session.class_facts, session.keeper, None)
    again.restore(held.served.work(session.keeper.load(session.id)))
    assert again.state.people["p3"].foresaw == 1, "it is kept"


def test_nobodys_node_cannot_be_played(play: Play) -> None:
    ada = play()
    ada.page.does("claim")
    assert ada.page.ask("act", way="crash")["code"] == "class-inbox"


def test_a_student_who_breaks_a_rule_is_caught_by_the_law(play: Play) -> None:
    """n2 says yes and gives its locks back at once (BHG 7.4: it must not)."""
    ada = play(services=["2pc"], clients=2)
    ada.does("request c1 transfer 10")
    assert ada.answers("Prepare", "2pc-unlocks-at-vote")[2] == "2pc-unlocks-at-vote"
    assert "2pc-locks" in ada.broken()


def test_a_node_that_is_given_up_runs_by_itself_again(play: Play) -> None:
    ada = play(services=["2pc"])
    ada.does("request c1 transfer 10")
    ada.waiting("Prepare")
    ada.page.does("claim")
    ada.until(lambda: "c" in ada.state()["states"].values())
    assert ada.view["network"]["rules"] == []


def test_only_what_is_on_stage_waits(play: Play) -> None:
    """Both have a message called Prepare, and one called Accept or Commit with others."""
    ada = play(services=["paxos", "2pc", "zookeeper"])
    stage = {"branch": "b1", "seq": 1, "time": 1.0, "live": True}
    ada.lead.does("place", services=["2pc"], **stage)
    while set(ada.page.hear("class")["ways"]) != {"2pc"}:
        pass
    ada.does("request c1 propose blue", "request c1 transfer 10")
    ada.until(lambda: ada.state("n1", "paxos")["learned"] == "blue" and ada.inbox)
    assert {m["service"] for m in ada.inbox} == {"2pc"}
    ada.lead.does("place", services=["zookeeper"], **stage)
    ada.until(lambda: "c" in ada.state("n2", "2pc")["states"].values())


def test_a_network_that_is_healed_leaves_the_players_their_messages(play: Play) -> None:
    ada = play(services=["2pc"])
    ada.does("cut n1 -> n3", "heal", "request c1 transfer 10")
    assert ada.answers("Prepare", "yes")[0]


# --- Raft ---

SLOW = {"raft": {"electionTimeout": "20s..30s", "heartbeat": "100ms", "noOp": False}}


def logs(**logs: list[int]) -> dict[str, Any]:
    """Servers whose logs may differ, and who do not stand by themselves."""
    return {"options": SLOW, "initial": {node: {"raft": {"log": log}} for node, log in logs.items()}}


def test_a_student_acknowledges_or_refuses_as_the_log_demands(play: Play) -> None:
    """Raft 5.3: n2 lacks entry 2, refuses, is sent it, and acknowledges. Heartbeats need nobody."""
    ada = play(**logs(n1=[1, 1], n2=[1], n3=[1, 1]))
    ada.does("timeout n1 election")
    assert ada.answers("RequestVote", "deny") == (False, "vote-granted", "ignore")
    assert ada.answers("AppendEntries", "refuse") == (True, "append-denied-log", "")
    assert ada.answers("AppendEntries", "refuse") == (False, "append-stored", "ignore")
    assert ada.answers("AppendEntries", "acknowledge") == (True, "append-stored", "")
    assert not ada.broken()
    assert len(ada.state()["log"]) == 2
    ada.goes_on(500)
    assert not ada.inbox, "heartbeats run by themselves"


def test_an_acknowledgement_of_a_log_that_does_not_match_is_caught(play: Play) -> None:
    ada = play(**logs(n1=[1, 1], n2=[1], n3=[1, 1]))
    ada.does("timeout n1 election")
    assert ada.answers("RequestVote", "grant") == (True, "vote-granted", "")
    assert ada.answers("AppendEntries", "acknowledge") == (False, "append-denied-log", "no-consistency-check")
    for value in (1, 2):
        ada.does(f"request c1 put x {value} at n1")
        assert ada.answers("AppendEntries", "acknowledge")[2] == "no-consistency-check"
    assert "state-machine-safety" in ada.broken()


def test_a_vote_for_a_second_candidate_is_caught(play: Play) -> None:
    ada = play(**logs())
    ada.does("timeout n1 election", "timeout n3 election")
    assert ada.answers("RequestVote", "grant") == (True, "vote-granted", "")
    assert ada.answers("RequestVote", "grant") == (False, "vote-denied-already-voted", "votes-twice")
    assert ada.broken() == {"election-safety"}


def test_what_is_sent_in_the_moment_that_makes_a_branch_waits_too(play: Play) -> None:
    """As in a lesson, whose stage stands in the past when the lead lets a timer fire."""
    ada = play(**logs())
    ada.does_before("timeout n1 election")
    assert ada.room.tree.current.id == "b2"
    assert [m["type"] for m in ada.inbox] == ["RequestVote"]
    ada.until(lambda: ada.state("n1")["role"] == "leader")
    assert ada.state()["votedFor"] is None, "she has not voted"


def test_what_is_asked_in_a_term_that_is_over_waits_for_nobody(play: Play) -> None:
    ada = play(**logs())
    ada.does("crash n3", "timeout n1 election", "timeout n1 election", "timeout n1 election")
    assert [m["fields"]["term"] for m in ada.inbox] == [3], "the candidate itself has gone on"
    ada.does("timeout n2 election")
    ada.does("timeout n2 election", "timeout n2 election", "timeout n2 election")
    assert not ada.inbox, "n2 knows of a later one"


def test_a_vote_that_nobody_counts_any_more_waits_for_nobody(play: Play) -> None:
    """n1 leads with the vote of n3; and of a candidate that has crashed there is nothing to decide."""
    ada = play(**logs())
    ada.does("timeout n1 election")
    ada.waiting("RequestVote")
    ada.until(lambda: ada.state("n1")["role"] == "leader")
    ada.goes_on(20)
    assert not ada.inbox
    ada.does("timeout n3 election")
    ada.waiting("RequestVote")
    ada.does("crash n3")
    assert not ada.inbox


def test_a_coordinator_that_has_decided_asks_for_no_votes(play: Play) -> None:
    ada = play(services=["2pc"], options={"2pc": {"voteTimeout": "50ms"}})
    ada.does("request c1 transfer 10")
    ada.waiting("Prepare")
    ada.until(lambda: "Prepare" not in {m["type"] for m in ada.inbox})
    assert "a" in ada.state("n1")["states"].values()


# --- Paxos ---


def test_a_student_promises_and_accepts_in_each_slot(play: Play) -> None:
    """Lamport 2001, 2.2: what is below a promise is refused; who accepts it all the same is caught."""
    ada = play(services=["multi-paxos"], options={"multi-paxos": {"electionTimeout": "20s..30s"}})
    ada.does("timeout n1 election")
    assert ada.answers("Prepare", "promise") == (True, "promise", "")
    ada.until(lambda: ada.state("n1")["role"] == "leader")
    ada.does("request c1 put x 1 at n1")
    assert ada.answers("Accept", "accept") == (True, "accept", "")
    ada.until(lambda: ada.state("n1")["executed"] == 1)
    ada.does("drop every Prepare n3 -> n1", "drop every Nack n2 -> n1", "timeout n3 election")
    assert ada.answers("Prepare", "refuse") == (False, "promise", "ignore")
    ada.does("timeout n3 election")
    assert ada.answers("Prepare", "promise") == (True, "promise", "")
    ada.does("request c1 put x 2 at n1")
    below = ada.page.ask("act", message=ada.waiting("Accept", "n1"), way="accept")["verdict"]
    assert (below["right"], below["rules"][0][0]) == (False, "accept-refused")
    assert "multi-paxos-none-below-promise" in ada.broken()


# --- ZAB ---


@pytest.mark.parametrize("service", ["zab", "zookeeper"])
def test_a_student_votes_follows_and_logs(play: Play, service: str) -> None:
    """n1 is down, and nothing goes on without Ada. Pings and commits need nobody."""
    ada = play(services=[service])
    ada.does("crash n1", "crash n3")
    ada.until(lambda: ada.state()["role"] == "looking")
    ada.does("restart n3")
    assert ada.answers("Notification", "keep") == (False, "better-vote", "ignore")
    assert ada.answers("Notification", "adopt") == (True, "better-vote", "")
    assert ada.answers("LeaderInfo", "old-epoch") == (False, "epoch-accepted", "ignore")
    assert ada.answers("LeaderInfo", "new-epoch") == (True, "epoch-accepted", "")
    assert ada.answers("NewLeader", "acknowledge") == (True, "new-leader", "")
    ada.until(lambda: ada.state()["phase"] == "broadcast")
    ada.does("tell c1 zk 'create /a'" if service == "zookeeper" else "request c1 put x 1 at n3")
    assert ada.answers("Proposal", "acknowledge") == (True, "log-proposal", "")
    ada.until(lambda: ada.state()["committed"] == ada.state()["log"][-1]["zxid"])
    assert not ada.broken()


@pytest.mark.parametrize("service", ["zab", "zookeeper"])
def test_a_student_takes_over_a_worse_vote(play: Play, service: str) -> None:
    """It is done, told to all, and against the order of votes; no law depends on whom the election names."""
    ada = play(services=[service])
    ada.does("crash n3")
    mutant = f"{service}-prefers-older-history"
    assert ada.answers("Notification", "adopt") == (False, "vote-heard", mutant)
    assert ada.state()["vote"]["leader"] == "n1"
    assert not ada.broken()


def test_a_connection_keeps_the_order(play: Play) -> None:
    ada = play(services=["zab"])
    ada.does("request c1 put x 1 at n3")
    first = ada.waiting("Proposal")
    ada.does("join c2", "request c2 put y 2 at n3")
    ada.until(lambda: len(ada.inbox) == 2)
    second = next(int(m["id"]) for m in ada.inbox if int(m["id"]) != first)
    assert ada.page.ask("act", message=second, way="acknowledge")["code"] == "class-inbox-early"
    assert ada.page.ask("act", message=first, way="acknowledge")["type"] == "ok"
    assert ada.page.ask("act", message=second, way="acknowledge")["verdict"]["right"]


def test_who_acknowledges_before_logging_loses_a_write(play: Play) -> None:
    """ZOOKEEPER-4646, by hand: the crash comes with the answer."""
    ada = play(services=["zab"], clients=2)
    ada.does("drop every Proposal n3 -> n1", "request c1 put x 1 at n3")
    early = "zab-acknowledges-before-logging"
    assert ada.answers("Proposal", early) == (False, "log-proposal", early)
    assert ada.view["nodes"]["n2"]["status"] == "crashed"
    ada.until(lambda: ada.state("n3")["data"] == {"x": "1"})
    ada.page.does("claim")
    ada.does("crash n3", "heal", "restart n2")
    ada.until(lambda: ada.state()["phase"] == "broadcast")
    ada.does("request c2 put y 2 at n2")
    assert "zab-primary-integrity" in ada.broken()


# --- the quorum store ---


def test_a_replica_stores_tells_and_may_be_silent_but_not_lie(play: Play) -> None:
    """N = 3, W = R = 2."""
    ada = play(services=["quorum"], clients=2)
    ada.does("request c1 put x 5 at n1")
    assert ada.answers("StoreRequest", "ignore") == (False, "stored", "ignore")
    ada.does("hold every StoreRequest n1 -> n3", "request c1 put x 6 at n1")
    assert ada.answers("StoreRequest", "store") == (True, "stored", "")
    ada.does("hold every FetchRequest n3 -> n1", "request c2 get x at n3")
    assert ada.answers("FetchRequest", "tell") == (True, "tells", "")
    assert not ada.broken()
    ada.does("request c1 put x 7 at n1")
    assert ada.answers("StoreRequest", "store") == (True, "stored", "")
    ada.goes_on(50)
    ada.does("request c2 get x at n3")
    lie = "quorum-tells-nothing"
    assert ada.answers("FetchRequest", lie) == (False, "tells", lie)
    assert "quorum-overlap" in ada.broken()
