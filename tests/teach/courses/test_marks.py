"""Assignments, and the one table that every page and download shows."""

import csv
import io
from concurrent.futures import ThreadPoolExecutor

import pytest
from python_calamine import CalamineWorkbook

from app.learn.levels.shelf import levels
from app.learn.practice.registry import KINDS
from app.teach.classes import session
from app.teach.classes.state import DAY
from app.teach.courses.course import find_course
from tests.teach.classes.images import as_body, picture
from tests.teach.courses.term import LAB, PLAN, QUESTION, SKILL, Term, get, in_days

RULE = KINDS["raft-electable"].rules[0]


def question_id(term, number=0):
    return next(it["id"] for it in term.get()["assignments"][number]["tasks"] if "question" in it)


@pytest.mark.ci
def test_the_table_the_students_page_and_both_downloads_have_the_same_scores(served):
    term, level = Term(served), levels(None)[0]
    first = term.assign(SKILL, f"level:{level.name}", {"question": QUESTION}, LAB)
    term.assign(LAB, title="=Week 2", days=14)
    ada, bob, _ = (term.student(name, number=f"00{n}") for n, name in enumerate(("Ada", "Bob", "Cy")))
    term.hold_class(ada, bob)
    ada.complete(first)
    ada.hand_in(first, f"level:{level.name}", moves=list(level.challenge.solution))
    ada.hand_in(first, question_id(term), value="0")
    assert not bob.hand_in(first, question_id(term), value="1")["right"]
    assert not bob.hand_in(first, question_id(term), value="0")["right"]
    marks = term.get("/marks")
    assert [(it["of"], it["browser"]) for it in marks["assignments"]] == [(4, 1), (1, 1)]
    assert [it["scores"] for it in marks["students"]] == [[3, None], [0, None], [None, None]]
    assert [it["score"] for it in ada.page()["assignments"]] == [3, 0]
    files = [term.teacher.http.get(f"/api/{term.path}/marks.{kind}").content for kind in ("csv", "xlsx")]
    assert list(csv.reader(io.StringIO(files[0].decode("utf-8-sig"))))[1:] == [
        ["Ada", "000", "3", "", "3", "0", "1", "1"],
        ["Bob", "001", "", "", "0", "0", "1", "1"],  # no zero before the deadline
        ["Cy", "002", "", "", "0", "0", "0", "0"],
    ]
    assert "'=Week 2" in files[0].decode()
    assert CalamineWorkbook.from_filelike(io.BytesIO(files[1])).get_sheet_by_index(
        0, load_merged_cells=False
    ).to_python()[1:] == [
        ["Ada", "000", 3, "", 3, 0, 1, 1],
        ["Bob", "001", "", "", 0, 0, 1, 1],
        ["Cy", "002", "", "", 0, 0, 0, 0],
    ]


def test_no_key_or_secret_reaches_a_student_before_the_answer(served):
    term = Term(served)
    assignment = term.assign(SKILL, {"question": QUESTION | {"explanation": "Because"}})
    ada = term.student()
    seen = str([ada.page(), ada.posed(assignment), ada.posed(assignment, question_id(term))])
    assert not [word for word in ("truth", "Because", "seed", "mistakes") if word in seen]
    run = f"{term.path}/assignments/{assignment}/run?id={SKILL}&number=0"
    assert get(ada.browser, run, 422)["code"] == "assign-stale"
    ada.answer(assignment)
    assert get(ada.browser, run)
    secret = served.work(find_course(served.database, term.id)).secret
    assert str(secret) not in seen + str([term.get(), term.get("/export"), term.get("/marks")])


def test_an_answer_that_is_sent_several_times_at_once_counts_once(served):
    term = Term(served)
    assignment, ada = term.assign(SKILL), term.student()
    answers = [ada.next_answer(assignment, believes) for believes in (RULE.name, "") * 3]
    with ThreadPoolExecutor(6) as pool:
        replies = list(pool.map(lambda it: ada.hand_in(assignment, SKILL, **it), answers))
    assert all(reply == replies[0] for reply in replies)
    assert replies[0]["task"]["answered"] == 1


def test_work_counts_until_the_students_own_date(served, monkeypatch):
    term = Term(served)
    assignment = term.assign(LAB, days=1)
    ada, bob, cy = (term.student(name) for name in ("Ada", "Bob", "Cy"))
    ada.hand_in(assignment, LAB, passed=True)
    assert not any(row["behind"] for row in term.rows().values())
    now = session.time.time
    monkeypatch.setattr(session, "time", type("Later", (), {"time": lambda: now() + 2 * DAY / 1000}))
    term.post(f"/assignments/{assignment}/extensions", student=bob.id, due=in_days(1))
    assert {name: (row["behind"], row["missed"]) for name, row in term.rows().items()} == {
        "Ada": (False, 0),
        "Bob": (False, 0),
        "Cy": (True, 1),
    }
    assert cy.hand_in(assignment, LAB, 422, passed=True)["code"] == "assign-closed"
    assert bob.hand_in(assignment, LAB, passed=True)["task"]["complete"]


def test_a_student_is_behind_most_others_or_after_two_missed_classes(served):
    term = Term(served)
    assignment = term.assign(LAB)
    ada, bob, cy, dee = (term.student(name) for name in ("Ada", "Bob", "Cy", "Dee"))
    for student in (ada, bob, cy):
        student.hand_in(assignment, LAB, passed=True)
    term.hold_class(ada, dee)
    term.hold_class()
    assert [name for name, row in term.rows().items() if row["behind"]] == ["Dee"]
    term.hold_class(ada, bob, dee)
    assert [name for name, row in term.rows().items() if row["behind"]] == ["Cy", "Dee"]


def test_an_assignment_does_not_change_without_warning_and_a_corrected_key_grades_again(served):
    term = Term(served)
    assignment, ada = term.assign({"question": QUESTION}, LAB), term.student()
    path, id, due = f"/assignments/{assignment}", question_id(term), term.get()["assignments"][0]["due"]
    same = [{"id": id, "question": QUESTION}, LAB]
    corrected = [{"id": id, "question": QUESTION | {"truth": "1"}}, LAB]
    ada.hand_in(assignment, id, value="1")
    term.post(path, title="Renamed", due=due + DAY, tasks=same[::-1])
    assert ada.page()["assignments"][0]["changed"] == 0
    for change in ({"tasks": corrected}, {"tasks": [*same, SKILL]}, {"tasks": [LAB]}, {"due": due}):
        asked = {"title": "Renamed", "due": due + DAY, "tasks": same} | change
        assert term.post(path, 409, **asked)["params"] == {"count": 1}
    assert term.delete(path) == 409
    term.post(path, title="Renamed", due=due, tasks=corrected, confirm=True)
    (shown,) = ada.page()["assignments"]
    assert (shown["score"], bool(shown["changed"]), term.rows()["Ada"]["scores"]) == (1, True, [1])
    assert term.delete(f"{path}?confirm=true") == 204
    assert term.get("/export")["attempts"] == []


def test_a_bad_assignment_is_refused_and_sets_nothing(served):
    term = Term(served)
    for change, code in (
        ({"tasks": []}, "course-tasks"),
        ({"tasks": [LAB, "juggling:x"]}, "unknown-task"),
        ({"tasks": [{"question": QUESTION | {"truth": "7"}}]}, "class-answer"),
        ({"title": " \u200b"}, "course-title"),
        ({"due": in_days(-1)}, "course-due-past"),
        ({"due": in_days(200)}, "course-due-late"),
    ):
        asked = {"title": "Week", "due": in_days(1), "tasks": [LAB]} | change
        assert term.post("/assignments", 422, **asked)["code"] == code
    assert term.get()["assignments"] == []


def test_a_wrong_rule_is_counted_before_and_after_its_class_and_lives_until_it_is_cleared(served):
    term = Term(served)
    assignment = term.assign(SKILL)
    ada, bob, cy = (term.student(name) for name in ("Ada", "Bob", "Cy"))
    for student, believes in ((ada, RULE.name), (bob, RULE.name), (cy, "")):
        student.answer(assignment, believes)

    def rule():
        return next(it for it in term.get("/marks")["rules"] if it["rule"] == RULE.name)

    assert (rule()["treated"], rule()["before"], rule()["after"]) == ("", {"showed": 2, "of": 3}, None)
    lesson = {"kind": "lesson", "minutes": 5, "lesson": RULE.lesson.partition("#")[0]}
    term.end_class(term.open_class(PLAN | {"parts": [lesson]}))  # a rehearsal
    held = term.open_class(PLAN | {"parts": [lesson]})
    cy.attend()
    assert rule()["treated"] == ""
    term.end_class(held)
    ada.complete(assignment)
    bob.answer(assignment, RULE.name)
    found = rule()
    assert (found["treated"], found["alive"]) == (held, [bob.id])
    assert (found["before"], found["after"]) == ({"showed": 2, "of": 3}, {"showed": 1, "of": 2})


def test_a_large_table_can_come_before_its_wrong_rules(served, monkeypatch):
    term = Term(served)
    term.student().answer(term.assign(SKILL), RULE.name)
    whole = term.get("/marks")
    assert term.get("/marks?quick=true") == whole
    monkeypatch.setattr("app.teach.web.course_marks.LARGE_STANDINGS", 0)
    assert term.get("/marks?quick=true") == whole | {"rules": None, "struggles": None} != term.get("/marks")


def test_a_student_who_was_absent_gets_the_slides_and_runs_of_a_class_once_it_has_ended(served):
    term = Term(served)
    ada, key = term.student(), {"Authorization": f"Bearer {term.teacher.post('plans', plan=PLAN)['key']}"}
    image = served.http.post("/api/plan/images", json=as_body(picture()), headers=key).json()["id"]
    parts = [{"kind": "slide", "image": image}, {"kind": "scenario", "scenario": "60-figure-8"}]
    parts.insert(1, {"kind": "slide", "text": {"en": "The solution"}, "hidden": True})
    parts.append({"kind": "slide", "text": {"en": "Not reached"}})
    held = term.open_class(PLAN | {"parts": [part | {"minutes": 5} for part in parts]})
    term.teacher.jump(held, 2)
    path = f"{term.path}/classes/{held}/review"
    get(ada.browser, path, 404)
    term.end_class(held)
    served.http.delete("/api/plan", headers=key)
    review = get(ada.browser, path)
    assert [slide["image"] for slide in review["slides"]] == [image]
    for address in (f"/api/images/{image}", review["runs"][0]["url"]):
        assert ada.browser.http.get(address).status_code == 200


def test_a_student_who_was_absent_gets_the_questions_and_only_the_keys_that_the_class_saw(served):
    term = Term(served)
    ada, held = term.student(), term.open_class()
    with term.teacher.talk(held, "lead") as desk:
        desk.does("ask", kind="choices", text="Who?", choices=["a", "b"], truth="1")
        desk.does("reveal")
        desk.does("ask", kind="number", text="How many?", truth="3")
    term.end_class(held)
    questions = get(ada.browser, f"{term.path}/classes/{held}/review")["questions"]
    assert [(it["text"], it["choices"], it.get("truth")) for it in questions] == [
        ("Who?", ["a", "b"], "1"),
        ("How many?", [], None),
    ]


@pytest.mark.parametrize("is_planned", [False, True])
def test_a_review_explains_the_questions_of_a_lesson(served, is_planned):
    term = Term(served)
    parts = [{"kind": "lesson", "minutes": 5, "lesson": "raft-election"}]
    ada = term.student()
    opened = {"plan": PLAN | {"parts": parts}} if is_planned else {"lesson": "raft-election"}
    held = term.teacher.post("classes", course=term.id, **opened)["id"]
    with term.teacher.talk(held, "lead") as desk:
        desk.does("ask", kind="choices", text="How many?", choices=["2", "3"], truth="1", step="votes")
        desk.does("reveal")
    term.end_class(held)
    (question,) = get(ada.browser, f"{term.path}/classes/{held}/review")["questions"]
    assert "majority of all five" in question["explanation"]["en"]
    assert question["explanation"]["zh"]


def test_rows_that_wait_for_confirmation_count_as_one_student(served):
    term = Term(served)
    term.post("/roster", 200, text="Number,Name\n1,Ada\n2,Bob\n3,Cy", save=True)
    assignment = term.assign(LAB)
    ada, _, bob, cy = (term.student(name) for name in ("Ada", "Ada", "Bob", "Cy"))
    for student in (ada, bob):
        student.hand_in(assignment, LAB, passed=True)
    assert [it["id"] for it in term.get("/marks")["students"] if it["behind"]] == [cy.id]
    assert get(term.teacher, "teacher")["courses"][0]["students"] == 3
