"""The shop's picture under real fingers."""

from __future__ import annotations

import re

from playwright.sync_api import Page, expect

from tests.browser.conftest import OpenPage
from tests.browser.fingers import ON_A_PHONE, Fingers
from tests.browser.sizes import PHONE
from tests.people.shop import centre, rest, thing


def on_a_phone(open_page: OpenPage, path: str) -> Page:
    page = open_page(path, PHONE, ready=False, motion="reduce", **ON_A_PHONE)
    thing(page, "n1").wait_for()
    return page


def test_a_finger_cuts_and_carries_a_customer_and_a_second_one_cancels(open_page: OpenPage) -> None:
    page = on_a_phone(open_page, "/lessons/shop-split")
    picture, hand = page.locator(".shop-picture"), page.locator(".shop-picture .hand > *")
    (x, y), (anna_x, anna_y) = centre(page, "n1"), centre(page, "anna")

    fingers = Fingers(page).put((x - 70, y + 30)).move((140, 0))
    expect(thing(page, "n1")).to_have_class(re.compile("chosen"))
    expect(hand).to_have_count(1)
    fingers.put((x, y + 120))
    expect(hand).to_have_count(0)
    fingers.lift()

    Fingers(page).put((x - 60, y + 10)).move((160, 130)).lift()
    expect(picture).to_have_attribute("aria-label", re.compile("A cut separates n1, n2 from n3, n4, n5"))
    assert "moves=cut+n1+n2" in page.url
    rest(page)
    Fingers(page).put((anna_x, anna_y)).move((x - anna_x, y - anna_y)).lift()
    expect(picture).to_have_attribute("aria-label", re.compile("Anna went to n1"))


def test_a_finger_carries_a_letter_to_one_server(open_page: OpenPage) -> None:
    page = on_a_phone(open_page, "/lessons/shop-vanish?moves=deliver+Vote+n2")
    (x, y), (to_x, to_y) = centre(page, "PreCommit n1"), centre(page, "n2")
    Fingers(page).put((x, y)).move((to_x - x, to_y - y)).lift()
    page.wait_for_url(re.compile(r"deliver\+PreCommit\+n1\+to\+n2#"))


def test_where_nothing_can_be_cut_a_finger_scrolls(open_page: OpenPage) -> None:
    page = on_a_phone(open_page, "/")
    Fingers(page).put(centre(page, "n2")).move((0, -160)).lift()
    page.wait_for_function("() => scrollY > 50")
    assert "moves" not in page.url


def test_a_swipe_is_answered_where_the_page_cannot_scroll(open_page: OpenPage) -> None:
    page = on_a_phone(open_page, "/lessons/shop-keys")
    x, y = centre(page, "n2")
    Fingers(page).put((x + 70, y)).move((0, -120)).lift()
    expect(page.locator(".sp-sentence")).to_contain_text("No cuts in this round")
    expect(page.locator(".site-menu summary")).to_be_visible()


def test_two_fingers_zoom_where_one_would_cut(open_page: OpenPage) -> None:
    page = on_a_phone(open_page, "/lessons/shop-split")
    x, y = centre(page, "n1")
    fingers = Fingers(page).put((x - 30, y + 70), (x + 30, y + 70)).move((-90, 0), (90, 0))
    fingers.lift()
    fingers.expect_zoom()
    assert "moves" not in page.url


def test_a_win_that_says_try_again_has_that_button(open_page: OpenPage) -> None:
    page = on_a_phone(open_page, "/lessons/shop-vanish?moves=deliver+Vote+n2,cut+n3")
    assert rest(page) == "won"
    expect(page.locator(".sp-sentence")).to_contain_text("Try again")
    again = page.locator('.sp-ways [data-do="again"]')
    expect(again).to_be_in_viewport(ratio=1)
    again.tap()
    expect(page.locator('[data-do="crash"]')).to_be_enabled()
