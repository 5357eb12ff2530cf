"""A merge of two windows' plans, field by field."""

import pytest

from app.sim.errors import Refused
from app.teach.classes.plan import read_plan
from app.teach.classes.plan_merge import merge_notes, merge_plans
from tests.sweeping import for_each

LESSON = {"kind": "lesson", "lesson": "raft-election", "minutes": 10}
QUESTION = {"kind": "question", "ask": "text", "text": {"en": "?"}, "minutes": 2}
TITLE = {"en": "T"}


def plan(*parts, **more):
    return read_plan({"version": 1, "title": TITLE, "parts": list(parts)} | more)


@for_each(
    ("base", "one", "other", "both"),
    [
        (LESSON, {"hidden": True}, {"minutes": 7}, {"hidden": True, "minutes": 7}),
        (LESSON | {"hidden": True}, {"hidden": False}, {"minutes": 7}, {"hidden": False, "minutes": 7}),
        (
            LESSON | {"hide": ["a"]},
            {"hide": [], "minutes": 12},
            {"hide": ["a", "b"], "minutes": 7},
            {"hide": ["b"], "minutes": 9},
        ),
        (
            LESSON,
            {"hide": ["a"], "minutes": 4},
            {"hide": ["b"], "minutes": 4},
            {"hide": ["a", "b"], "minutes": 1},
        ),
        (
            LESSON | {"hide": ["a", "b"]},
            {"hide": ["a"], "minutes": 200},
            {"hide": ["b"], "minutes": 200},
            {"hide": [], "minutes": 240},
        ),
        (
            QUESTION,
            {"text": {"en": "Why?"}},
            {"text": {"en": "?", "zh": "何"}},
            {"text": {"en": "Why?", "zh": "何"}},
        ),
        (
            QUESTION,
            {"explanation": {"en": "So"}},
            {"truth": "a"},
            {"explanation": {"en": "So"}, "truth": "a"},
        ),
        (
            QUESTION,
            {"notes": {"vote": "a"}},
            {"notes": {"reveal": "b"}},
            {"notes": {"vote": "a", "reveal": "b"}},
        ),
    ],
)
def test_changes_of_one_part_add_up_within_its_limits(base, one, other, both):
    for mine, theirs in ((one, other), (other, one)):
        assert merge_plans(plan(base), plan(base | mine), plan(base | theirs)).plan == plan(base | both)


def test_the_title_is_merged_by_language_and_the_days_at_home_by_themselves():
    one, other = plan(LESSON, title={"en": "New"}, home=3), plan(LESSON, title=TITLE | {"zh": "课"})
    for sides in ((one, other), (other, one)):
        assert merge_plans(plan(LESSON), *sides).plan == plan(LESSON, title={"en": "New", "zh": "课"}, home=3)


def test_two_lengths_of_one_part_are_a_conflict():
    base, mine, theirs = (plan(LESSON | {"minutes": it}) for it in (10, 8, 7))
    with pytest.raises(Refused):
        merge_plans(base, mine, theirs)
    assert [merge_plans(base, mine, theirs, it).plan for it in ("mine", "theirs")] == [mine, theirs]


def test_a_second_new_twin_is_kept_and_each_part_knows_its_place_in_this_window():
    pause = {"kind": "break", "minutes": 5}
    merged = merge_plans(plan(LESSON), plan(LESSON, pause, pause), plan(QUESTION, LESSON))
    assert (merged.plan, merged.origins) == (plan(QUESTION, LESSON, pause, pause), [None, 0, 1, 2])


def test_a_merged_note_may_fill_its_limit_and_repeats_no_whole_line():
    assert len(merge_notes("", "a" * 499, "b" * 500)) == 1000
    with pytest.raises(Refused):
        merge_notes("", "a" * 500, "b" * 500)
    assert merge_notes("", "b", "a\nb\nc") == "a\nb\nc"
    assert merge_notes("", "b", "abc") == "abc\nb"
