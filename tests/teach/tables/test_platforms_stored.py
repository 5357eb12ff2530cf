"""What is stored of learning platforms: links, learners, nonces, and the scores that are owed."""

from unittest.mock import AsyncMock

import pytest
from msgspec.structs import replace

from app.learn.tasks.attempt import Attempt
from app.teach.classes import keeping
from app.teach.courses import platforms, students
from app.teach.courses.assignments import Assignment, Item, extend, store_assignment
from app.teach.courses.attempts import Place, add_attempt
from app.teach.courses.platforms import Learner, Link
from app.teach.courses.students import Student
from app.teach.lti.access import PlatformAway
from app.teach.lti.keeping import Keeper
from app.teach.lti.platforms import Platform
from app.teach.lti.posting import Refusal, Score, score_body, scores_address
from app.teach.lti.scores import Scores
from tests.teach.tables.rows import add_students, put, rows

pytestmark = pytest.mark.anyio

HOST = "http://localhost"
PLACE = f"{HOST}/item"
LINK = Link("link", "x", PLACE, "settings", "c", "a")
NOW = 10_000_000


def learn(db, *names, context="x"):
    add_students(db, *names)
    put(db, "lti_learner", *(("c", context, it.upper(), "p", it, "salt") for it in names))


@pytest.fixture
def post(monkeypatch):
    """Stands for the request to the platform, so nothing is sent."""
    monkeypatch.setattr("app.teach.lti.scores.post_score", mock := AsyncMock())
    monkeypatch.setattr("app.teach.lti.scores.client", AsyncMock)
    return mock


async def send(db, score=None, now=NOW):
    scores = Scores(
        {"p": Platform(HOST, "id", HOST, HOST, HOST, PLACE)}, db, None, AsyncMock(return_value=score)
    )
    scores.clock = lambda: now / 1000
    await scores.send()


async def test_a_nonce_works_once_for_as_long_as_it_lasts(db):
    uses = [("a", 0), ("b", 0), ("a", 9), ("a", 10), ("a", 11)]
    assert [await Keeper(db).use_nonce(it, 10, now) for it, now in uses] == [True, True, False, False, True]


async def test_a_secret_stays_and_an_activity_moves_to_its_latest_class(db):
    keeper = Keeper(db)
    assert [await keeper.secret("name", it) for it in "12"] == ["1", "1"]
    for it in (("a", "old", False), ("b", "other", False), ("a", "new", True)):
        await keeper.begin(*it)
    for members in ("first", "second"):
        await keeper.course("a", "p", members)
    assert [await keeper.class_of(it) for it in "abc"] == [("new", True), ("other", False), ("", False)]
    assert [await keeper.has_opened(it) for it in ("old", "new")] == [False, True]
    assert [await keeper.course_of(it) for it in ("new", "other")] == [("p", "second"), ("", "")]
    assert await keeper.registered_platforms() == []


async def test_an_owed_score_follows_its_student_to_a_new_address(db, post):
    for person, place in (("p1", f"{PLACE}/old"), ("p2", ""), ("p3", PLACE)):
        await Keeper(db).seat("k", person, "p", person.upper(), place)
    for person in ("p1", "p2"):
        keeping.Keeper(db).owe("k", person, 1, 2, 3)
    await Keeper(db).seat("k", "p1", "p", "P1", f"{PLACE}/new")
    await send(db)
    assert [it.args[3:7] for it in post.mock_calls] == [(f"{PLACE}/new", "P1", Score(1, 2, 3), True)]
    assert await rows(db, "lti_seat WHERE owed IS NOT NULL") == []


async def test_each_field_of_a_link_can_change_and_its_old_scores_go(db):
    learn(db, "ada")
    platforms.store_link(db, LINK)
    assert await platforms.find_link(db, "link") == LINK
    marks = await rows(db, "lti_mark", "link, learner, course, student, assignment, platform, place")
    assert marks == [("link", "ADA", "c", "ada", "a", "p", PLACE)]
    platforms.store_link(db, changed := Link("link", "y", "place", "other", "d", "b"))
    assert (await platforms.find_link(db, "link"), await rows(db, "lti_mark")) == (changed, [])


async def test_scores_are_owed_only_to_links_with_a_place_in_the_learners_own_context(db):
    learn(db, "ada", "bob")
    learn(db, "cy", context="y")
    for id, change in {
        "a": {},
        "b": {"assignment": "b"},
        "c": {"place": ""},
        "d": {"assignment": ""},
    }.items():
        platforms.store_link(db, replace(LINK, id=id, **change))
    for asked, owed in (
        (("c",), "aADA aBOB bADA bBOB"),
        (("c", "b"), "bADA bBOB"),
        (("c", "", "bob"), "aBOB bBOB"),
        (("c", "a", "ada"), "aADA"),
        (("d",), ""),
    ):
        db.write("UPDATE lti_mark SET owed = NULL, due = 5")
        platforms.owe_scores(db, *asked)
        assert (
            await rows(db, "lti_mark WHERE owed IS NOT NULL AND due = 0", "link || learner") == owed.split()
        )
    platforms.delete_link(db, "a")
    assert await rows(db, "lti_mark", "link") == ["b", "b"]


async def test_a_mark_has_the_time_of_the_last_point_or_else_of_the_beginning(db):
    learn(db, "ada", "bob", "cy")
    store_assignment(db, "c", Assignment("a", "", 50, tuple(map(Item, "stu"))))
    store_assignment(db, "c", Assignment("b", "", 40, (Item("u"),)))
    platforms.store_link(db, LINK)
    extend(db, "c", "a", "ada", 70)
    extend(db, "c", "a", "bob", 20)
    made = {"ada": ("as+", "at+", "au-", "bu+"), "bob": ("as-", "at-"), "cy": ("bu+",)}
    for student, tries in made.items():
        for at, (assignment, task, sign) in enumerate(tries, 1):
            add_attempt(db, Place("c", student, assignment, task), Attempt(task, at, True, sign == "+"), [])
    marks = [await platforms.mark_for(db, "link", it.upper()) for it in made]
    assert marks == [(2, 3, 2, 70), (0, 3, 1, 50), None]


async def test_a_learner_takes_only_the_one_free_row_of_the_roster_with_its_number(db):
    roster = [("ada", "1", 1), ("twin", "2", 1), ("twin2", "2", 1), ("typed", "3", 0), ("blank", "", 1)]
    for id, number, listed in roster:
        students.add_student(db, "c", Student(id, id, number, listed))
    for learner, number, student in (
        (Learner("p", "A", "x"), "1", "ada"),
        (Learner("p", "A", "y"), "9", "ada"),
        (Learner("q", "A", "z"), "1", "new A"),
        (Learner("p", "B", "x"), "2", "new B"),
        (Learner("p", "C", "x"), "3", "new C"),
        (Learner("p", "D", "x"), "", "new D"),
    ):
        newcomer = Student(f"new {learner.id}", "New", number, joined=5)
        token = await platforms.admit(db, "c", learner, newcomer, str.upper)
        found = await students.student_with(db, "c", token)
        assert (found.id, found.joined) == (student, 5)


@pytest.mark.parametrize(
    ("accepted", "score", "answer", "submits", "after"),
    [
        (0, (1, 2, 0, NOW + 9), None, [True], (0, 1, 0, 60_000)),
        (1, (0, 2, 0, NOW + 9), None, [False], (0, 1, 0, 60_000)),
        (0, (0, 2, 0, NOW - 1), None, [True], (0, 1, 0, 60_000)),
        (0, (0, 2, 0, NOW), None, [], (1, 0, 400, 1)),
        (0, (0, 2, 0, 2 * NOW), None, [], (1, 0, 400, 3_600_000)),
        (0, None, None, [], (0, 0, 400, 60_000)),
        (0, (1, 2, NOW), Refusal(403), [True], (1, 0, 403, 2_000)),
        (0, (1, 2, NOW - 5_000), Refusal(403), [True], (1, 0, 403, 5_000)),
        (0, (1, 2, 0), Refusal(403), [True], (1, 0, 403, 3_600_000)),
        (0, (1, 2, 0), PlatformAway("away"), [True], (1, 0, 400, 60_000)),
    ],
)
async def test_a_first_zero_waits_for_the_deadline_and_a_refusal_ever_longer(
    db, post, accepted, score, answer, submits, after
):
    put(db, "lti_mark", ("link", "ADA", "c", "ada", "a", "p", PLACE, "owed", NOW, "", accepted, 400))
    post.side_effect = answer
    for now in (NOW - 1000, NOW, NOW):
        await send(db, score, now)
    assert [it.args[6] for it in post.mock_calls] == submits
    assert await rows(db, "lti_mark", f"owed IS NOT NULL, accepted, refused, due - {NOW}") == [after]


async def test_a_score_that_changes_while_it_is_sent_is_still_owed(db, post):
    learn(db, "ada")
    platforms.store_link(db, LINK)
    post.side_effect = lambda *_: platforms.owe_scores(db, "c")
    await send(db, (1, 2, 0))
    assert await rows(db, "lti_mark", "owed IS NOT NULL, accepted, due") == [(1, 1, 0)]


def test_only_a_full_score_is_completed_and_no_submission_lies_in_the_future():
    bodies = [score_body("l", Score(met, 2, at), 5, True) for met, at in ((1, 4000), (2, 6000))]
    assert [(it["activityProgress"], it["submission"]["submittedAt"]) for it in bodies] == [
        ("Submitted", "1970-01-01T00:00:04.000+00:00"),
        ("Completed", "1970-01-01T00:00:05.000+00:00"),
    ]
    assert scores_address(f"{PLACE}/?type=1") == f"{PLACE}/scores?type=1"
