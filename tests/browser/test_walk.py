"""One lesson of the walk through everything: tests/README.md says how to take all of it."""

import pytest
from playwright.sync_api import Browser

from tests.serving import serving
from tests.walk.__main__ import SERVER, walk
from tests.walk.people import People
from tests.walk.screen import Notebook


@pytest.mark.slow
@pytest.mark.needs("Chinese fonts")
def test_a_lesson_is_taken_from_its_beginning_to_its_solved_challenge(browser: Browser) -> None:
    """On a phone. Its moment is missed first, and the way back leads to it."""
    with serving(**SERVER) as served:
        notes = walk(People(browser, served), "silence", "zh", Notebook(((360, 740), (1440, 900))))
    assert notes.found == {}
    assert notes.looks > 20
