"""The questions that only people bring, against what is known of them by other means."""

from itertools import combinations
from random import Random

import pytest

from app.learn.practice.exercises import solve, solve_text
from app.learn.practice.paxos.story import Play


def random_story(rng):
    ballots = rng.sample(range(1, 9), 3)
    messages = [{"type": kind, "ballot": it} for it in ballots for kind in ("prepare", "accept", "accept")]
    for _ in range(4):
        at = rng.randrange(len(messages) - 1)
        messages[at : at + 2] = messages[at + 1], messages[at]
    for it in messages:
        it |= {"to": sorted(rng.sample([1, 2, 3], rng.randint(1, 3))), "value": rng.choice("xyz")}
    return {"accepted": [None] * 3, "messages": messages}


@pytest.mark.ci
def test_a_story_ends_in_a_state_that_paxos_can_reach_and_keeps_what_is_chosen():
    rng, chosen = Random(1), set()
    for _ in range(60):
        exercise = solve("paxos-value", random_story(rng))
        answer, play = exercise.solution.answer, Play(exercise.given)
        state = solve("paxos-possible", {"accepted": play.accepted, "promised": play.promised})
        assert state.key.response["state"][0] in ("open", f"chosen:{answer['chosen']}")
        assert solve_text("paxos-value", exercise.kind.format(exercise.given)).given == exercise.given
        chosen.add(answer["chosen"])
    assert chosen == {None, "x", "y", "z"}


def test_a_proposer_can_go_on_with_any_majority_of_its_promises():
    text = "A: (1, x)\nB: none\nC: none\nprepare(2) to {}\naccept(2, y) to all"
    assert solve_text("paxos-value", text.format("all")).solution.answer["chosen"] == "y"
    assert solve_text("paxos-value", text.format("A, B")).solution.answer["chosen"] == "x"


def test_the_sizes_are_the_least_with_which_all_quorums_overlap():
    def overlap(n, one, other):
        return all({*a} & {*b} for a in combinations(range(n), one) for b in combinations(range(n), other))

    for n in range(1, 7):
        least = {w: next(r for r in range(1, n + 1) if overlap(n, w, r)) for w in range(1, n + 1)}
        for w, r in least.items():
            answer = solve("quorum", {"n": n, "w": w}).solution.answer
            assert (answer["r"], answer["writesOverlap"]) == (r, overlap(n, w, w))
        pairs = [[w, r] for w, r in least.items() if overlap(n, w, w)]
        assert solve("quorum", {"n": n}).solution.answer == {"pairs": pairs}
