"""Students' work in a merge, and the key of a teacher's question."""

import time

import pytest

from app.teach.classes.state import DAY
from app.teach.courses.students import Student, matches_among
from app.teach.web import course_tasks
from tests.teach.courses.term import LAB, QUESTION, SKILL, Term, in_days


def merge(term, other, into):
    term.post("/merges", pairs=[{"student": other.id, "into": into.id}])


@pytest.mark.ci
@pytest.mark.parametrize("answered", [(0, 0, 0), (2, 0, 1), (1, 1, 2)])
def test_the_answers_in_progress_count_once_after_two_merges(served, answered):
    term = Term(served)
    assignment, rows = term.assign(SKILL), [term.student() for _ in answered]
    for row, count in zip(rows, answered, strict=True):
        for _ in range(count):
            row.answer(assignment)
    open_answers = [row.next_answer(assignment) for row in rows]
    merge(term, rows[0], rows[1])
    merge(term, rows[1], rows[2])
    for row, answer in 2 * list(zip(rows, open_answers, strict=True)):
        graded = row.hand_in(assignment, SKILL, **answer)
        assert graded["right"]
    fingerprints = {it["fingerprint"] for it in open_answers}
    assert sum(answered) < graded["task"]["answered"] <= sum(answered) + len(fingerprints)
    rows[0].hand_in(assignment, SKILL, 422, **open_answers[0] | {"fingerprint": "other"})


def test_a_skill_goes_on_from_the_row_that_has_come_further(served):
    term = Term(served)
    assignment, phone, laptop = term.assign(SKILL), term.student(), term.student()
    points = [phone.answer(assignment)["task"]["points"] for _ in range(3)][-1]
    assert laptop.answer(assignment)["task"]["points"] < points
    merge(term, phone, laptop)
    assert laptop.page()["assignments"][0]["tasks"][0]["points"] == points
    assert laptop.answer(assignment)["task"]["points"] > points


@pytest.mark.parametrize("step", ["attempts_at", "check_room"])
@pytest.mark.parametrize("task", [SKILL, LAB])
def test_a_merge_while_the_server_grades(served, monkeypatch, task, step):
    term = Term(served)
    assignment, phone, laptop = term.assign(task), term.student(), term.student()
    phone.answer(assignment) if task == SKILL else None
    submission = phone.next_answer(assignment) if task == SKILL else {"passed": True}
    original = getattr(course_tasks, step)

    async def merge_first(*args):
        monkeypatch.setattr(course_tasks, step, original)
        await course_tasks.asyncio.to_thread(merge, term, phone, laptop)
        return await original(*args)

    monkeypatch.setattr(course_tasks, step, merge_first)
    assert phone.hand_in(assignment, task, **submission)["right"]
    assert laptop.page()["assignments"][0]["tasks"][0]["answered"] == 1 + (task == SKILL)


def own_question(term, **more):
    assignment = term.assign({"question": QUESTION | {"explanation": "Because"} | more})
    return assignment, term.get()["assignments"][0]["tasks"][0]["id"]


@pytest.mark.parametrize("backwards", [False, True])
def test_of_two_answers_to_a_question_the_earlier_counts_also_by_a_new_key(served, backwards):
    term = Term(served)
    (assignment, task), first, again = own_question(term), term.student(), term.student()
    first.hand_in(assignment, task, value="1")
    again.hand_in(assignment, task, value="0")
    merge(term, *((again, first) if backwards else (first, again)))
    assert term.rows()["Ada"]["scores"] == [0]
    assert again.posed(assignment, task)["feedback"]["value"] == "1"
    for truth, score in (("1", 1), ("0", 0)):
        tasks = [{"id": task, "question": QUESTION | {"truth": truth}}]
        term.post(f"/assignments/{assignment}", title="Week", due=in_days(8), tasks=tasks, confirm=True)
        assert term.rows()["Ada"]["scores"] == [score]
    assert len(term.get("/export")["attempts"]) == 2


def test_the_key_waits_for_the_last_extension(served, monkeypatch):
    term = Term(served)
    (assignment, task), ada, bob = own_question(term), term.student(), term.student("Bob")
    term.post(f"/assignments/{assignment}/extensions", student=bob.id, due=in_days(9))
    hidden = {"value": "1", "right": False, "truth": None, "explanation": "", "hidden": True}
    assert ada.hand_in(assignment, task, value="1")["feedback"] == hidden
    now = time.time() * 1000
    monkeypatch.setattr(course_tasks, "wall_milliseconds", lambda: now + 8 * DAY)
    assert ada.posed(assignment, task)["feedback"] == hidden
    assert "feedback" not in bob.posed(assignment, task)
    monkeypatch.setattr(course_tasks, "wall_milliseconds", lambda: now + 10 * DAY)
    for student in (ada, bob):
        assert (
            student.posed(assignment, task)["feedback"].items()
            >= {"truth": "0", "explanation": "Because"}.items()
        )


def test_the_teacher_can_show_the_key_at_once_and_an_edit_keeps_that(served):
    term = Term(served)
    assignment, task = own_question(term, hide_key=False)
    tasks = [{"id": task, "question": QUESTION}]
    term.post(f"/assignments/{assignment}", title="Week", due=in_days(8), tasks=tasks)
    assert term.student().hand_in(assignment, task, value="1")["feedback"]["truth"] == "0"


def test_a_new_student_does_not_take_the_row_of_a_namesake_who_has_withdrawn(served):
    term, others = Term(served), "ID,Name,Status\n2601,Ada,\n2602,Bob,\n2603,Cy,\n"
    term.post("/roster", 200, text=others + "2604,Wei Wang,", save=True)
    read = term.post("/roster", 200, text=others + "2604,Wei Wang,Withdrawn\n2605,Wei Wang,", save=True)
    assert [it["reason"] for it in read["lines"][-2:]] == ["withdrawn", ""]
    assert [it["number"] for it in term.get("/marks")["students"][-2:]] == ["2604", "2605"]


def test_among_namesakes_only_the_right_number_is_certain():
    listed = [Student("a", "Wang, Wei", "00412328", 1), Student("b", "Wang, Wei", "00412335", 1)]

    def match(number):
        (found,) = matches_among([*listed, Student("new", "Wei Wang", number, joined=1)])
        return found.into, found.certain

    assert list(map(match, ["412328", "412329", "412353"])) == [("a", True), ("a", False), ("b", False)]
    assert not match("")[1]


def test_a_name_without_its_accents_is_certain_only_with_the_right_number():
    def is_certain(listed, typed, number="2026001"):
        row = Student("row", listed, "2026001", listed=1)
        return any(it.certain for it in matches_among([row, Student("new", typed, number, joined=1)]))

    pairs = [
        ("Jörg Weiß", "Jorg Weiss"),
        ("Jörg Öz", "Oez, Joerg"),
        ("Łukasz Żak", "Lukasz Zak"),
        ("Jose", "José"),
    ]
    assert [is_certain(*it) for it in pairs] == [True] * 4
    assert not any(is_certain("Jörg Weiß", "Jorg Weiß", number) for number in ("", "2026002"))
    assert not is_certain("Jörg Weiß", "Jurg Weiß")
