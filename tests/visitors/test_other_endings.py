"""An experiment ends on its answer, and one press leads to each other ending. Every frame is judged."""

import re

import pytest

from app.rooms import wire
from app.sim.errors import Refused
from tests.sweeping import sampled, split
from tests.visitors.arranger import Arranger, asking
from tests.visitors.rooms import live_room, room_that_retries
from tests.visitors.visitors import Browser
from tests.visitors.what_ifs import CARRIERS, arranged

OTHER_ENDING = ("hands.other-ending", None)
BOTH_ENDINGS = (
    ["forced.unseen", "race.kept"],
    ["forced.overlap", "race.lost"],
    ["forced.overlap", "forced.unseen", "race.open"],
    ["forced.overlap", "forced.unseen", "race.kept"],  # Multi-Paxos offers one more after a rival has won
)


def offer(it: Arranger) -> str:
    it.visitor.look_for(0.5)
    return it.ask("otherEnding")


def all_endings(it: Arranger) -> list[str]:
    """Go on, and take each other ending that is offered. Return the last sentence of each story."""
    it.do(("time.go", None))
    endings = [it.beats[-1]]
    while words := offer(it):
        it.do(OTHER_ENDING)
        endings.append(it.beats[-1])
        silenced = it.ask("title").rpartition("nobody hears ")[2]
        assert set(re.findall(r"n\d", words)) <= set(re.findall(r"n\d", silenced))
        assert len(endings) <= 3
    assert it.visitor.untrue == {}
    return [key.removeprefix("conclusion.answer.") for key in endings]


@pytest.mark.parametrize("service", sampled(CARRIERS, ["raft", "paxos"]))
def test_a_write_on_one_other_server_gets_both_endings_and_undo_brings_back_its_marks(browser, service):
    it = arranged(browser, service, reached=1)
    own = marks_of(it)
    assert sorted(all_endings(it)) in BOTH_ENDINGS
    it.run("hands.undo")
    assert marks_of(it) == own


@pytest.mark.parametrize("service", sampled(CARRIERS, ["zab"]))
def test_a_safe_write_survives_again(browser, service):
    assert all_endings(arranged(browser, service, reached=2)) == ["overlap", "overlap"]


@pytest.mark.parametrize("service", sampled(["raft", "paxos"], ["paxos"]))
def test_a_write_that_reaches_no_other_server_has_one_ending(browser, service):
    [ending] = all_endings(arranged(browser, service, reached=0))
    assert ending.startswith("unseen")


@pytest.mark.parametrize("service", sampled(CARRIERS, ["multi-paxos"]))
@pytest.mark.parametrize(("reached", "key"), [(1, "undecided"), (2, "undecided.stored")])
def test_without_a_majority_the_story_ends_on_its_write(browser, service, reached, key):
    it = arranged(browser, service, reached)
    sender = next(m["src"] for m in it.ask("touchable") if m["type"] == CARRIERS[service])
    for name in [name for name in it.line.config.nodes if name != sender][-2:]:
        it.run("node.click", name)
    assert all_endings(it) == [f"conclusion.{key}"]


def test_one_press_lets_the_other_proposer_win(browser):
    it = Arranger(browser, "paxos")
    it.run("story.speed", "double")
    it.do("duel")
    first = it.visitor.room.audience.branch_shown_to(it.visitor.viewer).timeline.view()
    assert offer(it).startswith("What if nobody hears")
    it.do(OTHER_ENDING)
    chosen = [
        view["nodes"]["n3"]["services"]["paxos"]["state"]["learned"] for view in (first, it.line.view())
    ]
    assert None not in chosen
    assert chosen[0] != chosen[1]
    assert (offer(it), it.visitor.untrue) == ("", {})


def reaching_one(browser: Browser) -> Arranger:
    """Mark the copies of a write in Raft, so that they reach one follower."""
    it = Arranger(browser, "raft")
    it.begin("write")
    it.stop_at("AppendEntries")
    it.lose("AppendEntries", *it.servers[2:])
    return it


def test_an_other_ending_after_a_cut_tells_the_whole_experiment(browser):
    it = reaching_one(browser)
    it.run("time.go")
    it.stop_at("AppendEntriesReply")
    leader, *followers = it.servers
    it.run("network.partition", [[leader], followers])
    it.run("story.speed", "double")
    it.do(("time.go", None))
    assert offer(it)
    said = len(it.visitor.said)
    it.do(OTHER_ENDING)
    assert any(text.startswith(f"{leader} is cut off, and nobody hears") for text in it.visitor.said[said:])


def test_a_leader_that_nobody_hears_leaves_a_race_with_another_ending(browser):
    it = reaching_one(browser)
    it.run("node.silence", it.servers[0])
    it.run("story.speed", "double")
    assert sorted(all_endings(it)) in BOTH_ENDINGS


def test_where_no_rule_applies_a_second_ending_is_looked_for(browser):
    it = reaching_one(browser)
    it.run("node.pause", it.servers[0])
    it.run("story.speed", "double")
    said = len(it.visitor.said)
    assert sorted(all_endings(it)) == ["race.kept", "race.lost"]
    assert not any("certain" in text or "This time" in text for text in it.visitor.said[said:])


def test_a_second_crash_gets_an_answer_about_the_same_write(browser):
    it = Arranger(browser, "raft")
    it.begin("interrupt-write")
    while it.rest() and it.visitor.page.beat != "beat.raft.hands-on":
        it.run("story.go")
    it.run("time.stop")
    copies = [m for m in it.ask("touchable") if m["type"] == "AppendEntries"]
    it.lose("AppendEntries", *(m["dst"] for m in copies))
    it.run("node.click", copies[0]["src"])
    assert it.finish().endswith("x=8 was certain to be lost: no other server had it.")
    assert it.ask("prediction") == "no"
    assert "x=8" in it.ask("title")


@pytest.mark.parametrize("type", ["Prepare", "Accept"])
def test_a_value_that_is_certain_to_be_lost_is_not_proposed_again(browser, type):
    it = asking(browser, "paxos", type)
    it.lose(type, "n2", "n3", "n4", "n5")
    it.run("node.click", "n1")
    assert "certain" in it.finish()
    lost = it.visitor.given[0].split()[3]
    for _ in range(2):  # the colour changes with the client's requests
        it.run("story.speed", "double")
        it.do("overrule")
        assert "propose" in it.visitor.given[-1]
        assert lost not in it.visitor.given[-1]


def test_a_coordinator_without_a_record_explains_the_split_once(browser):
    it = Arranger(browser, "2pc")
    it.begin("transfer")
    it.stop_at("Commit")
    it.lose("Commit", "n3", "n4", "n5")
    it.run("node.click", "n1")
    it.run("story.speed", "double")
    it.do(("time.go", None))
    it.do(("node.erase", "n1"))
    said = len(it.visitor.said)
    it.do(("node.restart", "n1"))
    story = it.visitor.said[said:]
    assert "conclusion.commit.mixed.forgotten" in it.beats, story
    assert len(set(story)) == len(story), story
    assert it.visitor.untrue == {}


def test_a_transfers_answer_names_a_participant_that_is_down(browser):
    it = Arranger(browser, "3pc")
    it.begin("transfer")
    it.stop_at("PreCommit")
    it.lose("PreCommit", "n2", "n4", "n5")
    for name in ("n1", "n3"):
        it.run("node.click", name)
    assert it.finish().endswith("the abort was certain. n3 is down, and has yet to find out.")


def test_the_other_ending_is_offered_only_at_the_answer_and_undone_like_any_action(browser):
    it = arranged(browser, "raft", reached=1)
    it.run("time.go")
    assert offer(it) == ""
    it.run("story.result")
    assert offer(it).startswith("What if nobody hears n")
    assert it.line.view()["network"]["rules"] == [], "only a copy has been tried"
    it.do(OTHER_ENDING)
    assert len(it.line.view()["network"]["rules"]) == 1
    it.run("hands.undo")
    assert (it.ask("mode"), it.line.view()["network"]["rules"]) == ("arranging", [])


def marks_of(it: Arranger) -> tuple[wire.Mark, ...]:
    return it.visitor.room.tree.current.arrangement or ()


def test_undo_of_an_other_ending_brings_back_no_marks_after_an_action_that_had_none(browser):
    it = Arranger(browser, "raft")
    it.begin(next(iter(it.visitor.page.names.values())))
    while it.rest() and not any(m["type"] == "AppendEntries" for m in it.ask("touchable")):
        it.run("story.go")
    it.run("story.speed", "read")
    it.do(("node.click", it.servers[0]))
    assert offer(it)
    it.do(OTHER_ENDING)
    it.run("hands.undo")
    assert marks_of(it) == ()
    assert it.line.view()["network"]["rules"] == []


def test_quick_presses_of_next_do_not_pass_the_answer_before_a_retry(browser):
    it = asking(browser, "raft", "AppendEntries", room=room_that_retries())
    leader, *followers = it.servers
    it.lose("AppendEntries", *followers)
    it.run("node.click", leader)
    it.run("time.go")
    while not it.visitor.page.is_over:
        it.visitor.look(control=("story.go", None))
    assert any("x=8 was certain to be lost" in sentence for sentence in it.visitor.said)
    assert it.visitor.said[-1].endswith("c1 sent it again.")


@pytest.mark.parametrize(
    ("service", "button"),
    sampled(
        [("raft", "interrupt-write"), ("multi-paxos", "interrupt-write"), ("paxos", "interrupt-proposal")],
        [("multi-paxos", "interrupt-write")],
    ),
)
def test_a_large_button_leads_to_both_endings(browser, service, button):
    it = Arranger(browser, service)
    assert "cut" in it.visitor.page.names.values()
    it.run("story.speed", "read")
    it.do(button)
    endings = [it.beats[-1]]
    while offer(it) and len(endings) < 4:
        it.do(OTHER_ENDING)
        assert it.beats[0] == "beat.arranged", "the request is not told again"
        endings.append(it.beats[-1])
    assert endings == ["conclusion.answer.race.kept", "conclusion.answer.forced.unseen"]
    assert it.visitor.untrue == {}


def test_a_write_is_named_although_a_heartbeat_is_lost_with_it(browser):
    for seconds in (1, 0.4, 1.3, 1.6, 1.9, 2.2):
        it = Arranger(browser, "raft")
        it.run("story.speed", "read")
        it.visitor.look_for(seconds)
        it.do("interrupt-write")
        lost = [e for e in it.line.events(1, it.line.head) if (e.kind, e.service) == ("drop", "raft")]
        if sum(e.body[1] == "command" for e in lost) > 3:
            break
    else:
        pytest.fail("no heartbeat was in flight")
    assert it.ask("title").startswith("What if “store x=8” reaches only")


def test_the_other_ending_of_a_large_button_has_its_title(browser):
    it = Arranger(browser, "zab")
    it.run("story.speed", "read")
    it.do("interrupt-write")
    assert offer(it) == "What if nobody hears n2?"
    it.do(OTHER_ENDING)
    assert it.visitor.said[-1].startswith("Without n2, nobody in any majority has /hello#1, so it is lost.")
    assert it.ask("title").endswith("reaches only n2, and n5 crashes, and nobody hears n2?")
    assert it.visitor.untrue == {}


@pytest.mark.parametrize(
    ("service", "repair"),
    sampled(
        [("raft", "node.hear"), ("zookeeper", "heal"), ("multi-paxos", "heal"), ("paxos", "node.hear")], 2
    ),
)
def test_a_server_that_nobody_hears_is_heard_again(browser, service, repair):
    it = Arranger(browser, service)
    it.run("story.speed", "read")
    first = it.servers[0]
    it.do(("node.silence", first))
    assert f"From now on, all messages from {first} are lost." in it.visitor.said
    assert any(key.startswith("conclusion.elected") for key in it.beats) == (service != "paxos")
    assert "heal" in it.visitor.page.names.values()
    it.do("heal" if repair == "heal" else (repair, first))
    assert it.line.view()["network"]["rules"] == []
    assert it.visitor.untrue == {}


@pytest.mark.parametrize(
    ("later", "commands"),
    [
        (0, ("crash n9",)),
        (0, ("speed 2",)),
        (0, ("no such command",)),
        (10_000_000, ("crash n1",)),
        (None, ("crash n1",)),
    ],
)
def test_a_copy_is_refused_what_the_room_would_be(browser, later, commands):
    it = Arranger(browser, "raft")
    room, line = it.visitor.room, it.line
    branch = room.audience.branch_shown_to(it.visitor.viewer).id
    at = None if later is None else wire.At(branch, line.head, line.time + later)
    with pytest.raises(Refused):
        room.ask(it.visitor.viewer, wire.Ahead(1, ("raft",), 1_000, at=at, commands=commands))


@pytest.mark.parametrize("seeds", split(range(8), 1))
def test_a_rival_does_not_overtake_the_value_that_it_is_to_meet(browser, seeds):
    for seed in seeds:
        it = Arranger(browser, "paxos", room=live_room(seed=seed))
        it.run("story.speed", "double")
        it.do("interrupt-proposal")
        endings = [it.beats[-1]]
        while offer(it) and len(endings) < 4:
            it.do(OTHER_ENDING)
            endings.append(it.beats[-1])
        assert sorted(endings) == [f"conclusion.answer.{key}" for key in BOTH_ENDINGS[0]], seed
        assert not any("All nodes agree" in sentence for sentence in it.visitor.said), "of the moment between"
        assert "delay" not in it.ask("title")
        assert it.visitor.untrue == {}
