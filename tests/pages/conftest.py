"""The real pages and the real application, in a simulated browser and on simulated time (tests/simulated).

Each test has a server of its own. No page may log an error, or get a refusal that the test has not read.
"""

import re

import pytest

from tests.browser.sizes import WIDE
from tests.people.rooms import Room
from tests.simulated.link import Profile
from tests.simulated.page import Page
from tests.simulated.server import serving
from tests.simulated.tabs import World

ENDED = re.compile(r"/branches/p[\w-]{16}/(marks|history)|409 POST /api/join")
"""A private branch may end while a page asks for its past, and the join page answers a taken name."""


@pytest.fixture
def served(request):
    """`@pytest.mark.settings(max_rooms=1)` changes its settings."""
    mark = request.node.get_closest_marker("settings")
    with serving(**{"live_loopback_drives": True} | (mark.kwargs if mark else {})) as server:
        yield server


@pytest.fixture
def world(served, browsers):
    return World(served, browsers)


@pytest.fixture
def open_page(world):
    """Opens an address in a new profile, or in that of the page `beside`. `ready` waits for a picture."""
    opened = []

    def open_it(path, size=WIDE, ready=True, script="", locale="en-GB", beside=None, **device):
        page = Page(world, size, beside.profile if beside else Profile(locale=locale), script, **device)
        opened.append(page)
        page.goto(path)
        if ready:
            page.wait_for_selector(".ready .node")
        return page

    yield open_it
    refusals = [it for page in opened for it in page.refusals() if not ENDED.search(it)]
    assert [it for page in opened for it in page.complaints] + refusals == []


@pytest.fixture
def make_room(served):
    return lambda **config: Room(served, **config)
