"""A teacher edits the choices of a question that students have answered, or have open."""

from collections.abc import Callable, Iterator
from contextlib import ExitStack

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.serving import Served
from tests.teach.classes.held import Browser as Visitor
from tests.teach.courses.test_choices import Quiz

PageOf = Callable[[Visitor, str], Page]


@pytest.fixture
def page_of(browser: Browser, served: Served) -> Iterator[PageOf]:
    """Opens an address with a visitor's cookies."""
    with ExitStack() as contexts:

        def open_it(visitor: Visitor, path: str) -> Page:
            context = contexts.enter_context(browser.new_context(locale="en-GB"))
            cookies = visitor.http.cookies.items()
            context.add_cookies([{"name": name, "value": it, "url": served.address} for name, it in cookies])
            page = context.new_page()
            page.goto(served.address + path)
            return page

        yield open_it


def test_answers_follow_retyped_choices_also_from_an_open_page(page_of: PageOf, served: Served) -> None:
    quiz = Quiz(served)
    term, bob = quiz.term, quiz.term.student("Bob")
    bob.hand_in(quiz.assignment, quiz.task, value="1")
    phone = page_of(term.student().browser, f"/course/{term.id}")
    phone.locator(".s-assignment li", has_text="majority").get_by_role("link").click()
    phone.get_by_label("Four").check()

    page = page_of(term.teacher, f"/course/{term.id}/lead#assignments")
    page.locator(".tc-set").get_by_role("button", name="Change").click()
    for number, words in enumerate(["Four", "Five", "Two"], 1):
        page.get_by_role("textbox", name=f"Choice {number}").fill(words)
    same = page.get_by_label("Count answers “Three”")
    expect(same).to_be_checked()
    page.get_by_label("Choice 2 is right").check()
    expect(same).not_to_be_checked()
    page.get_by_label("Choice 1 is right").check()
    same.uncheck()
    page.locator("#editor").get_by_role("button", name="Save").click()
    page.get_by_role("button", name="Change it anyway").click()
    expect(page.locator("#editor")).to_have_count(0)

    phone.get_by_role("button", name="Answer").click()
    expect(phone.locator(".s-verdict")).to_contain_text("Four")
    assert quiz.scores() == {"Ada": 1, "Bob": 0}
    assert bob.posed(quiz.assignment, quiz.task)["feedback"]["removed"] == "Three"
