"""A released link to an experiment is still told, and ends as it did."""

import json

import pytest
from playwright.sync_api import expect

from tests.browser.hands import STEP_PACE, Hands
from tests.browser.pages import QUIET
from tests.browser.sizes import LAPTOP
from tests.released.stored import HERE
from tests.sweeping import sampled

SHARED = json.loads((HERE / "experiments-1.2.0.json").read_text(encoding="utf-8"))


@pytest.mark.parametrize("service", sampled(SHARED, 1))
def test_a_link_tells_its_experiment(open_page, service):
    reader = Hands(open_page(SHARED[service]["link"], LAPTOP, script=QUIET + STEP_PACE))
    ending = SHARED[service]["ending"]
    if ending not in " ".join(reader.story()):
        reader.next.click()  # the last answer is still in flight
        expect(reader.caption).to_contain_text(ending)
    expect(reader.page.locator(".what-if h2")).to_contain_text("What if")
