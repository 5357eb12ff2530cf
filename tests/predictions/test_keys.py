"""A prediction's key follows from the rules. It is checked over random faults, against runs with other timers
and delays."""

import re
from itertools import product

import pytest

from app.sim.config import read_config
from app.sim.evaluation import leader
from app.sim.timeline import Timeline
from tests.judge.runs import LIVE
from tests.predictions.endings import Ending
from tests.predictions.luck import (
    NODES,
    QUESTIONS,
    agrees,
    config_of,
    endings_of,
    questions_in,
)
from tests.sweeping import sampled


@pytest.mark.parametrize(
    ("service", "seed"),
    sampled(
        [(it, seed) for seed in range(6) for it in LIVE], [*((it, 0) for it in LIVE), ("multi-paxos", 3)]
    ),
)
def test_a_key_holds_whatever_the_timers_and_delays(ask, service, seed):
    keys = []
    for line, asked, commands in questions_in(ask, service, seed):
        keys.append(asked["key"])
        assert asked["truth"] in asked["choices"]
        assert not re.search(r"[{}]|–\?|predict\.|undefined", str([*asked["words"].values()]))
        endings = endings_of(line, asked)
        assert agrees(asked, endings), (commands, asked, endings, line.journal)
    assert keys
    assert set(keys) <= QUESTIONS[service]


@pytest.mark.parametrize("service", sampled(LIVE, ["3pc"]))
def test_the_same_words_never_have_two_keys(ask, service):
    """After the class, a question is read without its picture."""
    keys = {}
    for seed in range(30):
        for _, asked, _ in questions_in(ask, service, seed):
            words, key = asked["words"]["kept"], asked["truth"]
            assert keys.setdefault(words, key) == key, words
    assert len(keys) > 20


def settled(service, *steps, latency=None):
    """Return a run in which each group of commands was followed by so many µs."""
    line = Timeline(config_of(service, latency=latency))
    for commands, span in ([], 1_500_000), *steps:
        for text in commands:
            line.execute(text)
        line.advance(line.time + span)
    return line


@pytest.mark.parametrize(("behind", "truth"), [(1, "no"), (3, "yes")])
def test_whether_an_old_log_can_win(ask, behind, truth):
    line = settled("raft")
    first = leader(line.sim.cluster).machine.name
    for name in [it for it in NODES if it != first][:behind]:
        line.execute(f"drop every AppendEntries {first} -> {name}")
    line.execute(f"request c1 get x at {first}")  # its entry is no write, which would be the question
    line.advance(line.time + 45_000)
    line.execute("heal")
    line.execute("drop AppendEntries * -> * if any")
    asked = ask(line, [f"crash {first}"])
    assert (asked["key"], asked["truth"]) == ("electable", truth)
    assert agrees(asked, endings_of(line, asked))


FORGOTTEN = [(["tell n1 propose red"], 500_000), (["crash n5", "restart n5"], 0)]
SLOW = ["hold every StoreRequest * -> n3 on quorum", "request c1 put x 2 at n1"]
STORE = [(["request c1 put x 1 at n1"], 500_000), (SLOW, 500_000)]


@pytest.mark.parametrize(
    ("service", "steps", "commands", "truth"),
    [
        ("2pc", [], ["crash n1 before save", "request c1 transfer 5"], "blocked"),
        ("3pc", [], ["crash n1 before save", "request c1 transfer 5"], "abort"),
        ("paxos", [], ["tell n1 propose red", "tell n5 propose blue"], "either"),
        ("paxos", FORGOTTEN, ["request c1 propose blue at n5"], "second"),
        ("quorum", STORE, ["request c1 get x at n3"], "new"),
        ("quorum", STORE, ["tell c1 levels 2 1", "request c1 get x at n3"], "may-be-old"),
    ],
)
def test_the_questions_of_an_exam(ask, service, steps, commands, truth):
    line = settled(service, *steps)
    asked = ask(line, commands)
    assert asked["truth"] == truth
    assert agrees(asked, endings_of(line, asked))


@pytest.mark.parametrize(
    ("hindrance", "command", "truth"),
    [
        ("hold every FetchRequest * -> *", "request c1 put x 2 at n1", "yes"),
        ("hold every StoreRequest n1 -> n2", "crash n3", "yes"),
        ("hold every StoreRequest n1 -> *", "request c1 put x 2 at n1", None),
        ("drop every StoreRequest * -> n2", "crash n3", "yes"),
        ("drop every StoreRequest * -> *", "crash n3", None),
        ("drop every Stored * -> *", "crash n3", None),
        ("link n1 -> n2 delay 3s", "request c1 put x 2 at n1", "yes"),
        ("link n1 -> n2 delay 3s", "crash n3", None),
        ("link n1 -> c1 delay 3s", "request c1 put x 2 at n1", None),
        ("link n1 -> n2 delay 3s", "partition n1 | n2 | n3", "no"),
        ("hold every FetchRequest n1 -> *", "request c1 get x at n1", None),
    ],
)
def test_a_write_is_asked_about_unless_a_rule_or_a_slow_link_decides_it(ask, hindrance, command, truth):
    line = Timeline(read_config({"services": ["quorum"], "nodes": 3, "clients": 1, "seed": 1}))
    line.execute("request c1 put x 1 at n1")
    line.advance(500_000)
    line.execute(hindrance)
    asked = ask(line, [command])
    assert (asked and asked["truth"]) == truth
    if asked:
        ending = Ending(line.sim, "quorum", asked["params"], [])
        assert agrees(asked, {getattr(ending, asked["key"])()})


@pytest.mark.parametrize("service", ["2pc", "3pc"])
@pytest.mark.parametrize(
    ("victim", "latency"), sampled(product(["n1", "n3"], [None, "10ms"]), [("n1", "10ms"), ("n3", None)])
)
def test_a_crash_at_any_moment_of_a_transfer(ask, service, victim, latency):
    truths = {}
    for span in range(4_000, 180_000 if latency else 110_000, 7_000):
        line = settled(service, (["request c1 transfer 5"], span), latency=latency)
        if asked := ask(line, [f"crash {victim}"]):
            assert truths.setdefault(asked["words"]["kept"], asked["truth"]) == asked["truth"]
            assert agrees(asked, endings_of(line, asked)), (span, asked)
    assert {"commit", "blocked" if (service, victim) == ("2pc", "n1") else "abort"} <= {*truths.values()}


@pytest.mark.parametrize("sides", ["n1 n2 | n3 n4 n5", "n1 | n2 n3 n4 n5", "n1 n2 n3 | n4 | n5"])
@pytest.mark.parametrize("latency", sampled([None, "10ms"], 1))
def test_a_partition_at_any_moment_of_three_phases(ask, sides, latency):
    truths = set()
    for span in range(4_000, 180_000 if latency else 110_000, 5_000):
        line = settled("3pc", (["request c1 transfer 5"], span), latency=latency)
        if asked := ask(line, [f"partition {sides}"]):
            truths.add(asked["truth"])
            assert agrees(asked, endings_of(line, asked)), (span, asked)
    assert truths >= {"abort", "split", "commit"}


def test_a_fault_is_asked_about_for_the_key_that_the_board_shows(ask):
    line = settled("quorum", STORE[0], (["request c1 put y 2"], 500_000))
    asked = ask(line, ["crash n3", "crash n4"])
    assert (asked["params"]["key"], asked["truth"]) == ("y", "no")
    assert agrees(asked, endings_of(line, asked))


def test_a_znode_gives_a_question_only_if_the_ensemble_is_in_trouble(ask):
    create = ['tell c1 zk "create /a"']
    assert ask(settled("zookeeper"), create) is None
    assert ask(settled("zookeeper", (["crash n1", "crash n2", "crash n3"], 0)), create)["truth"] == "no"


def test_a_read_that_is_cut_off_from_the_newest_value_does_not_blame_timing(ask):
    steps = [STORE[0], (["partition n1 n5 | n2 n3 n4", "request c1 put x 2 at n1"], 2_000_000)]
    assert ask(settled("quorum", *steps), ["request c1 get x at n2"])["reason"] == "only-old"


@pytest.mark.parametrize(
    ("cooperative", "before", "faults", "reasons"),
    [
        (False, [], ["cut n1 -- n3"], {"learns.no", "commits.no"}),
        (False, [], ["crash n2", "crash n4"], {"all-yes", "logged.commit", "missing"}),
        (False, [], ["crash n1", "restart n1"], {"logged.abort", "logged.commit"}),
        (False, ["drop every Commit n1 -> n3"], ["crash n1"], {"learns.no"}),
        (True, [], ["crash n1"], {"consults.no", "commits.no"}),
        (True, [], ["cut n1 -- n3", "cut n2 -- n3"], {"learns.coordinator", "commits.no"}),
        (True, ["drop every Commit n1 -> n3"], ["crash n1"], {"consults.no", "learns.peer"}),
        (True, ["drop every Prepare n1 -> n3"], ["crash n1"], {"learns.unvoted"}),
    ],
)
def test_whether_a_participant_in_doubt_learns_the_decision(ask, cooperative, before, faults, reasons):
    found = set()
    config = {"services": ["2pc"], "nodes": 5, "clients": 1, "options": {"2pc": {"cooperative": cooperative}}}
    for span in range(4_000, 110_000, 7_000):
        line = Timeline(read_config(config | {"seed": 1}))
        for text in (*before, "request c1 transfer 5"):
            line.execute(text)
        line.advance(span)
        if asked := ask(line, faults):
            found.add(asked["reason"])
            assert agrees(asked, endings_of(line, asked)), (span, asked)
    assert found >= reasons


@pytest.mark.parametrize(
    ("fault", "reasons"),
    [
        (["crash n1"], {"survives.unsent", "survives.overlap", "majority"}),
        (["crash n2", "crash n3"], {"free", "wins.yes", "survives.leader", "chosen", "majority"}),
        (["partition n1 n2 | n3 n4 n5"], {"wins.no", "survives.unseen", "survives.overlap", "majority"}),
        (["crash n2", "crash n3", "crash n4"], {"wins.no", "chosen", "minority"}),
    ],
)
def test_a_fault_at_any_moment_of_a_ballot(ask, fault, reasons):
    found = set()
    for span in range(2_000, 150_000, 9_000):
        line = settled("paxos", (["request c1 propose blue at n1"], span))
        asked = ask(line, fault)
        found.add(asked["reason"])
        if asked["reason"] == "orphan":
            applied = Ending(line.sim, "paxos", {}, []).run()
            assert "n1" not in [data["proposer"] for rule, _, data in applied if rule == "accept"]
        assert agrees(asked, endings_of(line, asked)), (span, asked)
    assert found == reasons


@pytest.mark.parametrize("service", sampled(["paxos", "raft", "multi-paxos", "zab", "quorum"], 1))
def test_a_crash_at_any_moment_of_a_request_with_slow_disks(ask, service):
    request = "request c1 propose blue at n1" if service == "paxos" else "request c1 put x 1 at n1"
    for span, victims in product(range(4_000, 140_000, 9_000), ("n1", "n2 n3")):
        line = settled(service, ([request], span), latency="10ms")
        if asked := ask(line, [f"crash {it}" for it in victims.split()]):
            assert agrees(asked, endings_of(line, asked)), (span, victims, asked)


RED_AT_TWO = [f"drop every Accept n1 -> {it}" for it in ("n3", "n4", "n5")] + ["tell n1 propose red"]
BLUE_AT_ONE = ["crash n1", "drop every Promise n2 -> n3", "drop every Accept n3 -> *", "tell n3 propose blue"]


@pytest.mark.parametrize(
    ("steps", "victims", "reason"),
    [
        ([RED_AT_TWO], ["n1"], "survives.race"),
        ([RED_AT_TWO], ["n1", "n2"], "survives.unseen"),
        ([RED_AT_TWO], ["n3"], "adopts.yes"),
        ([RED_AT_TWO, BLUE_AT_ONE], ["n2"], "adopts.yes"),
        ([RED_AT_TWO, BLUE_AT_ONE], ["n3"], "survives.unseen"),
        ([RED_AT_TWO, BLUE_AT_ONE], ["n4", "n5"], "minority"),
    ],
)
def test_what_a_new_ballot_must_propose_is_asked_while_messages_are_dropped(ask, steps, victims, reason):
    line = settled("paxos", *((commands, 120_000) for commands in steps))
    asked = ask(line, [f"crash {it}" for it in victims])
    assert asked["reason"] == reason
    assert "Of the 5 servers" in asked["words"]["kept"]
    assert agrees(asked, endings_of(line, asked))


@pytest.mark.parametrize(
    ("service", "commands", "given"),
    [
        ("raft", ["crash n2", "crash n4"], "Of the 5 servers, n2, n4 are down."),
        ("2pc", ["cut n1 -- n2"], "The link n1–n2 is cut."),
        ("raft", ["partition n1 n2 | n3 n4 n5"], "A partition separates n1, n2 from the rest."),
        ("raft", ["partition n1 n2 | n3 | n4 n5"], "The network is split: n1 n2; n3; n4 n5."),
        ("2pc", ["request c1 transfer 5"], "c1 requests a transfer."),
        ("2pc", ["tell n2 refuse", "request c1 transfer 5"], "n2 votes no."),
        ("3pc", ["request c1 transfer 9000"], "The account has 5000 and must pay 9000."),
        ("quorum", ["request c1 put x 1 at n4"], "With W = 2, will n4 confirm"),
        ("2pc", ["crash n1 before save", "request c1 transfer 5"], "n1 will crash once the votes are in"),
    ],
)
def test_a_kept_question_says_what_had_happened(ask, service, commands, given):
    words = ask(settled(service), commands)["words"]
    assert given in " ".join(words["kept"].split())
    assert words["kept"].endswith(words["text"])


@pytest.mark.parametrize("service", ["raft", "multi-paxos", "zab", "zookeeper"])
@pytest.mark.parametrize("victims", [["n1"], ["n2", "n3"], ["n4", "n5"], ["n1", "n3", "n5"]])
def test_links_that_are_quick_beside_the_timers_change_no_key(ask, service, victims):
    slow = [f"link {it} -> * delay {80 if service.startswith('z') else 50}ms" for it in ("n1", "n2", "n4")]
    line = settled(service, (slow, 1_000_000))
    asked = ask(line, [f"crash {it}" for it in victims])
    assert agrees(asked, endings_of(line, asked))


@pytest.mark.parametrize(
    "command", ["request c1 put x 1 at n5", "request c1 put x 1", "partition n1 n5 | n2 n3 n4"]
)
def test_slow_links_change_no_key_of_a_write_or_a_partition_in_zab(ask, command):
    line = settled("zab", ([f"link {it} -> * delay 80ms" for it in ("n1", "n4", "n5")], 1_000_000))
    asked = ask(line, [command])
    assert agrees(asked, endings_of(line, asked))


@pytest.mark.basic
@pytest.mark.parametrize("service", ["zab", "zookeeper"])
@pytest.mark.parametrize(
    ("commands", "truth"),
    [
        (["crash n3"], "new-leader"),
        (["crash n1", "crash n4", "crash n5"], "same-leader"),
        (["crash n1", "crash n2"], "no-leader"),
        (["partition n1 n2 | n3 n4 n5"], "new-leader"),
    ],
)
def test_observers_do_not_count(ask, service, commands, truth):
    options = {service: {"observers": ["n4", "n5"]}}
    line = Timeline(
        read_config({"services": [service], "nodes": 5, "clients": 1, "seed": 1, "options": options})
    )
    line.advance(1_500_000)
    asked = ask(line, commands)
    assert (asked["params"]["node"], asked["truth"]) == ("n3", truth)
    assert "of the 3 voters" in asked["words"]["reason"]
    assert agrees(asked, endings_of(line, asked))


@pytest.mark.parametrize(
    "fault", ["pause n2", "cut n1 -> n2", "network manual", "cut n1 -- n2", "link n1 -> n2 delay 60ms"]
)
def test_nothing_is_asked_where_sides_do_not_decide(ask, fault):
    assert ask(settled("raft", ([fault], 0)), ["crash n5"]) is None


def test_a_question_says_that_the_coordinator_has_restarted(ask):
    line = settled("2pc", (["crash n1 before save", "request c1 transfer 5"], 200_000))
    asked = ask(line, ["restart n1"])
    assert (
        asked["words"]["kept"] == "n1 has just restarted. n1 has no commit on its disk. "
        "How will this transfer end for the participants, if they ask only the coordinator? "
        "Assume no further repair or retry."
    )
    assert asked["truth"] == "abort"


@pytest.mark.parametrize("latency", sampled([None, "10ms"], 1))
@pytest.mark.parametrize("service", ["2pc", "3pc", "paxos", "quorum"])
def test_the_key_about_a_single_message_holds(ask, service, latency):
    start, asked_about = Timeline(config_of(service, latency=latency)), set()
    start.execute(
        "request c1 " + {"paxos": "propose red", "quorum": "put x 1"}.get(service, "transfer 10 at n1")
    )
    for time in range(2_000, 90_000, 7_000):
        start.advance(time)
        for number, message in list(start.view()["messages"].items())[-1:]:
            for *earlier, verb in (["hold"], ["drop"], ["duplicate", "drop"]):
                line = start.fork(start.head, start.time)
                for text in earlier:
                    line.execute(f"{text} #{number}")
                if asked := ask(line, [f"{verb} #{number}"]):
                    assert endings_of(line, asked) == {asked["truth"]}, (time, earlier, verb, message)
                    asked_about.add(message["type"])
    assert asked_about >= {"2pc": {"Vote", "Commit"}, "3pc": {"Vote", "PreCommit"}}.get(service, set())


@pytest.mark.parametrize("command", ["timeout n2 silence", "link n1 -- n2 loss 1"])
def test_nothing_is_asked_about_what_the_picture_does_not_show(ask, command):
    line = Timeline(config_of("zookeeper"))
    line.advance(1_500_000)
    assert ask(line, [command]) is None


def in_transfer(service, span):
    line = Timeline(read_config({"services": [service], "clients": 1, "network": {"delay": "20ms"}}))
    line.execute("request c1 transfer 10 at n1")
    line.advance(span)
    return line


@pytest.mark.parametrize("service", ["2pc", "3pc"])
def test_an_order_to_vote_no_counts_until_the_vote(ask, service):
    asked = ask(line := in_transfer(service, 27_000), ["tell n2 refuse"])
    assert endings_of(line, asked) == {asked["truth"]} == {"abort"}
    assert ask(in_transfer(service, 47_000), ["tell n2 refuse"])["truth"] == "commit"


def test_a_question_names_the_rule_where_asking_the_others_would_help(ask):
    asked = ask(in_transfer("2pc", 47_000), ["cut n1 -- n2"])
    assert "Participants do not ask each other." in asked["words"]["kept"]
    asked = ask(in_transfer("2pc", 67_000), [*(f"drop Commit n1 -> {it}" for it in NODES[2:]), "crash n1"])
    assert (asked["truth"], asked["reason"]) == ("blocked", "blocked.peer")
    assert "if they ask only the coordinator" in asked["words"]["text"]
