"""Practice as homework: each student's own questions, graded by the server, until the deadline."""

from __future__ import annotations

import csv
import io
import json
from concurrent.futures import ThreadPoolExecutor

import msgspec
import pytest

from app.learn.practice.exercises import Exercise, conventions_of, grade
from app.learn.practice.mastery import Skill, record
from app.learn.practice.question import Response
from app.learn.practice.registry import KINDS
from app.learn.practice.versions import FIRST, LATEST
from app.learn.tasks import skill as skill_module
from app.learn.tasks.attempt import Attempt
from app.learn.tasks.skill import SkillTask
from app.teach.classes import session as session_module
from app.teach.classes.homework import rules
from app.teach.classes.state import DAY
from app.teach.web import homework_answers
from tests.serving import Served
from tests.sweeping import for_each
from tests.teach.classes.held import Browser, MakeClass
from tests.teach.classes.homework import ELECT, QUORUM, Homework, Student, any_response, exercise_of, tomorrow

FIRST_RULE = KINDS[ELECT].rules[0]


def answer(task: SkillTask, earlier: list[Attempt], exercise: Exercise, response: Response) -> Attempt:
    submission = {"number": len(earlier), "fingerprint": exercise.fingerprint, "response": response}
    earlier.append(task.grade(earlier, 7, "p1", submission, 1)[0])
    return earlier[-1]


@for_each("skill", KINDS)
def test_a_skill_is_complete_when_a_first_day_of_practice_alone_would_be_done(skill: str) -> None:
    task, attempts, alone = SkillTask.named(skill, FIRST), [], Skill()
    while not task.is_closed(attempts):
        exercise = task.next_exercise(attempts, 7, "p1")
        response = exercise.key.response if attempts else exercise.key.mistakes[0].response
        alone = record(alone, exercise, grade(exercise, response), today=20_000)
        assert answer(task, attempts, exercise, response).completes == (alone.due > alone.day)
        assert len(attempts) < 40
    assert len({it.fingerprint for it in attempts}) == len(attempts) > 5


@pytest.mark.ci
@for_each("skill", KINDS, sample=2)
def test_a_student_who_keeps_a_misconception_does_not_complete_the_skill(skill: str) -> None:
    task = SkillTask.named(skill)
    for rule in KINDS[skill].targets(LATEST):
        attempts: list[Attempt] = []
        for _ in range(8):
            exercise = task.next_exercise(attempts, 7, "p1")
            wrong = (it.response for it in exercise.key.mistakes if it.rule == rule.name)
            assert not answer(task, attempts, exercise, next(wrong, exercise.key.response)).completes
        assert rule.name in attempts[-1].suspected


@pytest.mark.ci
def test_a_student_has_own_questions_and_goes_on_with_them_on_any_device(served: Served) -> None:
    homework = Homework(served)
    ada, *others = (homework.student(name) for name in "ABCD")
    assert len({student.question()["fingerprint"] for student in (ada, *others)}) > 1
    ada.answer()
    phone = Browser(served)
    link = ada.browser.post(f"classes/{homework.id}/seat/link", 200)["url"]
    phone.post(f"classes/{homework.id}/seat", 204, token=link.partition("#seat=")[2])
    assert Student(phone, homework.id).question() == ada.question() == ada.question()
    assert Student(phone, homework.id).complete() == 4
    assert ada.question(status=422)["code"] == "assign-complete"


def test_neither_key_nor_seed_reaches_a_page_before_the_answer(served: Served) -> None:
    homework = Homework(served)
    ada = homework.student()
    exercise, posed = exercise_of(served, homework.id, ada.person, ELECT), ada.question()
    assert set(posed) == {"number", "fingerprint", "question"}
    assert posed["question"] == json.loads(msgspec.json.encode(exercise.question))
    assert ada.get(f"/skills/{ELECT}/run?number=0", 422)["code"] == "assign-stale"
    with ada.browser.talk(homework.id, "student") as talk:
        talk.hear("you")
        heard = json.dumps(talk.seen)
    pages = [f"/class/{homework.id}", f"/api/{ada.path}", f"/api/classes/{homework.id}/mine"]
    seen = heard + json.dumps(posed) + "".join(ada.browser.http.get(path).text for path in pages)
    secret = str(served.classes.sessions[homework.id].state.assignment.secret)
    assert secret not in seen + homework.get().text + homework.get("answers.json").text
    assert '"seed"' not in seen
    verdict = ada.answer(believes=FIRST_RULE.name)["verdict"]
    assert (verdict["right"], verdict["key"]["response"]) == (False, exercise.key.response)
    run = ada.get(f"/skills/{ELECT}/run?number=0&name={FIRST_RULE.name}")
    assert (
        run
        == served.http.get(
            f"/api/practice/{ELECT}/{exercise.seed}/runs/{FIRST_RULE.name}?generator={LATEST}"
        ).json()
    )


def test_only_the_first_answer_to_a_question_counts(served: Served) -> None:
    homework = Homework(served)
    ada = homework.student()
    posed, key = ada.question(), exercise_of(served, homework.id, ada.person, ELECT).key
    assert ada.send(posed, {"nonsense": ["x"]}, status=422)["code"] == "practice-response"
    assert ada.send(posed | {"fingerprint": "0"}, key.response, status=422)["code"] == "assign-stale"
    with ThreadPoolExecutor(4) as pool:
        replies = list(pool.map(lambda _: ada.send(posed, key.mistakes[0].response), range(4)))
    replies.append(ada.send(posed, key.response))
    assert all(reply == replies[0] for reply in replies)
    assert (replies[0]["verdict"]["right"], replies[0]["you"]["progress"][ELECT]["answered"]) == (False, 1)


def test_only_the_lead_sets_and_sees_homework_and_only_the_server_grades(served: Served) -> None:
    homework = Homework(served)
    ada = homework.student()
    assert ada.get("/results", 403)["code"] == "class-lead"
    ada.browser.post(ada.path, 403, skills=[QUORUM], due=tomorrow())
    ada.browser.post(f"{ada.path}/roster", 403, action="lock")
    assert Browser(served).http.get(f"/api/{ada.path}/skills/{ELECT}/question").json()["code"] == "class-seat"
    assert ada.question(QUORUM, 422)["code"] == "assign-skill"
    ada.answer()
    graded = homework.get("answers.json").json()["homework"]["answers"][0]
    forged = {name: value for name, value in graded.items() if name not in ("person", "at")}
    with ada.browser.talk(homework.id, "student") as talk:
        assert talk.does("graded", **forged | {"completes": True})["type"] == "refused"
        attempt = {"task": f"skill:{ELECT}", "at": 1, "right": True, "completes": True}
        assert talk.does("attempted", attempt=attempt)["type"] == "refused"
    assert not ada.get("")["you"]["progress"][ELECT]["complete"]


def test_bad_homework_is_refused_and_opens_nothing(served: Served) -> None:
    before = len(served.classes.sessions), len(served.hub.rooms)
    for skills, due, code in (
        ([], tomorrow(), "assign-no-skills"),
        (["juggling"], tomorrow(), "practice-unknown-kind"),
        ([ELECT], tomorrow() - 2 * DAY, "assign-due"),
        ([ELECT], tomorrow() + 90 * DAY, "assign-due"),
    ):
        assert Browser(served).post("homework", 422, skills=skills, due=due)["code"] == code
    assert (len(served.classes.sessions), len(served.hub.rooms)) == before


def test_the_teacher_sees_students_by_skills_and_their_misconceptions(served: Served) -> None:
    homework = Homework(served, QUORUM, ELECT)
    ada, bob, _ = (homework.student(name) for name in ("Ada", "=Bob", "Cy"))
    for student in (ada, bob):
        student.answer(believes=FIRST_RULE.name)
    answered = 1 + ada.complete()
    results = homework.get().json()
    progress = [student["progress"][ELECT] for student in results["students"]]
    assert [(it["complete"], it["answered"]) for it in progress] == [(True, answered), (False, 1), (False, 0)]
    first = results["misconceptions"][0]
    assert (first["rule"], first["showed"], first["still"]) == (FIRST_RULE.name, ["p1", "p2"], ["p2"])
    assert first["lesson"]["address"] == FIRST_RULE.lesson

    def table(name: str) -> list[dict[str, str]]:
        return list(csv.DictReader(io.StringIO(homework.get(name).text.lstrip("\ufeff"))))

    students = table("students.csv")
    assert [row["homework: skills completed, of 2"] for row in students] == ["1", "0", "0"]
    assert students[0]["answers: Who can be elected?"] == str(answered)
    counts = [
        [row[it] for it in ("questions answered", "answered right", "answered wrong")] for row in students
    ]
    assert counts == [[str(answered), str(answered - 1), "1"], ["1", "0", "1"], ["0", "0", "0"]]
    last = table("answers.csv")[-1]
    assert (last["what"], last["name"], last["right"]) == ("homework", "'=Bob", "no")
    assert first["name"]["en"] in last["in words"]
    assert homework.get("answers.json").json()["homework"]["scores"] == {"p1": 1, "p2": 0, "p3": 0}
    assert homework.get("class.xlsx?lang=zh").status_code == 200


def test_a_class_gets_homework_for_its_seats_and_for_absent_students(a_class: MakeClass) -> None:
    held = a_class()
    present, path = held.student(), f"classes/{held.id}/homework"
    assert held.lead.post(path, 422, skills=[ELECT], due=tomorrow())["code"] == "assign-early"
    with held.lead.talk(held.id, "lead") as lead:
        lead.does("end")
        due = tomorrow()
        held.lead.post(path, 204, skills=[ELECT], due=due)
        assert lead.until("class", skills=1)["until"] == due
    ada, bob = Student(present, held.id), Student(held.student("Bob"), held.id)
    ada.complete()
    posed = bob.question()
    held.lead.post(path, 204, skills=[QUORUM, ELECT], due=tomorrow())
    assert bob.question() == posed
    students = held.lead.http.get(f"/api/{path}/results").json()["students"]
    assert [(it["absent"], it["progress"][ELECT]["complete"]) for it in students] == [
        (False, True),
        (True, False),
    ]


def test_merged_seats_keep_all_answers_and_the_better_progress(served: Served) -> None:
    homework = Homework(served)
    laptop, phone = homework.student("Ada"), homework.student("ada's phone")
    laptop.complete()
    phone.answer(believes=FIRST_RULE.name)
    homework.teacher.post(
        f"{phone.path}/roster", 204, action="merge", person=laptop.person, into=phone.person
    )
    (merged,) = homework.get().json()["students"]
    assert (merged["progress"][ELECT]["complete"], merged["progress"][ELECT]["answered"]) == (True, 6)
    assert laptop.get("")["you"]["id"] == phone.person


@pytest.mark.parametrize("answered", [(0, 0), (2, 1)])
def test_the_answers_in_progress_count_once_after_a_merge(served: Served, answered: tuple[int, int]) -> None:
    homework = Homework(served)
    laptop, phone = seats = homework.student("Ada"), homework.student("ada's phone")
    for seat, count in zip(seats, answered, strict=True):
        for _ in range(count):
            seat.answer()
    begun = [(it, it.question(), exercise_of(served, it.id, it.person, ELECT).key.response) for it in seats]
    homework.teacher.post(
        f"{phone.path}/roster", 204, action="merge", person=laptop.person, into=phone.person
    )
    for seat, posed, response in 2 * begun:
        seat.send(posed, response)
    (merged,) = homework.get().json()["students"]
    different = len({posed["fingerprint"] for _, posed, _ in begun})
    assert merged["progress"][ELECT]["answered"] == sum(answered) + different


def test_homework_closes_at_its_deadline_and_is_deleted_later(
    served: Served, monkeypatch: pytest.MonkeyPatch
) -> None:
    homework = Homework(served)
    ada = homework.student()
    posed, due = ada.question(), homework.get().json()["due"]
    for module in (session_module, homework_answers):
        monkeypatch.setattr(module, "wall_milliseconds", lambda: due + 1)
    assert ada.send(posed, any_response(posed["question"]), status=422)["code"] == "assign-closed"
    assert Browser(served).post("join", 422, id=homework.id, name="Late")["code"] == "class-over"
    monkeypatch.undo()
    kept = homework.get().json()["kept"]
    assert kept == due + served.hub.settings.class_days * DAY
    served.work(served.classes.sweep(int(kept)))
    assert homework.get().status_code == 200
    served.work(served.classes.sweep(int(kept) + 1))
    assert homework.get().status_code == 404


def test_answers_are_limited_for_a_student_and_for_a_class(
    served: Served, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(skill_module, "MAX_ATTEMPTS", 2)
    monkeypatch.setattr(rules, "MAX_ANSWERS_PER_CLASS", 3)
    homework = Homework(served)
    ada, bob = homework.student("Ada"), homework.student("Bob")
    ada.answer(), ada.answer()
    assert ada.question(status=422)["code"] == "assign-answers"
    bob.answer()
    assert bob.question(status=422)["code"] == "assign-full"


@pytest.mark.ci
def test_questions_follow_the_course_s_convention_until_it_is_changed(served: Served) -> None:
    homework = Homework(served, "clocks")
    student, path = homework.student(), f"classes/{homework.id}/homework"

    def after(status: int = 204, **change: object) -> list[str]:
        homework.teacher.post(path, status, skills=["clocks"], due=tomorrow(), **change)
        seed = exercise_of(served, homework.id, student.person, "clocks").seed or 0
        return [it.name for it in conventions_of(KINDS["clocks"], seed)]

    assert after(conventions=["receipts-merge"]) == after() == ["receipts-merge"]
    assert after(422, conventions=["mine"]) == homework.get().json()["conventions"] == ["receipts-merge"]
    student.answer("clocks")
    assert after(conventions=[]) == []
