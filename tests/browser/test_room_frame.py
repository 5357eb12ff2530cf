"""The room's frame stays as it is while a visitor acts, and marks look planned."""

import json

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import TICKS
from tests.browser.pages import Pages, barriers
from tests.browser.sizes import LAPTOP, PHONE
from tests.people.controls import drawn
from tests.people.hands import STEP_PACE, Hands
from tests.people.held import CONTEXT
from tests.released.stored import HERE
from tests.serving import serving
from tests.sweeping import sampled

FRAME = """() => [...document.querySelectorAll(
    '.lens-tab, .top-parts, .open-class, .start-over, .undo, .share, .pause, .forward-button, .control')]
  .map(el => [el.classList[1], el.checkVisibility({visibilityProperty: true}),
              ...['x', 'y', 'width'].map(side => Math.round(el.getBoundingClientRect()[side]))])"""
UNFIT = """() => [...document.querySelectorAll('.invitation, .hands .pause, .undo')].filter(el => {
  const {left, right, bottom} = el.getBoundingClientRect();
  return left < 0 || right > innerWidth || bottom > innerHeight || el.scrollWidth > el.clientWidth + 1;
}).map(el => el.textContent)"""
WINDOWS = [(LAPTOP, 16), (LAPTOP, 24), (PHONE, 16), (PHONE, 24), ((1280, 720), 16), ((1366, 540), 16)]


@pytest.fixture(scope="module")
def served():
    with serving(live_loopback_drives=False, ticks_per_second=TICKS) as served:
        yield served


@pytest.fixture(scope="module")
def pages(browser, served):
    return Pages(browser, served.address + "/")


def set_default_font(page: Page, px: int) -> None:
    page.context.new_cdp_session(page).send("Page.setFontSizes", {"fontSizes": {"standard": px}})
    page.context.new_page()  # so that no later test gets this page


@pytest.mark.slow
@pytest.mark.parametrize(("size", "font_px"), sampled(WINDOWS, WINDOWS[:2]))
def test_a_first_press_adds_one_sign_and_moves_nothing(open_page, size, font_px):
    page = open_page("/live?show=raft", size, script=STEP_PACE)
    set_default_font(page, font_px)
    page.reload()
    hands = Hands(page)
    expect(page.locator(".invitation")).to_have_count(4)
    drawn(page)
    before = page.evaluate(FRAME)
    hands.press("crash-leader")
    hands.begun()
    expect(page.locator(".invitation")).to_have_count(4)
    drawn(page)
    for now, was in zip(page.evaluate(FRAME), before, strict=True):
        assert now[:2] == was[:2]
        assert now[2:] == pytest.approx(was[2:], abs=1), now  # a half pixel is rounded either way
    assert page.evaluate(UNFIT) == []
    expect(page.locator(".notice")).to_be_empty()
    expect(page.locator(".own-copy summary")).to_be_in_viewport(ratio=1)
    if (size, font_px) == (LAPTOP, 16):
        expect(page.locator(".top-end .open-class")).to_be_in_viewport(ratio=1)


def test_leaving_the_copy_takes_two_presses_and_can_be_undone(open_page):
    page = open_page("/live?show=raft", PHONE, script=STEP_PACE)
    Hands(page).press("crash-leader")
    sign, leave = page.locator(".own-copy summary"), page.locator(".own-copy button")
    sign.click()
    expect(leave).to_be_in_viewport(ratio=1)
    assert barriers(page) == []
    leave.press("Escape")
    expect(leave).to_be_hidden()
    expect(page.locator(".node.crashed")).to_have_count(1)
    sign.click()
    leave.click()
    expect(sign).to_be_hidden()
    expect(page.locator(".node.crashed")).to_have_count(0)
    page.reload()
    page.locator(".undo").click()
    expect(sign).to_be_visible()
    expect(page.locator(".node.crashed")).to_have_count(1)


@pytest.mark.slow
def test_a_restart_and_a_cut_link_have_their_own_marks(open_page):
    page = open_page("/live?show=raft", LAPTOP, script=STEP_PACE)
    hands = Hands(page)
    hands.server("n1")
    hands.story()
    hands.stop()
    hands.server("n1")
    page.evaluate(f"{CONTEXT}.actions.run('link.cut', {{src: 'n2', dst: 'n4'}})")
    expect(page.locator(".plan")).to_have_text(["will restart"])
    expect(page.locator('[data-plans~="cut"] .cut-link')).to_have_count(1)
    expect(page.locator(".node.crashed")).to_have_count(1)


def test_the_result_of_the_previous_press_says_so(open_page):
    hands = Hands(open_page("/live?show=2pc", (1000, 640), motion="reduce"))
    hands.press("refuse")
    expect(hands.caption).to_contain_text("n1")
    hands.press("transfer")
    expect(hands.caption).to_contain_text("Previously: The transfer was certain to abort")
    client = hands.page.locator(".label-request").first
    expect(client).to_contain_text("1000")
    expect(client).not_to_contain_text("…")


def test_a_phones_controls_fit_while_a_links_marks_wait(open_page):
    posed = json.loads((HERE / "experiment-links.json").read_text(encoding="utf-8"))["posed"]["packed"]
    page = open_page(f"/open?show=raft#e={posed}", PHONE, motion="reduce")
    expect(page.locator('[data-action="hands.clear"]')).to_be_visible()
    assert page.evaluate(UNFIT) == []
