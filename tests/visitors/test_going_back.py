"""Undo undoes, Back goes through the whole experiment, and a retry waits for a press."""

import pytest

from app.rooms import wire
from app.sim.errors import Refused
from tests.judge.runs import LIVE
from tests.sweeping import sampled
from tests.visitors.arranger import Arranger, asking
from tests.visitors.rooms import live_room, room_that_retries
from tests.visitors.sequences import Experimenter, standing
from tests.visitors.settling import shown_branch
from tests.visitors.visitors import Visitor
from tests.visitors.watching import arrive


def crashed(it: Experimenter) -> list[str]:
    return [name for name, node in it.line.view()["nodes"].items() if node["status"] == "crashed"]


def sentences_of(it: Arranger, press: str) -> list[str]:
    """Press a button, and return the sentence at each stop of its story."""
    it.begin(press)
    said = []
    while it.rest():
        said.append(it.visitor.page.caption)
        it.run("story.go")
    return [*said, it.visitor.page.caption]


@pytest.mark.parametrize("is_paused", [False, True])
def test_a_lone_fault_is_gone_after_undo(browser, is_paused):
    it = Arranger(browser, "raft")
    if is_paused:
        it.run("time.stop")
    it.begin("crash-leader")
    it.finish()
    it.run("hands.undo")
    assert (crashed(it), shown_branch(it).arrangement or ()) == ([], ())
    assert it.ask("mode") == ("arranging" if is_paused else "running")


@pytest.mark.parametrize("service", sampled(list(LIVE), ["3pc"]))
def test_undo_leaves_nothing_of_any_button(browser, service):
    it = Arranger(browser, service)
    before = standing(it.line)
    for name in list(it.visitor.page.names.values()):
        sentences_of(it, name)
        it.run("hands.undo")
        assert (standing(it.line), crashed(it), it.line.view()["network"]["cut"]) == (before, [], []), name
        assert it.ask("mode") == "running", name


def test_an_arrangement_returns_as_marks_without_its_request(browser):
    it = Arranger(browser, "raft")
    it.run("time.stop")
    follower = it.servers[-1]
    it.run("node.click", follower)
    it.begin("write")
    assert (crashed(it), shown_branch(it).playing) == ([follower], True)
    it.run("hands.undo")
    assert crashed(it) == []
    assert [mark.commands for mark in shown_branch(it).arrangement] == [(f"crash {follower}",)]


@pytest.mark.parametrize("control", ["branch.startOver", "page.compareOwn"])
@pytest.mark.parametrize("place", sampled(["shared", "own copy", "own room"], ["own room"]))
def test_a_fresh_cluster_is_undone_with_the_actions_before_it(browser, place, control):
    room = live_room()
    if place == "own room":
        room.permanent, room.repairs = False, None
    it = Experimenter(Visitor(room, browser, "2pc", drives=place != "own copy", speed="double"))
    browser.draw(ask="asQuietRoom")
    it.do(("node.click", "n2"))
    for _ in range(2 if control == "branch.startOver" else 1):
        it.begin((control, None))
    assert crashed(it) == ([] if control == "branch.startOver" else ["n2"])  # a comparison repeats the crash
    for _ in range(2):
        it.begin(("hands.undo", None))
    assert (crashed(it), browser.draw(ask="tab")) == (["n2"], ["2pc"])
    it.begin(("hands.undo", None))
    assert crashed(it) == []


def test_back_goes_through_all_actions_and_next_returns(browser):
    it = Arranger(browser, "raft")
    said = [*sentences_of(it, "write"), *sentences_of(it, "crash-leader")]
    it.visitor.turn_to("2pc")
    it.visitor.look_for(1)
    said += sentences_of(it, "restart")
    said = list(dict.fromkeys(said))
    branch, back, on = shown_branch(it), [], []
    for _ in said[1:]:
        it.run("story.back")
        back.append(it.visitor.page.caption)
    assert (back, it.ask("tab")) == (said[-2::-1], ["raft"])
    while len(on) < len(back):
        it.run("story.go")
        it.visitor.look_until(lambda: it.visitor.page.waits or it.ask("isAtRest"), 30)
        on = list(dict.fromkeys([*on, it.visitor.page.caption]))
        assert it.visitor.seconds < 300, on
    assert (on, it.ask("tab"), shown_branch(it)) == (said[1:], ["2pc"], branch)


def test_next_returns_to_a_story_that_back_has_left_halfway(browser):
    it = Arranger(browser, "raft")
    *_, result = sentences_of(it, "write")
    it.begin("crash-leader")
    opening = it.visitor.page.caption
    it.run("story.back")
    assert it.visitor.page.caption == result
    it.run("story.go")
    assert it.visitor.page.caption == opening
    assert "is the new leader" in it.finish()


def test_a_fault_in_an_earlier_story_replaces_the_actions_after_it(browser):
    it = Arranger(browser, "2pc")
    sentences_of(it, "transfer")
    it.run("node.click", "n5")
    it.finish()
    while not any(m["type"] == "Vote" for m in it.ask("touchable")):
        it.run("story.back")
    it.lose("Vote", "n2 n1")
    assert "No vote arrived from n2" in it.finish()
    assert crashed(it) == []


def test_back_leads_to_the_action_before_an_undone_one(browser):
    it = Experimenter(arrive(browser, "raft", speed="double"))
    it.do("write")
    result = it.visitor.page.caption
    it.visitor.look_for(5)
    it.do("crash-leader")
    it.begin(("hands.undo", None))
    it.begin(("story.back", None))
    assert it.visitor.page.caption == result


def test_a_story_rests_before_a_retry_and_a_press_goes_on(browser):
    it = asking(browser, "raft", "AppendEntries", room=room_that_retries())
    leader, *followers = it.servers
    it.lose("AppendEntries", *followers)
    it.run("node.click", leader)
    it.visitor.passes_rests = False
    for action in ("story.speed", "time.go", "story.result"):
        it.run(action)
    it.visitor.look_for(10)
    assert "x=8 was certain to be lost" in it.visitor.page.caption
    assert it.ask("mode") == "stepping"
    nodes = it.line.view()["nodes"]
    assert not [
        name for name in followers if "'value': '8'" in str(nodes[name]["services"]["raft"]["state"]["log"])
    ]
    it.do(("time.go", None))
    assert it.beats == ["conclusion.entry.retried", "conclusion.committed", "conclusion.entry.resent"]


def test_each_next_has_a_sentence_of_its_own(browser):
    it = Arranger(browser, "zookeeper")
    start = len(it.visitor.said)
    stops = sentences_of(it, "create")
    assert stops == it.visitor.said[start:] == list(dict.fromkeys(stops))


@pytest.mark.parametrize("service", ["zookeeper", "multi-paxos"])
def test_a_crash_in_a_write_is_told_in_eight_beats(browser, service):
    it = Arranger(browser, service)
    assert "survives" in sentences_of(it, "interrupt-write")[-1]
    assert it.visitor.page.step[1] <= 8


def test_undo_of_start_over_returns_the_marks_of_the_shared_room(browser):
    it = Arranger(browser, "raft")
    browser.draw(ask="asQuietRoom")
    for control in (("time.stop",), ("node.click", "n1"), ("branch.startOver",)):
        it.run(*control)
    it.visitor.room.tree.current.arrangement = None  # as the live room's repairs do
    it.run("hands.undo")
    it.visitor.look_for(1)
    assert [mark.commands for mark in shown_branch(it).arrangement] == [("crash n1",)]


def test_back_and_next_across_actions_keep_time_stopped(browser):
    it = Arranger(browser, "raft")
    *_, written = sentences_of(it, "write")
    first = sentences_of(it, "cut")
    it.begin("heal")
    opening = it.visitor.page.caption
    it.run("time.stop")
    for _ in range(len(first) + 1):
        it.run("story.back")
    assert it.visitor.page.caption == written
    for sentence in (*first, opening):
        it.run("story.go")
        it.visitor.look_for(8)
        assert (it.visitor.page.caption, it.ask("mode")) == (sentence, "arranging")
    assert not shown_branch(it).playing


def test_marks_stay_at_their_moment(browser):
    it = Arranger(browser, "raft")
    sentences_of(it, "write")
    it.begin("crash-leader")
    opening = it.visitor.page.caption
    it.run("time.stop")
    it.run("node.click", "n5")
    it.run("story.back")
    assert it.visitor.page.caption == opening
    it.run("story.go")
    assert len(crashed(it)) == 2


def test_undo_passes_over_a_touch_that_the_room_never_got(browser, monkeypatch):
    def refuse(*_):
        raise Refused("not-driver")

    it = Arranger(browser, "raft")
    it.run("time.stop")
    it.run("node.click", "n1")
    with monkeypatch.context() as patch:
        patch.setattr(type(it.visitor.room), "ask", refuse)
        it.run("node.click", "n3")
    it.run("hands.undo")
    assert shown_branch(it).arrangement == ()


def test_leaving_ones_copy_is_undone_and_only_the_latest_is_kept(browser):
    room = live_room()
    it = Experimenter(Visitor(room, browser, "2pc", drives=False, speed="double"))
    browser.draw(ask="asQuietRoom")
    for node in ("n2", "n3"):
        it.do(("node.click", node))
        it.begin(("branch.fork", None))
        assert (crashed(it), shown_branch(it).private, len(room.tree.copies())) == ([], False, 1)
    [copy] = room.tree.copies()
    at = wire.At(copy.id, copy.timeline.head, copy.timeline.time)
    stranger = room.audience.join(wire.Hello(wire.VERSION), "en", lambda _: None, trusted=False)
    with pytest.raises(Refused):
        room.ask(stranger, wire.Fork(1, at=at))
    for left in (["n3"], []):
        it.begin(("hands.undo", None))
        assert (crashed(it), shown_branch(it).private) == (left, True)
