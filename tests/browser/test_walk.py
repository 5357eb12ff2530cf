"""One lesson of the walk through everything: tests/README.md says how to take all of it."""

import pytest

from tests.browser.sizes import LAPTOP, PHONE
from tests.serving import serving
from tests.sweeping import sampled
from tests.walk.__main__ import SERVER, walk
from tests.walk.people import People
from tests.walk.screen import Notebook
from tests.walk.sentences import step_through


@pytest.fixture(scope="module")
def people(browser):
    with serving(**SERVER, live=False) as served:
        yield People(browser, served)


@pytest.mark.parametrize("size", sampled([[*PHONE], [*LAPTOP]], 1), ids=str)
def test_every_screen_has_the_same_frame_and_shows_whom_it_names(people, size):
    notes = Notebook()
    page = people.enter(notes, "silence", "en", tuple(size))
    step_through(page, people.served, notes, "silence")
    assert 390 <= page.locator("#world").bounding_box()["height"] <= 410
    page.close()
    assert not notes.found


@pytest.mark.needs("Chinese fonts")
@pytest.mark.parametrize("sizes", sampled([[(360, 740)], [(360, 740), (1440, 900)]], 1), ids=str)
def test_a_lesson_is_taken_from_its_beginning_to_its_solved_challenge(people, sizes):
    """On a phone. Its moment is missed first, and the way back leads to it."""
    notes = walk(people, "silence", "zh", Notebook(tuple(sizes)))
    assert notes.found == {}
    assert notes.looks > 10 * len(sizes)
