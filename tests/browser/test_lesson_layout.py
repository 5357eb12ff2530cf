"""A lesson fits every window: what a step names is in sight, nothing covers it, and axe finds no barrier."""

from itertools import pairwise

import pytest
from playwright.sync_api import expect

from tests.browser.pages import barriers, dress, settled
from tests.browser.sizes import LAPTOP, PHONE, PROJECTOR, WIDE
from tests.limits import report_over
from tests.people.controls import at_rest, in_header
from tests.people.learner import RAFT, WAITING, answered, card, having_read, lesson, to_the_end
from tests.people.moves import to_screen
from tests.people.spoken import MAGNIFIED, scrolls_sideways, unseen_stops
from tests.sweeping import sampled

TALL_LAPTOP, MAGNIFIED_LAPTOP = (1366, 768), (341, 192)
OVERFLOW = "el => el.scrollHeight - el.clientHeight"
OUTSIDE = """() => [...document.querySelectorAll('.topbar *, .l-card *')].filter(el => {
  const {width, left, right} = el.getBoundingClientRect();
  return el.checkVisibility() && width && (right > innerWidth + 1 || left < -1);
}).map(el => el.className)"""
TRANSLATE = """count => {
  for (const text of [...count.childNodes]) {
    if (text.nodeType !== Node.TEXT_NODE || !text.data.trim()) continue;
    const theirs = document.createElement('font');
    theirs.append(document.createElement('font'));
    theirs.firstChild.textContent = text.data;
    text.replaceWith(theirs);
  }
}"""
"""What a browser does to the words of a page."""


def expect_no_barriers_in_any_theme(page, part=None):
    for theme in ("projector", "dark", "light"):
        page.evaluate("theme => document.documentElement.dataset.theme = theme", theme)
        settled(page)
        assert barriers(page, only_contrast=theme != "light", context=part) == [], theme


def expect_to_fit(page):
    for size in (WIDE, PROJECTOR, PHONE):
        dress(page, size)
        whole = page.evaluate("[document.documentElement.scrollWidth, document.documentElement.scrollHeight]")
        assert (whole, page.evaluate(OUTSIDE)) == ([*size], [])
        assert page.locator("#stage").bounding_box()["height"] > size[1] * 0.33


@pytest.mark.basic
def test_a_question_and_its_answer_fit_have_no_barriers_and_can_be_translated(open_page):
    page = lesson(open_page, f"{RAFT}#same-moment", script=WAITING)
    expect_no_barriers_in_any_theme(page, "#card")  # what stands around the question stays
    page.keyboard.press("a")
    page.keyboard.press(">")
    expect(page.locator(".l-caption")).to_contain_text("Each has two votes")
    expect_no_barriers_in_any_theme(page)
    expect_to_fit(page)
    in_header(page, "#language").click()
    expect(page.locator(".l-caption")).not_to_contain_text("Each has two votes")
    expect_to_fit(page)
    page.locator(".l-count").evaluate(TRANSLATE)
    page.keyboard.press("Home")
    expect(page.locator(".l-count")).to_have_text("1 / 9", use_inner_text=False)


SERVERS = [f"[data-server={name}]" for name in ("n1", "n2", "n3")]
SIGHTS = {
    ("zk-lock#herd", PHONE, "end"): ['#stage [data-node="c5"]'],
    ("base#again", PHONE, "end"): ['#stage [data-node="c2"]'],
    ("ordered-delivery#causal", PHONE, "end"): ['#stage .board-remark:has-text("[5 3 0]")'],
    ("zk-servers#wrong", PHONE, "end"): ['.zt-znode:has-text("server-0000000003")'],
    ("proof-of-work#undo", PHONE, "end"): ['.tree-miner text:text-is("5")'],
    ("zk-hdfs#both", PHONE, "end"): ['#stage .role:text-is("standby")'],
    ("zk-hdfs#znodes", PHONE, "end"): [".zt-owned"],
    ("zk-znodes#stat", PHONE, "end"): ['.z-screen div:has-text("cZxid")'],
    ("paxos-safe#not-chosen", PHONE, "start"): ['[data-server=n1] .cell:has-text("3.n1 blue")'],
    ("zk-drill#limits", TALL_LAPTOP, "end"): ['.z-typed:has-text("setquota 2 /queue")'],
    ("zk-lock-asleep#number", TALL_LAPTOP, "start"): ['.z-screen div:has-text("is in the line as")'],
    ("paxos-safe#every", TALL_LAPTOP, "start"): [".m-legend", ".m-chart"],
    ("3pc-partition#every", TALL_LAPTOP, "start"): [".m-chart .m-dot.broken"],
    **{
        ("safety-liveness#safety", size, "start"): [".p-law >> nth=1", *SERVERS]
        for size in (PHONE, (768, 1024), (900, 700), (1366, 650), (1920, 1080))
    },
}
WHOLE = {".m-legend", ".m-chart", *SERVERS}
PARTLY = {".m-chart .m-dot.broken", ".p-law >> nth=1"}
SEEN_IN_CI = [
    ("zk-hdfs#znodes", PHONE, "end"),
    ("paxos-safe#every", TALL_LAPTOP, "start"),
    ("safety-liveness#safety", PHONE, "start"),
]


@pytest.mark.parametrize(("step", "size", "moment"), sampled(SIGHTS, SEEN_IN_CI), ids=str)
def test_what_a_step_names_is_in_sight(open_page, step, size, moment):
    page = lesson(open_page, f"/lessons/{step}", size=size)
    if moment == "end" and card(page) != "done":
        page.locator("#next").click()
    for named in SIGHTS[step, size, moment]:
        page.locator(named).first.wait_for()
        for part in page.locator(named).all():
            expect(part).to_be_in_viewport(ratio=0.99 if named in WHOLE else 0 if named in PARTLY else 0.9)
    if step == "safety-liveness#safety":
        for disc in page.locator("#stage svg .node").all():
            disc.hover()  # which fails if something lies over it


SEEN_WORDS = """() => {
  for (const change of document.getAnimations()) if (change instanceof CSSTransition) change.finish();
  const isFolded = el =>
    el && ((el.offsetWidth <= 1 && getComputedStyle(el).overflow === 'hidden') || isFolded(el.parentElement));
  const walk = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT), phrases = new Set();
  while (walk.nextNode()) {
    const {data, parentElement: el} = walk.currentNode;
    const {bottom, top, right} = el.getBoundingClientRect();
    const isSeen = el.checkVisibility({visibilityProperty: true, opacityProperty: true}) && !isFolded(el);
    if (isSeen && bottom > 0 && right > 0 && top < innerHeight)
      phrases.add(el.closest('.cell, .board-cell, .board-fold') ? data : {toString: () => data});
  }
  return [...phrases].flatMap(it => `${it}`.split(/\\s+/)).filter(it => /\\w/.test(it));
}"""
"""A value that stands in several logs is read once."""


def fits_its_card(open_page, step, size):
    page = lesson(open_page, f"/lessons/{step}", size=size)
    if size == PHONE:
        expect(page.locator(".l-challenge, .l-choices")).to_be_visible()
    assert page.locator("#card").evaluate(OVERFLOW) <= 1


def ends_with_its_words_in_sight(open_page, step, size):
    page = lesson(open_page, f"/lessons/{step}", size=size)
    if card(page) != "done":
        to_the_end(page)
    words = at_rest(page, f"({SEEN_WORDS})()")
    assert len(words) > 40, " ".join(words)
    report_over(90, "words", words)


def expect_one_above_the_other(page, *parts):
    boxes = [page.locator(it).bounding_box() for it in parts]
    assert all(a["y"] + a["height"] <= b["y"] for a, b in pairwise(boxes)), (parts, boxes)


def shows_its_challenge_after_an_answer(open_page, step, size):
    page = answered(open_page, step, size=size)
    to_screen(page, "challenge")
    expect_one_above_the_other(page, ".l-challenge .l-button", ".l-bar")


def shows_its_bounded_challenge(open_page, step, size):
    page = lesson(open_page, f"/lessons/{step}", size=size)
    expect(page.locator(".l-bounds")).to_have_text("One command only.")
    expect_one_above_the_other(page, ".l-challenge .l-button", ".l-bar")


def shows_the_way_to_practice(open_page, name, size):
    page = lesson(open_page, f"/lessons/{name}", size=size, script=having_read(name))
    in_header(page, "#steps li:last-child button").click()
    to_screen(page, "ending")
    expect_one_above_the_other(page, ".l-caption", "#practise", ".l-bar")


def keeps_its_frame_on_the_closing_screens(open_page, step, size):
    page = lesson(open_page, f"/lessons/{step}", size=size)
    frame = page.locator("#world").bounding_box()
    page.locator(".l-choice").first.click()
    page.keyboard.press(">")
    expect(page.locator(".l-verdict.wrong")).to_be_visible()
    for screen in ("mistake", "explanation", "challenge", "ending"):
        to_screen(page, screen)
        assert page.locator("#world").bounding_box() == frame, screen


WORDY = ("paxos-safe#too-low", "paxos-safe#three-blue", "pbft#prepare", "proof-of-work#paid")
CARDS = [
    (fits_its_card, "transfer#isolated", PHONE),
    (shows_its_bounded_challenge, "3pc-partition?challenge=only-slow#only-slow", (360, 740)),
    (shows_the_way_to_practice, "pigeons", PHONE),
    (shows_its_challenge_after_an_answer, "kafka-acks#back", TALL_LAPTOP),
    (keeps_its_frame_on_the_closing_screens, "zk-lock#share", PHONE),
    (fits_its_card, "how-many?challenge=three-votes#three-votes", PHONE),
    (fits_its_card, "cap#siblings", TALL_LAPTOP),
    (fits_its_card, "paxos-safe#latecomer", TALL_LAPTOP),
    (fits_its_card, "2pc-single-point#by-themselves", TALL_LAPTOP),
    *(
        (ends_with_its_words_in_sight, step, TALL_LAPTOP)
        for step in (*WORDY, "raft-survive#removed", "zab-recovery#half")
    ),
]


@pytest.mark.parametrize(("check", "step", "size"), sampled(CARDS, [*CARDS[:5], CARDS[-1]]))
def test_the_bar_cuts_nothing_off_the_card(open_page, check, step, size):
    check(open_page, step, size)


SLICES_A_LINE = """el => {
  const top = el.getBoundingClientRect().top + el.clientTop;
  const lines = [...el.children].map(it => it.getBoundingClientRect());
  return lines.some(it => it.top < top - 2 && it.bottom > top + 2);
}"""


def test_what_a_phone_has_no_room_for_is_scrolled_or_swapped(open_page, served):
    page = lesson(open_page, "/lessons/zk-shell#conditional", size=PHONE)
    screen = page.locator(".z-screen").first
    expect(screen.get_by_text("dataVersion = 2")).to_be_in_viewport(ratio=0.9)
    expect(screen).not_to_contain_text("numChildren")
    assert screen.evaluate(OVERFLOW) > 0
    assert not screen.evaluate(SLICES_A_LINE)

    dress(page, (320, 540))
    page.goto(f"{served.address}/lessons/silence#slow")
    page.locator(".l-more").click()
    expect(page.locator(".l-more")).to_be_hidden()
    assert page.locator("#card").get_attribute("data-screen") == "ask", "that button chooses no answer"

    dress(page, (375, 521))  # too low for ring and board
    page.goto(f"{served.address}/lessons/kafka-acks#back")
    page.locator("body.ready .topbar .stage-swap").wait_for()
    expect(page.locator(".l-world .stage-swap")).to_be_hidden()
    before = page.locator(".board-alone").count()
    page.locator(".topbar .stage-swap").click()
    expect(page.locator(".board-alone")).to_have_count(1 - before)


def expect_in_sight(page, *parts):
    for part in parts:
        expect(page.locator(part)).to_be_in_viewport(ratio=0.95)


def is_in_one_column(open_page, step):
    page = lesson(open_page, f"/lessons/{step}", size=MAGNIFIED)
    assert page.locator("#stage").bounding_box()["height"] >= 180
    expect_one_above_the_other(page, "#stage", ".l-caption", ".l-choices", "#next")
    assert unseen_stops(page) == []
    page.locator(".l-choice").first.press("Enter")
    while card(page) != "done":
        page.keyboard.press(">")
    expect(page.locator("#next")).to_be_in_viewport()
    assert not scrolls_sideways(page)


def shows_a_sentence_with_its_picture(open_page, name):
    page = lesson(open_page, f"/lessons/{name}", size=MAGNIFIED, script=WAITING)
    for key in ("Tab", "Enter", "Enter"):  # the skip link, and then Next
        page.keyboard.press(key)
    expect(page.locator(".l-choices")).to_be_focused()
    expect_in_sight(page, ".l-caption")
    page.locator(".l-choice").first.press("Enter")
    expect(page.locator("#next")).to_be_focused()
    expect_in_sight(page, "#stage", ".l-caption", "#next")


def begins_with_a_sentence(open_page, name):
    page = lesson(open_page, f"/lessons/{name}", size=MAGNIFIED_LAPTOP)
    expect_in_sight(page, ".l-caption")
    expect(page.locator("#stage")).to_be_in_viewport()
    page.keyboard.press("Tab")
    expect(page.locator("#skip")).to_be_focused()


def has_room_in_the_projectors_theme(open_page, name):
    theme = "localStorage['quorumscope.theme'] = 'projector';"
    page = lesson(open_page, f"/lessons/{name}", size=MAGNIFIED_LAPTOP, script=theme)
    expect_in_sight(page, ".l-caption")
    expect(page.locator("#stage")).to_be_in_viewport(ratio=0.5)
    expect(in_header(page, "#theme")).to_have_accessible_name("Light, dark, projector")


def shows_a_new_challenge(open_page, name):
    page = lesson(open_page, f"/lessons/{name}", size=MAGNIFIED_LAPTOP)
    page.locator("#next").focus()
    while not page.locator(".l-challenge").count():
        page.keyboard.press("Enter")
    expect(page.get_by_role("button", name="Start the challenge")).to_be_focused()
    expect_in_sight(page, ":focus", ".l-task")
    dress(page, LAPTOP)
    expect_in_sight(page, ":focus", ".l-task")


MAGNIFIED_STEPS = [
    (is_in_one_column, "raft-election#votes"),
    (shows_a_sentence_with_its_picture, "raft-election"),
    (begins_with_a_sentence, "raft-election"),
    (has_room_in_the_projectors_theme, "raft-election"),
    (shows_a_new_challenge, "exam-vote-on-disk"),
    (is_in_one_column, "zk-barrier#crash"),
    (begins_with_a_sentence, "zk-lock"),
    (begins_with_a_sentence, "cap"),
]


@pytest.mark.parametrize(("check", "step"), sampled(MAGNIFIED_STEPS, MAGNIFIED_STEPS[:5]))
def test_at_400_percent_a_lesson_can_be_followed(open_page, check, step):
    check(open_page, step)
