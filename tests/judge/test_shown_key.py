"""What a quorum store can still do is said of the key on its board, unless another key has a problem."""

import pytest

from tests.judge.reasons import story


@pytest.mark.ci
@pytest.mark.parametrize(("other", "shown", "node"), [("y", "x", "n4"), ("x", "y", "n1")])
def test_a_harmless_fault_is_told_by_the_key_on_the_board(judge, other, shown, node):
    writes = (f"request c1 put {other} 1", 500, f"request c1 put {shown} 2", 500)
    assert story(judge, "quorum", *writes, f"crash {node}")["quorum.left.all"]["key"] == shown
