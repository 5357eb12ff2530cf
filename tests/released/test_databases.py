"""What people stored with a released version opens whole: a small database of each format.

`database-N.json` tells what was in it, as that version saw it.
"""

import hashlib
import json
from datetime import UTC, datetime
from functools import partial
from typing import Any

import pytest

from app.rooms import wire
from app.rooms.hub import LIVE
from app.rooms.quotas import PLANS
from app.rooms.room import Room
from app.teach.classes.results import attempts_of
from tests.released.stored import HERE, serving_sample
from tests.rooms.test_actions import MARK, Page
from tests.sweeping import sampled
from tests.teach.classes.held import Browser
from tests.teach.classes.test_live_cluster import press
from tests.zookeeper.live import eventually

FORMATS = sorted(
    (path.name.removesuffix(".db.gz") for path in HERE.glob("database-*.db.gz")), key=lambda it: (len(it), it)
)
SAMPLES = sampled(FORMATS, [FORMATS[0], FORMATS[-1]])
OPENED_ON = datetime(2026, 12, 21, tzinfo=UTC)
"""A day on which nothing in the samples was old enough to be deleted."""


def contents_of(sample: str) -> dict[str, Any]:
    return json.loads((HERE / f"{sample}.json").read_text(encoding="utf-8"))


@pytest.fixture(scope="module", params=SAMPLES)
def opened(request, tmp_path_factory):
    """The served database, and what was in it."""
    with serving_sample(request.param, tmp_path_factory.mktemp("released"), OPENED_ON) as served:
        yield served, contents_of(request.param)


def told(room: Room) -> dict[str, Any]:
    def branch(b):
        line = b.timeline
        view = json.dumps(line.view(), sort_keys=True, ensure_ascii=False).encode()
        return {
            "head": line.head, "time": line.time, "parent": b.parent, "private": b.private,
            "playing": b.playing, "speed": b.speed, "view": hashlib.sha256(view).hexdigest(),
        }  # fmt: skip

    return {
        "current": room.tree.current.id, "title": room.record.title, "life": room.record.life,
        "branches": {b.id: branch(b) for b in room.tree},
    }  # fmt: skip


@pytest.mark.parametrize("sample", SAMPLES)
def test_every_room_is_at_the_moment_that_it_was_at(sample, tmp_path) -> None:
    """It has a server of its own, because other tests let the rooms run."""
    with serving_sample(sample, tmp_path, OPENED_ON) as served:
        for id, expected in contents_of(sample)["rooms"].items():
            room = served.work(served.hub.find(id))
            found = served.inside(lambda room=room: told(room))
            for branch in expected["branches"].values():
                del branch["origin"], branch["journal"]  # how far back one can go depends on the keyframes
            assert found == expected, id


def test_znodes_are_there(opened) -> None:
    served, _ = opened
    found = served.http.get(f"/api/rooms/{LIVE}/branches/b1/znodes/export", params={"path": "/app"}).json()
    data = {node["path"]: node["text"] for node in found["znodes"][1:]}
    numbers = [number for number in range(40) if number != 2]
    values = {f"/app/n{number:02}": f"value {number} 值" for number in numbers}
    lock = {"/app/lock-0000000040": "x"}
    assert data == values | lock | {"/app/n01": "\ufeffline\r\n"}


def test_a_class_and_its_answers_are_there(opened) -> None:
    served, was = opened
    lead = Browser(served)
    lead.post(f"classes/{was['class']['id']}/lead", 204, token=was["class"]["token"])
    answers = lead.http.get(f"/api/classes/{was['class']['id']}/answers.json").json()
    assert [person["name"] for person in answers["attendance"]] == was["class"]["people"]
    assert [question["text"] for question in answers["questions"]] == ["Who wins? 谁当选？", "How many?"]
    assert answers["questions"][0]["votes"] == [{"p1": "1", "p2": "0"}]


def test_rooms_go_on(opened) -> None:
    served, was = opened
    for id, token in was["tokens"].items():
        room = served.work(served.hub.find(id))
        head = served.inside(lambda room=room: room.tree.current.timeline.head)
        with served.enter(id, token=token) as driver:
            for wish in ({"speed": 1}, {"action": "play"}):
                assert driver.ask("transport", **wish)["type"] == "ok"
            while served.inside(lambda room=room: room.tree.current.timeline.head) == head:
                driver.hear("events")


def test_nothing_was_set_aside(opened) -> None:
    served, was = opened
    rooms = served.work(served.database.read("SELECT id FROM rooms"))
    assert {id for (id,) in rooms} == set(was["rooms"])


def test_a_plan_its_class_and_a_brought_lesson_are_there(opened) -> None:
    served, was = opened
    if "plan" in was:
        key = {"Authorization": f"Bearer {was['plan']['key']}"}
        assert served.http.get("/api/plan", headers=key).json()["title"]["en"] == was["plan"]["title"]
        lead = Browser(served)
        lead.post(f"classes/{was['planned']['id']}/lead", 204, token=was["planned"]["token"])
        answers = lead.http.get(f"/api/classes/{was['planned']['id']}/answers.json").json()
        assert [it["text"] for it in answers["written"]] == [was["planned"]["written"]]
    if "lesson" in was:
        assert served.http.get(f"/api/lessons/{was['lesson']['name']}").json()["steps"]


def test_a_slides_image_and_a_personal_link_are_there(opened) -> None:
    served, was = opened
    if "slides" in was:
        slides = was["slides"]
        key = {"Authorization": f"Bearer {slides['key']}"}
        image = served.http.get("/api/plan", headers=key).json()["parts"][0]["image"]
        assert hashlib.sha256(served.http.get(f"/api/images/{image}").content).hexdigest() == image
        browser = Browser(served)
        browser.post(f"classes/{slides['class']}/seat", 204, token=slides["seat"])
        browser.post(f"classes/{slides['class']}/lead", 204, token=slides["token"])
        assert [it["id"] for it in browser.http.get("/api/classes", headers=key).json()] == [slides["class"]]
        assert served.classes.get(slides["class"]).state.home_days == 90


def test_a_deleted_lesson_is_there_for_the_class_that_has_it(opened) -> None:
    served, was = opened
    if "withdrawn" in was:
        lead = Browser(served)
        lead.post(f"classes/{was['withdrawn']['class']}/lead", 204, token=was["withdrawn"]["token"])
        assert served.http.get(f"/api/lessons/{was['lesson']['name']}").status_code == 200
        assert served.http.post("/api/classes", json={"lesson": was["lesson"]["name"]}).is_client_error


def test_practice_rounds_and_homework_are_there(opened) -> None:
    served, was = opened
    if "practice" in was:
        practice, browser = was["practice"], Browser(served)
        path = f"classes/{practice['class']}"
        browser.post(f"{path}/lead", 204, token=practice["token"])
        browser.post(f"{path}/seat", 204, token=practice["seat"])
        answers = browser.http.get(f"/api/{path}/answers.json").json()
        assert [question["votes"] for question in answers["questions"]] == practice["votes"]
        assert answers["questions"][1]["practice"]["proofs"] == {"p1": 5}
        assert answers["homework"]["answers"][0]["fingerprint"] == practice["homework"]
        attempts = attempts_of(served.classes.get(practice["class"]).state)["p1"]
        found = [(it.kind, it.completes, it.moves) for it in attempts]
        assert found[:4] == [
            ("skill", False, 0),
            ("level", False, 0),
            ("level", True, 5),
            ("skill", False, 0),
        ]
        sheet = browser.http.get(f"/api/{path}/mine").json()["answers"][0]["sheet"]
        assert (sheet["response"], sheet["key"]["response"]) == (practice["response"], practice["key"])


def test_a_course_its_links_and_its_marks_are_there(opened) -> None:
    served, was = opened
    if "course" in was:
        course, teacher, others = was["course"], Browser(served), Browser(served)
        path = f"courses/{course['id']}"
        teacher.post("teacher/enter", 204, token=course["teacher"])
        assert len(teacher.http.get("/api/teacher").json()["plans"]) == 1
        for role in ("assistant", "student"):
            assert others.post(f"{path}/enter", 200, token=course[role]) == {"role": role}
        marks = teacher.http.get(f"/api/{path}/marks").json()
        for row, expected in zip(marks["students"], course["students"], strict=True):
            assert expected.items() <= row.items()
        assert {it["rule"]: it["alive"] for it in marks["rules"]} == course["alive"]


def test_a_terms_weeks_and_its_marks_from_elsewhere_are_there(opened) -> None:
    served, was = opened
    if "term" in was:
        term, teacher = was["term"], Browser(served)
        path = f"/api/courses/{term['id']}"
        teacher.post("teacher/enter", 204, token=term["teacher"])
        weeks = teacher.http.get(f"{path}/weeks").json()
        assert not any(week.pop("reading") for week in weeks["term"]["weeks"])
        assert (weeks["term"], weeks["classes"], len(weeks["plans"])) == (term["term"], term["classes"], 2)
        assignments = teacher.http.get(path).json()["assignments"]
        assert [[it["week"], it["opens"], it["due"]] for it in assignments] == term["dates"]
        assert teacher.http.get(f"{path}/marks").json()["outside"] == term["outside"]
        assert teacher.http.get(f"{path}/file").json() == term["file"]
        merged = served.work(served.database.read("SELECT merged, student FROM course_merge"))
        assert [list(row) for row in merged] == term["merged"]


def test_a_lecture_is_at_its_screen_with_its_note_and_its_hidden_vote(opened) -> None:
    served, was = opened
    if "lecture" in was:
        lecture, lead = was["lecture"], Browser(served)
        lead.post(f"classes/{lecture['id']}/lead", 204, token=lecture["token"])
        found = lead.http.get(f"/api/classes/{lecture['id']}/storyboard").json()
        assert (found["current"], found["plan"]["parts"]) == (lecture["screen"], lecture["parts"])


def test_an_experiment_is_in_its_plan_and_beside_a_students_prediction(opened) -> None:
    served, was = opened
    if "experiment" in was:
        held, lead, student = was["experiment"], Browser(served), Browser(served)
        path = f"classes/{held['id']}"
        key = {"Authorization": f"Bearer {held['key']}"}
        assert served.http.get("/api/plan", headers=key).json()["parts"] == held["parts"]
        lead.post(f"{path}/lead", 204, token=held["token"])
        assert lead.http.get(f"/api/{path}/storyboard").json()["current"] == held["screen"]
        questions = lead.http.get(f"/api/{path}/answers.json").json()["questions"]
        assert [it["votes"] for it in questions] == held["votes"]
        student.http.cookies.update(held["student"])
        answers = student.http.get(f"/api/{path}/mine").json()["answers"]
        assert [{"truth": it["truth"], "link": it["link"]} for it in answers] == held["answers"]


def test_each_tab_has_its_actions_and_a_driver_can_undo_them(tmp_path) -> None:
    stored = contents_of("database-13")["actions"]
    with serving_sample("database-13", tmp_path, OPENED_ON) as served:
        room = served.work(served.hub.find(stored["room"]))
        room.token = stored["token"]
        pages = {tab: served.inside(partial(Page, room, tab, "driver" in tab)) for tab in stored["tabs"]}
        eventually(lambda: all(page.of("welcome") for page in pages.values()))
        assert {tab: page.actions for tab, page in pages.items()} == stored["tabs"]
        driver = pages["the-drivers-tab"]
        assert driver.branch.arrangement == (MARK,)
        for action in reversed(driver.actions):
            served.inside(partial(driver.ask, wire.Undo(1, action=action["id"])))
        assert driver.commands == ["crash n2"]


def test_the_commands_of_an_earlier_format_cannot_be_undone(tmp_path) -> None:
    with serving_sample("database-12", tmp_path, OPENED_ON) as served:
        rooms = [served.work(served.hub.find(id)) for id in contents_of("database-12")["rooms"]]
        used = [it.tree.current for it in rooms if it.tree.current.timeline.journal]
        assert used
        assert all(it.undo_floor > it.timeline.journal[-1][0] and not it.actions for it in used)


def test_a_class_returns_from_its_live_cluster_to_its_vote(opened) -> None:
    served, was = opened
    if "live_cluster" in was:
        id, lead = was["live_cluster"]["id"], Browser(served)
        lead.post(f"classes/{id}/lead", 204, token=was["live_cluster"]["token"])
        session = served.classes.get(id)
        assert (session.state.is_live, session.state.live_tab) == (True, "zookeeper/tree")
        assert session.room.tree.current.timeline.view()["nodes"]["n2"]["status"] == "crashed"
        press(lead, id, "next")
        assert session.state.question.answers == {"p1": "1"}
        parts = lead.http.get(f"/api/classes/{id}/storyboard").json()["plan"]["parts"]
        assert parts[1] == was["live_cluster"]["experiment"]


def test_answers_to_an_edited_question_and_the_share_of_an_address_are_there(opened) -> None:
    served, was = opened
    if "edited_question" in was:
        quiz, teacher = was["edited_question"], Browser(served)
        path = f"/api/courses/{quiz['course']}"
        teacher.post("teacher/enter", 204, token=quiz["teacher"])
        students = teacher.http.get(f"{path}/marks").json()["students"]
        assert {it["name"]: it["scores"][0] for it in students} == quiz["scores"]
        attempts = teacher.http.get(f"{path}/export").json()["attempts"]
        assert [it["attempt"]["response"] for it in attempts] == quiz["answers"]
        admission = served.work(served.state.quotas.admit(PLANS, "192.0.2.1"))
        assert served.work(PLANS.count(served.database, admission.holder)) == 1
