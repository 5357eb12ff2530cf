"""The frame that games, lessons and rooms share."""

import re

import pytest

from app.teach.classes.events import LEAD, Ask
from tests.browser.pages import dress
from tests.browser.phone import Phone
from tests.browser.sizes import LAPTOP, PHONE, PHONES, SIDEWAYS, SMALL_PHONE
from tests.people.controls import drawn, from_menu, in_header
from tests.people.held import on_room
from tests.people.rooms import quiet, room_at
from tests.people.shop import rest, touch
from tests.simulated.expect import expect
from tests.sweeping import sampled

WAITING = "localStorage['quorumscope.lesson-waits'] = 'on';"
NEXT = '[data-action="story.go"]'
LOADED = "performance.getEntriesByType('resource').map(it => it.name).join(' ')"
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


def test_a_game_is_in_one_piece_and_a_press_that_closes_a_list_is_no_move(open_page, served):
    page = open_page("/", PHONE, ready=False, motion="reduce", has_touch=True)
    rest(page)
    assert not re.search("courses|returning", page.evaluate(LOADED)), "a first visit needs no course"
    for size in (*PHONES, LAPTOP):
        dress(page, size)
        crash, links = (page.locator(it).bounding_box() for it in ('[data-do="crash"]', ".h-start"))
        assert crash["y"] + crash["height"] <= min(links["y"], size[1]), size

    dress(page, SIDEWAYS)
    page.goto(f"{served.address}/lessons/shop-close")
    expect(page.locator("#language")).to_be_enabled()
    dress(page, LAPTOP)
    expect(page.locator('.topbar > .top-tools [data-do="restart"]')).to_be_visible()
    expect(in_header(page, "#places [aria-current]")).to_have_attribute("href", "/lessons/shop-close")
    touch(page, "n2")
    expect(page.locator("#places")).to_be_hidden()
    expect(page.locator('[data-do="undo"]')).to_be_disabled()
    in_header(page, '#places [href$="shop-keys"]').click()
    expect(page.locator("h1")).to_have_text("Round 6 of 7")

    page.goto(f"{served.address}/lessons/build-it")
    page.wait_for_selector('[data-do="go"]')
    laptop = Phone(page, '[data-do="go"]')
    while laptop.has('[data-do="go"]'):
        laptop.tap_next()
    assert laptop.has(".bi-choice")
    laptop.expect_no_faults()  # no answer is where Next was

    dress(page, PHONE)
    page.goto(f"{served.address}/lessons/build-it?path=need-two")
    undo = page.locator('[data-do="undo"]')
    box = undo.bounding_box()
    in_header(page, ".bi-rules")
    cdp = page.context.new_cdp_session(page)
    cdp.send("Animation.setPlaybackRate", {"playbackRate": 0})
    page.mouse.dblclick(box["x"] + box["width"] / 2, box["y"] + box["height"] / 2)
    cdp.send("Animation.setPlaybackRate", {"playbackRate": 1})
    expect(page.locator("#places")).to_be_hidden()
    assert page.url.endswith("path=need-two")
    expect(undo).to_be_visible()


@pytest.mark.parametrize("size", sampled([(it,) for it in PHONES], 1), ids=str)
def test_a_room_ignores_a_tap_meant_for_next_and_a_phone_shows_that_answers_go_on(open_page, served, size):
    room = room_at(served, 600, playing=True)
    quiet(room)
    page = open_page(room.driver, size, script=WAITING, motion="reduce", has_touch=True)
    phone = Phone(page, NEXT)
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

    held = on_room(open_page, room_at(served, 0))
    page = held.phone("Ada")
    dress(page, SMALL_PHONE if size == PHONE else size)
    page.locator(".menu-button").click()
    choices = tuple(f"{it}: {'a rather long answer ' * 5}" for it in range(6))
    served.inside(lambda: held.session.say(LEAD, Ask("choices", "Which one?", choices)))
    expect(page.locator("#class[data-more] .k-way")).to_have_count(6)
    expect(page.locator(".menu-site")).to_be_hidden()
    drawn(page)
    page.locator("#class").evaluate("el => el.scrollTo(0, el.scrollHeight)")
    expect(page.locator("[data-more]")).to_have_count(0)
