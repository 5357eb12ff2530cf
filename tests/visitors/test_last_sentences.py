"""Whenever it is posed, the usual experiment ends on its answer: also where it takes several elections."""

import pytest

from tests.sweeping import sampled, split
from tests.visitors.what_ifs import CARRIERS, arranged, watched

CASES = [(service, reached) for service in CARRIERS for reached in range(3)]


@pytest.mark.parametrize(("service", "reached"), sampled(CASES, [("raft", 1)]))
@pytest.mark.parametrize("moments", split(range(8, 14), 1))
def test_an_experiment_ends_on_its_answer_at_any_moment(browser, service, reached, moments):
    for moment in moments:
        it = arranged(browser, service, reached, room_seconds=0.7 * moment)
        story = watched(it.visitor, "time.go")
        assert story.beats[-1].startswith("conclusion.answer."), (moment, story.said)
        assert it.visitor.untrue == {}, moment
