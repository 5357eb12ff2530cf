"""The gallery, the comparison and the museum, and the rooms to which they lead."""

import re
from urllib.parse import parse_qs, urlsplit

from app.sim.previews import first_room
from app.web.compare import WORST
from tests.browser.sizes import PHONE
from tests.simulated.expect import expect

KEYS = re.compile(r"\b(?:home|pages|compare|museum|mutant|law|protocol)\.[a-z0-9][\w.-]*|\{\w+\}")


ONLY_RAFT = """{
  const {observe} = IntersectionObserver.prototype;
  IntersectionObserver.prototype.observe = function (it) {
    if (it.matches('[data-recording=raft]')) observe.call(this, it);
  };
}"""
"""Without a layout, every picture would be in sight."""


def config_of(page, served):
    """Of the room to which the page has gone."""
    page.wait_for_url(re.compile("/rooms/"))
    return served.hub.rooms[urlsplit(page.url).path.rsplit("/", 1)[1]].tree.current.timeline.config


def test_a_link_to_a_protocol_opens_its_first_room(served, open_page):
    page = open_page("/open?protocol=2pc", ready=False)
    assert config_of(page, served) == first_room("2pc")


def test_the_slider_reckons_for_another_n(open_page):
    page = open_page("/compare#costs", ready=False)
    row = page.locator("tr", has=page.locator('a[href="#raft"]'))
    expect(row).to_contain_text("2(n − 1) = 8")
    slider = page.get_by_role("slider", name="Number of machines")
    slider.focus()
    for _ in range(2):
        page.keyboard.press("ArrowRight")
    expect(row).to_contain_text("2(n − 1) = 12")
    expect(row).to_contain_text("4 / 7")
    expect(row).to_contain_text("3 crashes")


def test_a_line_of_the_comparison_opens_what_shows_it(open_page):
    page = open_page("/compare#pbft", ready=False)
    scene = page.locator("#pbft .c-see [data-en]").first
    title = scene.text_content() or ""
    scene.click()
    page.wait_for_url("**/rooms/*")
    page.wait_for_selector(".ready .node")
    expect(page.locator(".room-title")).to_have_text(title)


def test_two_protocols_side_by_side(served, open_page):
    page = open_page("/compare#pairs", ready=False)
    page.locator(".c-pair").first.click()
    services = config_of(page, served).services
    assert len(services) == 2
    assert parse_qs(urlsplit(page.url).query)["show"] == [",".join(services)]


def test_a_room_from_the_museum_says_its_bug_and_its_law_also_on_a_phone(open_page, served):
    page = open_page("/museum", PHONE, ready=False)
    page.locator("#raft > summary").click()
    page.locator("#bug-term-not-durable").get_by_role("button", name="Break it yourself").click()
    sentence = "Bug: The term is not on disk. Try to break “"
    expect(page.locator(".caption")).to_contain_text(sentence, use_inner_text=True)
    assert config_of(page, served).mutants == {"raft": "term-not-durable"}


def test_a_bug_is_watched_and_explained(open_page):
    """The scenario's captions are read, also the last, at the moment at which the law breaks."""
    page = open_page("/museum#raft", ready=False)
    bug = page.locator("#bug-own-vote-unrecorded")
    expect(bug.locator(".m-law")).to_be_hidden()
    bug.get_by_text("Show what breaks").click()
    bug.get_by_role("button", name="Watch it happen").click()
    page.wait_for_url("**/rooms/*")
    caption = page.locator(".caption-words")
    expect(caption).to_contain_text("The bug: a candidate counts itself")
    expect(caption).to_contain_text("each of them has two votes of three")


def test_language_is_switched_in_place_and_kept(open_page):
    """Also where something is played."""
    page = open_page("/compare#map", ready=False, locale="zh-CN", motion="reduce")
    expect(page.locator("html")).to_have_attribute("lang", "zh-CN")
    chinese = page.locator("h1").inner_text()
    page.wait_for_selector("#maps .node")
    page.locator("#language").click()
    expect(page.locator("html")).to_have_attribute("lang", "en")
    expect(page.locator("h1")).not_to_have_text(chinese)
    expect(page.locator("main")).not_to_contain_text(re.compile("[\u4e00-\u9fff]"), use_inner_text=True)
    page.reload()
    expect(page.locator("h1")).not_to_have_text(chinese)
    assert KEYS.findall(page.locator("body").inner_text()) == []


def test_questions_lead_to_a_protocol_and_its_worst_failure(open_page):
    """And other answers to another, which is then the only one on stage."""
    page = open_page("/compare", ready=False)
    for answers, protocol in (((0, 1), "3pc"), ((1,), "paxos"), ((2, 0), "raft")):
        for number, answer in enumerate(answers):
            page.locator(".c-question").nth(number).get_by_role("button").nth(answer).click()
        expect(page.locator(".c-found a")).to_have_attribute("href", f"#{protocol}")
        page.locator(f"#worst[data-run='{WORST[protocol]}'] .node").first.wait_for()
        expect(page.locator("#worst .f-box")).to_have_count(1)


def test_where_motion_is_not_wanted_a_telling_moment_stands_and_a_room_is_one_press_away(open_page, served):
    page = open_page("/protocols", ready=False, motion="reduce", script=ONLY_RAFT)
    stage = page.locator("[data-recording=raft][data-ready] .stage")
    expect(stage.locator(".node.leads")).to_have_count(1)
    expect(page.locator("#pictures")).to_be_hidden()
    before = stage.evaluate("it => it.innerHTML")
    page.wait_for_timeout(1500)
    assert stage.evaluate("it => it.innerHTML") == before
    page.get_by_role("article", name="Raft").get_by_role("button", name="Open a room").click()
    assert config_of(page, served).services == ["raft"]


SHORT_RUN = """async () => {
    const {Miniature} = await import('/static/js/figure/player/miniature.js');
    const {playable} = await import('/static/js/figure/recording.js');
    const {Lenses} = await import('/static/js/figure/lenses.js');
    const whole = await (await fetch('/api/protocols/2pc/recording')).json();
    const run = {...whole, now: 40000, events: whole.events.filter(([, time]) => time <= 40000)};
    const i18n = {t: key => key, lang: () => 'en'};
    const ctx = playable('', run, new Lenses(), i18n, {reduced: () => false});
    const small = new Miniature(document.createElement('div'), ctx);
    small.move(true);
    const times = [0];
    let began = 0, rested = 0;
    while (!rested && times.length < 900) {
      await new Promise(requestAnimationFrame);
      const {time} = ctx.playhead.shown, now = performance.now();
      if (time === 40000) began ||= now;
      else if (began) rested = now - began;
      times.push(time);
    }
    small.move(false);
    return [times, rested];
}"""


def test_a_picture_begins_again(open_page):
    """The playhead of a room: at the end of the recording it rests, and goes back to the start."""
    times, rested = open_page("/tools", ready=False).evaluate(SHORT_RUN)
    assert max(times) == 40_000
    assert any(0 < t < 40_000 for t in times), "it plays"
    assert rested > 1000, "it rests, and begins again"


def test_a_small_still_shows_what_happens_where_nothing_breaks(open_page):
    page = open_page("/lessons", size=PHONE, ready=False)
    page.locator("details:has([data-lesson=saga]) > summary").click()
    still = page.locator("[data-lesson=saga] .g-still")
    expect(still.locator("circle[fill='var(--node)']").first).to_be_visible()
    expect(still.locator("line[stroke*='-line']")).not_to_have_count(0)
