"""Students, their tokens, attempts and seats in the database, and what a merge or a deletion does to them."""

from unittest.mock import AsyncMock

import pytest
from msgspec.structs import replace

from app.learn.tasks.attempt import Attempt
from app.teach.classes.registry import FORGOTTEN
from app.teach.courses import attempts, deleting, merging, seats, students
from app.teach.courses.assignments import Assignment, delete_assignment, store_assignment
from app.teach.courses.attempts import Place
from app.teach.courses.seats import Seat
from app.teach.courses.students import Student
from tests.teach.tables.rows import COURSE, OTHER, add_class, add_students, put, refused, rows

pytestmark = pytest.mark.anyio

ADA = Student("ada", "Ada", "2601", 1, 50, "ada@example.org", "al", "77")
TASK = "question:q"


def attempted(db, student, at, number=0, task=TASK, assignment="a", **fields):
    store_assignment(db, "c", Assignment(assignment, "", 1, ()))
    attempt = replace(Attempt(task, at, True, True), **fields)
    attempts.add_attempt(db, Place("c", student, assignment, task), attempt, [attempt] * number)
    return attempt


async def test_each_field_of_a_student_is_stored_and_the_first_coming_counts(db):
    for course in "cd":
        students.add_student(db, course, ADA)
    changed = Student("ada", "Ada L", "2602", 0, 50, "l@example.org", "la", "78")
    students.change_student(db, "c", changed)
    students.mark_joined(db, "c", "ada", 51)
    assert await students.find_student(db, "c", "ada") == changed
    students.mark_joined(db, "c", "ada", 49)
    assert [await students.students_of(db, it) for it in "cd"] == [[replace(changed, joined=49)], [ADA]]
    assert [await students.has_roster(db, it) for it in "cd"] == [False, True]


async def test_only_the_name_or_number_of_somebody_who_has_joined_is_taken(db, monkeypatch):
    students.add_student(db, "c", ADA)
    students.add_student(db, "c", Student("bob", "Bob", "2602", 1))
    students.add_student(db, "d", Student("cy", "Cy", "2603", 0, 5))
    for name, number, unique in (("Bob", "2602", True), ("Cy", "2603", True), ("Ada", "2601", False)):
        await students.check_may_join(db, COURSE, Student("x", name, number), unique)
    monkeypatch.setattr(students, "MAX_STUDENTS", 3)
    for course, name, number, code in (
        (COURSE, "aDA", "", "class-name-taken"),
        (COURSE, "Eve", "002601", "course-number-taken"),
        (OTHER, "Eve", "", "course-locked"),
    ):
        with refused(code):
            await students.check_may_join(db, course, Student("x", name, number), True)
    add_students(db, "dan")
    with refused("course-full"):
        await students.check_may_join(db, COURSE, Student("x", "Eve"), False)


async def test_the_eleventh_link_ends_the_oldest_and_a_replacement_ends_all(db):
    async def valid(*tokens, course="c"):
        return [bool(await students.student_with(db, course, it)) for it in tokens]

    own, bobs = students.enrol(db, "c", ADA), students.enrol(db, "c", Student("bob", "Bob"))
    students.add_student(db, "d", ADA)
    links = [(await students.issue_tokens(db, "c", [ADA], now))["ada"] for now in range(1, 12)]
    assert await valid(own, *links) == [True, False, *[True] * 10]
    assert await valid(own, course="d") == [False]
    new = students.replace_tokens(db, "c", "ada", 20)
    assert await valid(own, links[-1], new, bobs) == [False, False, True, True]


async def test_a_merge_keeps_the_rosters_fields_the_later_extensions_and_the_own_marks(db):
    typed = Student("typed", "ada l", "1", 0, 60)
    for it in (ADA, typed):
        students.add_student(db, "c", it)
    given = [("ada", "x", 9), ("typed", "x", 5), ("ada", "y", 5), ("typed", "y", 8), ("ada", "z", 7)]
    for table in ("course_extension", "course_mark"):
        put(db, table, *(("c", *it) for it in given))
    put(db, "course_seat", ("c", "k", "p1", "ada", 1))
    put(db, "course_key", ("c", "key", "ada", 0))
    put(db, "lti_learner", ("c", "x", "l", "p", "ada", "salt"))
    attempted(db, "ada", 1)
    students.merge(db, "c", ADA, typed)
    assert await students.students_of(db, "c") == [replace(ADA, id="typed")]
    assert await rows(db, "course_extension") == [
        ("c", "typed", *it) for it in zip("xyz", (9, 8, 7), strict=True)
    ]
    assert await rows(db, "course_mark") == [("c", "typed", *it) for it in zip("xyz", (5, 8, 7), strict=True)]
    for table in ("course_seat", "course_key", "lti_learner", "course_attempt"):
        assert await rows(db, table, "student") == ["typed"], table


async def test_of_two_rosters_rows_the_target_wins_and_the_other_fills_its_gaps(db):
    unnamed = Student("row", "2699", "2699", 1, login="own")
    assert students.merge(db, "c", ADA, unnamed) == replace(
        ADA, id="row", number="2699", joined=0, login="own"
    )


async def test_the_first_of_two_simultaneous_attempts_stays_and_a_stranger_stores_none(db, monkeypatch):
    add_students(db, "ada", "bob")
    first = attempted(db, "ada", 5, right=False, completes=False, diagnosed=("r", "s"))
    attempted(db, "ada", 6)
    attempted(db, "stranger", 6)
    second = attempted(db, "ada", 7, 1)
    elsewhere = attempted(db, "ada", 8, assignment="b")
    attempted(db, "bob", 9)
    stored = await rows(db, "course_attempt", "at, number, completes, signs")
    assert stored == [(5, 0, 0, "+r +s"), (7, 1, 1, ""), (8, 0, 1, ""), (9, 0, 1, "")]
    assert await attempts.attempts_by(db, "c", "ada") == {
        ("a", TASK): [first, second],
        ("b", TASK): [elsewhere],
    }
    assert await attempts.count_begun(db, "c") == {"a": 2, "b": 1}
    attempts.store_again(db, "a", "ada", 0, replace(first, completes=True))
    attempts.store_again(db, "a", "ada", 1, replace(second, completes=False))
    assert await rows(db, "course_attempt", "at, completes") == [(5, 1), (7, 0), (8, 1), (9, 1)]
    monkeypatch.setattr(attempts, "MAX_ATTEMPTS_PER_STUDENT", 3)
    await attempts.check_room(db, Place("c", "bob", "a", TASK))
    with refused("course-attempts"):
        await attempts.check_room(db, Place("c", "ada", "a", TASK))


async def test_after_a_merge_the_row_that_came_furthest_is_last_until_the_next_attempt(db):
    add_students(db, "ada", "twin")
    ahead, behind = attempted(db, "ada", 1, points=3), attempted(db, "twin", 2, points=1)
    students.merge(db, "c", Student("twin", "Twin"), Student("ada", "Ada"))
    place = Place("c", "ada", "a", TASK)
    assert await attempts.attempts_at(db, place) == [behind, ahead]
    following = attempted(db, "ada", 3, 2, points=0)
    assert await attempts.attempts_at(db, place) == [ahead, behind, following]


async def test_a_chain_of_merges_remembers_what_each_row_had_answered(db):
    add_students(db, "x", "y", "z", "other")
    x, y, z = (attempted(db, id, at) for at, id in enumerate("xyz"))
    attempted(db, "other", 5)
    for id in "xy":
        attempted(db, id, 6, task="skill:s")
    later = await merging.later_answers(db, "c", {"x": "z", "y": "z"})
    assert later == [("a", [("y", 0, y), ("z", 0, z)])]
    for merged, target in ("xy", "yz"):
        students.merge(db, "c", Student(merged, merged), Student(target, target))
        merging.note_merge(db, "c", merged, target)
    assert [await merging.was_merged(db, "c", *it) for it in ("xz", "yz", "xy", "zx")] == [
        True,
        True,
        False,
        False,
    ]
    former = await merging.former_rows(db, Place("c", "z", "a", TASK))
    assert former == (("x", (x,)), ("y", (y,)), ("y", (x, y)), ("z", (z,)))
    merging.supersede(db, *later[0])
    lost = [replace(it, completes=False, superseded=True) for it in (y, z)]
    assert [it for *_, it in await attempts.rows_at(db, Place("c", "z", "a", TASK))] == [x, *lost]


async def test_a_class_is_over_when_it_is_forgotten_or_a_later_one_has_ended(db):
    async def running(now):
        return [it.id for it in await seats.classes_of(db, "c", now) if not it.ended]

    add_class(db, "left", 1, "c", used=9)
    add_class(db, "ended", 10, "c", ended=1, used=30)
    add_class(db, "longer", 2, "c", used=10)
    add_class(db, "latest", 20, "c")
    add_class(db, "foreign", 40, "d", ended=1)
    assert [await running(FORGOTTEN + it) for it in (0, 20, 21)] == [["longer", "latest"], ["latest"], []]
    assert seats.live_class(await seats.classes_of(db, "c", 0)) == "latest"


async def test_attendance_by_hand_counts_once_and_only_in_the_courses_own_class(db):
    for id, course in ("kc", "lc", "md"):
        add_class(db, id, course=course)
    put(db, "course_seat", ("c", "k", "p1", "ada", 0), ("c", "k", "p2", "bob", 1), ("c", "l", "p1", "bob", 1))
    for it in (("k", "ada", True), ("k", "cy", True), ("k", "bob", False), ("m", "cy", True)):
        seats.set_attendance(db, "c", *it)
    assert await seats.count_present(db, "c") == {"k": 2, "l": 1}
    assert await seats.seats_of(db, "c", "cy") == [Seat("k", "~cy", "cy", 1)]
    deleting.note_seats(db, "c", "ada", "unlink:")
    assert await rows(db, "class_erasure") == [("k", "unlink:p1")]


@pytest.mark.parametrize("column", ["course", "student", "assignment"])
async def test_a_deletion_clears_every_table_that_names_it_and_leaves_the_neighbours(db, column, monkeypatch):
    monkeypatch.setattr(deleting, "erase_from_classes", AsyncMock())
    columns = await db.read(
        "SELECT t.name, c.name FROM sqlite_master t, pragma_table_info(t.name) c WHERE t.type = 'table'"
    )
    tables = [table for table, name in columns if name == column and table != "class"]
    for table in tables:
        names = [name for it, name in columns if it == table]
        for value in ("goes", "stays"):
            put(db, table, ["c" if name == "course" != column else value for name in names])
    if column == "course":
        deleting.drop_course(db, "goes")
    elif column == "student":
        await deleting.delete_student(db, None, "c", "goes")
    else:
        delete_assignment(db, "c", "goes")
    assert {it: await rows(db, it, column) for it in tables} == {it: ["stays"] for it in tables}
