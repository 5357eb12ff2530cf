"""Before an experiment's vote, no picture and no text for a screen reader forecasts its answer."""

import pytest
from playwright.sync_api import expect

from tests.browser.sizes import LAPTOP
from tests.browser.test_class_experiments import END, caption, forward, press, run_to_its_end
from tests.browser.test_released_experiments import read_until
from tests.people.hands import STEP_PACE
from tests.people.held import CONTEXT, on_plan
from tests.released.stored import EXPERIMENTS

FORECASTS = ("stale", "can miss", "W + R")


def says_nothing_of_stale_reads(*pages):
    for page in pages:
        expect(page.locator(".pg-strip .stale")).to_have_count(0)
        spoken = page.locator("body").aria_snapshot()
        assert [it for it in FORECASTS if it in spoken] == []


@pytest.mark.ci
def test_an_nwr_experiment_marks_no_read_as_stale_before_its_run(open_page, served):
    moment = EXPERIMENTS["nwr-stale-read"]["link"].partition("#e=")[2]
    held = on_plan(open_page, served, {"kind": "experiment", "minutes": 5, "moment": moment}, END)
    lead, wall, ada = held.lead, held.projector(), held.phone("Ada")
    lead.keyboard.press("PageDown")
    expect(forward(lead)).to_have_text("Next sentence")
    while forward(lead).inner_text() == "Next sentence":
        said = caption(lead).inner_text()
        lead.keyboard.press("PageDown")
        expect(caption(lead)).not_to_have_text(said)
        says_nothing_of_stale_reads(wall, ada)
    for page in (wall, ada):
        expect(caption(page)).to_contain_text("What if")
        expect(page.locator(".pg-strip .button")).to_have_count(3)
    ada.keyboard.press("Alt+w")
    expect(ada.locator("#announcer")).to_contain_text("are up", use_inner_text=False)
    says_nothing_of_stale_reads(wall, ada)
    press(lead, "Let the class predict")
    expect(wall.locator(".k-options")).to_have_count(1)
    says_nothing_of_stale_reads(wall, ada)
    ada.locator(".k-way").first.click()
    press(lead, "Reveal votes")
    run_to_its_end(lead, wall)
    expect(wall.locator(".pg-strip .stale")).to_have_count(1)


@pytest.mark.slow
def test_a_link_that_will_ask_its_reader_makes_no_forecast_at_its_marks(open_page):
    page = open_page(EXPERIMENTS["nwr-before"]["link"], LAPTOP, script=STEP_PACE, motion="reduce")
    page.locator(".what-if h2").wait_for()
    read_until(page, "ctx.playhead.arrangement?.length")
    page.wait_for_function(
        "ctx => ctx.lenses.onStage(ctx.lens).hidesCounts", arg=page.evaluate_handle(CONTEXT)
    )
    says_nothing_of_stale_reads(page)
