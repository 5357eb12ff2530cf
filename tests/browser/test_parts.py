"""What holds for all pages: they are made of one set of parts, every control says what it is, they fit a
small phone, and are whole in both languages. Each page is opened once for all of that."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import Js, OpenPage
from tests.browser.pages import check_looks, dress
from tests.browser.sizes import PHONE, PROJECTOR, WIDE
from tests.people.controls import in_header, open_layers
from tests.people.rooms import Room
from tests.sweeping import sampled

PAGES = (
    *("/", "/protocols", "/lessons", "/lessons/2pc-blocks/text", "/foundations", "/quorum", "/quorum/table"),
    "/zookeeper-course",
    *("/outage", "/models", "/cap", "/compare", "/museum", "/join", "/plans", "/assign", "/paper"),
    *("/tools", "/search", "/teach"),
)
"""Those that have sentences in their templates."""
LOOKED_AT = ("/compare", "/museum")
"""Pages that axe judges here. Of the others it sees more elsewhere, after something has been done there."""
OWN_PARTS = ("/models",)
"""Its verdicts are smaller than chips."""
SMALLEST = (320, 640)
"""Also what a wide screen has at 400 %."""
LOOKS = Path(__file__).with_name("parts.js").read_text(encoding="utf-8").strip().removesuffix(";")
SET = {"button": {34, 40, 44, 52}, "chip": {30, 34}, "card": {8, 12, 16}}
"""Heights of buttons and chips and corners of cards, in pixels: what static/css/parts.css gives them."""
CONTROLS = {
    *("button", "checkbox", "combobox", "link", "menuitem", "radio", "searchbox", "slider", "spinbutton"),
    *("switch", "tab", "textbox"),
}
CHINESE = re.compile("[\u4e00-\u9fff]")
KEYS = re.compile(r"\b(?:home|pages|compare|museum|mutant|law|protocol)\.[a-z0-9][\w.-]*|\{\w+\}")
"""How a text looks that is not there."""


@pytest.mark.needs("Chinese fonts")
@pytest.mark.parametrize("path", sampled(PAGES, 2))
def test_a_page_is_whole_in_both_languages(open_page: OpenPage, path: str) -> None:
    page = open_page(path, ready=False, locale="zh-CN", color_scheme="dark", motion="reduce")
    expect(page.locator("html")).to_have_attribute("data-theme", "dark")
    if path not in OWN_PARTS:
        is_made_of_one_set(page)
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
    every_control_has_a_name(page)
    the_keyboard_reaches_every_way_in(page)
    if path in LOOKED_AT:
        has_no_barriers(page)


def spoken(page: Page) -> list[tuple[str, str]]:
    """The role and the name of whatever a screen reader meets."""
    session = page.context.new_cdp_session(page)
    nodes = session.send("Accessibility.getFullAXTree")["nodes"]
    session.detach()
    return [
        (node["role"]["value"], node.get("name", {}).get("value", "").strip())
        for node in nodes
        if not node["ignored"]
    ]


def every_control_has_a_name(page: Page) -> None:
    assert [role for role, name in spoken(page) if role in CONTROLS and not name] == []


def fits_and_has_no_space_after_a_chinese_stop(page: Page) -> None:
    """Between two elements a template has white space, which English needs."""
    assert not page.evaluate("document.documentElement.scrollWidth > innerWidth")
    assert re.findall(r".*[，。：；！？、] \S.*", page.inner_text("body")) == []


def is_made_of_one_set(page: Page) -> None:
    departures = [
        f"{part['kind']} {part['look']} {part['name']}"
        for part in page.evaluate(LOOKS)
        if round(part["look"]) not in SET[part["kind"]]
    ]
    assert departures == []


def the_keyboard_reaches_every_way_in(page: Page) -> None:
    unreachable = page.evaluate("""() => [...document.querySelectorAll('[data-open], nav a, summary')]
        .filter(e => e.tabIndex < 0 && e.getAttribute('aria-hidden') !== 'true').map(e => e.outerHTML)""")
    assert unreachable == []
    page.locator(".top-parts a").first.focus()
    page.keyboard.press("Tab")
    second = page.locator(".top-parts a").nth(1).get_attribute("href")
    assert page.evaluate("document.activeElement.getAttribute('href')") == second


def has_no_barriers(page: Page) -> None:
    """What is in a closed hall nobody sees, but axe goes through it."""
    page.evaluate(
        "document.querySelectorAll('details:not([open]) > :not(summary)').forEach(it => it.remove())"
    )
    check_looks(page, (PROJECTOR, "dark"), (PHONE, "dark"), (WIDE, "light"))


def test_what_departs_from_the_set_is_found(modules: Js) -> None:
    """A button, a chip and a card, whatever they are called."""
    found = modules(f"""
        const edge = 'box-sizing: border-box; border: 1px solid; line-height: 20px; width: 200px;';
        document.body.innerHTML = `
          <button style="${{edge}} height: 33px; border-radius: 5px">Go on</button>
          <p style="${{edge}} height: 29px; border-radius: 15px">Now</p>
          <p style="${{edge}} height: 99px; border-radius: 7px">All</p>`;
        const found = ({LOOKS})().map(({{kind, look}}) => [kind, look]);
        document.body.innerHTML = '';
        return found;
    """)
    assert found == [["button", 33], ["chip", 29], ["card", 7]]
    assert all(look not in SET[kind] for kind, look in found)


@pytest.mark.slow
def test_in_a_room_every_control_has_a_name_and_no_node_is_read_twice(
    open_page: OpenPage, make_room: Callable[..., Room]
) -> None:
    page = open_page(make_room().driver, locale="zh-CN", motion="reduce")
    is_made_of_one_set(page)
    open_layers(page)
    expect(page.locator("#transport .round.main")).to_have_accessible_name(re.compile(".+"))
    for lang in ("zh-CN", "en"):
        expect(page.locator("html")).to_have_attribute("lang", lang)
        heard = spoken(page)
        assert [role for role, name in heard if role in CONTROLS and not name] == []
        nodes = Counter(
            name.split()[0].strip(",，") for role, name in heard if role == "button" and name.startswith("n")
        )
        assert nodes == {f"n{n}": 1 for n in range(1, 6)}
        page.keyboard.press("l")
