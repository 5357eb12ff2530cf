"""The pages around the lessons fit, have no barriers, and print."""

import re

import pytest
from playwright.sync_api import expect

from app.learn.topics.source import summaries
from tests.browser.pages import check_looks, dress
from tests.browser.sizes import LAPTOP, PHONE, WIDE
from tests.people.learner import having_read
from tests.sweeping import sampled, split

SERIOUS_ONLY = ("minor", "moderate")


def foundations(page):
    page.locator("#one .f-area").scroll_into_view_if_needed()
    page.locator("#one .f-stage .node").first.wait_for()


def cap(page):
    page.locator("#played .f-stage .node").first.wait_for()


def contents(page):
    expect(page.locator("[data-path=short] .primary")).to_be_visible()
    for size in (LAPTOP, PHONE):
        dress(page, size)
        for index in range(4):  # both paths and both games
            expect(page.locator(".le-ways .le-go").nth(index)).to_be_in_viewport(ratio=1)


def lesson_as_text(page):
    """The other steps are made of the same parts, and axe looks at each figure."""
    page.wait_for_selector("body.ready .lt-still")
    page.evaluate("document.querySelectorAll('.lt-step:nth-of-type(n + 4)').forEach(step => step.remove())")


def opening_of_a_path(page):
    page.wait_for_selector("body.ready .l-path h2")


def prediction(page):
    page.wait_for_selector("#player[data-run]")
    page.locator(".f-scrub").fill("1000")
    page.locator("#prediction button").first.wait_for()


def chapter(page):
    page.locator(".l-path button").click()
    page.keyboard.press("End")
    while not page.locator("a#next").count():
        page.keyboard.press("ArrowRight")
    page.locator("a#next").click()
    expect(page.locator("#znodes-tree")).to_be_in_viewport()


def rounds(page):
    expect(page.locator(".r-picture svg")).to_have_count(7)


def broken_design(page):
    page.locator('[data-do="go"]').click()
    page.locator(".bi-lamp").first.wait_for()


PAGES = [
    (contents, "/lessons", SERIOUS_ONLY),
    (foundations, "/foundations?lang=zh", ()),
    (cap, "/cap?lang=zh", ()),
    (lesson_as_text, "/lessons/2pc-blocks/text", SERIOUS_ONLY),
    (opening_of_a_path, "/lessons/3pc-partition?path=short", SERIOUS_ONLY),
    (prediction, "/topics/3pc#predict", SERIOUS_ONLY),
    (chapter, "/lessons/zk-sessions?path=zookeeper", SERIOUS_ONLY),
    (rounds, "/lessons/break-it", SERIOUS_ONLY),
    (broken_design, "/lessons/build-it?design=two-switch-two-finish-number-promise-higher", SERIOUS_ONLY),
]


@pytest.mark.parametrize(("arrive", "path", "ignoring"), sampled(PAGES, PAGES[:2]))
def test_a_page_fits_and_has_no_barriers(open_page, arrive, path, ignoring):
    page = open_page(
        path, ready=False, motion="reduce", script=having_read("zk-sessions") * (arrive is chapter)
    )
    arrive(page)
    check_looks(page, (WIDE, "light"), (PHONE, "dark"), ignoring=ignoring)


SHEETS = [f"{it.address}?lang={lang}" for lang in ("en", "zh") for it in summaries()]


@pytest.mark.parametrize("addresses", split(SHEETS, 2))
def test_each_topic_prints_on_two_sides_of_a4(open_page, served, addresses):
    page = open_page("/healthz", ready=False)
    page.emulate_media(media="print")
    for address in addresses:
        page.goto(served.address + address)
        expect(page.locator("#print")).to_be_enabled()
        assert len(re.findall(rb"/Type /Page\b", page.pdf(format="A4"))) in (1, 2), address
