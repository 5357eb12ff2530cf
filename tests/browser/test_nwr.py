"""The NWR playground by mouse and thumb, and the calculator with the trials of its worker."""

import re
from itertools import combinations

import pytest
from playwright.sync_api import expect

from tests.browser.pages import barriers, check_looks, dress
from tests.browser.sizes import LAPTOP, PHONE, PHONES, PROJECTOR, WIDE
from tests.people.controls import skip_to_result
from tests.people.stages import playground, read_on_playground, write_on_playground

READER = ".row-client.r"
COMPUTED = '#q-curves[data-trials="100000"]'
TRANSLATE = """() => {
  const walker = document.createTreeWalker(document.querySelector('main'), NodeFilter.SHOW_TEXT), texts = [];
  while (walker.nextNode()) texts.push(walker.currentNode);
  for (const text of texts.filter(it => it.data.trim() && !it.parentElement.closest('svg, option, textarea')))
    text.replaceWith(Object.assign(document.createElement('font'), {textContent: text.data}));
}"""
"""What a browser does to a page that it translates."""


def middle(page, selector):
    box = page.locator(selector).bounding_box()
    return box["x"] + box["width"] / 2, box["y"] + box["height"] / 2


def drag(page, side, node):
    x, y = middle(page, f".pg-handle.{side}")
    page.mouse.move(x, y)
    page.mouse.down()
    page.mouse.move(middle(page, f".node[data-node={node}]")[0], y, steps=3)
    page.mouse.up()


def controls_fit_a_thumb_and_keep_apart(page):
    boxes = page.locator(".pg-stepper button, .pg-reads > summary, .pg-handle").evaluate_all(
        "all => all.map(it => it.getBoundingClientRect().toJSON())"
    )
    assert len(boxes) == 9
    assert min(it["height"] for it in boxes) >= 44
    assert min(it["width"] for it in boxes) >= 38
    for a, b in combinations(boxes, 2):
        sides = [("x", "width"), ("y", "height")]
        assert any(max(a[at] - b[at] - b[far], b[at] - a[at] - a[far]) >= 1.9 for at, far in sides), (a, b)


@pytest.mark.basic
def test_a_drag_finds_a_stale_read_and_a_larger_r_leaves_none(open_page, served):
    page = playground(open_page, served, size=PHONE)
    for size in PHONES:
        dress(page, size)
        controls_fit_a_thumb_and_keep_apart(page)
    dress(page, LAPTOP)
    drag(page, "w", "n5")
    expect(page.locator(".row-request.w .aimed")).to_have_attribute("data-tabs", "n4 n5")
    write_on_playground(page)
    expect(page.locator(".row-server .row-value")).to_have_text(["0", "0", "0", "42", "42"])
    expect(page.locator(".row-late")).to_have_text(["42 is late"] * 3)
    expect(page.locator(".pg-strip .stale")).to_have_count(3)
    drag(page, "r", "n1")
    expect(page.locator(READER)).to_contain_text("?")
    skip_to_result(page)
    expect(page.locator(READER)).to_contain_text("got 0: stale")
    page.get_by_role("button", name="Raise R").dblclick()
    expect(page.locator(".row-formula")).to_have_attribute("data-formula", "2 + 4 > 5")
    expect(page.locator(".pg-reads > summary")).to_have_text("Every read meets this write")
    expect(page.locator(".pg-strip .stale")).to_have_count(0)
    read_on_playground(page, "n1 n2 n3 n4")
    expect(page.locator(READER)).to_contain_text("got 42")
    expect(page.locator(".row-overlap")).to_have_count(1)
    assert barriers(page) == []

    x, y = middle(page, ".row-late >> nth=2")
    page.mouse.click(x, y)
    expect(page.get_by_role("button", name="Go on")).to_be_visible()
    page.mouse.click(x, y)
    page.get_by_role("button", name="Go on").click()
    expect(page.locator(".row-server .row-value")).to_have_text(["0", "0", "42", "42", "42"])


def controls_and_answer_are_on_the_first_screen(page):
    page.evaluate("scrollTo(0, 0)")
    for part in page.locator("#q-levels, #q-first > *, .q-chip").all():
        expect(part).to_be_in_viewport(ratio=0.99)
    expect(page.locator("#fit")).not_to_be_in_viewport()


def levels_stay_beside_the_figures(page):
    for name in ("stale", "available-reads"):
        page.locator(f"[data-figure={name}]").evaluate("el => el.scrollIntoView()")
        expect(page.locator("#q-levels").get_by_role("button", name="Lower R")).to_be_in_viewport(ratio=1)


def test_the_calculators_trials_follow_controls_that_stay_in_sight(open_page, served):
    page = open_page("/quorum", ready=False)
    first, stale = page.locator("#q-levels"), page.locator("[data-figure=stale]")
    for fold in reversed(page.locator("main details:not([open]) > summary:has(h2)").all()):
        fold.click()
    page.wait_for_selector(COMPUTED)
    expect(first.locator(".row-formula")).to_have_attribute("data-formula", "2 + 2 > 3")
    expect(stale).to_have_text("0 %")
    for size in (PHONE, LAPTOP):
        dress(page, size)
        controls_and_answer_are_on_the_first_screen(page)
        levels_stay_beside_the_figures(page)

    for key in ("ArrowRight", "ArrowLeft"):
        page.evaluate(TRANSLATE)
        page.get_by_role("slider", name="How far behind").press(key)
    page.locator("#q-levels").get_by_role("button", name="Lower R").click()
    expect(page.locator("[data-figure=fail-reads]")).to_have_text("2")
    first.get_by_role("button", name="Lower W").click()
    expect(stale).to_contain_text("56.")

    first.get_by_role("button", name="Raise N").dblclick()
    page.locator("[data-node=n2]").click()
    expect(page.locator(".node.crashed")).to_have_count(1)
    page.wait_for_selector(COMPUTED)
    check_looks(page, (WIDE, "light"), (PROJECTOR, "dark"), (PHONE, "dark"))

    page.goto(f"{served.address}/quorum/table?lang=zh")
    expect(page.locator("tr[data-fit=lnkd-ssd] .q-error").first).to_have_text(re.compile(r"[✓≈] [−+]\d"))
    expect(page.locator("#progress")).to_contain_text("共 20 行，已算出")
