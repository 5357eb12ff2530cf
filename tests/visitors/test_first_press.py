"""At any moment, the centre button tells a short story with one election. So does its other ending."""

from itertools import product

import pytest

from app.rooms.sizes import SIZES
from tests.sweeping import sampled
from tests.visitors.first_press import CENTRE_BUTTONS, Reading, read, visitor_at

MAX_SENTENCES = 6
MAX_SECONDS = 20
SAMPLE = [("raft", 5, 1), ("multi-paxos", 3, 0), ("zookeeper", 4, 0), ("paxos", 7, 3), ("3pc", 5, 0)]


def check(reading: Reading) -> None:
    assert len(reading.said) <= MAX_SENTENCES, reading.said
    assert reading.seconds <= MAX_SECONDS, reading.said
    assert reading.candidacies <= 1, reading.said


@pytest.mark.parametrize(
    ("service", "servers", "seed"), sampled(product(CENTRE_BUTTONS, SIZES, range(12)), SAMPLE)
)
def test_the_centre_button_is_quick_to_an_answer_that_says_whether_it_was_certain(
    browser, service, servers, seed
):
    it = visitor_at(browser, service, servers, seed, lang="zh" if seed > 8 else "en")
    story = read(it, CENTRE_BUTTONS[service])
    check(story)
    ending = story.keys[-1].removeprefix("conclusion.answer.")
    is_race = servers > 4 and service not in ("2pc", "3pc")
    assert ending == {"2pc": "blocked", "3pc": "split"}.get(service, "race.kept" if is_race else "overlap")
    assert story.said[-1].startswith(("This time", "这一次")) == is_race
    if is_race:
        it.visitor.look_for(1)
        other = read(it, ("hands.other-ending", None))
        check(other)
        assert other.keys[-1] == "conclusion.answer.forced.unseen"
    assert it.visitor.untrue == {}


@pytest.mark.parametrize(
    ("earlier", "seconds"),
    sampled(product(("election", "write", "restart"), (0, 1, 3, 6)), [("election", 0)]),
)
def test_the_centre_button_is_as_quick_in_the_middle_of_another_story(browser, earlier, seconds):
    it = visitor_at(browser, "raft", 5, seed=0)
    if earlier == "restart":
        it.do(("node.click", it.servers[2]))
    it.begin(("node.timeout", it.servers[1]) if earlier == "election" else earlier)
    it.visitor.look_for(seconds)
    story = read(it, CENTRE_BUTTONS["raft"])
    check(story)
    assert story.keys[-1] == "conclusion.answer.race.kept"


@pytest.mark.parametrize(
    ("service", "button", "servers", "seed"),
    sampled(
        product(("raft", "multi-paxos"), ("crash-leader", "cut"), (3, 5, 7), range(9)),
        [("raft", "crash-leader", 7, 3)],
    ),
)
def test_a_fault_of_the_leader_is_followed_by_one_election(browser, service, button, servers, seed):
    it = visitor_at(browser, service, servers, seed)
    given = len(it.visitor.given)
    story = read(it, button)
    assert (len(it.visitor.given) - given, story.candidacies) == (1, 1), story.said
    assert len(story.said) <= MAX_SENTENCES
    assert it.visitor.untrue == {}
