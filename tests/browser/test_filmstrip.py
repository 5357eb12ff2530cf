"""A plan's filmstrip fits its window, and has no barriers."""

import msgspec
import pytest
from playwright.sync_api import expect

from app.teach.classes.plan import ready_plans
from tests.browser.pages import check_looks
from tests.browser.sizes import LAPTOP, PHONE, viewport
from tests.people.controls import text_of
from tests.people.stages import QUESTION, editor_of, slide
from tests.sweeping import split

STATES = ("first part", "second part", "question", "plan.add", "plan.more")


@pytest.mark.parametrize("states", split(STATES, ["question"]))
def test_forty_cards_fit_a_laptop_and_the_editor_has_no_barriers(open_page, served, states):
    first, second, *_ = msgspec.to_builtins(ready_plans()["20-zookeeper-theory"])["parts"]
    page = editor_of(open_page, served, first, second, QUESTION, *(slide(f"S{n}") for n in range(37)))
    page.set_viewport_size(viewport(LAPTOP))
    cards = page.locator(".fs-card")
    for card in (cards.first, cards.nth(39)):
        expect(card).to_be_in_viewport(ratio=1)
    for state in states:
        if state.startswith("plan."):
            page.get_by_role("button", name=text_of(state), exact=True).click()
        else:
            cards.nth(STATES.index(state)).click()
        check_looks(page, (PHONE, "dark"), (LAPTOP, "light"))
