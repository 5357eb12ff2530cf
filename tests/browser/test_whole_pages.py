"""What holds for all pages: they are made of one set of parts, every control says what it is, they fit a
small phone, and are whole in both languages. Each page is opened once for all of that."""

import re

import pytest
from playwright.sync_api import expect

from tests.browser.pages import check_looks, dress
from tests.browser.parts import departures, roles_and_names, unnamed_controls
from tests.browser.sizes import PHONE, PROJECTOR, WIDE
from tests.people.controls import in_header
from tests.sweeping import sampled

PAGES = (
    *("/", "/protocols", "/lessons", "/lessons/2pc-blocks/text", "/foundations", "/quorum", "/quorum/table"),
    *("/zookeeper-course", "/outage", "/models", "/cap", "/compare", "/museum", "/join", "/plans", "/assign"),
    *("/paper", "/tools", "/search", "/teach"),
)
"""Those that have sentences in their templates."""
LOOKED_AT = {
    "/": ".shop-picture",
    "/outage": "#outage[data-state=ready]",
    "/quorum/table": 'tr[data-trials="100000"]',
    "/compare": "main",
    "/museum": "main",
}
"""Pages that axe judges here, once they have this. The others are judged in journeys of their own."""
OWN_PARTS = ("/models",)
"""Its verdicts are smaller than chips."""
SMALLEST = (320, 640)
"""Also what a wide screen has at 400 %."""
CHINESE = re.compile("[\u4e00-\u9fff]")
KEYS = re.compile(r"\b(?:home|pages|compare|museum|mutant|law|protocol)\.[a-z0-9][\w.-]*|\{\w+\}")
"""How a text looks that is not there."""
EMPTY_HALLS = "document.querySelectorAll('details:not([open]) > :not(summary)').forEach(it => it.remove())"
"""Nobody sees what is in a closed hall, but axe would go through it."""
ODD_PARTS = """() => {
  for (const [tag, height, corner] of [['button', 33, 5], ['p', 29, 15], ['p', 99, 7]]) {
    const part = document.body.appendChild(document.createElement(tag));
    part.textContent = 'Go on';
    part.style.cssText = `all: initial; display: block; box-sizing: border-box; border: 1px solid;
      line-height: 20px; width: 200px; height: ${height}px; border-radius: ${corner}px`;
  }
}"""
"""A button, a chip and a card that `departures` must find, whatever they are called."""


@pytest.mark.needs("Chinese fonts")
@pytest.mark.parametrize("path", sampled(PAGES, ["/"]))
def test_a_page_is_whole_in_both_languages(open_page, path):
    page = open_page(path, ready=False, locale="zh-CN", color_scheme="dark", motion="reduce")
    expect(page.locator("html")).to_have_attribute("data-theme", "dark")
    assert path in OWN_PARTS or departures(page) == []
    expect(page.locator("#language")).to_be_enabled()
    title = page.locator("h1").inner_text()
    assert CHINESE.search(title)
    dress(page, SMALLEST)
    fits_and_has_no_space_after_a_chinese_stop(page)

    in_header(page, ".menu-site .to-language").click()
    expect(page.locator("html")).to_have_attribute("lang", "en")
    expect(page.locator("h1")).not_to_have_text(title)
    expect(page.locator("main")).not_to_contain_text(CHINESE, use_inner_text=True)
    assert KEYS.findall(page.inner_text("body")) == []
    fits_and_has_no_space_after_a_chinese_stop(page)
    dress(page, WIDE)
    assert unnamed_controls(roles_and_names(page)) == []
    the_keyboard_reaches_every_way_in(page)
    if path in LOOKED_AT:
        page.locator(LOOKED_AT[path]).first.wait_for()
        if path in ("/compare", "/museum"):
            page.evaluate(EMPTY_HALLS)
        looks = (PROJECTOR, "dark"), (PHONE, "dark"), (WIDE, "light")
        check_looks(page, *looks, ignoring=("minor", "moderate") if path == "/" else ())
    if path == "/outage":
        form, points = (page.locator(it).bounding_box() for it in ("#o-form", ".o-dots.answered"))
        assert form["x"] + form["width"] < points["x"], "the sliders stand beside the chart"
    page.evaluate(ODD_PARTS)
    assert [it[:2] for it in departures(page)[-3:]] == [("button", 33), ("chip", 29), ("card", 7)]


def fits_and_has_no_space_after_a_chinese_stop(page):
    """Between two elements a template has white space, which English needs."""
    assert not page.evaluate("document.documentElement.scrollWidth > innerWidth")
    assert re.findall(r".*[，。：；！？、] \S.*", page.inner_text("body")) == []


def the_keyboard_reaches_every_way_in(page):
    unreachable = page.evaluate("""() => [...document.querySelectorAll('[data-open], nav a, summary')]
        .filter(e => e.tabIndex < 0 && e.getAttribute('aria-hidden') !== 'true').map(e => e.outerHTML)""")
    assert unreachable == []
    page.locator(".top-parts a").first.focus()
    page.keyboard.press("Tab")
    second = page.locator(".top-parts a").nth(1).get_attribute("href")
    assert page.evaluate("document.activeElement.getAttribute('href')") == second
