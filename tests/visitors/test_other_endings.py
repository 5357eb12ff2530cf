"""An experiment ends on its answer, and one press leads to each other ending. Every frame is judged."""

import pytest

from app.rooms import wire
from app.sim.errors import Refused
from tests.judge.test_hands import live_room
from tests.visitors.arranger import Arranger
from tests.visitors.test_arranging import asking
from tests.visitors.test_stories import room_that_retries
from tests.visitors.visitors import browsing
from tests.visitors.what_ifs import CARRIERS, arranged

pytestmark = pytest.mark.ci

OTHER_ENDING = ("hands.other-ending", None)


@pytest.fixture(scope="module")
def browser():
    with browsing() as running:
        yield running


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
        assert it.ask("title").endswith(words.removeprefix("What if "))
        assert len(endings) <= 3
    assert it.visitor.untrue == {}
    return [key.removeprefix("conclusion.answer.") for key in endings]


@pytest.mark.parametrize("service", CARRIERS)
def test_a_write_on_one_other_server_gets_both_endings(browser, service):
    endings = all_endings(arranged(browser, service, reached=1))
    assert {"race.kept", "race.lost"} <= set(endings) <= {"race.kept", "race.lost", "race.open"}


@pytest.mark.parametrize("service", CARRIERS)
def test_a_safe_write_survives_again(browser, service):
    assert all_endings(arranged(browser, service, reached=2)) == ["overlap", "overlap"]


@pytest.mark.parametrize("service", ["raft", "paxos"])
def test_a_write_that_reaches_no_other_server_has_one_ending(browser, service):
    [ending] = all_endings(arranged(browser, service, reached=0))
    assert ending.startswith("unseen")


@pytest.mark.parametrize("service", CARRIERS)
@pytest.mark.parametrize(("reached", "key"), [(1, "undecided"), (2, "undecided.stored")])
def test_without_a_majority_the_story_ends_on_its_write(browser, service, reached, key):
    it = arranged(browser, service, reached)
    sender = next(m["src"] for m in it.ask("touchable") if m["type"] == CARRIERS[service])
    for name in [name for name in it.line.config.nodes if name != sender][-2:]:
        it.run("node.click", name)
    assert all_endings(it) == [f"conclusion.{key}"]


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
    [("raft", "interrupt-write"), ("multi-paxos", "interrupt-write"), ("paxos", "interrupt-proposal")],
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
    assert {"conclusion.answer.race.kept", "conclusion.answer.race.lost"} <= set(endings)
    assert it.visitor.untrue == {}


def test_a_write_is_named_although_a_heartbeat_is_lost_with_it(browser):
    it = Arranger(browser, "raft")
    it.run("story.speed", "read")
    it.visitor.look_for(0.47)
    it.do("interrupt-write")
    lost = [e for e in it.line.events(1, it.line.head) if (e.kind, e.service) == ("drop", "raft")]
    assert sum(e.body[1] == "command" for e in lost) > 3, "no heartbeat was in flight"
    assert it.ask("title").startswith("What if “store x=8” reaches only")


def test_the_other_ending_of_a_large_button_has_its_title(browser):
    it = Arranger(browser, "zab")
    it.run("story.speed", "read")
    it.do("interrupt-write")
    assert offer(it) == "What if nobody hears n2?"
    it.do(OTHER_ENDING)
    assert it.visitor.said[-1].startswith("Inevitably, /hello#1 is lost")
    assert it.ask("title").endswith("reaches only n2, and n5 crashes, and nobody hears n2?")
    assert it.visitor.untrue == {}


@pytest.mark.parametrize(
    ("service", "repair"),
    [("raft", "node.hear"), ("zookeeper", "heal"), ("multi-paxos", "heal"), ("paxos", "node.hear")],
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


def test_a_rival_does_not_overtake_the_value_that_it_is_to_meet(browser):
    for seed in range(8):
        it = Arranger(browser, "paxos", room=live_room(seed=seed))
        it.run("story.speed", "double")
        it.do("interrupt-proposal")
        endings = [it.beats[-1]]
        while offer(it) and len(endings) < 4:
            it.do(OTHER_ENDING)
            endings.append(it.beats[-1])
        assert sorted(endings) == [f"conclusion.answer.race.{key}" for key in ("kept", "lost", "open")], seed
        assert not any("All nodes agree" in sentence for sentence in it.visitor.said), "of the moment between"
        assert "delay" not in it.ask("title")
        assert it.visitor.untrue == {}
