"""Keys and notes stay on the server until the reveal, and nobody finds an answer by running a copy."""

import json
from contextlib import contextmanager

import pytest

from app.learn.lessons import rounds
from app.learn.lessons.shelf import Shelf
from app.learn.lessons.skeleton import FILES
from app.teach.classes.plan import LessonPart
from app.teach.lecture.screens import unfold
from tests.serving import serving
from tests.teach.classes.held import Browser
from tests.web.test_given import bring, packed

NOTE, REASON = "What you want to remember", "raised its term by one"
QUESTION = {"kind": "question", "ask": "choices", "text": {"en": "Will it?"}, "truth": "0"}
QUESTION["choices"] = [{"en": "Yes"}, {"en": "No"}]
RAFT = {"kind": "lesson", "lesson": "raft-election", "from": "votes"}
SHOW_NODE = {"kind": "node", "text": "Who will lead?"}


def plan_of(*parts):
    return {"version": 1, "title": {"en": "Mine"}, "parts": [it | {"minutes": 5} for it in parts]}


def with_student(served, **opened):
    lead, ada = Browser(served), Browser(served)
    id = lead.post("classes", **opened)["id"]
    ada.post("join", id=id, name="Ada")
    return id, lead, ada


@contextmanager
def stage_of(student, id):
    with student.watch(student.served.classes.get(id).state.room) as stage:
        yield stage


def all_that_a_student_gets(ada, id):
    room = ada.served.classes.get(id).state.room
    pages = [f"/class/{id}", f"/class/{id}/projector", f"/class/{id}/lead", f"/embed/classes/{id}"]
    data = [f"classes/{id}/{it}" for it in ("mine", "homework", "due", "plan", "challenges", "storyboard")]
    data += ["seats", f"rooms/{room}", f"rooms/{room}/branches/b1/journal"]
    texts = [ada.http.get(it).text for it in (*pages, *(f"/api/{it}" for it in data))]
    with ada.talk(id, "student") as phone, ada.talk(id, "projector") as wall, stage_of(ada, id) as stage:
        phone.hear("you"), wall.hear("screen"), stage.hear("welcome")
        return json.dumps([texts, phone.seen, wall.seen, stage.seen], ensure_ascii=False)


@pytest.mark.ci
@pytest.mark.parametrize("is_planned", [False, True])
def test_an_uploaded_lessons_name_reaches_students_only_after_the_class(served, is_planned):
    name = bring(served, packed())["name"]
    opened = {"plan": plan_of({"kind": "lesson", "lesson": name})} if is_planned else {"lesson": name}
    id, lead, ada = with_student(served, **opened)
    assert name not in all_that_a_student_gets(ada, id)
    is_explained = False
    for screen in lead.screens(id):
        lead.jump(id, screen)
        got = all_that_a_student_gets(ada, id)
        assert name not in got, screen
        assert NOTE not in got
        is_explained |= REASON in got
        assert not (is_explained and screen == "0/leader/vote")
    assert is_explained
    lead.post(f"classes/{id}/end", 204)
    assert [it["name"] for it in ada.http.get(f"/api/classes/{id}/mine").json()["lessons"]] == [name]


@pytest.mark.ci
def test_a_plans_own_notes_stay_and_its_reason_comes_with_the_reveal(served):
    asked = QUESTION | {"explanation": {"en": REASON}, "notes": {"vote": NOTE}}
    id, lead, ada = with_student(served, plan=plan_of({"kind": "break", "notes": {"break": NOTE}}, asked))
    for screen, is_known in (("0/break", False), ("1/vote", False), ("1/reveal", True)):
        lead.jump(id, screen)
        got = all_that_a_student_gets(ada, id)
        assert (NOTE in got, REASON in got) == (False, is_known)


@pytest.mark.ci
def test_a_lesson_of_the_operators_folder_opens_to_its_students_after_its_last_vote(tmp_path):
    (tmp_path / "mine").mkdir()
    for name, text in FILES.items():
        (tmp_path / "mine" / name).write_text(text, encoding="utf-8")
    addresses = ["/lessons/mine", "/lessons/mine/text", "/api/lessons/mine", "/api/lessons/mine/recording"]
    with serving(live=False, lessons=tmp_path) as served:
        id, lead, ada = with_student(served, lesson="mine")

        def statuses(browser):
            return {browser.http.get(it).status_code for it in addresses}

        assert (statuses(ada), statuses(lead), statuses(Browser(served))) == ({403}, {200}, {200})
        lead.jump(id, "0/leader/vote")
        assert ada.post("lessons/mine/rooms", 403, step="leader")["code"] == "lesson-in-class"
        assert ada.http.get("/api/lessons/raft-election").status_code == 200
        lead.jump(id, "0/leader/0")  # its run goes on
        assert statuses(ada) == {403}
        lead.jump(id, "0/leader/why")
        assert statuses(ada) == {200}


@pytest.mark.parametrize(
    ("later", "opens_shop"), [('caption = "The end."', True), ('caption = "The end."\nnotes = "Psst"', False)]
)
def test_the_shop_gets_an_own_lessons_name_only_if_nothing_secret_follows(tmp_path, later, opens_shop):
    (tmp_path / "mine").mkdir()
    for name, more in (("lesson.toml", '[[step]]\nid = "end"'), ("en.toml", f"[step.end]\n{later}")):
        text = (rounds.HOME / "shop-split" / name).read_text(encoding="utf-8")
        (tmp_path / "mine" / name).write_text(f"{text}\n{more}\n", encoding="utf-8")
    screens = unfold([LessonPart("mine", minutes=1)], Shelf(tmp_path))
    challenge = next(it.content["step"]["challenge"] for it in screens if it.kind == "challenge")
    assert (challenge["isInShop"], challenge["lesson"]) == (opens_shop, "mine" * opens_shop)


@pytest.mark.parametrize(
    ("part", "vote", "reveal"),
    [
        (RAFT, "1/votes/vote", "1/votes/0"),
        (QUESTION | {"scenario": "leader-cut-off"}, "1/vote", "1/reveal"),
    ],
)
def test_nobody_runs_a_copy_during_a_vote_about_the_run(served, part, vote, reveal):
    id, lead, ada = with_student(served, plan=plan_of({"kind": "break"}, part))
    lead.jump(id, vote)
    with stage_of(ada, id) as stage, Browser(served).watch(served.classes.get(id).state.room) as stranger:
        assert {it.ask("fork", private=True)["code"] for it in (stage, stranger)} == {"class-predicting"}
        lead.jump(id, reveal)
        assert stage.ask("fork", private=True)["type"] == "ok"
        with ada.talk(id, "student") as phone:
            phone.does("follow", on=False)
        lead.jump(id, vote)  # without answers, it opens again
        assert stage.ask("transport", action="play")["code"] == "class-predicting"
        assert served.classes.get(id).state.people["p1"].follows


@pytest.mark.parametrize(
    ("part", "asked", "may_explore"),
    [
        (RAFT | {"from": "heartbeats", "to": "heartbeats"}, SHOW_NODE, False),
        ({"kind": "explore"}, SHOW_NODE, True),
        (RAFT | {"from": "heartbeats", "to": "heartbeats"}, {"kind": "text", "text": "Too fast?"}, True),
    ],
)
def test_the_leads_own_question_stops_exploring_only_if_it_is_about_the_run(served, part, asked, may_explore):
    id, lead, ada = with_student(served, plan=plan_of(part))
    lead.jump(id, 0)
    with lead.talk(id, "lead") as desk, stage_of(ada, id) as stage:
        desk.does("ask", **asked)
        assert (stage.ask("fork", private=True)["type"] == "ok") == may_explore
        desk.does("close")
        assert stage.ask("fork", private=True)["type"] == "ok"
