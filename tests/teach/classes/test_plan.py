"""A class that follows a plan: its format, its parts, and what outlives a server."""

from __future__ import annotations

import zlib
from base64 import urlsafe_b64encode
from contextlib import ExitStack
from pathlib import Path
from typing import Any

import pytest

from app.learn.lessons.shelf import Shelf
from app.learn.tasks.attempt import Attempt
from app.learn.tasks.free_answers import comparison_key
from app.rooms.recovery import old_rooms
from app.sim.errors import Refused
from app.teach.classes.events import LEAD, SERVER, Attempted, Begin, Reach
from app.teach.classes.facts import Fact
from app.teach.classes.plan import READY, read_plan, ready_plans
from app.teach.classes.reduce import reduce
from app.teach.classes.registry import DAY
from app.teach.classes.views import view_for_all, view_for_person
from app.teach.lecture.part_rooms import LARGEST_MOMENTS
from app.teach.web.class_plan import check_plan
from tests.serving import Served, serving
from tests.teach.classes.held import Browser
from tests.teach.classes.test_reduce import a_class, after, fact

CHOICES = {"kind": "question", "minutes": 3, "ask": "choices", "text": {"en": "Who?", "zh": "谁？"}}
PARTS: list[dict[str, Any]] = [
    {"kind": "lesson", "minutes": 10, "lesson": "2pc-blocks", "from": "ask", "to": "crash"},
    CHOICES | {"choices": [{"en": "One", "zh": "一个"}, {"en": "All", "zh": "全部"}], "truth": "1"},
    {"kind": "scenario", "minutes": 5, "scenario": "10-leader-crash"},
    {"kind": "voices", "minutes": 2},
]


def a_plan(*parts: dict[str, Any], **more: Any) -> dict[str, Any]:
    return {"version": 1, "title": {"en": "Mine"}, "parts": list(parts or PARTS)} | more


def test_the_ready_plans_fill_their_time_and_can_be_taught_in_both_languages() -> None:
    shelf = Shelf()
    assert sorted(ready_plans()) == sorted(file.stem for file in READY.glob("*.json"))
    assert len(ready_plans()) == 21
    longer = {"7-exam": 55, "20-zookeeper-theory": 120, "21-zookeeper-practice": 120}
    for name, plan in ready_plans().items():
        check_plan(plan, shelf)
        assert plan.minutes_before(len(plan.parts)) == longer.get(name, 45), name
        texts = [plan.title, *(part.text for part in plan.parts if hasattr(part, "text"))]
        assert all(set(text) == {"en", "zh"} for text in texts), name


@pytest.mark.parametrize(
    ("wrong", "said"),
    [
        ({}, "version"),
        (a_plan() | {"title": {"en": " "}}, "title"),
        (a_plan(PARTS[0] | {"minutes": 0}), "Part 1: “minutes”"),
        (a_plan(PARTS[0] | {"lesson": "nowhere"}), "Part 1"),
        (a_plan(PARTS[2], PARTS[0] | {"from": "crash", "to": "ask"}), "Part 2"),
        (a_plan(CHOICES | {"choices": [{"en": "One"}]}), "Part 1"),
        (a_plan(PARTS[1] | {"truth": "2"}), "“2”"),
        (a_plan({"kind": "explore", "minutes": 3, "moment": "AAAA"}), "link to a moment"),
    ],
)
def test_what_is_wrong_with_a_plan_is_said_in_one_sentence(wrong: dict[str, Any], said: str) -> None:
    with pytest.raises(Refused) as refused:
        check_plan(read_plan(wrong), Shelf())
    assert said in refused.value.message("en")
    assert "errors." not in refused.value.message("zh")


def test_a_plan_has_a_longest_length() -> None:
    with pytest.raises(Refused, match="A plan can have at most 200000 characters"):
        read_plan(a_plan({"kind": "explore", "minutes": 3, "moment": "A" * 200_000}))


def test_the_moments_of_a_plan_have_a_length_together() -> None:
    long = b'{"config": {}, "commands": [], "seq": 0, "time": 0}'.ljust(LARGEST_MOMENTS // 2)
    packer = zlib.compressobj(wbits=-15)
    moment = urlsafe_b64encode(packer.compress(long) + packer.flush()).decode().rstrip("=")
    part = {"kind": "explore", "minutes": 3, "moment": moment}
    check_plan(read_plan(a_plan(part, part)), Shelf())
    with pytest.raises(Refused, match="Part 3: The moments in a plan can total at most 4000000"):
        check_plan(read_plan(a_plan(part, part, part)), Shelf())


def test_a_plan_is_kept_under_its_private_link(served: Served) -> None:
    browser = Browser(served)
    key = browser.post("plans", plan=a_plan())["key"]
    link = {"Authorization": f"Bearer {key}"}
    assert key not in str(served.work(served.database.read("SELECT id, plan FROM plan")))
    assert browser.http.get("/api/plan", headers=link).json()["parts"] == PARTS
    changed = a_plan(PARTS[2])
    assert browser.http.post("/api/plan", json={"plan": changed}, headers=link).json() == {"lacks": ""}
    assert browser.http.get("/api/plan", headers=link).json()["parts"] == [PARTS[2]]
    unfinished = a_plan(PARTS[2], CHOICES | {"text": {}})
    answer = browser.http.post("/api/plan", json={"plan": unfinished}, headers=link)
    assert answer.json()["lacks"].startswith("Part 2: A question needs some text.")
    assert answer.json()["part"] == 2
    assert len(browser.http.get("/api/plan", headers=link).json()["parts"]) == 2, "what is there is kept"
    browser.post("classes", 422, plan=unfinished)
    assert browser.http.get("/api/plan", headers={"Authorization": "Bearer x"}).status_code == 404
    assert browser.http.delete("/api/plan", headers=link).status_code == 204
    assert browser.http.get("/api/plan", headers=link).status_code == 404


def test_one_class_goes_through_all_of_its_plan_and_a_restart(tmp_path: Path) -> None:
    """Each part has its stage and its question; answers, seats and the code stay."""
    with serving(database=str(tmp_path / "db")) as first:
        lead, ada = Browser(first), Browser(first)
        made = lead.post("classes", plan=a_plan())
        ada.post("join", code=made["code"], name="Ada")
        session = first.classes.get(made["id"])
        steps = dict.fromkeys(it.split("/")[1] for it in lead.screens(made["id"]))
        assert list(steps) == ["ask", "vote", "crash"]
        with lead.talk(made["id"], "lead"), ada.talk(made["id"], "student") as page:
            at_lesson = page.hear("class")["room"]
            lead.jump(made["id"], 1)
            asked = page.until("class", room=at_lesson)
            while asked["question"] is None:
                asked = page.hear("class")
            assert asked["question"]["words"]["zh"] == {"text": "谁？", "choices": ["一个", "全部"]}
            assert page.does("answer", question="q1", value="1")["type"] == "ok"
            lead.jump(made["id"], 2)
            there = page.hear("class")
            while there["room"] == at_lesson:
                there = page.hear("class")
            assert (there["question"], there["plan"]["at"]) == (None, 2)
            assert first.hub.rooms[at_lesson].audience.class_driver is None
    with serving(database=str(tmp_path / "db")) as second:
        lead.served = ada.served = second
        session = second.classes.get(made["id"])
        assert session.state.room == there["room"]
        assert session.state.questions[0].answers == {"p1": "1"}
        lead.http.base_url = second.address
        lead.jump(made["id"], 0)
        assert session.state.room == at_lesson, "as it was left"


def test_a_team_decides_by_majority_what_its_node_answers(served: Served) -> None:
    lead = Browser(served)
    made = lead.post(
        "classes", plan=a_plan({"kind": "scenario", "minutes": 5, "scenario": "10-all-vote-yes"})
    )
    session = served.classes.get(made["id"])
    team = [Browser(served) for _ in range(3)]
    for student in team:
        student.post("join", code=made["code"])
    with ExitStack() as open_pages:
        desk = open_pages.enter_context(lead.talk(made["id"], "lead"))
        pages = [open_pages.enter_context(student.talk(made["id"], "student")) for student in team]
        desk.does("play", on=True, teams=True)
        for page in pages:
            assert page.does("claim", node="n2")["type"] == "ok"
        assert pages[0].ask("act", way="crash")["type"] == "ok"
        room = session.room
        assert room
        assert room.tree.current.cluster.machines["n2"].status == "up", "one of three"
        assert pages[1].ask("act", way="crash")["type"] == "ok"
        assert room.tree.current.cluster.machines["n2"].status == "crashed"
        told = pages[2].hear("class")
        while not told["ballots"] or not told["ballots"][0]["way"]:
            told = pages[2].hear("class")
        assert (told["ballots"][0]["counts"], told["teams"]) == ({"crash": 2}, {"n2": 3})


def test_whoever_watches_a_student_sees_all_and_changes_nothing(served: Served) -> None:
    lead, ada = Browser(served), Browser(served)
    made = lead.post("classes", plan=a_plan(PARTS[2]))
    way = f"classes/{made['id']}/watch"
    ada.post("join", code=made["code"], name="Ada")
    room = served.classes.get(made["id"]).state.room
    with (
        lead.talk(made["id"], "lead"),
        lead.watch(room, "lead") as desk,
        Browser(served).watch(room, "projector") as wall,
        ada.watch(room) as phone,
    ):
        own = phone.ask("fork")["branch"]
        assert ada.post(way, 403, person="p1")["code"] == "class-lead"
        for page, on_wall in ((desk, False), (wall, True)):
            lead.post(way, 204, person="p1", wall=on_wall)
            assert page.hear("snapshot")["branch"] == own
            assert page.ask("command", text="crash n1")["code"] == "not-driver"
        back = phone.ask("return")["branch"]
        for page in (desk, wall):
            assert page.hear("snapshot")["branch"] == back, "wherever that student goes"
        lead.post(way, 204)
        assert desk.ask("command", text="crash n1")["type"] == "ok"


def packed(journal: str) -> str:
    """As static/js/core/link.js writes it into a link."""
    press = zlib.compressobj(wbits=-15)
    data = press.compress(journal.encode()) + press.flush()
    return urlsafe_b64encode(data).decode().rstrip("=")


def test_a_question_has_the_picture_of_any_moment(served: Served) -> None:
    room = served.hub.rooms[served.make(config={"services": ["2pc"], "nodes": 3, "seed": 4})["id"]]
    served.inside(lambda: room.command("crash n2", None))
    line = room.tree.current.timeline
    journal = served.http.get(f"/api/rooms/{room.id}/branches/b1/journal?seq={line.head}").text
    lead = Browser(served)
    made = lead.post("classes", plan=a_plan(PARTS[0], PARTS[1] | {"moment": packed(journal)}))
    lead.jump(made["id"], 1)
    shown = served.hub.rooms[served.classes.get(made["id"]).state.room].tree.current
    assert (shown.timeline.view()["nodes"]["n2"]["status"], shown.playing) == ("crashed", False)


def test_a_challenge_that_is_met_at_home_counts_until_its_date(served: Served) -> None:
    lead, ada = Browser(served), Browser(served)
    made = lead.post(
        "classes", plan=a_plan({"kind": "lesson", "minutes": 9, "lesson": "2pc-blocks"}, home=60)
    )
    way = f"classes/{made['id']}"
    ada.post("join", code=made["code"], name="Ada")
    session = served.classes.get(made["id"])
    with lead.talk(made["id"], "lead") as desk:
        desk.does("ask", kind="number", text="How many?", truth="3")
        desk.does("end")
    mine = ada.http.get(f"/api/{way}/mine").json()
    assert [lesson["challenges"] for lesson in mine["lessons"]] == [["moment"]]
    assert (mine["answers"][0]["answer"], mine["answers"][0]["truth"]) == (None, "3")
    own = ada.post("lessons/2pc-blocks/rooms", step="moment")["id"]
    trial = {"lesson": "2pc-blocks", "step": "moment", "room": own, "branch": "b1"}
    assert ada.post(f"{way}/home", 200, **trial)["reached"] is False
    room = served.hub.rooms[own]
    line = room.tree.current.timeline
    served.inside(lambda: line.advance(line.time + 30_000))
    served.inside(lambda: room.command("crash n1", None))
    served.inside(lambda: line.advance(line.time + 400_000))
    assert ada.post(f"{way}/home", 404, **trial | {"lesson": "raft-election"})["code"] == "unknown-lesson"
    assert ada.post(f"{way}/home", 200, **trial)["reached"] is True
    assert ada.http.get(f"/api/{way}/mine").json()["lessons"][0]["met"] == ["moment"]
    assert "2pc-blocks/moment" in lead.http.get(f"/api/{way}/students.csv").text
    late = Fact(
        "p1", session.state.home_until + 1, Attempted(Attempt("challenge:2pc-blocks/moment", 0, True, True))
    )
    with pytest.raises(Refused):
        reduce(session.state, late)
    kept_until = session.state.home_until + 30 * DAY
    served.work(served.classes.sweep(kept_until))
    assert session.id in served.classes.sessions, "the lead has time to take away what came of it"
    served.work(served.classes.sweep(kept_until + 1))
    assert session.id not in served.classes.sessions


def test_a_room_lives_as_long_as_the_class_that_needs_it(tmp_path: Path) -> None:
    """Also one to which its plan led, and though nobody has used it for longer than rooms are kept."""
    file = str(tmp_path / "db")
    with serving(database=file, live=False) as first:
        lead = Browser(first)
        parts = [{"kind": "lesson", "minutes": 9, "lesson": name} for name in ("2pc-blocks", "raft-election")]
        made = lead.post("classes", plan=a_plan(*parts))
        lead.jump(made["id"], 1)
        first.make()
    with serving(database=file, live=False, keep_days=1e-9) as second:

        async def left() -> set[str]:
            """When all that is too old has been forgotten."""
            await second.hub._tidying
            return {id for (id,) in await second.database.read("SELECT id FROM rooms")}

        session = second.classes.get(made["id"])
        assert session.state.progress is not None
        rooms = set(session.state.progress.rooms.values())
        assert second.work(left()) == rooms
        second.work(second.classes.forget(session))
        assert set(second.work(old_rooms(second.database, ["live"], 1e12, 9))) == rooms


def test_whoever_opens_a_class_early_is_not_late() -> None:
    """The time of its plan counts from when it begins, or from a later part."""
    minute = 60_000

    def begun(first: dict[str, Any], *later: Fact) -> int:
        state = after(a_class(), (SERVER, "plan", {"plan": a_plan(first, *PARTS)}))
        for each in (reach(0, 0), *later):
            state, _ = reduce(state, each)
        assert state.progress is not None
        return state.progress.begun // minute

    def reach(number: int, at: int) -> Fact:
        return Fact(SERVER, at * minute, Reach(number, 0, "r", ("n1",)))

    assert begun(PARTS[0]) == 0, "it waits"
    assert begun(PARTS[0], Fact(LEAD, 9 * minute, Begin()), reach(1, 30)) == 9
    assert begun(PARTS[0], reach(1, 30)) == 20, "the lesson was left out"
    assert begun(PARTS[1], reach(1, 30)) == 27
    assert begun(PARTS[1], reach(1, 30), reach(2, 90)) == 27


def test_free_answers_that_say_the_same_are_one() -> None:
    assert (
        comparison_key("  Two  leaders! ")
        == comparison_key("two leaders")
        == comparison_key("ｔｗｏ leaders。")
    )
    assert comparison_key("-1") != comparison_key("1")
    state = after(a_class("p1", "p2", "p3"), (LEAD, "ask", {"kind": "text", "text": "What?"}))
    for person, said in (("p1", "Split brain"), ("p2", "split  brain."), ("p3", "nothing")):
        state = after(state, (person, "answer", {"question": "q1", "value": said}))
    assert state.questions[0].tally() == {"Split brain": 2, "nothing": 1}


def test_written_questions_can_be_read_and_voted_for_once_the_lead_shares_them() -> None:
    state = after(a_class("p1", "p2"), ("p1", "write", {"text": "Why?"}), ("p2", "write", {"text": "How?"}))
    with pytest.raises(Refused):
        reduce(state, fact("p1", "vote", written=2, on=True))
    state = after(state, (LEAD, "share", {"on": True}), ("p1", "vote", {"written": 2, "on": True}))
    assert view_for_all(state)["shared"] == [
        {"id": 2, "text": "How?", "votes": 1},
        {"id": 1, "text": "Why?", "votes": 0},
    ]
    assert view_for_person(state, state.people["p1"])["wants"] == [2]
    assert view_for_all(after(state, (LEAD, "settle", {"written": 2})))["shared"][0]["id"] == 1
