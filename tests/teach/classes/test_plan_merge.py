"""Two windows change one plan."""

import asyncio
from typing import Any

import pytest

from app.sim.errors import Refused
from app.storage.digest import digest
from app.teach.classes.plan import Plan, read_plan
from app.teach.classes.plan_merge import merge_notes, merge_plans
from app.teach.classes.plans import Plans
from tests.serving import Served


def slide(text: str, **more: Any) -> dict[str, Any]:
    return {"kind": "slide", "minutes": 1, "text": {"en": text}} | more


def noted(part: dict[str, Any], note: str = "n") -> dict[str, Any]:
    return part | {"notes": {"slide": note}}


def lesson(minutes: int, *hide: str) -> dict[str, Any]:
    return {"kind": "lesson", "lesson": "raft-election", "minutes": minutes, "hide": hide}


def vote(choices: str, truth: str) -> dict[str, Any]:
    return slide("?", kind="question", ask="choices", choices=[{"en": it} for it in choices], truth=truth)


def as_json(parts: list[Any]) -> dict[str, Any]:
    return {"version": 1, "title": {"en": "T"}, "parts": parts}


def plan(parts: list[Any]) -> Plan:
    return read_plan(as_json(parts))


A, B, C, D = map(slide, "ABCD")
BREAK = {"kind": "break", "minutes": 5}
MERGES = {
    "notes on two parts": ([A, B], [noted(A), B], [A, noted(B)], [noted(A), noted(B)]),
    "a note on a moved part": ([A, B, C], [noted(A), B, C], [C, B, A], [C, B, noted(A)]),
    "a note on a rewritten part": ([A, B], [A, noted(B)], [A, D], [A, noted(D)]),
    "a note beside a removed part": ([A, B], [A, noted(B)], [B], [noted(B)]),
    "a deleted note": ([noted(A), B], [A, B], [noted(A), noted(B)], [A, noted(B)]),
    "new parts": ([A, B], [C, A, B], [A, B, D], [C, A, B, D]),
    "twins": ([BREAK, A, BREAK], [BREAK, A, noted(BREAK)], [A, BREAK], [A, noted(BREAK)]),
    "hidden steps": ([lesson(10)], [lesson(8, "a")], [lesson(7, "b")], [lesson(5, "a", "b")]),
}
CONFLICTS = {
    "one text": ([A], [B], [C]),
    "a note on a removed part": ([A, B], [noted(A), B], [B]),
    "a note on a part that cannot be recognised": ([A, B], [noted(A), B], [D]),
    "two orders": ([A, B, C], [B, A, C], [A, C, B]),
    "the answer and the choices": ([vote("xy", "0")], [vote("xy", "1")], [vote("yx", "0")]),
    "nothing left": ([A, B], [A], [B]),
}


@pytest.mark.parametrize("case", MERGES)
def test_both_changes_are_kept_in_either_order_and_only_once(case: str) -> None:
    base, one, other, both = map(plan, MERGES[case])
    for mine, theirs in ((one, other), (other, one), (one, both), (other, both)):
        assert merge_plans(base, mine, theirs).plan == both


@pytest.mark.parametrize("case", CONFLICTS)
def test_a_conflict_is_the_teachers_to_decide(case: str) -> None:
    base, mine, theirs = map(plan, CONFLICTS[case])
    with pytest.raises(Refused) as refused:
        merge_plans(base, mine, theirs)
    assert refused.value.code == "plan-conflict"
    assert merge_plans(base, mine, theirs, "theirs").plan == theirs
    assert merge_plans(base, mine, theirs, "mine").plan.parts[0] == mine.parts[0]


def test_a_note_keeps_the_words_of_both() -> None:
    assert merge_notes("", "mine", "theirs") == "theirs\nmine"
    assert merge_notes("mi", "mine", "theirs\nmi") == "theirs\nmine", "typing on"
    assert merge_notes("", "mine", "mi") == "mine", "after an answer that was lost"
    assert merge_notes("old", "", "newer") == "newer"
    with pytest.raises(Refused):
        merge_notes("", "a" * 600, "b" * 600)


def test_changes_that_arrive_together_are_all_stored(served: Served) -> None:
    parts, plans = [A, B, C, D], Plans(served.state.database)

    async def race() -> Plan:
        id = digest(await plans.add(plan(parts)))
        changed = (plan([noted(it) if it is one else it for it in parts]) for one in parts)
        await asyncio.gather(*(plans.merge(id, plan(parts), it, None) for it in changed))
        return read_plan(await plans.find_by_id(id))

    assert served.work(race()) == plan([noted(it) for it in parts])


def test_a_refused_change_stores_nothing_and_one_without_a_base_replaces(served: Served) -> None:
    key = served.http.post("/api/plans", json={"plan": as_json([C, B])}).json()["key"]
    bearer = {"Authorization": f"Bearer {key}"}

    def post(**plans: list[Any]) -> Any:
        return served.http.post("/api/plan", json={k: as_json(it) for k, it in plans.items()}, headers=bearer)

    assert post(base=[A, B], plan=[D, noted(B)]).status_code == 409
    assert post(base=[B], plan=[B]).json() == {"lacks": "", "plan": as_json([C, B]), "origins": [None, 0]}
    assert post(plan=[A]).json() == {"lacks": ""}
    assert served.http.get("/api/plan", headers=bearer).json() == as_json([A])
