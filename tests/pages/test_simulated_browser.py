"""The simulated browser itself: what would make other tests pass or fail without a reason."""

import pytest

from tests.browser.sizes import PHONE
from tests.simulated.expect import expect

MARKUP = """document.head.insertAdjacentHTML('beforeend', `<style>
  .gone, .box:has(.flag) .guarded, #weak { display: none }
  #weak.strong { display: block }
  .spoken { clip-path: inset(50%) }
  @media (max-width: 699px) { .wide { visibility: hidden } }
</style>`);
document.body.innerHTML = `<p class="gone">a</p><p id="weak" class="strong">b<i class="spoken">c</i></p>
  <div class="box"><p class="guarded">d</p></div><p class="wide">e</p>
  <details><summary>f</summary><p>g</p></details><button disabled>h</button>`"""


@pytest.fixture
def page(open_page):
    opened = open_page("/glossary", ready=False)
    opened.evaluate(MARKUP)
    return opened


def test_style_sheets_decide_what_can_be_read(page):
    expect(page.locator("body")).to_have_text("b de fh")
    page.evaluate("void document.querySelector('.guarded').classList.add('flag')")
    page.set_viewport_size({"width": PHONE[0], "height": PHONE[1]})
    page.locator("summary").click()
    expect(page.locator("body")).to_have_text("b fgh")


def test_what_a_person_could_not_do_or_see_fails(page):
    for check, reason in [
        (page.locator(".gone").click, "it is hidden"),
        (page.locator("button").click, "it is disabled"),
        (page.locator("p").click, "5 elements match"),
        (lambda: expect(page.locator(".mistyped")).not_to_contain_text("a"), r"found \[\]"),
    ]:
        with pytest.raises(AssertionError, match=reason):
            check()


def test_a_page_finds_nothing_that_the_page_before_has_changed(page):
    page.evaluate("window.mark = JSON.rawJSON = ResizeObserver.prototype.mark = 1")
    page.reload()
    seen = page.evaluate("[typeof mark, typeof JSON.rawJSON, typeof ResizeObserver.prototype.mark]")
    assert seen == ["undefined", "function", "undefined"]
