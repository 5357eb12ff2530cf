"""The shop's picture under real fingers."""

import re

from playwright.sync_api import expect

from tests.browser.fingers import ON_A_PHONE, Fingers
from tests.browser.sizes import PHONE
from tests.people.controls import drawn
from tests.people.shop import centre, rest, thing


def on_a_phone(open_page, path):
    """After a navigation, Chromium can miss the touches of `Fingers`. So each address gets a new page."""
    page = open_page(path, PHONE, ready=False, motion="reduce", **ON_A_PHONE)
    thing(page, "n1").wait_for()
    rest(page)
    drawn(page)
    return page


def test_a_finger_cuts_and_carries_and_a_second_one_cancels(open_page):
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

    page = on_a_phone(open_page, "/lessons/shop-vanish?moves=deliver+Vote+n2")
    (x, y), (to_x, to_y) = centre(page, "PreCommit n1"), centre(page, "n2")
    Fingers(page).put((x, y)).move((to_x - x, to_y - y)).lift()
    page.wait_for_url(re.compile(r"deliver\+PreCommit\+n1\+to\+n2#"))
    page = on_a_phone(open_page, "/lessons/shop-vanish?moves=deliver+Vote+n2,cut+n3")
    expect(page.locator('.sp-ways [data-do="again"]')).to_be_in_viewport(ratio=1)


def test_fingers_that_cut_nothing_scroll_get_an_answer_or_zoom(open_page):
    page = on_a_phone(open_page, "/")
    Fingers(page).put(centre(page, "n2")).move((0, -160)).lift()
    page.wait_for_function("() => scrollY > 50")
    assert "moves" not in page.url

    page = on_a_phone(open_page, "/lessons/shop-keys")  # it cannot scroll
    x, y = centre(page, "n2")
    Fingers(page).put((x + 70, y)).move((0, -120)).lift()
    expect(page.locator(".sp-sentence")).to_contain_text("No cuts in this round")
    expect(page.locator(".site-menu summary")).to_be_visible()

    page = on_a_phone(open_page, "/lessons/shop-split")  # one finger would cut
    x, y = centre(page, "n1")
    fingers = Fingers(page).put((x - 30, y + 70), (x + 30, y + 70)).move((-90, 0), (90, 0))
    fingers.lift()
    fingers.expect_zoom()
    assert "moves" not in page.url
