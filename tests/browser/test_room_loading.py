"""Pages whose files come late or not at all, that lie below a proxy's path, or that Back has restored."""

import json
import re
import zlib
from base64 import urlsafe_b64decode

import pytest
from playwright.sync_api import expect

from tests.browser.sizes import WIDE, viewport
from tests.people.controls import from_menu, skip_to_result, text_of
from tests.people.held import CONTEXT
from tests.people.room_visits import (
    enter,
    tab,
)
from tests.people.rooms import room_at
from tests.serving import serving
from tests.sweeping import sampled
from tests.web.proxy import PREFIX, proxied


def hold(page, pattern):
    """Return a list that gets the next such request, which then waits."""
    held = []
    page.route(pattern, lambda route: held.append(route), times=1)
    return held


def when_held(page, held):
    while not held:
        page.wait_for_timeout(50)
    return held[0]


def come_back_after_losing(page, address, lost):
    is_online = False
    page.route(re.compile(lost), lambda route: route.continue_() if is_online else route.abort())
    page.route("**", lambda it: it.fallback() if is_online or it.request.method != "HEAD" else it.abort())
    page.goto(address)
    expect(page.get_by_role("alert").filter(has_text="Connection lost")).to_be_visible()
    is_online = True
    expect(page.locator(".invitation").first).to_be_visible()
    expect(page.get_by_text("Connection lost")).to_have_count(0)
    page.unroute_all()


def expect_no_other_words_while_a_lens_is_late(page):
    held = hold(page, "**/lenses/paxos.js")
    tab(page, "Paxos").click()
    stage = page.locator('.stage-box[data-service="paxos"] .stage-svg')
    expect(page.locator(".awaits-lens")).to_have_count(1)
    assert stage.locator("text:visible").all_text_contents() == []
    expect(page.locator(".invitation:visible")).to_have_count(0)
    when_held(page, held).continue_()
    expect(page.locator(".invitation:visible")).to_have_count(4)
    expect(stage.locator(".shelf")).to_have_count(5)
    expect(page.locator(".awaits-lens")).to_have_count(0)


def expect_a_race_to_wait_for_a_late_lens(page, served):
    room = room_at(served, 0, speed=0.1, services=["raft", "2pc"])
    held = hold(page, "**/lenses/2pc.js")
    page.set_viewport_size(viewport(WIDE))
    page.emulate_media(reduced_motion="reduce")
    page.goto(served.address + room.driver)
    page.wait_for_selector(".ready .node")
    page.keyboard.press("s")
    lens, race = when_held(page, held), page.get_by_role("button", name=text_of("invitation.race"))
    expect(page.locator(".awaits-lens")).to_have_count(1)
    expect(race).to_be_hidden()
    lens.continue_()
    race.click()
    skip_to_result(page)
    expect(page.locator(".race tr").nth(2)).to_have_text("2PC1629none")


def expect_early_click_to_count(page, address, said):
    held = hold(page, "**/room/own-page.js")
    page.goto(address)
    page.locator(".l-leave").click()
    # The server's first picture takes no clicks. The page's own is there once the body is `seen`.
    server = page.locator('.seen #stage[inert] [data-node="n3"] circle:visible').first
    while not (box := server.bounding_box()):  # the picture may just be replaced
        pass
    page.mouse.click(box["x"] + box["width"] / 2, box["y"] + box["height"] / 2)
    when_held(page, held).continue_()
    expect(page.locator(".caption-words:visible")).to_contain_text(said)


@pytest.mark.parametrize(
    ("lost", "step", "said"),
    sampled(
        [
            (r"room-main\.js", "raft-replication#request", "n3 is down"),
            (r"/i18n/.*around", "zk-purpose#take-over", "n3 has crashed"),
        ],
        1,
    ),
)
def test_a_page_gets_over_a_file_that_is_lost_or_late(browser, served, lost, step, said):
    room = room_at(served, 1000, playing=True, services=["raft", "paxos"])
    with browser.new_page() as page:  # whose console may complain
        come_back_after_losing(page, served.address + room.driver, lost)
        expect_no_other_words_while_a_lens_is_late(page)
        expect_early_click_to_count(page, f"{served.address}/lessons/{step}", said)
        expect_a_race_to_wait_for_a_late_lens(page, served)


def go_offline_before_the_texts_and_come_back(page, address):
    held = hold(page, "**/i18n/en.json*")
    page.goto(address)
    texts = when_held(page, held)
    expect(page.locator("#language")).to_be_disabled()
    page.context.set_offline(True)
    texts.abort("internetdisconnected")
    with page.expect_event("requestfailed", lambda request: request.url.endswith("/healthz")):
        page.locator("[data-open]:visible").first.click()
    expect(page.locator("#problem")).to_have_text("The server cannot be reached.")
    page.context.set_offline(False)
    expect(page.locator("#problem")).to_contain_text("The server is back")
    expect(page.locator("#language")).to_be_enabled()


def save_a_run_that_is_too_long_for_a_link(page, served, address):
    """The file's first picture is drawn in a frame, which only a real browser has."""
    line = served.hub.rooms["live"].tree.current.timeline
    while line.head < 8_000:
        served.inside(lambda: line.advance(line.time + 1_000_000))
    page.goto(f"{address}/live")
    page.locator(".ready .invitation[data-action$=crash-leader]").click()
    skip_to_result(page)
    expect(page.locator(".node.leads:not(.crashed)")).to_have_count(1)
    from_menu(page, "Share")
    expect(page.get_by_text("too long for a link")).to_be_visible()
    with page.expect_download() as saving:
        page.get_by_role("button", name="Download the file").click()
    file = saving.value.path().read_text(encoding="utf-8")
    packed = file.partition('id="tape">')[2].partition("<")[0]
    tape = json.loads(zlib.decompress(urlsafe_b64decode(packed + "=="), -15))
    assert tape["title"]["en"] == "What if n3 crashes?"


def test_below_a_path_a_visitor_comes_to_a_room_and_saves_a_long_run(browser):
    with (
        serving(prefix=PREFIX, max_replay_events=8_000, live_loopback_drives=False) as served,
        proxied(served.address, strips=True) as (address, proxy),
        browser.new_page(locale="en") as page,
    ):
        failed = []
        page.on("response", lambda answer: answer.status >= 400 and failed.append(answer.url))
        go_offline_before_the_texts_and_come_back(page, address + "/museum")
        page.on("pageerror", lambda error: failed.append(str(error)))
        page.locator("[data-open]:visible").first.click()
        page.wait_for_selector(".ready .node")
        assert f"{PREFIX}/rooms/" in page.url
        page.keyboard.press("?")
        page.wait_for_selector(".p-help-more a")
        links = page.eval_on_selector_all("a[href]", "all => all.map(a => new URL(a.href).pathname)")
        assert all(link.startswith(PREFIX + "/") for link in links), links
        assert not failed
        save_a_run_that_is_too_long_for_a_link(page, served, address)
        assert not proxy.strays


def test_a_restored_tab_and_its_duplicate_both_undo_start_over(open_page, served):
    hands = enter(open_page, motion="reduce")
    page = hands.page
    hands.server("n1")
    expect(page.locator(".node.crashed")).to_have_count(1)
    hands.start_over()
    expect(page.locator(".node.crashed")).to_have_count(0)
    page.evaluate("window.isRestored = true")
    page.goto(f"{served.address}/healthz")
    page.go_back()
    page.wait_for_function(f"() => window.isRestored && {CONTEXT}.connection.state === 'open'")
    branch = page.evaluate(f"{CONTEXT}.store.branch")
    with page.expect_popup() as opened:
        page.evaluate("void open(location.href)")  # which copies sessionStorage, as duplicating does
    twin = opened.value
    twin.locator(".ready .own-copy").wait_for()
    assert twin.evaluate(f"{CONTEXT}.store.branch") != branch, "the duplicate has displaced its original"
    for one in (twin, page):
        one.bring_to_front()
        one.locator(".undo").click()
        expect(one.locator(".node.crashed")).to_have_count(1)

    page.route("**/room-main*", lambda route: route.fulfill(body="", content_type="text/javascript"))
    page.reload()
    assert page.locator(".first-picture").count() == 1
    assert not page.locator(".first-picture").is_visible(), "an own copy begins with the shared picture"
