"""When a team's votes decide what its node does."""

import pytest

from app.teach.classes import events as e
from app.teach.classes.ballots import decision_after_vote
from app.teach.classes.facts import Fact
from app.teach.classes.reduce import fold
from app.teach.classes.state import ClassState


@pytest.mark.parametrize(
    ("team", "votes", "decision"),
    [
        (1, "a", "a"),
        (2, "a", ""),
        (2, "aa", "a"),
        (3, "ab", ""),
        (3, "aa", "a"),
        (3, "abb", "b"),
        (4, "aa", ""),
        (4, "aaa", "a"),
        (4, "abcb", "b"),
    ],
)
def test_more_than_half_decide_or_else_most_of_all(team, votes, decision):
    people = [f"p{n}" for n in range(1, team + 1)]
    *earlier, (last, vote) = zip(people, (e.Cast("b1", "n1", 7, way) for way in votes), strict=False)
    said = [
        *((e.SERVER, e.Join(id, id, "en", id)) for id in people),
        *((e.SERVER, e.Came(id)) for id in people),
        (e.LEAD, e.Play(True, teams=True)),
        *((id, e.Claim("n1")) for id in people),
        *earlier,
    ]
    state = fold(ClassState(("n1",), 9), (Fact(by, 1, event) for by, event in said))
    assert decision_after_vote(state, vote, last) == decision
