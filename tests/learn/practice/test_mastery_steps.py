"""What one answer does to a skill's record. Python and the page's twin could both be wrong alike."""

from types import SimpleNamespace

from msgspec.structs import replace

from app.learn.practice.mastery import MAX_SEEN, Skill, record
from tests.sweeping import for_each

SKILL = Skill(answered=9, streak=2, points=7, day=10, goal=9, interval=3, due=10, seen=("old",))


def answered(skill, right, rules="", day=10):
    """`rules` are the wrong rules that fail at the question, and that give the answer if it is wrong."""
    key = SimpleNamespace(mistakes=[SimpleNamespace(rule=rule) for rule in rules])
    exercise, verdict = SimpleNamespace(fingerprint="new", key=key), SimpleNamespace(right=right, key=key)
    return record(skill, exercise, verdict, day)


@for_each(
    "before, rules, day, changes",
    [
        ({}, "", 10, {"points": 8}),
        ({}, "", 9, {"points": 8}),
        ({}, "", 11, {"points": 8, "day": 11, "goal": 12}),
        ({"points": 8}, "", 10, {"points": 9, "due": 17, "interval": 4}),
        ({"points": 8, "interval": 5}, "", 10, {"points": 9, "due": 45}),
        ({"points": 9, "due": 11}, "", 10, {}),
        ({"points": 18}, "", 11, {"points": 16, "day": 11, "goal": 18}),
        ({"points": 9, "suspected": {"a": 2, "b": 1, "c": 1}}, "ab", 10, {"suspected": {"a": 1, "c": 1}}),
        ({"points": 9, "suspected": {"a": 1}}, "a", 10, {"suspected": {}, "due": 17, "interval": 4}),
    ],
)
def test_a_right_answer(before, rules, day, changes):
    skill = replace(SKILL, **before)
    expected = replace(skill, answered=10, streak=3, seen=("old", "new"), **changes)
    assert answered(skill, True, rules, day) == expected


@for_each(
    "before, rules, changes",
    [
        ({"due": 20}, "", {"points": 4, "interval": 2, "due": 10}),
        ({"points": 2, "interval": 0}, "", {"points": 0}),
        ({"suspected": {"a": 1, "b": 1}}, "a", {"points": 4, "interval": 0, "suspected": {"a": 2, "b": 1}}),
    ],
)
def test_a_wrong_answer(before, rules, changes):
    skill = replace(SKILL, **before)
    expected = replace(skill, answered=10, streak=0, seen=("old", "new"), **changes)
    assert answered(skill, False, rules) == expected


def test_the_oldest_question_is_forgotten_first():
    seen = tuple(map(str, range(MAX_SEEN)))
    assert answered(replace(SKILL, seen=seen), True).seen == (*seen[1:], "new")


def test_mastery_needs_fifteen_points_and_no_suspicion():
    skills = [Skill(points=14), Skill(points=15), Skill(points=18, suspected={"a": 1})]
    assert [it.is_mastered for it in skills] == [False, True, False]
