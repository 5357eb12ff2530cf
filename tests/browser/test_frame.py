"""The frame that games, lessons and rooms share. tests/browser/test_phones.py sweeps the other parts."""

from __future__ import annotations

import pytest
from playwright.sync_api import expect

from app.teach.classes.events import LEAD, Ask
from tests.browser.conftest import OpenPage
from tests.browser.pages import dress
from tests.browser.phone import Phone
from tests.browser.sizes import LAPTOP, PHONE, PHONES, SIDEWAYS, SMALL_PHONE, Size
from tests.browser.test_phones import NEXT, open_phone
from tests.people.controls import drawn, from_menu, in_header
from tests.people.held import on_room
from tests.people.rooms import quiet, room_at
from tests.people.shop import rest, touch
from tests.serving import Served


def test_the_front_pages_game_is_in_one_piece(open_page: OpenPage) -> None:
    page = open_page("/", PHONE, ready=False, motion="reduce")
    rest(page)
    for size in (LAPTOP, *PHONES):
        dress(page, size)
        button, links = (page.locator(it).bounding_box() for it in ('[data-do="crash"]', ".h-start"))
        assert button["y"] + button["height"] <= min(links["y"], size[1]), size


def test_the_rounds_open_from_the_header_and_a_press_beside_them_is_no_move(open_page: OpenPage) -> None:
    page = open_page("/lessons/shop-close", SIDEWAYS, ready=False, motion="reduce")
    expect(page.locator("#language")).to_be_enabled()
    dress(page, LAPTOP)
    expect(page.locator('.topbar > .top-tools [data-do="restart"]')).to_be_visible()
    expect(in_header(page, "#places [aria-current]")).to_have_attribute("href", "/lessons/shop-close")
    touch(page, "n2")
    expect(page.locator("#places")).to_be_hidden()
    expect(page.locator('[data-do="undo"]')).to_be_disabled()
    in_header(page, '#places [href$="shop-keys"]').click()
    expect(page.locator("h1")).to_have_text("Round 6 of 7")


@pytest.mark.slow
def test_a_double_tap_that_closes_a_list_does_not_undo(open_page):
    page = open_page("/lessons/build-it?path=need-two", PHONE, ready=False, motion="reduce")
    undo = page.locator('[data-do="undo"]')
    box = undo.bounding_box()
    in_header(page, ".bi-rules")
    page.context.new_cdp_session(page).send("Animation.setPlaybackRate", {"playbackRate": 0.1})
    page.mouse.dblclick(box["x"] + box["width"] / 2, box["y"] + box["height"] / 2)
    expect(page.locator("#places")).to_be_hidden()
    assert page.url.endswith("path=need-two")
    expect(undo).to_be_visible()


@pytest.mark.slow
def test_a_laptop_has_no_answer_where_next_was(open_page: OpenPage) -> None:
    laptop = open_phone(open_page, "/lessons/build-it", LAPTOP, "en", '[data-do="go"]')
    while laptop.has('[data-do="go"]'):
        laptop.tap_next()
    assert laptop.has(".bi-choice")
    laptop.expect_no_faults()


NOTE_FIRST_TAPS = """() => {
  const answers = () => [...document.querySelectorAll('.ask-first .button')];
  globalThis.takeTaps = () => answers().map(el => {
    const {x, y, width, height} = el.getBoundingClientRect();
    return el.contains(document.elementFromPoint(x + width / 2, y + height / 2));
  });
  new MutationObserver(() => answers().length && (globalThis.tookTaps ??= takeTaps()))
    .observe(document.body, {subtree: true, childList: true});
}"""
"""`takeTaps()` says which answers a tap would reach, and `tookTaps` which it would when they appeared."""


@pytest.mark.slow
@pytest.mark.parametrize("size", PHONES, ids=str)
def test_ask_me_first_ignores_a_tap_meant_for_next(open_page: OpenPage, served: Served, size: Size) -> None:
    room = room_at(served, 600, playing=True)
    quiet(room)
    phone = open_phone(open_page, room.driver, size, "en")
    page = phone.page
    from_menu(page, "Ask me first")
    page.wait_for_selector(".ask-first", state="attached")
    page.evaluate(NOTE_FIRST_TAPS)
    phone.tap(".try > summary")
    phone.tap('.try [data-action$="crash-leader"]')
    page.wait_for_selector(".ask-first .button")
    assert set(page.evaluate("tookTaps")) == {False}
    page.wait_for_function("() => takeTaps().every(Boolean)")
    phone.look(is_playing=False)
    phone.expect_no_faults()


@pytest.mark.slow
def test_a_detour_from_a_lesson_has_half_of_the_window(open_page: OpenPage) -> None:
    page = open_page("/lessons/raft-replication", PHONE, motion="reduce")
    page.locator(".l-leave").click()
    for part in (".la-back", ".forward-button", ".hands .pause", ".try > summary"):
        expect(page.locator(part).first).to_be_in_viewport(ratio=1)
    phone = Phone(page, NEXT)
    phone.look()
    phone.expect_no_faults()


@pytest.mark.slow
@pytest.mark.parametrize("size", [SMALL_PHONE, SIDEWAYS], ids=str)
def test_a_long_list_of_answers_closes_the_menu_and_visibly_goes_on(
    open_page: OpenPage, served: Served, size: Size
) -> None:
    held = on_room(open_page, room_at(served, 0))
    page = held.phone("Ada")
    dress(page, size)
    page.locator(".menu-button").click()
    choices = tuple(f"{it}: {'a rather long answer ' * 5}" for it in range(6))
    served.inside(lambda: held.session.say(LEAD, Ask("choices", "Which one?", choices)))
    expect(page.locator("#class[data-more] .k-way")).to_have_count(6)
    expect(page.locator(".menu-site")).to_be_hidden()
    drawn(page)
    page.locator("#class").evaluate("el => el.scrollTo(0, el.scrollHeight)")
    expect(page.locator("[data-more]")).to_have_count(0)
