"""The browser of the tests is one that people have, and its checks read what they can see."""

import re

import pytest
from playwright.sync_api import expect

from tests.browser.sizes import LAPTOP, PHONE, SIDEWAYS, viewport

SCROLLBAR = "innerWidth - document.documentElement.clientWidth"
TEXTS = """
  <p>Seen <i hidden>gone</i><i style="opacity: 0">clear</i><i style="visibility: hidden">veiled</i>
    <i style="position: absolute; clip-path: inset(50%)"><b>spoken</b></i>
    <i style="display: contents">here</i></p>
  <h1 hidden>Title</h1> <details><summary>More</summary><div>folded</div></details>
  <svg><text y="20">n1</text><text y="40">n2</text></svg>
"""


def test_scrollbars_take_room_except_on_a_phone_and_back_restores_a_page(open_page, served):
    page = open_page("/lessons", LAPTOP, ready=False)
    assert page.evaluate(SCROLLBAR) > 0
    for size in (PHONE, SIDEWAYS):
        page.set_viewport_size(viewport(size))
        assert page.evaluate(SCROLLBAR) == 0
    page.evaluate("addEventListener('pageshow', event => { window.isRestored = event.persisted })")
    page.goto(f"{served.address}/healthz")
    page.go_back()
    page.wait_for_function("() => window.isRestored")


def test_a_check_of_text_reads_only_what_is_visible(open_page):
    page = open_page("/healthz", ready=False)
    page.goto("about:blank")  # which allows inline styles
    page.set_content(TEXTS)
    body, labels = expect(page.locator("body")), expect(page.locator("text"))
    body.to_have_text("Seen here More n1n2")
    body.to_contain_text(re.compile(r"SEEN \w+"), ignore_case=True)
    body.to_contain_text("spoken", use_inner_text=False)
    labels.to_have_text(["n1", "n2"])
    labels.to_contain_text(["2"])
    for check, wrong in [
        (expect(page.locator("h1")).to_have_text, "Title"),
        (body.to_contain_text, "spoken"),
        (body.to_have_text, "Seen"),
        (labels.to_have_text, ["n1"]),
        (labels.to_contain_text, ["n2", "n1"]),
        (labels.to_contain_text, "n1"),
    ]:
        with pytest.raises(AssertionError, match="the visible text is"):
            check(wrong, timeout=1)
