"""The gallery's pictures, which are fetched and move only where somebody can see them."""

import pytest

from protocols.registry import PROTOCOLS
from tests.browser.sizes import PHONE
from tests.people.controls import at_rest, text_of
from tests.sweeping import split

LOADED = "performance.getEntriesByType('resource').map(it => it.name).join(' ')"


def picture(service):
    """The figures of a living picture, in JavaScript."""
    return f"""document.querySelector('[data-recording="{service}"] .stage').innerHTML"""


def come_to(page, service):
    """A picture moves only while enough of it is seen, and its heading can be in view without it."""
    page.locator(f'[data-recording="{service}"]').evaluate("it => it.scrollIntoView({block: 'center'})")
    page.locator(f'[data-recording="{service}"][data-ready] .node').first.wait_for()


@pytest.mark.parametrize("services", split(PROTOCOLS, ["raft"]))
def test_a_picture_moves_while_it_is_seen_and_wanted(open_page, served, services):
    page = open_page("/protocols", PHONE, ready=False)
    first, *_, last = page.locator("[data-recording]").evaluate_all(
        "all => all.map(it => it.dataset.recording)"
    )
    come_to(page, first)
    assert f"/{last}/recording" not in page.evaluate(LOADED)
    for service in services:
        come_to(page, service)
        before = page.evaluate(picture(service))
        page.wait_for_function(f"old => {picture(service)} !== old", arg=before)
    come_to(page, last)
    at_rest(page, picture(first))
    page.get_by_role("button", name=text_of("home.pictures.pause")).click()
    come_to(page, first)
    at_rest(page, picture(first))
    page.get_by_role("button", name=text_of("home.pictures.play")).click()
    come_to(page, first)
    before = page.evaluate(picture(first))
    page.wait_for_function(f"old => {picture(first)} !== old", arg=before)
