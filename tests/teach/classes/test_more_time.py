"""More time for one student: after a vote has closed, and for the homework."""

from __future__ import annotations

import json
from typing import Any

import msgspec
import pytest

from app.sim.errors import Refused
from app.teach.classes import session as session_module
from app.teach.classes.events import LEAD, Answer, Event, Extend, Late, TimeUp, Went
from app.teach.classes.facts import Fact, pack, unpack
from app.teach.classes.more_time import as_stored
from app.teach.classes.reduce import fold, reduce
from app.teach.classes.state import DAY, ClassState
from app.teach.classes.views import view_for_all, view_for_person
from app.teach.web import homework_answers
from tests.serving import Served
from tests.sweeping import for_each
from tests.teach.classes import test_reduce
from tests.teach.classes.held import Browser, MakeClass
from tests.teach.classes.homework import Homework
from tests.teach.classes.test_practice import Practising
from tests.teach.classes.test_reduce import WHICH, fact, refusal


def closed_vote(percent: int) -> ClassState:
    """It was open from 10 s to 70 s. p1 has that much time, and p2 the usual."""
    facts = [
        fact(LEAD, "extend", person="p1", percent=percent),
        fact(LEAD, "ask", at=10_000, truth="1", **WHICH),
        fact(LEAD, "close", at=70_000),
    ]
    return fold(test_reduce.a_class("p1", "p2"), facts)


def answered(state: ClassState, by: str, at: int) -> ClassState:
    stored = pack(Fact(by, at, as_stored(state, by, Answer("q1", "1"), at)))
    return reduce(state, unpack(stored))[0]


def takes_answer(state: ClassState, by: str, at: int) -> bool:
    try:
        return answered(state, by, at).questions[0].mark_of(by) == "right"
    except Refused:
        return False


@for_each(("percent", "end"), [(150, 100_000), (200, 130_000), (300, 190_000)])
def test_a_student_has_a_multiple_of_the_time_for_which_the_vote_was_open(percent: int, end: int) -> None:
    state = closed_vote(percent)
    assert takes_answer(state, "p1", end - 1)
    assert not takes_answer(state, "p1", end)
    assert not takes_answer(answered(state, "p1", 70_000), "p2", 70_000)


def test_without_a_limit_only_the_lead_ends_the_vote() -> None:
    state = closed_vote(0)
    assert takes_answer(state, "p1", DAY)
    for ending in (fact(LEAD, "reveal"), fact(LEAD, "dismiss"), fact(LEAD, "end"), Fact(LEAD, 0, TimeUp())):
        assert not takes_answer(reduce(state, ending)[0], "p1", 70_001)


def test_a_vote_that_is_reopened_keeps_its_time_and_a_second_vote_has_its_own() -> None:
    close = fact(LEAD, "close", at=510_000)
    reopened = fold(closed_vote(200), [fact(LEAD, "reopen", at=500_000, question="q1"), close])
    second = fold(closed_vote(200), [fact(LEAD, "again", at=500_000), close])
    assert (reopened.questions[0].lasted, second.questions[0].lasted) == (70_000, 10_000)


def test_nobody_else_learns_who_has_more_time_and_no_answer_is_shown_meanwhile() -> None:
    usual, more = closed_vote(100), closed_vote(200)
    assert view_for_all(more) == view_for_all(usual)
    assert view_for_person(more, more.people["p2"]) == view_for_person(usual, usual.people["p2"])
    assert view_for_person(more, more.people["p1"])["percent"] == 200
    assert "truth" not in view_for_all(more)["question"]
    assert refusal(more, "p2", "extend", person="p2", percent=0) == "class-not-yours"


@for_each(("percent", "kept"), [(100, 150), (300, 300), (0, 0)])
def test_merged_seats_keep_the_longer_time(percent: int, kept: int) -> None:
    facts = [fact(LEAD, "extend", person="p2", percent=150), fact(LEAD, "merge", person="p1", into="p2")]
    assert fold(closed_vote(percent), facts).people["p2"].time_percent == kept


@for_each("event", [Extend("p1", 200), Late(Answer("q1", "1")), TimeUp()])
def test_the_facts_of_format_8_are_read_from_their_own_field(event: Event) -> None:
    stored = msgspec.json.encode([LEAD, 5, Went(LEAD), [], event])
    assert unpack(stored) == Fact(LEAD, 5, event)


def test_a_late_answer_in_a_practice_round_is_graded_and_counted(a_class: MakeClass) -> None:
    held: Any = Practising(a_class(), "Ada", "Bo")
    with held.lead, held.phones[0], held.phones[1]:
        held.lead.does("extend", person="p1", percent=0)
        held.start()
        held.lead.does("close")
        assert held.phones[0].until("sheet")["key"] is None
        held.answer(0)
        assert held.phones[1].does("respond", question="q1", response={})["code"] == "class-closed"
        assert held.reveal()["tallies"] == [{"right": 1}]


def test_playing_a_step_to_its_end_closes_the_vote_for_everybody(served: Served) -> None:
    lead, ada = Browser(served), Browser(served)
    id = lead.post("classes", lesson="raft-election")["id"]
    ada.post("join", id=id, name="Ada")
    with lead.talk(id, "lead") as leading, ada.talk(id, "student") as phone:
        leading.does("extend", person="p1", percent=0)
        lead.jump(id, "0/votes/vote")
        lead.jump(id, "0/votes/0")
        assert phone.does("answer", question="q1", value="0")["code"] == "class-closed"


@pytest.mark.ci
def test_one_student_gets_a_later_deadline(served: Served, monkeypatch: pytest.MonkeyPatch) -> None:
    homework = Homework(served)
    ada, bo = homework.student("Ada"), homework.student("Bo")
    due, path = homework.get().json()["due"], f"classes/{homework.id}/homework/roster"
    later = due + 5 * DAY
    for module in (session_module, homework_answers):
        monkeypatch.setattr(module, "wall_milliseconds", lambda: due + 1)
    for wrong in (due, due + 91 * DAY):
        assert (
            homework.teacher.post(path, 422, action="extend", person="p1", due=wrong)["code"] == "assign-due"
        )
    homework.teacher.post(path, 204, action="extend", person="p1", due=later)

    assert (ada.get("")["due"], ada.get("")["open"]) == (later, True)
    assert ada.answer()["you"]["progress"]["raft-electable"]["right"] == 1
    assert bo.question(status=422)["code"] == "assign-closed"
    assert str(later) not in json.dumps(bo.get(""))
    assert Browser(served).post("join", 422, id=homework.id, name="Late")["code"] == "class-over"
    assert homework.get().json()["kept"] == later + served.hub.settings.class_days * DAY

    homework.teacher.post(path, 204, action="extend", person="p1")
    assert ada.question(status=422)["code"] == "assign-closed"
