"""A class's storyboard, its continuation and its changes of room, over real connections."""

import pytest

from app.teach.classes.plan import READY
from tests.teach.classes.held import Browser

LESSON = {"kind": "lesson", "minutes": 20, "lesson": "raft-election"}
PLAN = {"version": 1, "title": {"en": "Raft"}, "parts": [{"kind": "break", "minutes": 5}, LESSON]}


@pytest.fixture
def opened(served):
    lead = Browser(served)
    return lead, lead.post("classes", plan=PLAN)


def jump(lead, made, screen):
    with lead.talk(made["id"], "lead") as desk:
        return desk.ask("press", way="jump", screen=screen, turn=desk.hear("lead")["lecture"]["turn"])


def test_only_the_lead_reads_changes_or_continues_a_class(served, opened):
    _, made = opened
    student, path = Browser(served), f"classes/{made['id']}"
    student.post("join", code=made["code"], name="Ada")
    for name in ("storyboard", "rest"):
        assert student.http.get(f"/api/{path}/{name}").status_code == 403
    student.post(f"{path}/storyboard", 403, part=0, hidden=True)
    student.post("classes", 403, continues=made["id"])
    for role in ("student", "projector"):
        with student.talk(made["id"], role) as page:
            assert page.ask("press", way="next", turn=0)["type"] == "refused"


@pytest.mark.parametrize("edit", [{"part": 2}, {"name": "nothing"}, {"note": "x" * 100_000}])
def test_a_bad_edit_changes_nothing(opened, edit):
    lead, made = opened
    path = f"/api/classes/{made['id']}/storyboard"
    before = lead.http.get(path).json()
    assert lead.http.post(path, json={"part": 1, "hidden": True} | edit).is_client_error
    assert lead.http.get(path).json() == before


def test_the_next_class_begins_at_the_unfinished_step_and_has_its_notes(opened):
    lead, made = opened
    lead.post(f"classes/{made['id']}/storyboard", 200, part=1, name="crash/vote", note="Ask Ada")
    assert jump(lead, made, "1/nothing")["type"] == "refused"
    assert jump(lead, made, "1/crash/vote")["type"] == "ok"
    later = lead.post("classes", continues=made["id"])
    (part,) = lead.http.get(f"/api/classes/{later['id']}/storyboard").json()["plan"]["parts"]
    assert (part["from"], part["notes"]) == ("crash", {"crash/vote": "Ask Ada"})
    assert 0 < part["minutes"] < LESSON["minutes"]


def test_a_socket_enters_another_room_without_its_rights_in_the_first(served):
    first, second = served.make(), served.make()
    hello = {"type": "hello", "version": 1}
    with served.enter(first["id"], token=first["token"]) as page:
        assert page.ask("enter", room="nowhere", hello=hello)["type"] == "refused"
        assert page.ask("transport", action="pause")["type"] == "ok"
        assert page.ask("enter", room=second["id"], hello=hello)["type"] == "ok"
        assert [it["room"]["id"] for it in page.seen if it["type"] == "welcome"] == [
            first["id"],
            second["id"],
        ]
        assert page.ask("transport", action="pause")["type"] == "refused"


@pytest.mark.ci
def test_a_step_about_znodes_is_drawn_as_their_tree(served):
    asked = {"lesson": "zk-lock", "step": "all-watch", "screen": "0"}
    assert "lock" in served.http.get("/api/plans/still.svg", params=asked).raise_for_status().text


@pytest.mark.ci
def test_only_the_lead_gets_pictures_of_an_own_scenario_and_of_the_rooms_future(served):
    lead, toml = Browser(served), (READY / "runs/leader-cut-off.toml").read_text(encoding="utf-8")
    parts = [LESSON | {"lesson": "zk-lock", "from": "herd"}, {"kind": "scenario", "minutes": 1, "toml": toml}]
    made = lead.post("classes", plan=PLAN | {"parts": parts})
    path, line = f"/api/classes/{made['id']}", served.classes.get(made["id"]).room.tree.current.timeline
    time, future = line.time, f"room.svg?seq={line.head}&time={line.time + 100_000}&service="
    for picture in ("screen.svg?screen=1/scenario", f"{future}zookeeper", f"{future}zookeeper&tree=true"):
        assert "<circle" in lead.http.get(f"{path}/{picture}").raise_for_status().text
        assert Browser(served).http.get(f"{path}/{picture}").status_code == 403
    for picture in ("screen.svg?screen=nothing", f"{future}raft"):
        assert lead.http.get(f"{path}/{picture}").is_client_error
    assert line.time == time


def test_the_editor_gets_each_finished_part_and_what_the_others_lack(served):
    own = {"kind": "scenario", "minutes": 1, "toml": 'protocol = "raft"\nnodes = 3\nuntil = "1s"'}
    parts = [LESSON | {"to": "votes"}, {"kind": "slide", "minutes": 1}, own]
    lesson, slide, scenario = served.http.post("/api/plans/parts", json={"parts": parts}).json()
    assert (lesson["still"], lesson["screens"][0]["kind"]) == ("steps/raft-election#votes", "title")
    assert list(slide) == ["lacks"]
    assert "<circle" in served.http.post("/api/plans/run.svg", json=scenario["ownRun"]).text


@pytest.mark.parametrize(
    "part",
    [{}, LESSON, {"kind": "explore", "minutes": 1}, {"kind": "experiment", "minutes": 1, "moment": "1.x"}],
)
def test_only_a_run_is_drawn(served, part):
    assert served.http.post("/api/plans/run.svg", json=part).is_client_error
