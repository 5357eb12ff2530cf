"""What a step's last sentence speaks of is in sight, without scrolling."""

import re

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import OpenPage
from tests.browser.sizes import PHONE
from tests.browser.test_lessons import lesson, to_the_end
from tests.limits import report_over
from tests.people.controls import at_rest, text_of
from tests.people.moves import to_screen

pytestmark = pytest.mark.slow

TALL_LAPTOP = (1366, 768)


def answered(open_page: OpenPage, step: str) -> Page:
    page = lesson(open_page, f"/lessons/{step}", size=TALL_LAPTOP)
    page.locator(".l-choice").first.click()
    page.wait_for_selector('#card[data-phase="playing"]')
    to_the_end(page)
    return page


def test_a_challenge_is_in_sight_after_an_answer(open_page: OpenPage) -> None:
    page = answered(open_page, "kafka-acks#back")
    to_screen(page, "challenge")
    button, bar = (page.locator(it).bounding_box() for it in (".l-challenge .l-button", ".l-bar"))
    assert button
    assert bar
    assert button["y"] + button["height"] <= bar["y"]


def test_a_map_says_that_it_loads_and_then_shows_its_broken_laws(open_page: OpenPage) -> None:
    page = lesson(open_page, "/lessons/3pc-partition", size=TALL_LAPTOP)
    page.route("**/3pc/map", lambda route: None)
    page.evaluate("location.hash = 'every'")
    expect(page.locator("#panel")).to_contain_text("Drawing the map")
    page.unroute("**/3pc/map")  # lets the held request go on
    broken = page.locator(".m-chart .m-dot.broken")
    broken.first.wait_for()
    expect(page.locator("#panel")).not_to_contain_text("Drawing the map")
    for dot in broken.all():
        expect(dot).to_be_in_viewport()


def test_sequential_znodes_stand_in_the_order_of_their_numbers(open_page: OpenPage) -> None:
    page = answered(open_page, "zk-lock#share")
    expect(page.locator(".zt-owned")).to_contain_text([f"{number:010}" for number in range(4)])


@pytest.mark.parametrize(
    ("step", "named"),
    [
        ("zk-lock#herd", '#stage [data-node="c5"]'),
        ("base#again", '#stage [data-node="c2"]'),
        ("ordered-delivery#causal", '#stage .board-remark:has-text("[5 3 0]")'),
        ("zk-servers#wrong", '.zt-znode:has-text("server-0000000003")'),
        ("proof-of-work#undo", '.tree-miner text:text-is("5")'),
        ("zk-hdfs#both", '#stage .role:text-is("standby")'),
        ("zk-hdfs#znodes", ".zt-owned"),
        ("zk-znodes#stat", '.z-screen div:has-text("cZxid")'),
    ],
)
def test_a_phone_keeps_what_a_step_names(open_page: OpenPage, step: str, named: str) -> None:
    page = lesson(open_page, f"/lessons/{step}", size=PHONE)
    if page.locator("#card").get_attribute("data-phase") != "done":
        page.locator("#next").click()
    expect(page.locator(named)).to_be_in_viewport(ratio=0.9)


def test_a_map_and_its_legend_fit_their_panel(open_page: OpenPage) -> None:
    page = lesson(open_page, "/lessons/paxos-safe#every", size=TALL_LAPTOP)
    for part in (".m-legend", ".m-chart"):
        expect(page.locator(part)).to_be_in_viewport(ratio=0.99)


def test_znodes_have_no_numbers_that_the_step_does_not_speak_of(open_page: OpenPage) -> None:
    page = answered(open_page, "zk-barrier#done")
    expect(page.locator('.zt-znode[data-state="deleted"]')).to_have_text("c3")
    expect(page.locator(".zt-znode .zt-note")).to_have_count(0)


def test_a_still_of_the_text_has_the_shelves_that_its_sentence_points_at(open_page: OpenPage) -> None:
    page = open_page("/lessons/zab-recovery/text")
    expect(page.locator("#half .ring-picture").last.locator(".cell:has(.decides)")).to_have_count(3)


def test_a_client_in_a_corner_leaves_room_for_a_role(open_page: OpenPage) -> None:
    page = lesson(open_page, "/lessons/zk-hdfs#fence", size=TALL_LAPTOP)
    expect(page.locator('#stage [data-label-of="n4"] .role')).to_have_text("JournalNode")


def test_a_failed_write_is_not_counted_against_a_later_w(open_page: OpenPage) -> None:
    page = lesson(open_page, "/lessons/pigeons#stale", size=TALL_LAPTOP)
    expect(page.locator(".row-client.w")).to_contain_text("first 1 to answer")
    expect(page.locator(".row-arc")).to_have_count(0)


def test_only_the_leader_has_a_lease(open_page: OpenPage) -> None:
    page = lesson(open_page, "/lessons/four-reads#clocks", size=TALL_LAPTOP)
    expect(page.locator("#stage .label-note", has_text="has a lease")).to_have_count(1)


def test_kafkas_board_marks_the_replica_that_delays_a_commit(open_page: OpenPage) -> None:
    page = lesson(open_page, "/lessons/kafka-acks#quorum", size=TALL_LAPTOP)
    expect(page.locator("#stage .board").first).to_contain_text(text_of("board.kafka.awaited"))


def test_a_silent_client_that_is_named_shows_its_earlier_lines(open_page: OpenPage) -> None:
    page = lesson(open_page, "/lessons/zk-lock-asleep#number", size=TALL_LAPTOP)
    expect(page.locator(".z-screen div", has_text="is in the line as")).to_be_in_viewport(ratio=0.9)


def ended(open_page: OpenPage, step: str) -> Page:
    page = lesson(open_page, f"/lessons/{step}", size=TALL_LAPTOP)
    to_the_end(page)
    return page


def test_a_terminal_has_only_the_words_of_its_step(open_page: OpenPage) -> None:
    screens = ended(open_page, "zk-drill#limits").locator(".z-screen")
    expect(screens.first.locator(".z-typed").first).to_have_text("setquota 2 /queue")
    expect(screens.nth(1)).to_be_empty()


def test_the_other_of_two_clients_keeps_its_last_command(open_page: OpenPage) -> None:
    screens = ended(open_page, "zk-lock-shell#second").locator(".z-screen")
    expect(screens.first).to_contain_text("create /lock c1")


def test_a_znode_hangs_on_its_owner_and_does_not_repeat_that_name(open_page: OpenPage) -> None:
    page = ended(open_page, "zk-lock#one-each")
    expect(page.locator(".zt-owns")).to_have_count(5)
    expect(page.locator(".zt-owned").first).to_have_text("…lock-0000000000")


def test_a_map_has_its_codes_while_it_is_used(open_page: OpenPage) -> None:
    page = lesson(open_page, "/lessons/2pc-blocks#every", size=TALL_LAPTOP)
    dots = page.locator(".m-chart .m-dot")
    expect(dots.last).to_be_visible()
    expect(dots.last.locator("text")).to_be_hidden()
    dots.first.focus()
    expect(dots.last.locator("text")).to_be_visible()


def test_an_abort_is_not_answered_with_done(open_page: OpenPage) -> None:
    page = open_page("/lessons/two-crashes/text")
    page.locator("#returns summary").first.click()
    still = page.locator("#returns .ring-picture").last
    expect(still).to_contain_text("aborted")
    expect(still).not_to_contain_text("done")


def test_a_read_meets_the_concurrent_write_that_it_returned(open_page: OpenPage) -> None:
    page = lesson(open_page, "/lessons/three-choices#majority", size=TALL_LAPTOP)
    page.locator("#next").click()
    expect(page.locator("#stage .board text", has_text="stored it")).to_have_count(2)
    expect(page.locator("#stage .board-remark")).to_contain_text("n2")


def test_a_beat_rests_before_the_event_of_the_next_sentence(open_page: OpenPage) -> None:
    waits = "localStorage['quorumscope.lesson-waits'] = 'on'"
    page = lesson(open_page, "/lessons/raft-election#crash", size=TALL_LAPTOP, script=waits)
    page.locator(".l-choice").first.click()
    for words, role in (("the rings run down", "follower"), ("asks for votes", "candidate")):
        expect(page.locator(".l-caption")).to_contain_text(words)
        at_rest(page, "[...document.querySelectorAll('#stage .timer')].map(it => it.outerHTML)")
        expect(page.locator('[data-node="n5"]')).to_have_attribute("aria-label", re.compile(role))
        page.locator("#next").click()
    expect(page.locator('[data-node="n5"]')).to_have_attribute("aria-label", re.compile("leader"))


def test_a_step_that_ends_by_itself_shows_its_last_event(open_page: OpenPage) -> None:
    page = lesson(open_page, "/lessons/raft-election#timers", size=TALL_LAPTOP)
    page.locator(".l-choice").first.click()
    page.wait_for_selector('#card[data-phase="done"]')
    expect(page.locator('[data-node="n3"]')).to_have_attribute("aria-label", re.compile("candidate"))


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


@pytest.mark.parametrize(
    "step",
    [
        "paxos-safe#too-low",
        "paxos-safe#three-blue",
        "pbft#prepare",
        "proof-of-work#paid",
        "raft-survive#removed",
        "zab-recovery#half",
    ],
)
def test_a_step_without_a_question_ends_with_its_words_in_sight(open_page: OpenPage, step: str) -> None:
    page = lesson(open_page, f"/lessons/{step}", size=TALL_LAPTOP)
    if page.locator("#card").get_attribute("data-phase") != "done":
        to_the_end(page)
    at_rest(page, f"({SEEN_WORDS})()")
    words = page.evaluate(SEEN_WORDS)
    assert len(words) > 40, " ".join(words)
    report_over(90, "words", words)


def test_sequential_names_are_spelled_one_way(open_page: OpenPage) -> None:
    for step in ("zk-servers#dead", "zk-lock#past"):
        page = lesson(open_page, f"/lessons/{step}", size=TALL_LAPTOP)
        expect(page.locator(".zt-owned").first).to_have_text(re.compile(r"^…[a-z]+-\d{10}$"))


OVERFLOW = "el => el.scrollHeight - el.clientHeight"


@pytest.mark.parametrize("step", ["cap#siblings", "paxos-safe#latecomer", "2pc-single-point#by-themselves"])
def test_the_bar_cuts_nothing_off_the_card(open_page: OpenPage, step: str) -> None:
    page = lesson(open_page, f"/lessons/{step}", size=TALL_LAPTOP)
    assert page.locator("#card").evaluate(OVERFLOW) <= 1


def test_a_question_keeps_only_the_fields_that_it_speaks_of(open_page: OpenPage) -> None:
    screen = lesson(open_page, "/lessons/zk-shell#conditional", size=PHONE).locator(".z-screen").first
    expect(screen.get_by_text("dataVersion = 2")).to_be_in_viewport(ratio=0.9)
    expect(screen).not_to_contain_text("numChildren")
    sliced = """el => {
      const top = el.getBoundingClientRect().top + el.clientTop;
      const lines = [...el.children].map(it => it.getBoundingClientRect());
      return lines.some(it => it.top < top - 2 && it.bottom > top + 2);
    }"""
    assert screen.evaluate(OVERFLOW) > 0
    assert not screen.evaluate(sliced)


def test_idle_clients_give_way_to_the_one_that_is_named(open_page: OpenPage) -> None:
    page = lesson(open_page, "/lessons/zk-drill#limits", size=TALL_LAPTOP)
    to_the_end(page)
    expect(page.locator(".z-typed", has_text="setquota 2 /queue")).to_be_in_viewport(ratio=0.9)


def test_shells_are_shown_before_anything_is_typed(open_page: OpenPage) -> None:
    expect(
        lesson(open_page, "/lessons/zk-shell#prompt", size=TALL_LAPTOP).locator(".z-screen:visible")
    ).to_have_count(2)
