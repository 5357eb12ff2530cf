"""What a browser lacks is said where a class is joined."""

from tests.simulated.expect import expect

NEEDS_COOKIES = "the class needs one to know which answers are yours"


def test_a_browser_that_lacks_nothing_is_told_nothing(open_page):
    page = open_page("/join", ready=False)
    expect(page.locator("#cookies")).to_be_attached()
    expect(page.get_by_text(NEEDS_COOKIES)).to_be_hidden()
    expect(page.locator(".older-browser")).to_have_count(0)


def test_without_cookies_the_page_says_why_it_needs_one(open_page):
    blocked = "Object.defineProperty(navigator, 'cookieEnabled', {get: () => false})"
    page = open_page("/join?id=some", ready=False, script=blocked)
    expect(page.locator("#cookies").filter(has_text=NEEDS_COOKIES)).to_be_visible()
    page.locator("#enter").click()
    expect(page.locator("#problem")).to_be_empty()


def test_an_older_browser_is_told_which_ones_work(open_page):
    older = "Object.defineProperty(globalThis, 'CSS', {value: {supports: () => false}})"
    page = open_page("/join", ready=False, script=older)
    expect(page.get_by_role("alert").filter(has_text="Safari 16.4")).to_be_visible()
