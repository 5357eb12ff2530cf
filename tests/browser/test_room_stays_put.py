"""Nothing in a room moves, wraps or covers the picture while a visitor acts."""

import pytest
from playwright.sync_api import expect

from tests.browser.clock import pass_time, stop_clock
from tests.browser.conftest import TICKS
from tests.browser.pages import barriers, settled
from tests.browser.sizes import LAPTOP, PHONE
from tests.people.controls import FIRST_ACTION, drawn, skip_to_result
from tests.people.hands import GO_ON, STEP_PACE, Hands
from tests.people.held import CONTEXT
from tests.people.room_visits import open_room, tab
from tests.people.rooms import room_at
from tests.serving import serving
from tests.sweeping import sampled

FRAME = """() => [...document.querySelectorAll(
    '.lens-tab, .top-parts, .open-class, .start-over, .undo, .share, .pause, .forward-button, .control')]
  .map(el => [el.classList[1], el.checkVisibility({visibilityProperty: true}),
              ...['x', 'y', 'width'].map(side => Math.round(el.getBoundingClientRect()[side]))])"""
UNFIT = """() => [...document.querySelectorAll('.invitation, .hands .pause, .undo')].filter(el => {
  const {left, right, bottom} = el.getBoundingClientRect();
  return left < 0 || right > innerWidth || bottom > innerHeight || el.scrollWidth > el.clientWidth + 1;
}).map(el => el.textContent)"""
WINDOWS = [(LAPTOP, 16), (LAPTOP, 24), (PHONE, 16), (PHONE, 24), ((1280, 720), 16), ((1366, 540), 16)]
PLACES = """[...document.querySelectorAll('.stage .node .body')].map(el => {
  const {e, f} = el.getScreenCTM();
  return [Math.round(e), Math.round(f)];
})"""
TWO_SENTENCES = """async () => {
  const {Caption} = await import('/static/js/figure/caption.js');
  const root = Object.assign(document.createElement('div'), {className: 'caption'});
  document.querySelector('.stage-box').append(root);
  const lens = {service: 'x', wordPattern: /((?!))/, wordColour: () => ''};
  const [light, grave] = ['light', 'grave'].map(key => ({text: `A ${key} sentence, quite long. `}));
  const said = ['1200px', '330px'].map(width => {
    Object.assign(root.style, {width, flex: 'none'});
    const caption = new Caption(root, {lens, playhead: {shown: {}}});
    caption.drawSpeech({parts: [light, grave], brief: [grave], source: ''});
    return [...root.querySelectorAll('.caption-words')].at(-1).textContent.match(/light|grave/g);
  });
  root.remove();
  return said;
}"""
"""Which of two sentences a wide caption says, and a narrow one."""
LONG_NOTICE = "The cluster had already moved on, so your action happened after the moment you saw."


def set_default_font(page, px):
    page.context.new_cdp_session(page).send("Page.setFontSizes", {"fontSizes": {"standard": px}})
    page.context.new_page()  # so that no later test gets this page
    page.reload()


def expect_long_notice_to_cover_no_server(page):
    page.evaluate(f"words => {CONTEXT}.actions.notice(words)", LONG_NOTICE)
    expect(page.locator(".notice.shown")).to_be_in_viewport(ratio=1)
    notice = page.locator(".notice.shown").bounding_box()
    parts = page.locator(".stage-svg :is([data-node^='n'] .body, .crown, .shelf)")
    expect(parts).to_have_count(5 + 1 + 5)
    axes = (("x", "width"), ("y", "height"))
    for box in (it.bounding_box() for it in parts.all()):
        assert any(a[at] + a[long] <= b[at] for at, long in axes for a, b in ((notice, box), (box, notice)))


@pytest.fixture
def public():
    """A server whose live room nobody may drive."""
    with serving(live_loopback_drives=False, ticks_per_second=TICKS) as served:
        yield served


@pytest.mark.parametrize(("size", "font_px"), sampled(WINDOWS, [(LAPTOP, 16), (PHONE, 16)]))
def test_a_viewers_first_press_adds_one_sign_and_moves_nothing(public, open_page, size, font_px):
    page = open_page("/healthz", size, ready=False, script=STEP_PACE)
    page.goto(f"{public.address}/live?show=raft")
    if font_px != 16:
        set_default_font(page, font_px)
    hands, sign = Hands(page), page.locator(".own-copy summary")
    expect(page.locator(".invitation")).to_have_count(4)
    page.locator(".node.leads").wait_for()
    stop_clock(page)
    drawn(page)
    frame, servers = page.evaluate(FRAME), page.evaluate(PLACES)
    hands.press("write")
    pass_time(page, until=page.locator(".forward-button.awaited"))
    expect(page.locator(".invitation")).to_have_count(4)
    for now, was in zip(page.evaluate(FRAME), frame, strict=True):
        assert now[:2] == was[:2]
        assert now[2:] == pytest.approx(was[2:], abs=1), now  # a half pixel is rounded either way
    assert page.evaluate(UNFIT) == []
    expect(page.locator(".notice")).to_be_empty()
    expect(sign).to_be_in_viewport(ratio=1)
    if (size, font_px) == (LAPTOP, 16):
        expect(page.locator(".top-end .open-class")).to_be_in_viewport(ratio=1)

    skip_to_result(page)
    pass_time(page, until=page.locator('[data-server="n5"] .cell', has_text="x=8"))
    assert page.evaluate(PLACES) == servers
    expect(hands.caption).to_be_in_viewport()
    if font_px == 16 and size in (LAPTOP, PHONE):
        expect_long_notice_to_cover_no_server(page)
    sign.press("Enter")
    expect(page.locator(".own-copy button")).to_be_in_viewport(ratio=1)
    pass_time(page, 1)
    settled(page)
    assert barriers(page) == []
    page.keyboard.press("Tab")
    page.keyboard.press("Enter")
    expect(sign).to_be_hidden()


def test_no_large_button_moves_and_one_that_is_hidden_leaves_the_focus_nearby(open_page, served):
    room = room_at(served, 600, services=["raft", "2pc"])
    page = open_room(open_page, room)
    page.locator(GO_ON).wait_for()
    page.locator(".menu-button").press("Enter")
    assert barriers(page) == []
    page.keyboard.press("Escape")
    assert page.evaluate(TWO_SENTENCES) == [["light", "grave"], ["grave"]]
    for name, request in [("Raft", "Write a value"), ("2PC", "Transfer 1000")]:
        tab(page, name).click()
        expect(page.locator(FIRST_ACTION)).to_have_text(request)
        buttons = [page.locator(f'.invitation[data-slot="{slot}"]') for slot in (1, 2, 3)]
        places = [it.bounding_box() for it in buttons]
        for fault, repair in [("crash n1", "Restart n1"), ("partition n1 n2 | n3 n4 n5", "Heal the network")]:
            room.command(fault)
            expect(page.get_by_role("button", name=repair, exact=True)).to_be_visible()
            assert [it.bounding_box() for it in buttons] == places
        room.command("restart n1")
        room.command("heal")
    expect(page.get_by_role("button", name="Heal the network")).to_have_count(0)
    page.keyboard.press("Tab")
    for at, hiding in enumerate(["visibility: hidden", "display: none"]):
        page.locator(".invitation-list .invitation").nth(at).focus()
        page.evaluate(
            "rule => document.styleSheets[0].insertRule(rule)", f".gone{at} {{ {hiding} !important }}"
        )
        page.evaluate(f"document.activeElement.classList.add('gone{at}')")
        expect(page.locator(".invitation-list")).to_be_focused()
