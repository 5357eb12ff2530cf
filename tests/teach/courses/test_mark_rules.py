"""The table of marks and a course's dates, at their boundaries."""

from datetime import date
from types import SimpleNamespace

from msgspec.structs import replace

from app.learn.tasks.attempt import Attempt
from app.sim.errors import Refused
from app.teach.classes import events as e
from app.teach.classes.state import DAY
from app.teach.courses.assignments import Assignment, Item, check_due
from app.teach.courses.course import Course, check_end
from app.teach.courses.marks import Column, Records, Row, marks_of
from app.teach.courses.rights import check_role
from app.teach.courses.seats import CourseClass, Seat
from app.teach.courses.signs import signs_in
from app.teach.courses.students import Student
from app.teach.courses.weeks import Term, Week, rescheduled
from tests.sweeping import for_each

NOW = 100
ITEMS = (Item("a"), Item("b"), Item("c"), Item("d", by_browser=True))
WORK = Assignment("w", "Work", NOW, ITEMS)
STUDENTS = [Student(name, name, joined=1) for name in ("ada", "bob", "eve", "joe")]
COURSE = Course("c", "CODE", "t", "", 1, "Course", 100 * DAY, 0)


def table(done, work=WORK, extensions=None, students=STUDENTS):
    """`done` has the completed tasks of each student, as letters."""
    both = zip(students, done, strict=False)
    standings = [(it.id, "w", task, 1, 1, 2) for it, tasks in both for task in tasks]
    return marks_of(Records(students, [work], extensions or {}, [], [], standings), NOW)


def refusal(check, *arguments):
    try:
        check(*arguments)
    except Refused as refused:
        return refused.code
    return ""


def test_a_whole_table():
    work = [replace(WORK, id="past", due=NOW - 1), replace(WORK, opens=NOW), replace(WORK, id="x", opens=101)]
    classes = [CourseClass(id, {}, at, True) for id, at in (("c1", 10), ("empty", 20), ("c2", 30))]
    seats = [Seat("c1", "p1", "ada", 1), Seat("empty", "p1", "ada", 0), Seat("c2", "p1", "bob", 1)]
    standings = [
        ("ada", "past", "a", 1, 1, 50), ("ada", "past", "b", 1, 2, 3), ("ada", "past", "dropped", 1, 2, 3),
        ("ada", "w", "a", 0, 4, 5), ("bob", "w", "c", 1, 6, 7),
    ]  # fmt: skip
    marks = marks_of(Records(STUDENTS[:2], work, {("bob", "past"): NOW}, classes, seats, standings), NOW)
    assert marks.assignments == [Column("past", "Work", 99, 4, 1), Column("w", "Work", 100, 4, 1)]
    assert [it.id for it in marks.classes] == ["c1", "c2"]
    both = {"joined": 1, "of": 8, "behind": False}
    assert marks.students == [
        Row("ada", "ada", scores=[2, 0], dues={}, score=2, missed=2, attended=[True, False], last=50, **both),
        Row(
            "bob", "bob", scores=[None, 1], dues={"past": NOW}, score=1, missed=0, attended=[False, True],
            last=30, **both,
        ),
    ]  # fmt: skip


@for_each(
    "done, due, extension, behind",
    [
        (["ab", "a", "abc", "ab"], NOW - 1, 0, ["bob"]),
        (["ab", "a", "abc", "ab"], NOW - 1, NOW, []),
        (["ab", "a", "abc", "ab"], NOW - 2, NOW - 1, ["bob"]),
        (["ab", "a", "abc", "ab"], NOW, 0, ["bob"]),
        (["ab", "a", "abc", "ab"], NOW, NOW + 1, []),
        (["ab", "a", "abc", "a"], NOW, 0, []),
    ],
)
def test_less_than_half_is_behind_once_it_is_due_or_most_have_done_half(done, due, extension, behind):
    rows = table(done, replace(WORK, due=due), {("bob", "w"): extension}).students
    assert [it.id for it in rows if it.behind] == behind


@for_each("done, behind", [(["", "a"], [False, True]), (["a", ""], [True, False]), (["", "ab"], [False] * 2)])
def test_a_student_with_two_rows_is_behind_once_and_only_if_both_are(done, behind):
    students = [Student("row", "Ada", listed=1), Student("own", "Ada", joined=1)]
    assert [it.behind for it in table(done, replace(WORK, due=1), students=students).students] == behind


@for_each(
    "came, last_has_ended, behind",
    [
        ("-", True, False),
        ("--", True, True),
        ("x--", True, True),
        ("-x-", True, False),
        ("x--", False, False),
        ("x---", False, True),
        ("--x", False, False),
    ],
)
def test_missing_the_two_latest_classes_is_behind(came, last_has_ended, behind):
    classes = [CourseClass(str(n), {}, n, last_has_ended or n < len(came) - 1) for n in range(len(came))]
    seats = [Seat(str(n), "p1", "ada", it == "x") for n, it in enumerate(came)]
    seats += [Seat(it.id, "p2", "bob", 1) for it in classes]
    assert marks_of(Records(STUDENTS[:2], [], {}, classes, seats, []), NOW).students[0].behind is behind


@for_each(
    "score, due, own, exported",
    [(0, 100, 0, None), (0, 99, 0, 0), (0, 99, 100, None), (0, 100, 5, None), (1, 100, 0, 1)],
)
def test_a_zero_is_exported_only_after_the_students_own_date(score, due, own, exported):
    row = replace(table([]).students[0], scores=[score], dues={"w": own})
    assert row.exported_scores([Column("w", "", due, 4, 0)], NOW) == [exported]


@for_each(
    "changes, asks_more",
    [
        ({"title": "Other", "items": ITEMS[::-1]}, False),
        ({"due": NOW + 1}, False),
        ({"due": NOW - 1}, True),
        ({"items": ITEMS[1:]}, True),
        ({"items": (*ITEMS, Item("e"))}, True),
    ],
)
def test_other_tasks_or_less_time_ask_more(changes, asks_more):
    assert replace(WORK, **changes).asks_more_than(WORK) is asks_more


def test_the_limits_of_a_courses_dates():
    found = [refusal(check_due, COURSE, due, NOW) for due in (NOW, NOW + 1, 160 * DAY, 160 * DAY + 1)]
    assert found == ["course-due-past", "", "", "course-due-late"]
    found = [refusal(check_end, ends, DAY) for ends in (0, 1, 701 * DAY, 701 * DAY + 1)]
    assert found == ["course-ends", "", "", "course-ends"]
    assert [COURSE.kept_until(days) for days in (None, 0, 90)] == [None, 100 * DAY, 190 * DAY]
    assert [COURSE.describe(now, 90)["expiring"] for now in (160 * DAY, 160 * DAY + 1)] == [False, True]


@for_each(
    "event, forbidden",
    [
        (e.Assign((), 1, 1), ["assistant"]),
        (e.Homework(1), ["assistant"]),
        (e.Merge("p1", "p2"), ["assistant"]),
        (e.Remove("p1"), ["assistant"]),
        (e.Rename("Ada"), [""]),
        (e.Hide("p1", True), []),
    ],
)
def test_what_a_course_forbids_in_its_class(event, forbidden):
    inside, outside = (SimpleNamespace(class_facts=SimpleNamespace(course=id)) for id in ("c", ""))
    assert [it for it in ("teacher", "assistant", "") if refusal(check_role, inside, it, event)] == forbidden
    assert not refusal(check_role, outside, "", event)


def term(weeks):
    return Term(date(1970, 1, 11), "UTC", 0, tuple(map(Week, weeks)))


def test_a_term_lasts_from_its_first_midnight_to_its_last_evening():
    days = [10 * DAY - 1, 10 * DAY, 17 * DAY - 1, 17 * DAY, 24 * DAY - 1, 24 * DAY]
    assert [(week := term("ab").week_at(at)) and week.id for at in days] == [None, "a", "a", "b", "b", None]
    assert term("ab").ends == 24 * DAY - 60_000


@for_each(
    "weeks, begun, changes",
    [
        ("cba", "w", {}),
        ("acb", "", {"opens": 24 * DAY, "due": 27 * DAY}),
        ("acb", "w", {"due": 27 * DAY, "changed": NOW}),
        ("bc", "w", {"opens": 10 * DAY, "due": 13 * DAY, "changed": NOW}),
        ("ac", "w", {"week": ""}),
        ("ac", "", None),
    ],
)
def test_work_follows_its_week_but_is_never_taken_from_those_who_have_begun(weeks, begun, changes):
    work = replace(WORK, opens=17 * DAY, due=20 * DAY, week="b")
    found = rescheduled([work, replace(WORK, id="loose")], term("abc"), term(weeks), [begun], NOW)
    assert found == ({} if changes == {} else {"w": changes and replace(work, **changes)})


def test_a_wrong_rule_is_cleared_by_the_right_answer_that_ends_its_suspicion():
    attempts = [
        Attempt("skill:x", 1, False, False, ("r",), {"r": 2}),
        Attempt("skill:x", 2, True, False, (), {"r": 1}),
        Attempt("question:q", 3, False, False),
        Attempt("skill:x", 4, True, True),
        Attempt("skill:y", 5, False, False, ("s",)),
        Attempt("skill:y", 6, False, False, ("t",)),
        Attempt("skill:y", 7, True, False),
    ]
    assert signs_in(attempts) == {
        "skill:x": {"answers": (1, 4), "+r": (1, 1), "-r": (4, 4), "completes": (4, 4)},
        "skill:y": {"answers": (5, 7), "+s": (5, 5), "+t": (6, 6), "-t": (7, 7)},
    }
