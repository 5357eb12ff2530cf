"""The page at every size, in both languages, in every theme, by keyboard alone, and unseen."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.browser.conftest import OpenPage
from tests.browser.lasting import kept_open
from tests.browser.pages import Pages, barriers, centre, dress, settled
from tests.browser.sizes import PHONE, PROJECTOR, WIDE
from tests.people.controls import DETAILS_ON, choose, drawn, open_layers, share, switch_details, text_of
from tests.people.held import CONTEXT
from tests.people.rooms import Room, room_at
from tests.serving import Served

MakeRoom = Callable[..., Room]


@pytest.fixture
def room(served: Served) -> Room:
    """It has a leader and stands still."""
    return room_at(served, 600)


@pytest.fixture
def driver(room: Room, served: Served, pages: Pages) -> Iterator[Page]:
    with kept_open(pages, served.address + room.driver) as page:
        yield page


@pytest.fixture
def page(driver: Page) -> Page:
    driver.set_viewport_size({"width": WIDE[0], "height": WIDE[1]})
    driver.wait_for_selector(".ready .node")
    return driver


@pytest.fixture
def phone(served: Served, pages: Pages) -> Iterator[Page]:
    """With a room that stands still at its beginning."""
    with kept_open(pages, served.address + room_at(served, 0).driver, PHONE, has_touch=True) as page:
        page.wait_for_selector(".ready .node")
        yield page


def nothing_serious_in_any_theme(page: Page, part: str | None = None) -> None:
    for theme in ("light", "dark", "projector"):
        page.evaluate("theme => document.documentElement.dataset.theme = theme", theme)
        settled(page)
        assert barriers(page, only_contrast=theme != "light", context=part) == [], theme


def test_axe_finds_nothing_serious(page: Page) -> None:
    page.keyboard.press("2")
    page.keyboard.press("Enter")
    page.wait_for_selector(".menu")
    nothing_serious_in_any_theme(page)
    page.keyboard.press("Escape")
    open_layers(page, "tools")
    page.locator('[data-action="network.partition"]').click()
    nothing_serious_in_any_theme(page, "dialog[open]")
    page.keyboard.press("Escape")
    open_layers(page, "tools")
    page.evaluate("document.documentElement.dataset.theme = 'light'")


@pytest.mark.parametrize(
    "script", ["", pytest.param(DETAILS_ON, marks=pytest.mark.slow)], ids=["ring", "details"]
)
def test_nothing_runs_off_the_page(open_page: OpenPage, room: Room, script: str) -> None:
    page = open_page(room.driver, script=script)
    page.locator(".forward-button").wait_for()
    for size in (WIDE, PROJECTOR, PHONE):
        dress(page, size)
        wide, high = page.evaluate(
            "[document.documentElement.scrollWidth, document.documentElement.scrollHeight]"
        )
        assert (wide, high) == size
        outside = page.evaluate("""() => [...document.querySelectorAll(
              '.topbar *, .controls *, .transport *, g.node, .chip')]
            .filter(e => e.checkVisibility() && !e.matches('.hidden'))
            .filter(e => { const b = e.getBoundingClientRect(); return b.width &&
              (b.right > innerWidth + 1 || b.left < -1); })
            .map(e => e.className.baseVal ?? e.className)""")
        assert outside == [], size


@pytest.mark.slow
def test_targets_on_a_phone_are_large_enough(phone: Page) -> None:
    small = phone.evaluate("""() => [...document.querySelectorAll('button, a, input')]
        .filter(e => e.checkVisibility({visibilityProperty: true}) && !e.closest('.stages, .panel'))
        .filter(e => !e.matches('.until-focused'))
        .map(e => [e.className || e.id, Math.round(e.getBoundingClientRect().width),
          Math.round(e.getBoundingClientRect().height)])
        .filter(([, w, h]) => w < 43 || h < 43)""")
    assert small == []


@pytest.mark.slow
def test_on_a_phone_a_long_press_opens_the_menu_and_the_panel_is_a_sheet(phone: Page) -> None:
    page = phone
    page.mouse.move(*centre(page, "n3"))
    page.mouse.down()
    expect(page.locator(".menu")).to_contain_text("n3")
    page.mouse.up()
    choose(page, text_of("actions.inspect"))
    expect(page.locator("#panel-node")).to_be_visible()
    expect(page.locator("#panel-node")).to_contain_text("currentTerm")
    page.locator(".panel-close").tap()
    expect(page.locator("#panel-node")).not_to_be_in_viewport()


@pytest.mark.slow
def test_no_phone_enlarges_the_fields_of_share(phone: Page) -> None:
    share(phone)
    fields = phone.locator(".p-export :is(input:not([type=checkbox]), select, textarea)")
    expect(fields.first).to_be_visible()
    assert set(fields.evaluate_all("all => all.map(e => getComputedStyle(e).fontSize)")) == {"16px"}


@pytest.mark.slow
def test_language_and_theme_come_from_the_browser_and_what_is_chosen_is_remembered(
    open_page: OpenPage, room: Room
) -> None:
    page = open_page(room.driver, locale="zh-CN", color_scheme="dark")
    expect(page.locator("html")).to_have_attribute("lang", "zh-CN")
    expect(page.locator("html")).to_have_attribute("data-theme", "dark")
    expect(page.locator(".label-role").first).to_contain_text(re.compile("跟随者|候选人|领导者"))
    open_layers(page)
    for part in (".clock", ".panel-head [role=tab]:visible"):
        page.locator(part).first.wait_for()
    left = page.evaluate("""() => ['.topbar', '.transport', '.stage-area', '.panel-head']
        .map(part => document.querySelector(part))
        .flatMap(e => e.innerText.split('\\n')).filter(t => /[a-z]{4,}/.test(t.replace(
          /Quorumscope|Paxos|Znodes/g, '').replace(document.body.dataset.room, '')))""")
    assert left == []
    page.keyboard.press("l")
    english = re.compile("follower|candidate|leader")
    expect(page.locator("g.node").first).to_have_accessible_name(english)
    expect(page.locator("html")).to_have_attribute("lang", "en")
    page.keyboard.press("t")
    expect(page.locator("html")).to_have_attribute("data-theme", "projector")
    page.reload()
    page.wait_for_selector(".ready .node")
    expect(page.locator("g.node").first).to_have_accessible_name(english)
    expect(page.locator("html")).to_have_attribute("data-theme", "projector")


@pytest.mark.slow
def test_no_text_is_missing(page: Page) -> None:
    """A text that is missing shows its key; nowhere on the page may one be seen."""
    page.keyboard.press("1")
    page.keyboard.press("Enter")
    seen = page.evaluate(
        "document.body.innerText + [...document.querySelectorAll('[title], [aria-label]')]"
        ".map(e => e.title + e.getAttribute('aria-label')).join(' ')"
    )
    assert re.findall(r"\b(?:stage|actions|panels|rule|law|errors)\.[a-zA-Z.-]+|\{\w+\}", seen) == []
    page.keyboard.press("Escape")


def test_the_keyboard_reaches_everything(open_page: OpenPage, room: Room) -> None:
    page = open_page(room.driver)
    for _ in range(40):
        page.keyboard.press("Tab")
        if page.evaluate("document.activeElement.dataset.node") == "n1":
            break
    assert page.evaluate("document.activeElement.dataset.node") == "n1"
    page.keyboard.press("Enter")
    expect(page.get_by_role("menu")).to_be_visible()
    page.keyboard.press("ArrowDown")
    assert page.evaluate("document.activeElement.dataset.action") == "node.pause"
    page.keyboard.press("Escape")
    expect(page.get_by_role("menu")).to_have_count(0)
    assert page.evaluate("document.activeElement.dataset.node") == "n1"
    page.keyboard.press("c")
    expect(page.locator('.node.crashed[data-node="n1"]')).to_be_visible()
    page.wait_for_function(f"() => {CONTEXT}.hands?.collectsMarks")
    page.keyboard.press("c")  # time stands still in a story, so the restart is planned
    expect(page.locator(".plan")).to_have_count(1)
    page.locator(".forward-button").press("Enter")
    expect(page.locator('.node.crashed[data-node="n1"]')).to_have_count(0)
    page.locator("#stage").focus()
    page.keyboard.press("?")
    expect(page.locator("dialog[open]")).to_be_visible()
    page.keyboard.press("Escape")
    expect(page.locator("dialog[open]")).to_have_count(0)


@pytest.mark.slow
def test_an_unknown_room_says_so_and_is_dark_in_the_dark(browser: Browser, served: Served) -> None:
    with browser.new_context(color_scheme="dark") as context:
        page = context.new_page()
        answer = page.goto(f"{served.address}/rooms/nowhere")
        assert answer is not None
        assert answer.status == 404
        expect(page.locator("main")).to_contain_text("nowhere")
        ground = page.evaluate("getComputedStyle(document.documentElement).backgroundColor")
        assert max(map(int, re.findall(r"\d+", ground))) < 60, ground


@pytest.mark.slow
@pytest.mark.parametrize("size", [(844, 390), (768, 1024), (701, 360)])
def test_details_fit_a_tablet_and_a_phone_on_its_side(
    open_page: OpenPage, room: Room, size: tuple[int, int]
) -> None:
    page = open_page(room.driver, size, script=DETAILS_ON)
    page.locator(".clock").wait_for()
    drawn(page)
    nothing_covers = """() => {
        const those = '.steps button, .clock, .pace, .tool, .laws, g.client .body';
        const parts = [...document.querySelectorAll(those)].filter(e => e.checkVisibility())
            .map(e => [e.getAttribute('class'), e.getBoundingClientRect()]);
        const over = (a, b) => Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 &&
            Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1;
        return parts.flatMap(([name, a], i) => parts.slice(i + 1).filter(([, b]) => over(a, b))
            .map(([other]) => `${name} on ${other}`));
    }"""
    assert page.evaluate(nothing_covers) == []
    if page.locator(".board-alone").count():
        page.locator(".stage-swap").click()
        expect(page.locator(".board-alone")).to_have_count(0)
    ring = page.locator(".ring").bounding_box()
    stage = page.locator(".stage").bounding_box()
    assert ring
    assert stage
    assert ring["height"] > (0.28 if page.locator(".stage .card").count() else 0.38) * stage["height"]


@pytest.mark.slow
def test_on_the_smallest_phone_two_rules_leave_the_first_nodes_name_free(
    open_page: OpenPage, make_room: MakeRoom
) -> None:
    room = make_room()
    for node in ("n2", "n4"):
        room.command(f"hold every AppendEntries * -> {node} on raft")
    page = open_page(room.viewer, size=(320, 640))
    rules, name = (page.locator(part).bounding_box() for part in (".banner", '[data-node="n1"] .body'))
    assert rules
    assert name
    assert rules["y"] + rules["height"] <= name["y"]


@pytest.mark.slow
def test_a_language_that_cannot_be_fetched_leaves_the_page_as_it_was(open_page: OpenPage, room: Room) -> None:
    page = open_page("/healthz", ready=False)  # one that is open already may still ask the server itself
    page.route("**/i18n/zh.json*", lambda route: route.fulfill(body="", content_type="application/json"))
    page.goto(room.served.address + room.viewer)
    page.wait_for_selector(".ready .node")
    page.keyboard.press("l")
    expect(page.locator(".notice.shown")).to_have_text(text_of("actions.why.offline"))
    expect(page.locator("html")).to_have_attribute("lang", "en")
    page.unroute("**/i18n/zh.json*")
    page.keyboard.press("l")
    expect(page.locator("html")).to_have_attribute("lang", "zh-CN")


@pytest.mark.slow
def test_on_a_projector_the_drawer_leaves_the_transport_free(open_page: OpenPage, room: Room) -> None:
    page = open_page(room.driver, PROJECTOR, script=DETAILS_ON)
    page.locator(".panel-toggle").click()
    settled(page)
    panel, bottom = page.locator(".panel").bounding_box(), page.locator(".bottom").bounding_box()
    assert panel
    assert bottom
    assert panel["x"] + panel["width"] == PROJECTOR[0]
    assert panel["y"] + panel["height"] <= bottom["y"]
    page.locator(".live").click()


TORN = """([name, widths]) => {
    const caption = document.querySelector(name), han = /\\p{Script=Han}{2}/u, torn = [];
    for (const width of widths) {
      caption.style.width = `${width}px`;
      const texts = document.createTreeWalker(caption, NodeFilter.SHOW_TEXT), range = document.createRange();
      while (texts.nextNode()) {
        const {data} = texts.currentNode;
        for (let i = 1; i < data.length; i++) {
          range.setStart(texts.currentNode, i - 1);
          range.setEnd(texts.currentNode, i + 1);
          const lines = new Set([...range.getClientRects()].map(box => Math.round(box.top)));
          if (lines.size > 1 && han.test(data.slice(i - 1, i + 1))) torn.push(data.slice(i - 1, i + 1));
        }
      }
    }
    return torn;
}"""


@pytest.mark.slow
@pytest.mark.needs("Chinese fonts")
def test_lines_of_a_large_chinese_caption_end_between_words(open_page: OpenPage, make_room: MakeRoom) -> None:
    """However wide it is."""
    widths = list(range(200, 400, 10))
    page = open_page(make_room().driver, size=PHONE, locale="zh-CN")
    expect(page.locator(".caption-words wbr")).not_to_have_count(0)
    assert page.evaluate(TORN, [".caption-words", widths]) == []
    page = open_page("/lessons/raft-election", ready=False, size=PHONE, locale="zh-CN")
    page.wait_for_selector("body.ready .l-caption wbr", state="attached")
    assert page.evaluate(TORN, [".l-caption", widths]) == []


TWO_LINES = """() => {
  const box = name => document.querySelector(name).getBoundingClientRect();
  const words = document.querySelector('.caption-words');
  words.textContent = 'The leader goes on without it and commits. '.repeat(2);
  const isBeside = box('.stage-svg').right <= box('.caption-words').left;
  return isBeside && box('.controls').bottom <= innerHeight;
}"""


@pytest.mark.slow
def test_a_page_at_200_percent_still_has_its_picture(open_page: OpenPage) -> None:
    page = open_page("/live", size=(640, 400))
    assert page.locator(".stage-svg").bounding_box()["height"] > 180  # type: ignore[index]
    expect(page.locator(".node text").first).to_be_visible()
    assert page.evaluate(TWO_LINES), (
        "the sentence stands beside the picture, and the controls are in the window"
    )


@pytest.mark.slow
def test_where_a_browser_stores_nothing_a_room_works_and_says_so(browser: Browser, served: Served) -> None:
    page = browser.new_context(locale="en-GB").new_page()
    page.add_init_script(
        "for (const name of ['localStorage', 'sessionStorage', 'indexedDB'])"
        " Object.defineProperty(window, name,"
        " {get() { throw new DOMException('The operation is insecure.', 'SecurityError'); }});"
    )
    page.goto(f"{served.address}/live")
    page.wait_for_selector("body.ready .node")
    expect(page.locator(".notice")).to_contain_text("This browser cannot store data")
    for _ in ("quiet", "Details"):
        said = page.locator(".notice").bounding_box()
        first = page.locator('[data-node="n1"] .body').bounding_box()
        is_clear = said["y"] > first["y"] + first["height"] or said["y"] + said["height"] < first["y"]
        assert is_clear, "it hides no node at the top"
        switch_details(page)
        page.locator(".clock").wait_for(state="attached")
        drawn(page)
    page.context.close()


@pytest.mark.slow
def test_what_a_browser_lacks_is_said_where_a_class_is_joined(open_page: OpenPage) -> None:
    """Cookies; and what only newer ones can do. One that lacks nothing is told nothing."""
    needs = "the class needs one to know which answers are yours"
    whole = open_page("/join", ready=False)
    expect(whole.get_by_text(needs)).to_be_hidden()
    expect(whole.locator(".older-browser")).to_have_count(0)
    blocked = "Object.defineProperty(Navigator.prototype, 'cookieEnabled', {get: () => false})"
    page = open_page("/join?id=some", ready=False, script=blocked)
    expect(page.locator("#cookies").filter(has_text=needs)).to_be_visible()
    page.locator("#enter").click()
    expect(page.locator("#problem")).to_be_empty()
    older = open_page("/join", ready=False, script="CSS.supports = () => false")
    expect(older.get_by_role("alert").filter(has_text="Safari 16.4")).to_be_visible()
