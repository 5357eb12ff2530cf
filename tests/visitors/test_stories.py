"""Every action is told as a story: calmly, truly, and with the viewer in charge."""

from __future__ import annotations

import re
from itertools import product
from random import Random

import pytest

from app.rooms.loads import RELEASED_SCRIPTS
from tests.judge.runs import LIVE
from tests.limits import report_over
from tests.sweeping import sampled
from tests.visitors.inviting import enter, settled_visitor
from tests.visitors.rooms import live_room, room_that_retries
from tests.visitors.sequences import Experimenter
from tests.visitors.visitors import Browser, Control, Visitor
from tests.visitors.walk import possible, press, walk
from tests.visitors.watching import NODES, arrive, line_of, stop_time, watch_until

IN_FLIGHT_SECONDS = 0.3
"""This long after a sentence has appeared, its messages are still on their way."""


def provoke(visitor: Visitor, rng: Random) -> None:
    """Do one thing that a visitor can do."""
    nodes = line_of(visitor).view()["nodes"]
    node, side = rng.choice(NODES), rng.sample(NODES, rng.choice((1, 2)))
    control = rng.choice(
        [
            ("node.crash" if nodes[node]["status"] == "up" else "node.restart", node),
            ("network.partition", [side, [name for name in NODES if name not in side]]),
            *[None] * 4,
        ]
    )
    labels = list(possible(visitor))
    visitor.look(control=control) if control or not labels else visitor.look(rng.choice(labels))


def storm(browser: Browser, service: str, seed: int, actions: int) -> Visitor:
    rng = Random(f"{service} {seed}")
    visitor = arrive(browser, service, speed="double")
    for _ in range(actions):
        provoke(visitor, rng)
        visitor.look_for(rng.choice((rng.uniform(0, 6), 16)))
    return visitor


@pytest.mark.basic
@pytest.mark.parametrize(
    ("service", "seed"), sampled([(service, seed) for seed in range(2) for service in LIVE], [("raft", 0)])
)
def test_each_sentence_is_true_of_every_frame_under_random_faults(
    browser: Browser, service: str, seed: int
) -> None:
    visitor = storm(browser, service, seed, 14)
    assert visitor.untrue == {}
    assert len(visitor.said) > 14
    assert not [said for said in visitor.said if "{" in said or "undefined" in said]


FAULTS = [
    *(("node.crash", node) for node in ("n1", "n3", "n5")),
    ("network.partition", [["n1", "n2"], ["n3", "n4", "n5"]]),
    ("network.partition", [["n1", "n2", "n5"], ["n3", "n4"]]),
]


def interrupt(browser: Browser, service: str, beat: int, fault: Control) -> Visitor:
    """Press the first button, cause a fault while that beat's messages fly, and watch until the result."""
    visitor = arrive(browser, service, speed="double")
    said = len(visitor.said)
    visitor.look(next(iter(visitor.page.buttons)))
    visitor.look_until(lambda: len(visitor.said) >= said + beat, 12)
    visitor.look_for(IN_FLIGHT_SECONDS / 2)
    visitor.look(control=fault)
    visitor.look_for(0.5)
    assert visitor.look_until(lambda: bool(visitor.page.conclusion), 30), visitor.said
    visitor.look_for(2)
    return visitor


@pytest.mark.parametrize(("service", "beat"), sampled([*product(LIVE, range(1, 6))], [("2pc", 3)]))
def test_each_sentence_is_true_after_a_fault_at_each_beat_of_a_request(browser, service, beat) -> None:
    for fault in FAULTS:
        assert interrupt(browser, service, beat, fault).untrue == {}, fault


@pytest.mark.parametrize(
    ("service", "beat", "fault", "ending"),
    [
        (
            "2pc",
            3,
            FAULTS[1],
            ["n1 writes the commit", "every yes came in time. n3 is down"],
        ),
        ("2pc", 3, FAULTS[4], ["cannot decide alone", "certain to stay blocked"]),
        ("raft", 3, FAULTS[4], ["n3, n4 are cut off", "It is committed"]),
        ("zookeeper", 2, FAULTS[2], ["elects n4, and n4 has", "survive"]),
        ("zookeeper", 3, FAULTS[2], ["elects n4, and n4 has", "survive"]),
        ("paxos", 1, FAULTS[0], ["sent before it crashed", "crashed before any server had accepted it"]),
        ("paxos", 3, FAULTS[0], ["sent before it crashed", "certain to survive"]),
    ],
)
def test_an_interrupted_request_ends_with_what_became_of_it(browser, service, beat, fault, ending) -> None:
    said = interrupt(browser, service, beat, fault).said
    reason, answer = ending
    assert any(reason in sentence for sentence in said[:-1]), said
    assert answer in said[-1]


@pytest.mark.parametrize(("seed", "seconds"), [(1, 2), (2, 20)])
def test_a_transfer_that_waited_is_told_after_the_blocked_one(browser, seed, seconds) -> None:
    visitor = settled_visitor(browser, "2pc", seed)
    press(visitor, "Crash the coordinator after the votes")
    visitor.look("Transfer 1000")
    visitor.look_for(seconds)
    first = press(visitor, "Restart n1").said
    assert "is aborted" in first[-1]
    assert not [said for said in first if "voting yes" in said or "Can you commit" in said]
    told = len(visitor.said)
    visitor.look_for(40)
    assert re.search(r"a new transfer|about transfer t1\.", visitor.said[told])
    assert visitor.untrue == {}


def test_a_leader_that_gets_its_majority_back_is_not_said_to_be_elected(browser: Browser) -> None:
    visitor = settled_visitor(browser, "raft", 1)
    [leader] = re.findall(r"n\d", press(visitor, "Write a value").said[-1])
    for node in [name for name in NODES if name != leader][:3]:
        visitor.look(control=("node.crash", node))
        visitor.look_for(0.5)
    visitor.look_for(8)
    said = press(visitor, "Restart all").said
    assert "new leader" not in " ".join(said)
    assert f"the leader, {leader}" in said[-2]
    assert "committed again" in said[-1]


def test_side_by_side_each_protocol_loses_its_leader(browser: Browser) -> None:
    visitor = arrive(browser, "raft,zookeeper")
    visitor.look_for(25)
    visitor.look("Crash the leader")
    assert visitor.look_until(lambda: visitor.page.step and visitor.page.step[0] == visitor.page.step[1], 60)
    visitor.look_for(3)
    assert browser.draw(ask="beats") == ["comparison.differ", "conclusion.elected.zab"]


def test_a_lock_is_taken_and_given_up_in_different_words(browser: Browser) -> None:
    visitor = arrive(browser, "zookeeper", speed="double")
    visitor.room.command("tell c1 run lock /lock 120 on zookeeper", None)
    watch_until(visitor, "zookeeper.asks.lock")
    watch_until(visitor, "zookeeper.asks.unlock")
    visitor.look_for(3)
    assert visitor.untrue == {}


@pytest.mark.parametrize(
    ("service", "votes", "fault", "result"),
    [
        ("2pc", "commit.yes", FAULTS[1], "every yes came in time. n3 is down"),
        ("3pc", "commit.commit.acked", FAULTS[4], "was certain to commit"),
    ],
)
def test_a_fault_in_a_transfer_that_one_has_not_asked_for_ends_with_its_outcome(
    browser, service, votes, fault, result
) -> None:
    visitor = arrive(browser, service)
    visitor.look_for(10)  # nothing is told during the greeting
    visitor.say(f"request c1 transfer 1000 on {service}")
    watch_until(visitor, votes)
    visitor.look_for(IN_FLIGHT_SECONDS)
    visitor.look(control=fault)
    assert visitor.look_until(lambda: result in visitor.page.caption, 30), visitor.said


@pytest.mark.parametrize("beat", ["paxos.prepares.next", "paxos.free"])
def test_a_value_is_chosen_before_somebody_tries_to_change_it(browser: Browser, beat: str) -> None:
    visitor = arrive(browser, "paxos")
    visitor.look("Propose in a new instance")
    watch_until(visitor, beat)
    visitor.look("Try to change it")
    watch_until(visitor, "conclusion.paxos.other")


def test_a_duel_after_a_choice_says_first_that_its_instance_is_new(browser: Browser) -> None:
    assert "new Paxos instance" in press(arrive(browser, "paxos"), "Let two propose").said[0]


def test_an_instance_that_resumes_after_a_repair_is_told_from_the_earlier_one(browser: Browser) -> None:
    visitor = arrive(browser, "paxos")
    press(visitor, "Propose in a new instance")
    for node in NODES[:3]:
        visitor.say(f"crash {node}")
        visitor.look_for(8)
    press(visitor, "Propose in a new instance")
    visitor.look("Restart all")
    watch_until(visitor, "beat.paxos.chosen")
    assert "current instance" in visitor.page.caption


def test_a_tie_names_both_servers_and_a_snapshot_is_no_missed_update(browser: Browser) -> None:
    """Only a server with an empty log is sent a snapshot although it has missed nothing."""
    visitor = Visitor(live_room(script=RELEASED_SCRIPTS[0]), browser, "zookeeper")
    visitor.look_for(1)
    visitor.look("Cut the network")
    watch_until(visitor, "zab.better")
    assert len(set(re.findall(r"n\d", visitor.page.caption))) == 2
    watch_until(visitor, "conclusion.elected.zab")
    visitor.look_for(10)
    visitor.look("Heal the network")
    watch_until(visitor, "catches-up")
    assert "snapshot" in visitor.page.caption


def stale_read(visitor: Visitor) -> None:
    for name in "wr":
        visitor.look(control=("board.play", {"verb": "step", "name": name, "by": -1}))
        visitor.look_for(0.5)
    visitor.look(control=("board.play", {"verb": "slow", "node": "n3", "key": "bill"}))
    watch_until(visitor, "quorum.written")
    visitor.look(control=("board.play", {"verb": "read", "node": "n3", "key": "bill"}))
    watch_until(visitor, "quorum.stale")
    visitor.look(control=("board.play", {"verb": "slow", "node": "n3", "key": "bill"}))
    visitor.look_for(8)


def election(visitor: Visitor) -> None:
    press(visitor, "Crash the leader")


def heal_after_a_write_to_the_old_leader(visitor: Visitor) -> None:
    for label in ("Cut the network", "Write to the old leader", "Heal the network"):
        assert label in possible(visitor)
        stop_time(visitor)
        press(visitor, label)
    visitor.look_for(3)


@pytest.mark.parametrize(
    ("service", "story", "beat"),
    [
        ("quorum", stale_read, "beat.quorum.missed"),
        ("raft", election, "beat.raft.asks"),
        ("raft", heal_after_a_write_to_the_old_leader, "beat.yields.truncates"),
    ],
)
def test_the_judge_catches_a_sentence_under_which_the_run_goes_on(
    browser: Browser, service: str, story, beat: str
) -> None:
    """A replica that is repaired, votes that are cast, and a retry that is committed each get a beat."""
    visitor = arrive(browser, service, room_that_retries())
    story(visitor)
    assert visitor.untrue == {}

    visitor = arrive(browser, service, room_that_retries())
    browser.draw(stuck=beat)
    story(visitor)
    assert any(error.startswith(beat) for error in visitor.untrue), visitor.said


@pytest.mark.parametrize("service", sampled(LIVE, ["2pc"]))
def test_each_buttons_story_is_short_and_never_stalls(browser: Browser, service: str) -> None:
    for pressed in walk(arrive(browser, service)):
        has_two_results = {"election", "commit"} <= pressed.marks.keys()
        assert len(pressed.said) <= (9 if has_two_results else 8), "\n".join(pressed.said)
        report_over(18, "words", max((said.split() for said in pressed.said), key=len))
        assert pressed.longest_silence <= 1.5, str(pressed)


def test_a_write_is_told_to_its_end_although_another_waits_behind_it(browser: Browser) -> None:
    visitor = Visitor(enter("raft"), browser, "raft", background=True)
    visitor.look_for(14)  # the room's script is about to write too
    *_, copies, result = press(visitor, "Write a value").said
    assert "stores" in copies
    assert "It is committed" in result


def test_a_replica_that_repairs_itself_gets_a_beat(browser: Browser) -> None:
    visitor = arrive(browser, "quorum")
    visitor.look(control=("board.play", {"verb": "step", "name": "r", "by": -1}))
    visitor.look_for(1)
    visitor.look(control=("board.play", {"verb": "slow", "node": "n3", "key": "bill"}))
    watch_until(visitor, "quorum.written")
    visitor.look(control=("board.play", {"verb": "read", "node": "n3", "key": "bill"}))
    watch_until(visitor, "quorum.stale")
    assert visitor.look_until(lambda: not browser.draw(ask="copies")["n3"].startswith("old"), patience=20)
    assert "Read repair" in visitor.page.caption


def test_a_story_on_a_new_branch_survives_a_page_that_draws_late(browser: Browser) -> None:
    visitor = settled_visitor(browser, "raft")
    visitor.look_for(3)
    visitor.look(control=("time.ruleBack", None))
    visitor.look_for(0.5)
    visitor.press_without_drawing("Crash the leader")
    assert visitor.look_until(lambda: bool(visitor.page.conclusion), patience=30), visitor.said
    assert visitor.page.step == [4, 4]


def test_an_election_takes_four_beats_at_reading_pace(browser: Browser) -> None:
    pressed = press(settled_visitor(browser, "raft"), "Crash the leader")
    assert len(pressed.said) == 4
    assert 9 <= pressed.seconds <= 14


def test_a_viewer_can_go_straight_to_the_result(browser: Browser) -> None:
    visitor = settled_visitor(browser, "raft")
    visitor.look("Crash the leader")
    watch_until(visitor, "ask.leader")
    visitor.look(control=("story.result", None))
    assert visitor.look_until(lambda: "is the new leader" in visitor.page.caption, patience=0.6)


def test_a_story_can_wait_for_a_key_at_every_beat(browser: Browser) -> None:
    visitor = settled_visitor(browser, "raft", speed="wait")
    visitor.look("Crash the leader")
    for step in (1, 2, 3):
        visitor.look_for(20)
        assert visitor.page.step == [step, 4]
        assert line_of(visitor).time == visitor.page.time
        visitor.look(control=("story.go", None))


def test_back_stays_on_the_beat_before_and_next_returns_without_a_branch(browser: Browser) -> None:
    visitor = settled_visitor(browser, "raft")
    visitor.look("Crash the leader")
    watch_until(visitor, "raft.votes")
    visitor.look_for(1.5)
    reached = visitor.page.time
    visitor.look(control=("story.back", None))
    watch_until(visitor, "raft.asks")
    visitor.look_for(10)
    assert (visitor.page.beat, visitor.page.time < reached) == ("beat.raft.asks", True)
    visitor.look(control=("story.go", None))
    watch_until(visitor, "elected.raft")
    assert len(list(visitor.room.tree)) == 1


def test_acting_after_back_starts_a_branch(browser: Browser) -> None:
    visitor = settled_visitor(browser, "raft")
    visitor.look("Crash the leader")
    watch_until(visitor, "elected.raft")
    visitor.look(control=("story.back", None))
    visitor.look()
    visitor.look(control=("node.crash", "n1"))
    visitor.look_for(0.3)
    visitor.look(control=("time.go", None))
    visitor.look_for(1)
    assert len(list(visitor.room.tree)) == 2


@pytest.mark.parametrize(
    ("service", "beat", "result"),
    [
        ("2pc", "commit.yes", "answer.blocked"),
        ("2pc", "commit.commit.votes", "answer.told"),
        ("3pc", "commit.yes", "answer.alone.abort"),
        ("3pc", "commit.precommit", "answer.alone.commit"),
    ],
)
def test_a_crash_hits_the_moment_that_is_shown(
    browser: Browser, service: str, beat: str, result: str
) -> None:
    visitor = arrive(browser, service)
    visitor.look("Transfer 1000")
    watch_until(visitor, beat)
    visitor.look_for(IN_FLIGHT_SECONDS)
    shown = visitor.page.time
    visitor.look(control=("node.crash", "n1"))
    assert line_of(visitor).journal[-1][1:] == (shown, "crash n1")
    watch_until(visitor, result)
    assert len(list(visitor.room.tree)) == 1
    assert visitor.untrue == {}


def test_a_cut_at_precommit_splits_the_decision_of_3pc(browser: Browser) -> None:
    visitor = arrive(browser, "3pc")
    visitor.look("Transfer 1000")
    watch_until(visitor, "commit.precommit")
    visitor.look_for(IN_FLIGHT_SECONDS)
    visitor.look(control=("network.partition", [["n1", "n2", "n3"], ["n4", "n5"]]))
    watch_until(visitor, "answer.split")
    assert visitor.untrue == {}


def test_a_run_without_an_end_says_what_it_waits_for_and_stops(browser: Browser) -> None:
    visitor = arrive(browser, "raft")
    for label in ("Crash the leader", "Crash one more", "Crash one more"):
        press(visitor, label)
    assert visitor.look_until(lambda: visitor.page.is_over, patience=5)
    visitor.look_for(1)
    time = line_of(visitor).time
    visitor.look_for(60)
    assert (line_of(visitor).time, visitor.page.beat) == (time, "conclusion.majority.down")
    visitor.look(control=("story.go", None))
    assert visitor.look_until(lambda: line_of(visitor).time > time, patience=1)


@pytest.mark.parametrize(("seed", "rivals"), [(33, "n2, n4"), (21, "n2, n4, n5"), (1, "")])
def test_a_split_vote_is_explained(browser: Browser, seed: int, rivals: str) -> None:
    """With the last seed two are candidates as well, but one of them wins."""
    visitor = settled_visitor(browser, "raft", seed)
    it = Experimenter(visitor)
    it.do(("node.click", it.servers[0]))
    said = " ".join(visitor.said)
    assert (f"{rivals} time out, and each" in said and "The vote is split" in said) == bool(rivals)
    assert visitor.untrue == {}


@pytest.mark.parametrize("service", sampled(["2pc", "3pc", "2pc,3pc"], ["3pc"]))
@pytest.mark.parametrize("beat", sampled(["commit.ask", "commit.prepare", "commit.yes"], ["commit.yes"]))
def test_the_crash_after_the_votes_hits_the_transfer_that_is_shown(browser, service, beat) -> None:
    visitor = arrive(browser, service)
    visitor.look(next(iter(visitor.page.buttons)))
    watch_until(visitor, beat)
    asked = len(visitor.given)
    visitor.look("Crash the coordinator after the votes")
    visitor.look_for(30)
    assert visitor.given[asked:] == ["crash n1"]
    results = {
        "2pc": "conclusion.answer.blocked",
        "3pc": "conclusion.answer.alone",
        "2pc,3pc": "comparison.differ",
    }
    assert browser.draw(ask="beats")[0].startswith(results[service])
    if "," in service:
        assert re.match("2PC blocks participants .* while 3PC aborts", visitor.said[-1])
    assert visitor.untrue == {}


def test_with_a_seeded_bug_an_answer_is_not_taken_for_a_majority(browser: Browser) -> None:
    visitor = Visitor(live_room(mutants={"raft": "uses-stale-replies"}), browser, "raft")
    visitor.look_for(25)
    result = press(visitor, "Write a value")
    assert result.conclusion[0]["key"] == "conclusion.answered"
    assert "majority" not in " ".join(result.said)
