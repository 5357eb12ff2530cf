"""What a visitor sees besides the room: the gallery with its living pictures, the comparison, the museum."""

from __future__ import annotations

import re
from collections.abc import Iterator
from urllib.parse import unquote

import pytest
from playwright.sync_api import Page, expect

from app.sim.previews import first_room
from app.web.compare import WORST
from protocols.registry import PROTOCOLS
from tests.browser.conftest import OpenPage
from tests.browser.lasting import kept_open, leads_to
from tests.browser.pages import Pages
from tests.browser.sizes import PHONE
from tests.people.controls import at_rest, text_of
from tests.serving import Served

KEYS = re.compile(r"\b(?:home|pages|compare|museum|mutant|law|protocol)\.[a-z0-9][\w.-]*|\{\w+\}")


@pytest.fixture(scope="module")
def protocols(pages: Pages, served: Served) -> Iterator[Page]:
    with kept_open(pages, f"{served.address}/protocols") as page:
        yield page


@pytest.fixture
def gallery(protocols: Page) -> Iterator[Page]:
    """Its pictures stand still while other tests have pages of their own: nobody sees them."""
    yield protocols
    protocols.evaluate("scrollTo(0, document.body.scrollHeight)")


def picture(service: str) -> str:
    """The figures of a living picture, in JavaScript."""
    return f"""document.querySelector('[data-recording="{service}"] .stage').innerHTML"""


def moves(page: Page, service: str) -> None:
    before = page.evaluate(picture(service))
    page.wait_for_function(f"old => {picture(service)} !== old", arg=before)


def come_to(page: Page, service: str) -> None:
    """A picture moves only while enough of it is seen, and its heading can be in view without it."""
    page.locator(f'[data-recording="{service}"]').evaluate("it => it.scrollIntoView({block: 'center'})")
    page.locator(f'[data-recording="{service}"][data-ready] .node').first.wait_for()


@pytest.mark.slow
def test_every_protocol_is_a_living_picture(gallery: Page) -> None:
    page = gallery
    for service in PROTOCOLS:
        come_to(page, service)
        moves(page, service)


@pytest.mark.slow
def test_pictures_are_fetched_only_when_somebody_comes_near(open_page: OpenPage) -> None:
    page = open_page("/protocols", size=PHONE, ready=False)
    asked: list[str] = []
    page.on("request", lambda r: asked.append(r.url) if r.url.endswith("/recording") else None)
    come_to(page, page.locator("[data-recording]").first.get_attribute("data-recording") or "")
    last = page.locator("[data-recording]").last.get_attribute("data-recording") or ""
    assert not any(f"/{last}/" in url for url in asked)
    come_to(page, last)
    assert any(f"/{last}/" in url for url in asked)


@pytest.mark.slow
def test_a_picture_out_of_sight_stands_still(gallery: Page) -> None:
    page = gallery
    come_to(page, "raft")
    page.evaluate("scrollTo(0, document.body.scrollHeight)")
    at_rest(page, picture("raft"))


@pytest.mark.slow
def test_a_button_holds_all_pictures_still(gallery: Page) -> None:
    page = gallery
    first = page.locator("[data-recording]").first.get_attribute("data-recording") or ""
    come_to(page, first)
    page.get_by_role("button", name=text_of("home.pictures.pause")).click()
    at_rest(page, picture(first))
    page.get_by_role("button", name=text_of("home.pictures.play")).click()
    come_to(page, first)  # the button may stand so far away that the picture is not seen
    moves(page, first)


@pytest.mark.slow
def test_where_motion_is_not_wanted_a_telling_moment_stands(open_page: OpenPage) -> None:
    page = open_page("/protocols", ready=False, motion="reduce")
    come_to(page, "raft")
    expect(page.locator("#pictures")).to_be_hidden()
    expect(page.locator("[data-recording=raft] .node.leads")).to_have_count(1)
    at_rest(page, picture("raft"))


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


@pytest.mark.slow
def test_a_small_still_shows_what_happens_where_nothing_breaks(open_page: OpenPage) -> None:
    page = open_page("/lessons#part-2", size=PHONE, ready=False)
    still = page.locator("[data-lesson=saga] .g-still")
    still.scroll_into_view_if_needed()
    expect(still.locator("circle[fill='var(--node)']").first).to_be_visible()
    expect(still.locator("line[stroke*='-line']")).not_to_have_count(0)  # a message's trail


@pytest.mark.slow
def test_a_picture_begins_again(gallery: Page) -> None:
    """The playhead of a room: at the end of the recording it rests, and goes back to the start."""
    times, rested = gallery.evaluate(SHORT_RUN)
    assert max(times) == 40_000
    assert any(0 < t < 40_000 for t in times), "it plays"
    assert rested > 1000, "it rests, and begins again"


def test_open_a_room_of_a_protocol(served: Served, gallery: Page) -> None:
    article = gallery.get_by_role("article", name="Raft")
    url = leads_to(gallery, article.get_by_role("button", name="Open a room").click)
    config = served.hub.rooms[url.rsplit("/", 1)[1]].tree.current.timeline.config
    assert config.services == ["raft"]


@pytest.mark.slow
def test_a_link_to_a_protocol_opens_its_first_room(served: Served, open_page: OpenPage) -> None:
    page = open_page("/open?protocol=2pc", ready=False)
    page.wait_for_url("**/rooms/*")
    room = served.hub.rooms[page.url.partition("#")[0].rsplit("/", 1)[1]]
    assert room.tree.current.timeline.config == first_room("2pc")


@pytest.mark.slow
def test_the_slider_reckons_for_another_n(open_page: OpenPage) -> None:
    page = open_page("/compare#costs", ready=False)
    row = page.locator("tr", has=page.locator('a[href="#raft"]'))
    expect(row).to_contain_text("2(n − 1) = 8")
    slider = page.get_by_label("Number of machines")
    slider.focus()
    for _ in range(2):
        page.keyboard.press("ArrowRight")
    expect(row).to_contain_text("2(n − 1) = 12")
    expect(row).to_contain_text("4 / 7")
    expect(row).to_contain_text("3 crashes")


@pytest.mark.slow
def test_a_line_of_the_comparison_opens_what_shows_it(open_page: OpenPage) -> None:
    page = open_page("/compare#pbft", ready=False)
    scene = page.locator("#pbft .c-see [data-en]").first
    title = scene.text_content() or ""
    scene.click()
    page.wait_for_url("**/rooms/*")
    page.wait_for_selector(".ready .node")
    expect(page.locator(".room-title")).to_have_text(title)


def test_two_protocols_side_by_side(served: Served, open_page: OpenPage) -> None:
    page = open_page("/compare#pairs", ready=False)
    room, _, shown = leads_to(page, page.locator(".c-pair").first.click).rsplit("/", 1)[1].partition("?show=")
    config = served.hub.rooms[room].tree.current.timeline.config
    assert len(config.services) == 2
    assert unquote(shown).split(",") == config.services


def test_a_bug_is_let_loose_from_the_museum(served: Served, open_page: OpenPage) -> None:
    page = open_page("/museum#bug-no-log-check", ready=False)
    bug = page.locator("#bug-no-log-check")
    url = leads_to(page, bug.get_by_role("button", name="Break it yourself").click)
    config = served.hub.rooms[url.rsplit("/", 1)[1]].tree.current.timeline.config
    assert config.mutants == {"raft": "no-log-check"}


@pytest.mark.slow
def test_a_bug_is_watched_and_explained(open_page: OpenPage) -> None:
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


@pytest.mark.slow
def test_language_is_switched_in_place_and_kept(open_page: OpenPage) -> None:
    """Also where something is played."""
    page = open_page("/compare#map", ready=False, locale="zh-CN", motion="reduce")
    expect(page.locator("html")).to_have_attribute("lang", "zh-CN")
    chinese = page.locator("h1").inner_text()
    page.locator("#maps").scroll_into_view_if_needed()
    page.wait_for_selector("#maps .node")
    page.locator("#language").click()
    expect(page.locator("html")).to_have_attribute("lang", "en")
    expect(page.locator("h1")).not_to_have_text(chinese)
    expect(page.locator("main")).not_to_contain_text(re.compile("[\u4e00-\u9fff]"), use_inner_text=True)
    page.reload()
    expect(page.locator("h1")).not_to_have_text(chinese)
    assert KEYS.findall(page.locator("body").inner_text()) == []


@pytest.mark.slow
def test_questions_lead_to_a_protocol_and_its_worst_failure(open_page: OpenPage) -> None:
    """And other answers to another, which is then the only one on stage. No place waits empty for it."""
    page = open_page("/compare", ready=False)
    first, below = (page.locator(name).bounding_box() for name in (".c-question", ".m-hall >> nth=0"))
    assert first
    assert below
    assert first["width"] == below["width"]
    for answers, protocol in (((0, 1), "3pc"), ((1,), "paxos"), ((2, 0), "raft")):
        for number, answer in enumerate(answers):
            page.locator(".c-question").nth(number).get_by_role("button").nth(answer).click()
        expect(page.locator(".c-found a")).to_have_attribute("href", f"#{protocol}")
        page.locator(f"#worst[data-run='{WORST[protocol]}'] .node").first.wait_for()
        expect(page.locator("#worst .f-box")).to_have_count(1)


@pytest.mark.ci
def test_a_room_from_the_museum_says_its_bug_and_its_law_also_on_a_phone(open_page: OpenPage) -> None:
    page = open_page("/museum", PHONE, ready=False)
    page.locator("#raft > summary").click()
    page.locator("#bug-term-not-durable").get_by_role("button", name="Break it yourself").click()
    sentence = "Bug: The term is not on disk. Try to break “"
    expect(page.locator(".caption")).to_contain_text(sentence, use_inner_text=True)
