"""Courses, their assignments, weeks and teachers: each field is stored, and a change touches no other row."""

from datetime import date

import pytest
from msgspec.structs import replace

from app.learn.tasks.choices import Choices
from app.learn.tasks.question import OwnQuestion
from app.storage.digest import digest
from app.teach.classes.state import DAY
from app.teach.courses import assignments, course, outside_marks, teachers, weeks
from app.teach.courses.assignments import Assignment, Item
from app.teach.courses.outside_marks import OutsideColumn
from app.teach.courses.teachers import Teacher
from app.teach.courses.weeks import Term, Week
from tests.teach.tables.rows import COURSE, OTHER, add_class, add_students, put, refused, rows

pytestmark = pytest.mark.anyio

HOMEWORK = Assignment("a", "One", 50, (Item("x"),), 1, 2, "w1")
TERM = Term(date(1970, 1, 1), "", 0, (Week("w1", "T", "p", False, "R"), Week("w2", holiday=True), Week("w3")))


async def test_a_change_of_a_course_stores_its_title_end_and_lock(db):
    changed = replace(COURSE, title="New", ends=3000, locked=1)
    course.change_course(db, changed)
    assert await course.courses_with_ids(db, ["d", "c"]) == [changed, OTHER]
    assert await course.courses_of_teacher(db, "u") == [OTHER]
    assert [await course.courses_ended_before(db, it) for it in (2000, 2001)] == [[], [OTHER]]
    for token, stored in (("link", digest("link")), ("", "")):
        course.set_assistant_token(db, OTHER, token)
        assert await rows(db, "course", "id, assistant") == [("c", "assistant"), ("d", stored)]


def test_the_dates_of_a_course_have_exact_bounds():
    for ends in (1 - DAY, 700 * DAY):
        course.check_end(ends, 0)
    for ends in (-DAY, 700 * DAY + 1):
        with refused("course-ends"):
            course.check_end(ends, 0)
    for due in (6, 1000 + 60 * DAY):
        assignments.check_due(COURSE, due, 5)
    for due, code in ((5, "course-due-past"), (1001 + 60 * DAY, "course-due-late")):
        with refused(code):
            assignments.check_due(COURSE, due, 5)
    about = {"id": "c", "code": "CODE", "title": "Title", "locked": False, "ends": 1000}
    assert COURSE.describe(1000 + DAY, 31) == about | {"kept": 1000 + 31 * DAY, "expiring": False}
    assert COURSE.describe(1001 + DAY, 31)["expiring"]
    assert COURSE.describe(9999 * DAY, None) == about | {"kept": None, "expiring": False}


async def test_each_field_of_an_assignment_is_stored_and_changed(db):
    own = Item(
        "question:q", OwnQuestion("choices", "?", ("y", "n"), "1", "So", True), True, Choices.first("yn")
    )
    changed, tied = Assignment("a", "Two", 40, (own,), 3, 4, "w2"), Assignment("b", "A tie", 40, ())
    for id in ("c", "d", "gone"):
        assignments.store_assignment(db, id, HOMEWORK)
    assignments.store_assignment(db, "c", tied)
    assert await assignments.assignments_of(db, "c") == [tied, HOMEWORK]
    assignments.store_assignment(db, "c", changed)
    stored = [await assignments.assignments_of(db, id) for id in ("c", "d", "gone")]
    assert stored == [[tied, changed], [HOMEWORK], []]


def test_an_earlier_date_or_other_tasks_ask_more():
    before = replace(HOMEWORK, items=(Item("x"), Item("y")))
    changes = [
        {"due": 49},
        {"items": (Item("x"),)},
        {"due": 51},
        {"title": "T"},
        {"items": before.items[::-1]},
    ]
    assert [replace(before, **it).asks_more_than(before) for it in changes] == [
        True,
        True,
        False,
        False,
        False,
    ]
    assert before.score({"y", "removed"}) == 1


async def test_an_extension_is_of_one_student_in_one_assignment(db):
    given = [("c", "a", "ada", 90), ("c", "a", "bob", 80), ("c", "b", "ada", 99), ("d", "a", "ada", 98)]
    for it in (*given, ("c", "a", "ada", 60)):
        assignments.extend(db, *it)
    assert await assignments.extensions_of(db, "c") == {("ada", "a"): 60, ("bob", "a"): 80, ("ada", "b"): 99}
    assert await assignments.last_deadline(db, "c", HOMEWORK) == 80
    assert await assignments.last_deadline(db, "c", replace(HOMEWORK, due=85)) == 85
    assignments.extend(db, "c", "a", "bob", 0)
    assert [await assignments.extension_of(db, "c", id, "a") for id in ("ada", "bob")] == [60, 0]
    assert await rows(db, "course_extension", "due") == [60, 98, 99]


async def test_marks_from_elsewhere_keep_their_hundredths_and_a_column_its_place(db):
    add_students(db, "ada", "bob", "cy")
    for now, id in enumerate("zy"):
        outside_marks.store_column(db, "c", OutsideColumn(id, id, 100), now)
        outside_marks.store_marks(db, "c", id, {"ada": 0.29, "bob": 85.0, "cy": 0, "stranger": 1})
    outside_marks.store_column(db, "c", OutsideColumn("z", "Exam", 20.5), 9)
    outside_marks.store_marks(db, "c", "z", {"ada": None, "bob": 7.25})
    exam, other = await outside_marks.columns_of(db, "c")
    assert exam == OutsideColumn("z", "Exam", 20.5, {"bob": 7.25, "cy": 0})
    assert (other, str(other.marks["bob"])) == (
        OutsideColumn("y", "y", 100, {"ada": 0.29, "bob": 85, "cy": 0}),
        "85",
    )
    outside_marks.delete_column(db, "c", "y")
    assert await outside_marks.columns_of(db, "c") == [exam]
    assert await rows(db, "course_mark", "column_id") == ["z", "z"]


async def test_a_time_belongs_to_a_week_of_teaching_from_its_first_midnight(db):
    later = replace(TERM, ahead=-60, revision=2)
    for id, term in (("c", later), ("d", later), ("c", TERM)):
        weeks.store_term(db, id, term)
    assert [await weeks.term_of(db, id) for id in "cde"] == [TERM, later, None]
    times = {
        -1: "",
        0: "w1",
        7 * DAY - 1: "w1",
        7 * DAY: "",
        14 * DAY: "w3",
        21 * DAY - 1: "w3",
        21 * DAY: "",
    }
    assert {at: await weeks.week_for(db, "c", at) for at in times} == times
    assert (TERM.ends, await weeks.week_for(db, "d", 0)) == (21 * DAY - 60_000, "")


def test_assignments_follow_their_weeks_and_begun_ones_are_not_hidden_or_deleted():
    def of(id, week, opens=DAY):
        return Assignment(id, id, 3 * DAY, (), 0, opens, week)

    before = replace(TERM, weeks=tuple(map(Week, ("same", "moves", "goes"))))
    after = replace(TERM, weeks=tuple(map(Week, ("same", "new", "moves"))))
    places = [
        ("a", "same"),
        ("b", ""),
        ("c", "moves"),
        ("d", "moves", 0),
        ("E", "moves"),
        ("f", "goes"),
        ("G", "goes"),
    ]
    assert weeks.rescheduled([of(*it) for it in places], before, after, {"E", "G"}, 5) == {
        "c": replace(of("c", "moves", 8 * DAY), due=10 * DAY),
        "d": replace(of("d", "moves", 0), due=10 * DAY),
        "E": replace(of("E", "moves"), due=10 * DAY, changed=5),
        "f": None,
        "G": of("G", ""),
    }


async def test_a_new_link_of_a_teacher_ends_the_old_one_and_is_not_saved_yet(db):
    one, other = (teachers.add_teacher(db, token, 5).id for token in ("old", "other"))
    teachers.mark_saved(db, one)
    assert [await teachers.teacher_with(db, it) for it in ("old", "other")] == [
        Teacher(one, 1),
        Teacher(other),
    ]
    teachers.replace_token(db, one, "new")
    assert [await teachers.teacher_with(db, it) for it in ("old", "new", "")] == [None, Teacher(one), None]
    for now, used in ((5 + DAY, 5), (6 + DAY, 6 + DAY)):
        teachers.mark_used(db, one, now)
        assert await rows(db, "teacher", "used") == [5, used]


async def test_a_teacher_has_own_classes_and_plans_and_the_classes_of_own_courses(db):
    for opened, (id, within) in enumerate((("own", ""), ("held", "c"), ("foreign", "d"))):
        add_class(db, id, opened, within)
    put(db, "plan", *((id, f'{{"title": "{id}"}}', used) for used, id in enumerate("pqr")))
    for it in (("t", "class", "own"), ("t", "plan", "p"), ("t", "plan", "q"), ("u", "plan", "r")):
        teachers.add_item(db, *it)
    assert await teachers.class_ids_of(db, "t") == ["own", "held"]
    assert list(await teachers.plans_of(db, "t")) == ["q", "p"]
    assert [await teachers.has_plan(db, "t", id) for id in ("p", "r", "own")] == [True, False, False]
    names = {"C": ["t"], "edoc": ["u"], "HELD": ["t"], "OWN": ["t"], "ownx": ["t"], "p": []}
    assert {name: await teachers.teachers_of(db, name) for name in names} == names


async def test_only_a_link_that_is_long_unused_and_opens_nothing_is_dropped(db):
    add_class(db, "k")
    put(db, "plan", ("p", "{}", 0))
    put(db, "teacher", *((id, id, 0, 9) for id in ("t", "class", "plan", "idle")), ("fresh", "fresh", 0, 10))
    put(db, "teacher_item", ("class", "class", "k"), ("plan", "plan", "p"), ("idle", "plan", "gone"))
    teachers.drop_unused_teachers(db, 10 + 800 * DAY)
    assert await rows(db, "teacher", "id") == ["class", "fresh", "plan", "t"]
