"""The language that somebody has chosen goes before the one that the browser asks for."""

import re

from playwright.sync_api import expect

from tests.browser.conftest import OpenPage
from tests.serving import Served

THREE_ENGLISH_WORDS = re.compile(r"[a-z]{2,} [a-z]{2,} [a-z]{2,}")


def test_a_page_comes_in_the_chosen_language(open_page: OpenPage, served: Served) -> None:
    page = open_page("/", ready=False)
    page.locator("#language").click()
    expect(page.locator("h1")).to_have_text(re.compile("[\u4e00-\u9fff]"))
    for path, part in (("/", "main"), ("/protocols", "main"), ("/manual/logs", "h1")):
        page.goto(served.address + path)
        expect(page.locator("h1")).to_have_text(re.compile("[\u4e00-\u9fff]"))
        expect(page.locator(part)).not_to_contain_text(THREE_ENGLISH_WORDS, use_inner_text=True)
