"""Improvising, and the stopwatch of the class."""

from __future__ import annotations

from app.teach.classes.events import LEAD, SERVER, Begin, Reach
from app.teach.classes.facts import Fact
from app.teach.classes.reduce import reduce
from app.teach.classes.state import ClassState
from app.teach.classes.views import view_for_all
from tests.teach.classes.test_plan import a_plan
from tests.teach.classes.test_reduce import a_class, after, refusal

ORIGIN = {"branch": "b1", "seq": 7, "time": 900, "playing": False, "beat": 1}
ASKED = {"kind": "number", "text": "How many?"}


def reach(state: ClassState, number: int) -> ClassState:
    return reduce(state, Fact(SERVER, 1, Reach(number, 0, "r", ("n1",))))[0]


def in_a_break() -> ClassState:
    plan = a_plan({"kind": "break", "minutes": 5}, {"kind": "explore", "minutes": 5})
    return reach(after(a_class("p1", "p2"), (SERVER, "plan", {"plan": plan})), 0)


def test_a_detour_shows_the_cluster_and_remembers_where_it_began() -> None:
    state = after(in_a_break(), (LEAD, "improvise", ORIGIN), (LEAD, "improvise", ORIGIN | {"seq": 9}))
    assert (view_for_all(state)["detour"], state.shows_cluster) == (ORIGIN, True)
    assert not after(state, (LEAD, "resume", {})).shows_cluster
    assert reach(state, 1).detour is None
    assert refusal(state, "p1", "improvise", **ORIGIN) == refusal(state, "p1", "resume") == "class-not-yours"


def test_a_lessons_question_waits_with_its_answers() -> None:
    answer = ("p1", "answer", {"question": "q1", "value": "3"})
    state = after(
        a_class("p1"), (LEAD, "ask", ASKED | {"step": "votes"}), answer, (LEAD, "improvise", ORIGIN)
    )
    assert state.question is None
    back = after(state, (LEAD, "ask", ASKED), (LEAD, "resume", {}))
    assert back.question is not None
    assert (back.question.id, back.question.answers) == ("q1", {"p1": "3"})


def test_a_waiting_question_can_be_dismissed_once_it_is_revealed() -> None:
    asked = after(a_class(), (LEAD, "ask", ASKED | {"step": "votes"}))
    assert refusal(after(asked, (LEAD, "improvise", ORIGIN)), LEAD, "dismiss") == "class-no-question"
    state = after(asked, (LEAD, "reveal", {}), (LEAD, "improvise", ORIGIN))
    dismiss, resume = (LEAD, "dismiss", {}), (LEAD, "resume", {})
    assert after(state, dismiss, resume).question is None
    assert after(state, (LEAD, "ask", ASKED), dismiss, resume).question == state.questions[0]


def test_a_question_that_was_asked_on_the_spot_stays() -> None:
    assert after(a_class(), (LEAD, "ask", ASKED), (LEAD, "improvise", ORIGIN)).question is not None


def test_the_record_is_the_longest_time_of_any_student_in_this_part() -> None:
    state = after(in_a_break(), ("p1", "record", {"microseconds": 9}), ("p2", "record", {"microseconds": 4}))
    assert view_for_all(state)["plan"]["record"] == 9
    assert view_for_all(reach(state, 1))["plan"]["record"] == 0
    assert refusal(state, LEAD, "record", microseconds=99) == "class-not-yours"


def test_a_part_has_its_time_and_its_record_again_when_the_class_returns() -> None:
    state = after(in_a_break(), ("p1", "record", {"microseconds": 9}))
    state, _ = reduce(state, Fact(LEAD, 1_000, Begin()))
    clocks = []
    for number, at in [(1, 61_000), (0, 63_000), (0, 64_000), (1, 70_000), (0, 75_000)]:
        state, _ = reduce(state, Fact(SERVER, at, Reach(number, 0, "r", ("n1",))))
        plan = view_for_all(state)["plan"]
        clocks.append((at - plan["since"], plan["record"]))
    assert clocks == [(0, 0), (60_000, 9), (61_000, 9), (2_000, 0), (67_000, 9)]
