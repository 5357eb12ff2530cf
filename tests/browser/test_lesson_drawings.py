"""What only a browser draws for a lesson or a challenge: canvases, dashes, frames, drags and films."""

import json
import re

from playwright.sync_api import expect

from tests.browser.pages import barriers
from tests.browser.sizes import LAPTOP, PHONE
from tests.people.controls import at_rest
from tests.people.learner import lesson, to_the_end, with_stored
from tests.people.moves import address_of, play, to_whole_room

FILMED = "addEventListener('message', e => { globalThis.told = e.data; })"
SHEET = "navigator.canShare = () => true; navigator.share = async it => { window.sent = it; };"
SENT = """() => {
  const [{name, type, size}] = window.sent.files;
  return {...window.sent, files: [name, type, size > 9999]};
}"""


def test_clocks_show_nothing_that_is_still_to_come_and_spare_servers_are_outlined(open_page, served):
    page = lesson(open_page, "/lessons/clocks#message")
    expect(page.locator('#panel[data-panel="lamport"] .p-order')).to_contain_text("Lamport")
    seen = []
    for _ in range(2):
        to_the_end(page)
        seen.append(at_rest(page, "document.querySelector('#panel canvas').toDataURL().length"))
        page.keyboard.press("ArrowRight")
    assert seen[0] < seen[1]
    page.goto(f"{served.address}/lessons/one-or-many#second")
    page.wait_for_selector('body.ready .stage-box [data-node="n2"][aria-label]')
    to_the_end(page)
    expect(page.locator('.node[data-node="n2"] .body')).to_have_css("stroke-dasharray", "none")
    expect(page.locator('.node[data-node="n3"] .body')).to_have_css("stroke-dasharray", re.compile("px"))


def test_a_challenge_shows_its_solution_in_a_frame_and_takes_a_drag_for_a_move(open_page, served):
    page = open_page(address_of(served, "raft-election/majority"), LAPTOP)
    play(page)
    for name in ("A hint", "Another hint", "Another hint", "Show the solution"):
        page.get_by_role("button", name=name).press("Enter")
    expect(page.frame_locator(".la-solution iframe").locator(".node.crashed")).to_have_count(3)
    to_whole_room(page)
    page.get_by_role("button", name="A hint").click()
    expect(page.locator(".la-hints li")).to_have_count(1)
    assert barriers(page, context=".la") == []

    page.goto(served.address + address_of(served, "one-or-many/grow"))
    play(page)
    for name in ("A hint", "Another hint", "Show the solution"):
        page.get_by_role("button", name=name).press("Enter")
    expect(page.frame_locator(".la-solution iframe").locator(".node").first).to_be_visible()

    page.emulate_media(reduced_motion="reduce")
    page.goto(served.address + address_of(served, "raft-partition/depose"))
    play(page)
    at_rest(page, "document.querySelector('.node[data-node=n3]').getBoundingClientRect()")
    right, left = (page.locator(f'.node[data-node="{it}"] .body').bounding_box() for it in ("n3", "n4"))
    page.mouse.move(left["x"] - 60, left["y"] - 15)
    page.mouse.down()
    page.mouse.move(right["x"] + 120, right["y"] - 15, steps=4)
    page.mouse.up()
    page.wait_for_selector('.lm:not([data-state="open"])')
    assert play(page) == "won"


def test_a_challenge_fits_a_phone_and_has_no_barriers(open_page, served):
    page = open_page(address_of(served, "break-cut/twice"), PHONE, locale="zh-CN", motion="reduce")
    play(page)
    page.get_by_role("button", name="断开 n4 和 n5").press("Enter")
    page.wait_for_selector('.lm:not([data-state="open"])')
    assert play(page) == "lost"
    for part in (".la-task", ".lm-said", ".la-return"):
        expect(page.locator(part)).to_be_in_viewport(ratio=1)
    assert barriers(page) == []
    page.goto(served.address + address_of(served, "zk-znodes/make"))
    play(page, "'c1: create /made'")
    made, shell = (page.locator(it).bounding_box() for it in ('.zt-znode[data-path="/made"]', ".lm-shell"))
    assert made["y"] < shell["y"]


def test_a_challenge_that_was_met_is_filmed_and_sent_to_a_friend(open_page, served):
    """Through the system's sheet. The link leads to the challenge."""
    solved = {"at": "", "far": 0, "done": False, "answers": {}, "solved": ["moment"], "again": {}}
    stored = {"quorumscope.lessons": json.dumps({"version": 1, "lessons": {"2pc-blocks": solved}})}
    page = with_stored(open_page, stored, "/lessons/2pc-blocks?challenge=moment#moment")
    page.evaluate(SHEET)
    page.get_by_role("button", name="Dare a friend").click()
    page.wait_for_selector(".dare img")
    assert barriers(page, context=".dare") == []
    page.get_by_role("button", name="Send it").click()
    sent = page.evaluate(SENT)
    assert sent["text"] == "I froze a bank with one crash. Can you?"
    assert sent["files"] == ["quorumscope-2pc-blocks.gif", "image/gif", True]
    page.goto(sent["url"])
    expect(page.locator(".l-challenge")).to_contain_text("all three participants end up blocked")

    page = open_page("/embed/?scenario=30-coordinator-dies&film=svg", (720, 450), ready=False, script=FILMED)
    page.wait_for_function("() => globalThis.told?.blob")
    assert '<g opacity="0.3">' not in page.evaluate("told.blob.text()"), "new cells have landed"
    page.goto(f"{served.address}/embed/?film=png")
    page.wait_for_function("() => globalThis.told?.problem.includes('a run to play')")
