"""The site's header: its tabs, its links, its menu, and the addresses of the tabs."""

from __future__ import annotations

import pytest
from playwright.sync_api import Page, expect

from app.texts import full_catalogue
from tests.browser.conftest import OpenPage
from tests.browser.pages import barriers, dress
from tests.browser.sizes import LAPTOP, PHONE, Size
from tests.people.controls import from_menu, show_me
from tests.people.held import on_room
from tests.people.rooms import room_at
from tests.serving import Served, serving
from tests.sweeping import sampled

TEXTS = full_catalogue("en")
SEVEN = ["2PC", "3PC", "Paxos", "Raft", "ZAB", "Znodes", "NWR"]
PARTS = ["Learn", "Practice", "Teach"]
PAGES = ("/", "/lessons/shop-split", "/lessons/build-it", "/lessons/raft-election", "/live", "/glossary")
NARROWEST = (320, 568)
REFUSAL = {"code": "too-many", "message": "Too many classes."}
IN_MENU = ".site-menu .quiet:visible"
PLACES = """() => [...document.querySelectorAll('.top-links :is(.top-tabs a, .lens-tab)')]
  .filter(el => el.checkVisibility()).map(el => [el.textContent, Math.round(el.getBoundingClientRect().x)])"""


@pytest.mark.parametrize(
    ("show", "services", "picture"),
    [("zab", ["zookeeper"], ""), ("NWR", ["quorum"], ".playground"), ("Znodes", ["zookeeper"], ".zt"),
     ("2PC,multi paxos", ["2pc", "multi-paxos"], "")],
)  # fmt: skip
def test_an_address_may_name_a_tab_as_it_is_labelled(
    open_page: OpenPage, show: str, services: list[str], picture: str
) -> None:
    page = open_page(f"/live?show={show}", LAPTOP)
    expect(page.locator(picture or ".shelf").first).to_be_attached()
    assert [it.get_attribute("data-service") for it in page.locator(".stage-box").all()] == services
    expect(page.locator(".notice.shown")).to_have_count(0)


def test_an_unknown_tab_gets_a_sentence(open_page: OpenPage) -> None:
    page = open_page("/live?show=<b>constructor", LAPTOP)
    sentence = TEXTS["stage.no-such-tab"].format(name="<b>constructor", shown="Raft")
    expect(page.locator(".notice")).to_have_text(sentence)


def started(open_page: OpenPage, path: str, size: Size) -> Page:
    page = open_page(path, size, ready=False, motion="reduce")
    page.wait_for_selector("#theme:enabled", state="attached")
    return page


def test_the_rooms_tabs_stand_where_every_page_has_its_links(open_page: OpenPage) -> None:
    page = started(open_page, "/glossary", LAPTOP)
    links = page.evaluate(PLACES)
    assert [label for label, _ in links] == SEVEN
    page.get_by_role("link", name="Znodes", exact=True).first.click()
    expect(page.locator(".lens-tab.on")).to_have_text("Znodes")
    assert page.evaluate(PLACES) == links
    expect(page.locator(".top-parts a")).to_have_text(PARTS)


@pytest.mark.parametrize("path", sampled(PAGES, ["/lessons/raft-election", "/live"]))
def test_a_narrow_window_has_the_links_in_a_list_in_the_pages_language(
    open_page: OpenPage, path: str
) -> None:
    page = started(open_page, path, NARROWEST)
    assert page.evaluate("[topbar.offsetHeight, topbar.scrollWidth]") == [44, NARROWEST[0]]
    from_menu(page, "中文")
    opener = page.locator(".menu-button" if path == "/" else ".places > summary")
    expect(opener).to_be_visible()  # a room's title comes with its first picture
    opener.press("Enter")
    entries = page.locator(".drop[open] .quiet:visible")
    expect(entries.filter(has_text=full_catalogue("zh")["pages.part.teach"])).to_have_count(1)
    assert {*SEVEN, "Multi-Paxos", "首页", "开课"} <= {*entries.all_inner_texts()}
    page.keyboard.press("ArrowDown")
    expect(page.locator(".drop[open] .drop-panel :focus")).to_have_count(1)
    assert barriers(page, context="header") == []


@pytest.mark.parametrize(("size", "count"), [(LAPTOP, 10), (PHONE, 11)])
def test_the_rooms_menu_is_short(open_page: OpenPage, size: Size, count: int) -> None:
    page = open_page("/live", size)
    page.locator(".menu-button").click()
    expect(page.locator(IN_MENU)).to_have_count(count)
    expect(page.locator(IN_MENU).filter(has_text=TEXTS["story.ask"])).to_have_count(1)


def test_the_tools_for_experts_are_behind_details(open_page: OpenPage) -> None:
    page = open_page("/live?open=tools", LAPTOP)
    tools = page.locator(".tools")
    for key in ("actions.pace", "story.level.events", "story.background"):
        switch = tools.get_by_role("button", name=TEXTS[key])
        was_on = switch.get_attribute("aria-pressed") == "true"
        for is_on in (not was_on, was_on):
            switch.click()
            expect(switch).to_have_attribute("aria-pressed", str(is_on).lower())
    tools.get_by_role("button", name=TEXTS["actions.pair"]).click()
    expect(page.get_by_role("button", name="2PC or 3PC?")).to_be_visible()


def test_delivery_by_hand_is_ended_beside_its_banner(open_page: OpenPage, served: Served) -> None:
    room = room_at(served, 600)
    room.command("network manual")
    page = open_page(room.driver, LAPTOP)
    page.get_by_role("button", name=TEXTS["actions.manual.on"]).click()
    expect(page.locator(".banner")).to_be_hidden()


@pytest.mark.parametrize("size", [LAPTOP, PHONE])
def test_nwr_is_one_press_from_the_front_page_and_its_calculator_one_more(
    open_page: OpenPage, size: Size
) -> None:
    page = started(open_page, "/", size)
    links = page.locator(":is(.top-tabs, .sp-tabs) a:visible")
    expect(links).to_have_text(SEVEN)
    expect(links.last).to_be_in_viewport(ratio=1)
    links.last.click()
    show_me(page, "calculator").click()
    expect(page.locator("#odds")).to_be_visible()
    expect(page.locator("#q-curves")).to_be_hidden()


def test_the_front_page_opens_a_class_on_a_laptop_and_joins_one_on_a_phone(open_page: OpenPage) -> None:
    page = started(open_page, "/", PHONE)
    expect(page.locator("#topbar").get_by_role("link", name="Join a class")).to_have_attribute(
        "href", "/join"
    )
    dress(page, LAPTOP)
    page.get_by_role("button", name="Open a class").click()
    expect(page.locator(".k-desk-lobby")).to_be_visible()


def test_a_refused_class_gets_its_sentence(open_page: OpenPage, served: Served) -> None:
    page = open_page("/healthz", LAPTOP, ready=False).context.new_page()  # whose console may complain
    page.route("**/api/classes", lambda route: route.fulfill(status=429, json=REFUSAL))
    page.goto(f"{served.address}/glossary")
    page.get_by_role("button", name="Open a class").click()
    expect(page.locator(".page-notice")).to_have_text(REFUSAL["message"])
    expect(page.locator("[aria-busy]")).to_have_count(0)


@pytest.mark.parametrize("size", [LAPTOP, PHONE])
def test_the_paxos_tab_offers_multi_paxos_by_itself(open_page: OpenPage, size: Size) -> None:
    page = open_page("/live?show=paxos", size)
    show_me(page, "variant").click()
    expect(page.locator(".stage-box")).to_have_attribute("data-service", "multi-paxos")
    expect(page.locator(":is(.lens-tab.on, #where):visible")).to_have_text("Multi-Paxos")


@pytest.mark.slow
def test_the_desk_has_multi_paxos_and_a_student_no_links(open_page: OpenPage, served: Served) -> None:
    services = ["raft", "zookeeper", "quorum", "multi-paxos", "paxos", "2pc", "3pc"]
    held = on_room(open_page, room_at(served, 600, services=services, nodes=5))
    student = held.phone("Ada")
    held.begin()
    held.lead.get_by_role("button", name="Multi-Paxos", exact=True).click()
    expect(student.locator("#where")).to_have_text("Multi-Paxos")
    expect(student.locator(".top-tabs, .top-parts, .top-folded, .open-class")).to_have_count(0)


def test_without_a_live_room_a_link_opens_a_room_of_its_own(open_page: OpenPage) -> None:
    page = open_page("/healthz", LAPTOP, ready=False)
    with serving(live=False) as other:
        page.goto(f"{other.address}/glossary")
        page.locator(".top-links").get_by_role("link", name="3PC").click()
        expect(page.locator(".stage-box")).to_have_attribute("data-service", "3pc")


def test_a_returning_students_card_leaves_the_tabs_in_sight(open_page, served):
    page = open_page("/lessons/raft-election#votes", PHONE, motion="reduce")
    page.wait_for_function("Object.keys(localStorage).some(key => key.includes('lesson:raft-election'))")
    page.goto(served.address)
    expect(page.locator(".h-returning a:visible")).to_be_in_viewport()
    expect(page.locator("main").get_by_role("link", name="NWR", exact=True)).to_be_in_viewport(ratio=1)
