"""Which of several attempts counts, and when a teacher's key is shown."""

import pytest
from msgspec.structs import replace

from app.learn.tasks.attempt import Attempt, merged, progress_of
from app.learn.tasks.question import QuestionTask
from app.learn.tasks.skill import SkillTask, check_open
from app.learn.tasks.task import MAX_ATTEMPTS, unless_known
from app.sim.errors import Refused
from tests.sweeping import for_each

WRONG = Attempt("skill:x", 1, False, False, suspected={"b": 2, "a": 1}, points=4)
DONE = Attempt("skill:x", 2, True, True, points=1)
QUESTION = {"ask": "choices", "text": "Who?", "choices": ["All", "Some"], "truth": "0", "explanation": "So."}
KEY, HIDDEN = {"truth": "0", "explanation": "So."}, {"truth": None, "explanation": "", "hidden": True}


def test_progress_is_that_of_the_last_attempt_but_a_point_stays():
    found = progress_of([DONE, replace(DONE, completes=False), WRONG])
    assert found == {"answered": 3, "right": 2, "points": 4, "suspected": ["a", "b"], "complete": True}


def test_in_a_merge_the_point_goes_before_points_and_a_tie_to_the_seat_that_stays():
    later = replace(WRONG, at=9)
    assert merged([WRONG], [DONE]) == merged([DONE], [WRONG]) == (WRONG, DONE)
    assert merged([WRONG], [later]) == (later, WRONG)


def test_an_attempt_is_stored_unless_it_repeats_one_or_follows_the_point():
    other = replace(WRONG, at=9, moves=1)
    assert unless_known(replace(WRONG, at=9), [WRONG]) is WRONG
    assert unless_known(other, [WRONG, DONE]) is DONE
    assert unless_known(other, [WRONG] * (MAX_ATTEMPTS - 1)) is other


def test_a_task_closes_with_its_last_attempt():
    task, most = SkillTask("skill:x", {}, "", ""), [WRONG] * MAX_ATTEMPTS
    assert [task.is_closed(it) for it in (most[1:], most, [DONE])] == [False, True, True]
    check_open(most[1:])
    for earlier in (most, [DONE]):
        with pytest.raises(Refused):
            check_open(earlier)


@for_each(
    "hides, is_over, unanswered, key",
    [
        (False, False, None, KEY),
        (False, True, None, KEY),
        (True, False, None, HIDDEN),
        (True, True, {"value": None, "right": False} | KEY, KEY),
    ],
)
def test_a_hidden_key_waits_for_the_last_deadline(hides, is_over, unanswered, key):
    task = QuestionTask("q", QUESTION | {"hide_key": hides}, is_over=is_over)
    attempt, feedback = task.grade([], 7, "p1", {"value": "1"}, 1)
    assert task.pose([], 7, "p1").get("feedback") == unanswered
    assert task.pose([attempt], 7, "p1")["feedback"] == feedback == {"value": "1", "right": False} | key


def test_a_right_answer_of_a_second_row_earns_no_point_and_is_not_the_one_shown():
    task = QuestionTask("q", QUESTION)
    first, second = (task.grade([], 7, "p1", {"value": value}, 1)[0] for value in "10")
    second = task.graded(replace(second, superseded=True))
    assert (second.right, second.completes) == (True, False)
    for earlier in ([first, second], [second, first]):
        assert task.grade(earlier, 7, "p1", {"value": "0"}, 2)[0] is first


def test_a_choice_that_is_not_offered_is_refused():
    with pytest.raises(Refused) as refused:
        QuestionTask("q", QUESTION).grade([], 7, "p1", {"choice": "2"}, 1)
    assert refused.value.code == "assign-stale"
