"""W and R are at most N, wherever they are given. tests/javascript/levels.test.js has the pages' side."""

import pytest

from app.learn.practice.quorum import nwr, sizes
from app.quorum.formulas import check
from app.sim.errors import Refused
from app.sim.grammar import parse
from tests.protocols.test_quorum_policy import run, state

WRITE = {"op": "write"}
DOORS = {
    "calculator": lambda w, r: check(3, w, r),
    "cluster": lambda w, r: run(options={"quorum": {"n": 3, "w": w, "r": r}}),
    "client": lambda w, r: run().execute(parse(f"tell c1 levels {w} {r}")),
    "question on sizes": lambda w, r: sizes.read({"n": 3, "w": w, "r": r}),
    "question on reads": lambda w, r: nwr.read(
        {"n": 3, "w": w, "r": r, "operations": [WRITE, {"op": "read"}]}
    ),
    "question's operation": lambda w, r: nwr.read(
        {"n": 3, "w": 1, "r": 1, "operations": [WRITE | {"level": w}, {"op": "read", "level": r}]}
    ),
}


@pytest.mark.parametrize("door", DOORS)
def test_n_is_taken_and_one_more_is_refused(door):
    DOORS[door](3, 3)
    for levels in ((4, 3), (3, 4)):
        with pytest.raises(Refused) as refused:
            DOORS[door](*levels)
        assert refused.value.code.endswith("-level")


@pytest.mark.parametrize("orders", [["tell c1 levels 3 3"], []], ids=["the client's", "the cluster's"])
def test_levels_shrink_with_a_keys_own_n(orders):
    line = run(*orders, "tell c1 policy x 1 strict off", "request c1 put x 5", "request c1 get x")
    rules = [rule for event in line.events(1, line.head) for rule in event.why]
    assert [facts["need"] for name, facts in rules if name.startswith("coordinates-")] == [1, 1]
    assert state(line, "c1").pending is None
