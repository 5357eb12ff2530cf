"""The quorum calculator: what it says, that it keeps up with the slider, and that its trials are right."""

from __future__ import annotations

import re
from typing import Any

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import OpenPage
from tests.browser.pages import barriers, check_looks
from tests.browser.sizes import LAPTOP, PHONE, PROJECTOR, WIDE
from tests.people.controls import show_me
from tests.people.rooms import Room
from tests.serving import Served

COMPUTED = '#q-curves[data-trials="100000"]'
FORMULA = "#q-first .row-formula"


def calculator(open_page: OpenPage, query: str = "", **options: Any) -> Page:
    page = open_page(f"/quorum{query}", ready=False, **options)
    for fold in reversed(page.locator("main details:not([open]) > summary:has(h2)").all()):
        fold.click()
    page.evaluate("scrollTo(0, 0)")
    page.wait_for_selector(COMPUTED)
    return page


@pytest.fixture
def known(open_page: OpenPage) -> Page:
    """Three replicas, two of which write and read, and delays of one's own."""
    return calculator(open_page, "?n=3&w=2&r=2&fit=own")


def figure(page: Page, name: str) -> str:
    return page.locator(f"[data-figure={name}]").inner_text()


@pytest.mark.basic
def test_the_words_and_the_picture_follow_the_settings(open_page: OpenPage) -> None:
    page = calculator(open_page, "?n=3&w=1&r=1")
    expect(page.locator(FORMULA)).to_contain_text("W + R ≤ N")
    assert float(figure(page, "stale").removesuffix(" %")) == pytest.approx(56.3, abs=1)
    page.locator("#q-first").get_by_role("button", name="Raise R").click()
    page.locator("#q-first").get_by_role("button", name="Raise W").click()
    expect(page.locator(FORMULA)).to_contain_text("W + R > N")
    expect(page.locator(".q-node.new")).to_have_count(2)
    expect(page.locator(".row-overlap")).to_have_count(1)
    expect(page.locator("[data-figure=stale]")).to_have_text("0 %")
    assert [figure(page, f"fail-{what}") for what in ("reads", "writes", "data")] == ["1", "1", "1"]
    page.wait_for_url("**/quorum?n=3&w=2&r=2")
    page.get_by_role("button", name="Quick reads").click()
    expect(page.locator(FORMULA)).to_contain_text("3 + 1 > 3")
    expect(page.locator("#q-classics")).to_contain_text("a single crashed replica blocks all writes")
    page.get_by_role("button", name="Try ZooKeeper").click()
    page.wait_for_url("**/quorum?n=5&w=3&r=1")


def test_a_rare_outage_is_not_called_impossible(open_page: OpenPage) -> None:
    page = calculator(open_page, "?n=9&w=1&r=1&p=0.001")
    assert figure(page, "available-reads") == "> 99.99999999 %"
    expect(page.locator("#q-tiles")).to_contain_text("less than a millisecond")


def test_a_rooms_setting_goes_to_the_calculator_and_back(open_page: OpenPage, served: Served) -> None:
    page = open_page(Room(served, services=["quorum", "raft"], nodes=5).driver)
    for name, shown in (("Lower W", "W=1"), ("Raise N", "N=4"), ("Raise R", "R=3")):
        page.get_by_role("button", name=name).click()
        expect(page.locator(".pg-steppers")).to_contain_text(shown)
    show_me(page, "calculator").click()
    expect(page.locator("#q-first .pg-stepper b")).to_have_text(["N=4", "W=1", "R=3"])
    page.locator("#q-first").get_by_role("button", name="Raise N").click()
    page.locator(".top-tabs:visible").get_by_role("link", name="NWR").click()
    page.wait_for_url("**/rooms/**")
    expect(page.locator(".playground .pg-stepper b")).to_have_text(["N=5", "W=1", "R=3"])


@pytest.mark.parametrize("size", [LAPTOP, PHONE], ids=["laptop", "phone"])
def test_the_levels_stay_in_sight_beside_the_figures(open_page: OpenPage, size: tuple[int, int]) -> None:
    page = calculator(open_page, "?n=3&w=2&r=2", size=size)
    lower = page.locator("#q-levels").get_by_role("button", name="Lower R")
    for name in ("stale", "available-reads"):
        page.locator(f"[data-figure={name}]").evaluate("el => el.scrollIntoView()")
        expect(lower).to_be_in_viewport(ratio=1)
    lower.click()
    expect(page.locator("[data-figure=fail-reads]")).to_have_text("2")


@pytest.mark.slow
def test_a_crashed_replica_is_an_outcome_not_an_error(known: Page) -> None:
    page = known
    page.locator("[data-node='1']").focus()
    page.keyboard.press("Enter")
    expect(page.locator(".q-node.down")).to_have_count(1)
    expect(page.locator("#q-first .q-verdict")).not_to_contain_text("fail")
    expect(page.locator(".q-node.new"), "the crash has taken a copy").to_have_count(1)
    page.locator("[data-node='2']").click()
    expect(page.locator("#q-first .q-verdict")).to_contain_text("all requests fail")
    expect(page.locator("#q-fresh")).to_contain_text("Too few replicas are up")
    page.wait_for_url("**down=1%2C2")
    page.locator("[data-node='1']").click()
    page.wait_for_selector(COMPUTED)
    page.locator("[data-node='2']").click()
    expect(page.locator(".q-node.down")).to_have_count(0)


IMPOSSIBLE = [
    ("p-text", "1.5", "“1.5” is not a valid probability"),
    ("ownW", "60%5ms+30%9ms", "add up to 90 % instead of 100 %"),
    ("ownArs", "soon", "“soon” is not a valid delay"),
    ("ownW", "pareto(1)", "is not a valid distribution"),
]


@pytest.mark.slow
def test_what_cannot_be_is_said_at_its_field_and_changes_nothing(known: Page) -> None:
    page = known
    before = page.locator(FORMULA).text_content(), figure(page, "available-reads")
    for field, typed, sentence in IMPOSSIBLE:
        input_, said = page.locator(f"#{field}"), page.locator(f".q-field:has(#{field}) .q-wrong")
        right = input_.input_value()
        input_.fill(typed)
        expect(input_).to_have_attribute("aria-invalid", "true")
        expect(said).to_contain_text(sentence)
        assert (page.locator(FORMULA).text_content(), figure(page, "available-reads")) == before
        input_.fill(right)
        expect(said).to_be_empty()
    page.wait_for_url("**/quorum?n=3&w=2&r=2&fit=own**")


@pytest.mark.slow
def test_everybody_can_use_it(known: Page) -> None:
    """Also when it draws more replicas, one of them crashed."""
    page = known
    page.locator("#q-first").get_by_role("button", name="Raise N").dblclick()
    page.locator("[data-node='2']").click()
    expect(page.locator(".q-node.down")).to_have_count(1)
    page.wait_for_selector(COMPUTED)
    check_looks(page, (WIDE, "light"), (PROJECTOR, "dark"), (PHONE, "dark"))


@pytest.mark.slow
def test_a_link_that_cannot_be_says_so_and_opens_all_the_same(open_page: OpenPage) -> None:
    page = calculator(open_page, "?n=3&w=7&p=2&vs=2,1,3", locale="zh-CN")
    expect(page.locator("#wrong-vs")).to_contain_text("R 不能是“3”")
    expect(page.locator("#wrong-w")).to_contain_text("W 不能是“7”")
    expect(page.locator("#wrong-p")).to_contain_text("“2”不是有效的概率")


@pytest.mark.slow
def test_the_published_table_is_computed_while_one_looks(open_page: OpenPage) -> None:
    page = open_page("/quorum/table", ready=False, locale="zh-CN", size=PHONE)
    page.wait_for_selector('tr[data-trials="100000"]')
    expect(page.locator("tr[data-fit=lnkd-ssd] .q-error").first).to_have_text(re.compile(r"[✓≈] [−+]\d"))
    expect(page.locator("#progress")).to_contain_text("共 20 行，已算出")
    assert page.evaluate("document.documentElement.scrollWidth") <= PHONE[0]
    assert barriers(page, ignoring=()) == []


@pytest.mark.parametrize("size", [PHONE, LAPTOP])
def test_it_opens_with_its_controls_and_its_answer_on_the_first_screen(
    open_page: OpenPage, size: tuple[int, int]
) -> None:
    page = calculator(open_page, size=size)
    expect(page.locator(FORMULA)).to_have_text("W + R > N: 2 + 2 > 3")
    for part in page.locator("#q-first > *").all():
        expect(part).to_be_in_viewport(ratio=0.99)
    expect(page.locator("#fit")).not_to_be_in_viewport()


def test_two_settings_are_compared_and_one_is_tried_live(open_page: OpenPage, served: Served) -> None:
    room = Room(served, services=["raft", "quorum"], nodes=5)
    page = calculator(open_page, f"?room={room.id}")
    page.get_by_role("button", name="Compare with another").click()
    page.locator("#q-second").get_by_role("button", name="Raise N").click()
    page.wait_for_url("**vs=4%2C1%2C1")
    page.reload()
    expect(page.locator("#q-comparison tbody tr").first.locator("td")).to_have_text(["0 %", "75 %"])
    page.locator("#q-second").get_by_role("link", name="Try it live").click()
    expect(page.locator(".stage .row-formula")).to_have_text("W + R ≤ N: 1 + 1 ≤ 4")
    page.goto(f"{served.address}/quorum?room={room.id}&n=5&w=3&r=3#live")
    expect(page.locator(".stage .row-formula")).to_have_text("W + R > N: 3 + 3 > 5")


@pytest.mark.slow
def test_a_stale_read_is_found_and_played(open_page: OpenPage) -> None:
    page = calculator(open_page, "?n=3&w=1&r=1")
    page.get_by_role("button", name="a stale read").click()
    expect(page.locator(".q-result")).to_contain_text("R = 1. It takes only 2 requests and deliveries")
    page.get_by_role("button", name="Majorities").click()
    page.get_by_role("button", name="a stale read").click()
    expect(page.locator(".q-result")).to_contain_text("No example exists for N = 3, W = 2, R = 2")
    page.get_by_role("button", name="although R + W > N").click()
    page.get_by_role("button", name="Watch it").click()
    page.wait_for_url("**/rooms/**")
    page.wait_for_selector(".ready .node")


TRANSLATE = """() => {
  const walker = document.createTreeWalker(document.querySelector('main'), NodeFilter.SHOW_TEXT), texts = [];
  while (walker.nextNode()) texts.push(walker.currentNode);
  for (const text of texts.filter(it => it.data.trim() && !it.parentElement.closest('svg, option, textarea')))
    text.replaceWith(Object.assign(document.createElement('font'), {textContent: text.data}));
}"""
"""What a browser does to a page that it translates."""


@pytest.mark.ci
def test_the_figures_are_right_on_a_page_that_the_browser_has_translated(open_page: OpenPage) -> None:
    page = calculator(open_page, "?n=3&w=2&r=2")
    behind = page.get_by_role("slider", name="How far behind")
    for key in ("ArrowRight", "ArrowLeft"):
        page.evaluate(TRANSLATE)
        behind.press(key)
    page.locator("#q-first").get_by_role("button", name="Lower R").click()
    page.locator("#q-first").get_by_role("button", name="Lower W").click()
    expect(page.locator("[data-figure=stale]")).to_contain_text("56.")
