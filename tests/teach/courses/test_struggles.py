"""Who mostly answers wrongly, and what a rehearsal leaves behind."""

import pytest

from app.learn.practice.registry import KINDS
from app.teach.courses.marks import Records
from app.teach.courses.reports import Tally
from app.teach.courses.struggles import Struggle, struggles_of
from app.teach.courses.students import new_student
from tests.teach.courses.term import PLAN, QUESTION, SKILL, Term

A, B, POLLS = "skill:a", "skill:b", "lesson:c"


@pytest.mark.parametrize(
    ("tallies", "completed", "expected"),
    [
        ([(A, 10, 9, 5)], 0, Struggle(9, 10, [A])),
        ([(A, 10, 1, 5)], 0, None),
        ([(A, 10, 5, 5)], 0, None),
        ([(A, 3, 3, 5)], 0, None),
        ([(A, 2, 2, 5), (B, 4, 3, 5), ("", 1, 1, 5)], 0, Struggle(6, 7, [B, A])),
        ([(A, 40, 0, 5), (B, 6, 5, 5)], 5, Struggle(5, 6, [B])),
        ([(A, 40, 0, 5), (POLLS, 6, 5, 5)], 5, None),
        ([(A, 20, 13, 5)], 5, None),
        ([(A, 20, 0, 5), (A, 6, 5, 9)], 5, Struggle(5, 6, [A])),
    ],
)
def test_who_struggles(tallies, completed, expected):
    ada = new_student("Ada", joined=1)
    standings = [(ada.id, "w1", A, 1, 1, completed)] if completed else []
    records = Records([ada], [], {}, [], [], standings)
    assert struggles_of(records, {ada.id: [Tally(*it) for it in tallies]}, {}).get(ada.id) == expected


@pytest.mark.ci
def test_wrong_homework_is_shown_with_what_to_practise_and_changes_no_mark(served):
    term = Term(served)
    assignment = term.assign(SKILL, *({"question": QUESTION | {"text": f"Who {n}?"}} for n in range(4)))
    ada, bob, cy = (term.student(name) for name in ("Ada", "Bob", "Cy"))
    for _ in range(4):
        ada.hand_in(
            assignment, SKILL, **ada.next_answer(assignment) | {"response": wrong_one(ada, assignment)}
        )
        bob.answer(assignment)
    for task in term.get()["assignments"][0]["tasks"][1:]:
        cy.hand_in(assignment, task["id"], value="1")
    marks = term.get("/marks")
    assert {
        id: (
            it["wrong"],
            it["answers"],
            [topic["address"] or topic["title"]["en"] for topic in it["practise"]],
        )
        for id, it in marks["struggles"].items()
    } == {ada.id: (4, 4, ["/practice/raft-electable"]), cy.id: (4, 4, ["Week 1"])}
    assert {(it["score"], it["behind"]) for it in marks["students"]} == {(0, False)}


def wrong_one(student, assignment):
    right = student.next_answer(assignment)["response"]
    wrong = (student.next_answer(assignment, it.name)["response"] for it in KINDS["raft-electable"].rules)
    return next(it for it in wrong if it != right)


def test_wrong_answers_in_class_lead_to_its_lesson_also_from_an_older_cache(served):
    term = Term(served)
    ada = term.student()
    held = term.open_class(PLAN | {"parts": [{"kind": "lesson", "minutes": 5, "lesson": "raft-election"}]})
    ada.attend()
    with term.teacher.talk(held, "lead") as desk, ada.browser.talk(held, "student") as phone:
        for number, truth in enumerate(["1", "1", "1", "1", "0", None], 1):
            desk.does("ask", kind="choices", text="Who?", choices=["a", "b"], truth=truth)
            phone.does("answer", question=f"q{number}", value="0")
        desk.does("end")
    found = term.get("/marks")["struggles"]
    assert (found[ada.id]["wrong"], found[ada.id]["answers"]) == (4, 5)
    assert [it["address"] for it in found[ada.id]["practise"]] == ["/lessons/raft-election"]

    async def forget_tallies():
        db = served.database
        await db.wait_until_settled(db.write("UPDATE class_report SET report = ?", '{"over":1}'))

    served.work(forget_tallies())
    assert term.get("/marks")["struggles"] == found


def test_a_student_was_not_absent_from_a_rehearsal(served):
    term = Term(served)
    ada, bob = term.student(), term.student("Bob")
    term.hold_class()
    held = term.hold_class(bob)
    assert [(it["id"], it["attended"]) for it in ada.page()["classes"]] == [(held, False)]
