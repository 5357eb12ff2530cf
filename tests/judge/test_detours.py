"""A fault at any step of a lesson is told truly, by the trace and by what probes get in a copy of the run."""

import pytest

from tests.judge.detours import Detour, detour_judge, detours_from
from tests.walk.lessons import LESSONS


@pytest.fixture(scope="module")
def judge():
    with detour_judge() as page:
        yield page.judge


@pytest.mark.slow
@pytest.mark.parametrize("lesson", LESSONS)
def test_every_detour_is_told_truly(judge, lesson):
    untrue = {str(detour): judge(detour)["untrue"] for detour in detours_from(lesson)}
    assert {detour: errors for detour, errors in untrue.items() if errors} == {}


CASES = [
    (Detour("base", "down", "end", "crash n1"), "quorum.left.stand-ins", {"have": 0, "nodes": ["n4", "n5"]}),
    (Detour("cap", "split", "end", "crash n1"), "quorum.left.client", {"client": "c1", "have": 1, "w": 2}),
    (Detour("generals", "order", "end", "crash n1"), "generals.agreed", {"order": "attack"}),
    (Detour("zk-roles", "ensemble", "end", "crash n1"), "still-leads", {"of": 3, "voters": True}),
    (Detour("zk-roles", "ensemble", "end", "crash n1; crash n2"), "majority.no-reads", {}),
    (Detour("pbft", "lie", "end", "crash n2"), "pbft.faulty", {"nodes": ["n2", "n3"]}),
    (Detour("raft-members", "both", "end", "crash n5"), "leader.remains", {"leader": "n1"}),
]


@pytest.mark.ci
@pytest.mark.parametrize(("detour", "key", "params"), CASES, ids=str)
def test_a_detour_says_what_still_works_and_for_whom(judge, detour, key, params):
    verdict = judge(detour)
    told = {sentence["key"].partition(".")[2]: sentence["params"] for sentence in verdict["told"]}
    assert verdict["untrue"] == []
    assert key in told
    assert {name: told[key].get(name) for name in params} == params
