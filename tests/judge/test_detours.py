"""A fault at any step of a lesson is told truly, by the trace and by what probes get in a copy of the run."""

from itertools import islice, product

import pytest

from tests.judge.detours import Detour, detours_from
from tests.sweeping import sampled
from tests.walk.lessons import LESSONS

STRIDE = 7
"""Each test takes every seventh detour of a lesson, and so meets each kind of fault."""


@pytest.mark.ci
@pytest.mark.parametrize(
    ("lesson", "first"), sampled(product(LESSONS, range(STRIDE)), [("raft-election", 0), ("2pc-blocks", 1)])
)
def test_every_detour_is_told_truly(judge, lesson, first):
    detours = islice(detours_from(lesson), first, None, STRIDE)
    untrue = {str(detour): judge.judge(detour)["untrue"] for detour in detours}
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
    verdict = judge.judge(detour)
    told = {sentence["key"].partition(".")[2]: sentence["params"] for sentence in verdict["told"]}
    assert verdict["untrue"] == []
    assert key in told
    assert {name: told[key].get(name) for name in params} == params
