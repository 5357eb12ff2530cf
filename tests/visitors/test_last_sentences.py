"""Whenever it is posed, the usual experiment ends on its answer: also where it takes several elections."""

import pytest

from tests.sweeping import sampled
from tests.visitors.visitors import browsing
from tests.visitors.what_ifs import CARRIERS, arranged, watched

pytestmark = pytest.mark.ci

CASES = [(service, reached) for service in CARRIERS for reached in range(3)]


@pytest.fixture(scope="module")
def browser():
    with browsing() as running:
        yield running


@pytest.mark.slow
@pytest.mark.parametrize(("service", "reached"), sampled(CASES, [("raft", 1)]))
def test_an_experiment_ends_on_its_answer_at_any_moment(browser, service, reached):
    for moment in range(8, 14):
        it = arranged(browser, service, reached, room_seconds=0.7 * moment)
        story = watched(it.visitor, "time.go")
        assert story.beats[-1].startswith("conclusion.answer."), (moment, story.said)
        assert it.visitor.untrue == {}, moment
