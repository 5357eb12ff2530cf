"""When a proposer has enough promises to choose a value."""

import pytest

from app.learn.practice.paxos.value import Given, solve


@pytest.mark.parametrize(
    ("promises", "acceptors", "may_propose"),
    [(1, 3, False), (2, 3, True), (2, 4, False), (3, 4, True), (3, 6, False), (4, 6, True)],
)
def test_half_of_the_acceptors_are_not_enough(promises, acceptors, may_propose):
    given = Given(own="blue", promises=((1, "red"), *[None] * (promises - 1)), acceptors=acceptors)
    assert solve(given).response == {"value": ["red" if may_propose else "?"]}
