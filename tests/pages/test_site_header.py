"""The site's header: its tabs, its links, its menu, and the addresses of the tabs."""

import pytest

from app.texts import full_catalogue
from tests.browser.sizes import LAPTOP, PHONE
from tests.people.controls import from_menu, show_me
from tests.simulated.expect import expect
from tests.sweeping import sampled

TEXTS = full_catalogue("en")
SEVEN = ["2PC", "3PC", "Paxos", "Raft", "ZAB", "Znodes", "NWR"]
PARTS = ["Learn", "Practice", "Teach"]
PAGES = ("/", "/lessons/shop-split", "/lessons/build-it", "/lessons/raft-election", "/live", "/glossary")
NARROWEST = (320, 568)
REFUSAL = {"code": "too-many", "message": "Too many classes."}
IN_MENU = ".site-menu .quiet:visible"


def started(open_page, path, size):
    page = open_page(path, size, ready=False, motion="reduce")
    page.wait_for_selector("#theme:enabled", state="attached")
    return page


@pytest.mark.parametrize(
    ("show", "services", "picture"),
    [("zab", ["zookeeper"], ""), ("NWR", ["quorum"], ".playground"), ("Znodes", ["zookeeper"], ".zt"),
     ("2PC,multi paxos", ["2pc", "multi-paxos"], "")],
)  # fmt: skip
def test_an_address_may_name_a_tab_as_it_is_labelled(open_page, show, services, picture):
    page = open_page(f"/live?show={show}", LAPTOP)
    expect(page.locator(picture or ".shelf").first).to_be_attached()
    assert [it.get_attribute("data-service") for it in page.locator(".stage-box").all()] == services
    expect(page.locator(".notice.shown")).to_have_count(0)


def test_an_unknown_tab_gets_a_sentence(open_page):
    page = open_page("/live?show=<b>constructor", LAPTOP)
    sentence = TEXTS["stage.no-such-tab"].format(name="<b>constructor", shown="Raft")
    expect(page.locator(".notice")).to_have_text(sentence)


@pytest.mark.parametrize("path", sampled(PAGES, ["/lessons/raft-election", "/live"]))
def test_a_narrow_window_has_the_links_in_a_list_in_the_pages_language(open_page, path):
    page = started(open_page, path, NARROWEST)
    from_menu(page, "中文")
    opener = page.locator(".menu-button" if path == "/" else ".places > summary")
    expect(opener).to_be_visible()  # a room's title comes with its first picture
    opener.press("Enter")
    entries = page.locator(".drop[open] .quiet:visible")
    expect(entries.filter(has_text=full_catalogue("zh")["pages.part.teach"])).to_have_count(1)
    assert {*SEVEN, "Multi-Paxos", "首页", "开课"} <= {*entries.all_inner_texts()}
    page.keyboard.press("ArrowDown")
    expect(page.locator(".drop[open] .drop-panel :focus")).to_have_count(1)


@pytest.mark.parametrize(("size", "count"), [(LAPTOP, 10), (PHONE, 11)])
def test_the_rooms_menu_is_short_and_the_paxos_tab_offers_multi_paxos(open_page, size, count):
    page = open_page("/live?show=paxos", size)
    page.locator(".menu-button").click()
    expect(page.locator(IN_MENU)).to_have_count(count)
    expect(page.locator(IN_MENU).filter(has_text=TEXTS["story.ask"])).to_have_count(1)
    page.keyboard.press("Escape")
    show_me(page, "variant").click()
    expect(page.locator(".stage-box")).to_have_attribute("data-service", "multi-paxos")
    expect(page.locator(":is(.lens-tab.on, #where):visible")).to_have_text("Multi-Paxos")


@pytest.mark.parametrize("size", sampled([(PHONE,), (LAPTOP,)], 1))
def test_nwr_is_one_press_from_the_front_page_and_its_calculator_one_more(open_page, size):
    page = started(open_page, "/", size)
    links = page.locator(":is(.top-tabs, .sp-tabs) a:visible")
    expect(links).to_have_text(SEVEN)
    links.last.click()
    show_me(page, "calculator").click()
    expect(page.locator("#odds")).to_be_visible()
    expect(page.locator("#q-curves")).to_be_hidden()


def test_the_front_page_opens_a_class_on_a_laptop_and_joins_one_on_a_phone(open_page):
    page = started(open_page, "/", PHONE)
    expect(page.locator("#topbar").get_by_role("link", name="Join a class")).to_have_attribute(
        "href", "/join"
    )
    page.change_device(size=LAPTOP)
    page.get_by_role("button", name="Open a class").click()
    expect(page.locator(".k-desk-lobby")).to_be_visible()


def test_a_refused_class_gets_its_sentence(open_page):
    page = started(open_page, "/glossary", LAPTOP)
    with page.answering("POST /api/classes", 429, json=REFUSAL):
        page.get_by_role("button", name="Open a class").click()
    expect(page.locator(".page-notice")).to_have_text(REFUSAL["message"])
    expect(page.locator("[aria-busy]")).to_have_count(0)


@pytest.mark.settings(live=False)
def test_without_a_live_room_a_link_opens_a_room_of_its_own(open_page):
    page = started(open_page, "/glossary", LAPTOP)
    page.locator(".top-links").get_by_role("link", name="3PC").click()
    expect(page.locator(".stage-box")).to_have_attribute("data-service", "3pc")
