"""Language and theme come from the browser, unless somebody has chosen others."""

import re

import pytest

from tests.people.controls import open_layers, text_of
from tests.people.rooms import room_at
from tests.simulated.expect import expect

CHINESE = re.compile("[\u4e00-\u9fff]")
THREE_ENGLISH_WORDS = re.compile(r"[a-z]{2,} [a-z]{2,} [a-z]{2,}")
OWN_NAMES = "Quorumscope|Paxos|Znodes"
CHINESE_COMES_EMPTY = """globalThis.isCut = true;
  globalThis.fetch = (whole => async (url, how) =>
    isCut && String(url).includes('/i18n/zh.json') ? new Response('') : whole(url, how))(fetch);"""
DARK_READER_STARTS = "scheme => { document.documentElement.dataset.darkreaderScheme = scheme; }"
"""How the extension marks a page that it recolours. It leaves again when the lock appears."""
LOCK = 'head meta[name="darkreader-lock"]'


@pytest.fixture
def room(served):
    """It has a leader and stands still."""
    return room_at(served, 600)


def test_language_and_theme_come_from_the_browser_and_what_is_chosen_is_remembered(open_page, room):
    page = open_page(room.driver, locale="zh-CN", color_scheme="dark")
    expect(page.locator("html")).to_have_attribute("lang", "zh-CN")
    expect(page.locator("html")).to_have_attribute("data-theme", "dark")
    expect(page.locator(".label-role").first).to_contain_text(re.compile("跟随者|候选人|领导者"))
    open_layers(page)
    for part in (".clock", ".panel-head [role=tab]:visible"):
        page.locator(part).first.wait_for()
    for part in (".topbar", ".transport", ".stage-area", ".panel-head"):
        words = re.sub(f"{OWN_NAMES}|{room.id}", "", page.locator(part).first.inner_text())
        assert re.findall("[a-z]{4,}", words) == [], part
    page.keyboard.press("l")
    english = re.compile("follower|candidate|leader")
    expect(page.locator("g.node").first).to_have_accessible_name(english)
    expect(page.locator("html")).to_have_attribute("lang", "en")
    page.keyboard.press("t")
    expect(page.locator("html")).to_have_attribute("data-theme", "projector")
    page.reload()
    expect(page.locator(".ready g.node").first).to_have_accessible_name(english)
    expect(page.locator("html")).to_have_attribute("data-theme", "projector")


def test_a_page_comes_in_the_chosen_language(open_page):
    page = open_page("/", ready=False)
    page.locator("#language").click()
    expect(page.locator("h1")).to_have_text(CHINESE)
    for path, part in (("/", "main"), ("/protocols", "main"), ("/manual/logs", "h1")):
        page.goto(path)
        expect(page.locator("h1")).to_have_text(CHINESE)
        expect(page.locator(part)).not_to_contain_text(THREE_ENGLISH_WORDS)


def test_no_text_is_missing_so_that_its_key_shows(open_page, room):
    page = open_page(room.driver)
    page.keyboard.press("1")
    page.keyboard.press("Enter")
    page.locator(".menu").wait_for()
    labels = page.locator("[title], [aria-label]").evaluate_all(
        "all => all.map(it => `${it.getAttribute('title')} ${it.getAttribute('aria-label')}`)"
    )
    seen = " ".join([page.locator("body").inner_text(), *labels])
    assert re.findall(r"\b(?:stage|actions|panels|rule|law|errors)\.[a-zA-Z.-]+|\{\w+\}", seen) == []


def test_a_language_that_cannot_be_fetched_leaves_the_page_as_it_was(open_page, room):
    page = open_page(room.viewer, script=CHINESE_COMES_EMPTY)
    page.keyboard.press("l")
    expect(page.locator(".notice.shown")).to_have_text(text_of("actions.why.offline"))
    expect(page.locator("html")).to_have_attribute("lang", "en")
    page.evaluate("void (globalThis.isCut = false)")
    page.keyboard.press("l")
    expect(page.locator("html")).to_have_attribute("lang", "zh-CN")


def expect_locked(page, theme):
    expect(page.locator(LOCK)).to_have_count(1)
    expect(page.locator("html")).to_have_attribute("data-theme", theme)


def test_dark_reader_is_locked_out_and_its_user_gets_the_dark_theme(open_page, room):
    page = open_page(room.driver)
    expect(page.locator(LOCK)).to_have_count(0)  # or it would never show itself
    page.evaluate(DARK_READER_STARTS, "dark")
    expect_locked(page, "dark")
    assert page.evaluate("localStorage.getItem('quorumscope.theme')") is None, "that was no choice"
    page.keyboard.press("t")
    expect_locked(page, "projector")


@pytest.mark.parametrize(
    ("chosen", "scheme", "theme"),
    [("light", "dark", "light"), ("projector", "dark", "projector"), ("", "dimmed", "light")],
)
def test_a_chosen_theme_and_dark_readers_light_mode_stay(open_page, chosen, scheme, theme):
    page = open_page("/manual", ready=False, script=f"localStorage['quorumscope.theme'] = '{chosen}';")
    page.evaluate(DARK_READER_STARTS, scheme)
    expect_locked(page, theme)
