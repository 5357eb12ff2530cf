"""A class as people see it: its lead, a projector and two phones at once."""

from __future__ import annotations

import re
from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import OpenPage
from tests.browser.pages import barriers
from tests.browser.sizes import PHONE
from tests.people.controls import open_class
from tests.people.desk import (
    ask,
    begin_with_details,
    button,
    end_class,
    reveal,
    reveal_unanswered,
    text,
    unfold,
)
from tests.people.held import PAUSED, Held, on_room
from tests.people.rooms import Room
from tests.serving import wait_until


@pytest.fixture
def held(open_page: OpenPage, make_room: Callable[..., Room]) -> Callable[..., Held]:
    return lambda **config: on_room(open_page, make_room(**config))


def opened_by_hand(open_page: OpenPage, room: Room) -> Held:
    """Its driver does it with one click."""
    lead = open_page(room.driver, motion="reduce")
    open_class(lead)
    unfold(lead, ".k-lobby-more")
    lead.get_by_role("heading", name=text("class.link.title")).wait_for()
    assert "#lead=" in lead.get_by_label(text("class.link.copy")).input_value()
    button(lead, "class.link.done").click()
    assert "lead=" not in lead.url, "the token has left the address"
    return Held(open_page, room.served, lead)


def joined_by_code(taught: Held, name: str) -> Page:
    code = taught.lead.locator(".k-top .k-code").inner_text()
    page = taught.open_page("/join", PHONE, ready=False)
    page.locator("#code").fill(code.lower())
    page.locator("#name").fill(name)
    page.locator("#enter").click()
    page.locator(".k-bar-bottom").wait_for()
    return page


@pytest.mark.basic
def test_predict_then_reveal_with_a_lead_a_projector_and_two_phones(
    open_page: OpenPage, make_room: Callable[..., Room]
) -> None:
    taught = opened_by_hand(open_page, make_room())
    lead, wall = taught.lead, taught.projector()
    local = lead.get_by_text("Only this computer can open this address")
    expect(local).to_be_visible()
    ada, ming = joined_by_code(taught, "Ada"), taught.phone("小明", locale="zh-CN")
    expect(wall.locator(".k-code")).to_contain_text(lead.locator(".k-top .k-code").inner_text())
    expect(wall.locator(".k-people")).to_contain_text("2 here")
    taught.begin()
    ask(lead, "Who <b>wins</b>?", choices="n1\nnobody")
    wait_until(lambda: not taught.branch.playing)  # the run would give it away
    taught.cut_off(ada)
    ada.get_by_role("button", name="nobody").click()
    expect(ada.get_by_text("Your answer, nobody, is saved on this device")).to_be_visible()
    ada.evaluate("goOn()")
    ming.get_by_role("button", name="n1", exact=True).click()
    expect(ming.get_by_text("你的答案：n1")).to_be_visible()
    expect(wall.get_by_text(text("class.question.count", count=2, of=2))).to_be_visible()
    expect(wall.locator(".k-question")).to_have_text("Who <b>wins</b>?")
    assert wall.locator(".k-results").count() == 0, "hidden until it is revealed"
    a_magnified_wall_shows_the_whole_question(wall)
    button(lead, "class.ask.again").click()
    for page in (ada, ming):
        page.get_by_role("button", name="nobody").click()
    expect(wall.get_by_text(text("class.question.count", count=2, of=2))).to_be_visible()
    reveal(lead, 2, of=2)
    expect(wall.locator(".k-results li")).to_have_count(2)
    expect(wall.get_by_text("The outcome is random")).to_have_count(0)
    expect(lead.get_by_label(text("class.ask.truth"))).to_have_value("")  # nothing is right by a slip
    lead.get_by_label(text("class.ask.truth")).select_option("nobody")
    button(lead, "class.save").click()
    expect(ada.get_by_text(text("class.question.right"), exact=True)).to_be_visible()
    expect(ming.get_by_text("正确", exact=True)).to_be_visible()
    for page in (lead, wall, ming):
        assert not barriers(page)


def a_magnified_wall_shows_the_whole_question(wall: Page) -> None:
    """At 150 %, it has as few points as a large phone."""
    wall.set_viewport_size({"width": 683, "height": 512})
    wall.wait_for_function(
        """() => document.querySelector('.k-asked').getBoundingClientRect().bottom
            <= document.querySelector('.k-join').getBoundingClientRect().top"""
    )


@pytest.mark.slow
def test_an_answer_that_comes_too_late_is_not_taken_for_none(held: Callable[..., Held]) -> None:
    """The phone has no connection when it is given, and the class goes on meanwhile."""
    taught = held()
    ada = taught.phone("Ada")
    taught.begin()
    ask(taught.lead, "Who wins?", choices="n1\nnobody")
    ada.get_by_role("button", name="nobody").wait_for()
    taught.cut_off(ada)
    ada.get_by_role("button", name="nobody").click()
    expect(ada.get_by_text("Your answer, nobody, is saved on this device")).to_be_visible()
    reveal_unanswered(taught.lead)
    taught.lead.get_by_label(text("class.ask.truth")).select_option("nobody")
    button(taught.lead, "class.save").click()
    ada.evaluate("goOn()")
    expect(ada.get_by_text("Your answer, nobody, arrived too late to be counted")).to_be_visible()
    expect(ada.get_by_text(text("class.question.right"), exact=True)).to_be_visible()


@pytest.mark.slow
def test_messages_free_words_and_long_choices_are_asked_for_and_shown_on_the_wall(
    held: Callable[..., Held],
) -> None:
    taught = held(options={"raft": {"heartbeat": "2ms"}})  # something is always on its way
    lead, ada, bob, wall = taught.lead, taught.phone("Ada"), taught.phone("Bob"), taught.projector()
    taught.begin()
    a_message_is_chosen(taught, ada, wall)
    the_lead_hides_a_free_answer(lead, ada, bob, wall)
    a_long_question_and_how_to_join_fit(lead, wall)


def a_message_is_chosen(taught: Held, ada: Page, wall: Page) -> None:
    """The world stands still for it."""
    lead = taught.lead
    button(lead, "class.paused.run").click()
    expect(lead.locator(".k-paused")).to_have_count(0)
    ask(lead, "Which one?", "message")
    wait_until(lambda: not taught.branch.playing)
    message = ada.locator(".k-way").first
    words = message.inner_text()
    assert re.fullmatch(r"\w+ \w+ → \w+", words)
    message.click()
    reveal(lead, 1, of=2)
    expect(wall.locator(".k-results .k-value")).to_have_text(words)


def the_lead_hides_a_free_answer(lead: Page, ada: Page, bob: Page, wall: Page) -> None:
    ask(lead, "Who decides?", "text")
    for page, answer in ((ada, "a majority"), (bob, "rubbish")):
        page.get_by_label(text("class.question.text")).fill(answer)
        button(page, "class.question.send").click()
    lead.locator(".k-free li:has(.k-who:text('rubbish'))").get_by_role(
        "button", name=text("class.free.hide")
    ).click()
    lead.locator(".k-free li:has(.k-who:text('a majority'))").get_by_text(text("class.release")).click()
    reveal(lead, 2, of=2)
    expect(wall.locator(".k-results .k-value")).to_have_text(["a majority"])


def a_long_question_and_how_to_join_fit(lead: Page, wall: Page) -> None:
    question = "What happens when a leader is cut off with a follower? " * 3
    ask(lead, question, choices="\n".join(["It leads on, commits nothing"] * 7))
    expect(wall.locator(".k-options li")).to_have_count(7)
    wall.evaluate(LONG_ADDRESS)
    wall.wait_for_function("""() => {
      const c = document.getElementById('class');
      return c.scrollHeight <= c.clientHeight && c.scrollWidth <= c.clientWidth;
    }""")


LONG_ADDRESS = """() => {
  document.querySelector('.k-address b').textContent = 'quorumscope.informatics.some-university.example/join';
  dispatchEvent(new Event('resize'));
}"""


BLOCKED = """window.WebSocket = class extends EventTarget {
  static OPEN = 1; static CONNECTING = 0; static CLOSED = 3;
  constructor() { super(); this.readyState = 0; setTimeout(() => this.onclose?.()); }
  close() {}
};"""


@pytest.mark.slow
def test_a_hand_a_written_question_and_the_controls_also_where_sockets_are_blocked(
    held: Callable[..., Held],
) -> None:
    taught = held()
    lead, ada, bob = taught.lead, taught.phone("Ada"), taught.phone("Bob", script=BLOCKED)
    taught.begin()
    button(bob, "class.hand.up").click()
    button(lead, "class.roster.lower").click()
    expect(bob.locator("[data-node^=n]")).to_have_count(5)
    button(ada, "class.write").click()
    ada.get_by_label(text("class.write")).last.fill("Why <i>that</i>?")
    button(ada, "class.write.send").click()
    expect(lead.get_by_text("Why <i>that</i>?")).to_be_visible()
    button(lead, "class.settle").click()
    expect(ada.get_by_text(text("class.write.done"), exact=True)).to_be_visible()
    button(ada, "class.hand.up").click()
    button(lead, "class.roster.give").click()
    expect(ada.get_by_text(text("class.driver.you"))).to_be_visible()
    lead.keyboard.press("Escape")
    ada.get_by_role("button", name="Play").click()
    ada.get_by_role("button", name="Pause").click()
    ada.wait_for_selector(PAUSED)
    wait_until(lambda: not taught.branch.playing)
    wall = taught.projector()
    ada.keyboard.press("ArrowLeft")
    taught.together(ada, wall, lead)
    button(lead, "class.roster.take").click()
    expect(ada.get_by_text(text("class.follow.yes"))).to_be_visible()
    lead.keyboard.press("ArrowLeft")
    taught.together(ada, wall, lead)
    unfold(lead, ".k-roster")
    lead.locator(".k-more").first.click()
    button(lead, "class.roster.remove").click()
    expect(ada.get_by_text("The teacher has removed you")).to_be_visible()


@pytest.mark.slow
def test_a_student_is_a_node(held: Callable[..., Held]) -> None:
    taught = held(services=["2pc"], nodes=3, clients=1)
    lead, wall, ada = taught.lead, taught.projector(), taught.phone("Ada")
    lead.locator(".k-held summary").click()
    button(lead, "class.release.names").click()
    begin_with_details(taught)
    button(lead, "class.play.on").click()
    ada.get_by_role("button", name="n2", exact=True).click()
    expect(ada.get_by_role("heading", name="You are n2")).to_be_visible()
    expect(wall.locator("#stage svg text", has_text="Ada")).to_contain_text("account A")  # which n2 keeps
    late = taught.phone("Bob")
    lead.locator(".pace-word", has_text="200×").wait_for()
    taught.does("set speed 1/100", "request c1 transfer 10")
    ada.get_by_text(text("class.play.break-rule")).wait_for()
    expect(late.get_by_role("heading", name="How will n2 respond?")).to_be_visible()
    button(late, "class.play.no").click()
    expect(wall.locator(".k-teams")).to_contain_text("1 has predicted it")
    button(ada, "class.play.no").click()
    expect(late.get_by_text("Your prediction was right.")).to_be_visible()
    expect(wall.locator(".k-teams")).to_contain_text("Predicted by 1 of 1")
    expect(ada.locator(".k-judged.right")).to_be_visible()
    states = "() => [...document.querySelectorAll('.node')].map(n => n.getAttribute('aria-label')).join()"
    lead.wait_for_function(f"() => ({states})().includes('abort')")
    end_class(lead)
    expect(ada.get_by_text(text("class.over"))).to_be_visible()


@pytest.mark.slow
def test_a_student_who_votes_twice_is_told_which_rule_and_which_law(held: Callable[..., Held]) -> None:
    raft = {"electionTimeout": "1000s..1001s", "heartbeat": "50s"}
    taught = held(nodes=3, clients=0, options={"raft": raft})
    lead, ming = taught.lead, taught.phone("小明", locale="zh-CN")
    begin_with_details(taught)
    button(lead, "class.play.on").click()
    ming.get_by_role("button", name="n2", exact=True).click()
    lead.locator(".pace-word", has_text="200×").wait_for()
    taught.does("set speed 1/20", "timeout n1 election", "timeout n3 election")
    votes = ming.get_by_role("button", name="投给它", exact=True)
    expect(votes).to_have_count(2)
    taught.does("set speed 1/1000")  # both votes are given before the first winner can speak
    votes.first.click()
    expect(ming.locator(".k-judged.right")).to_contain_text("符合规则")
    expect(votes).to_have_count(1)
    votes.click()
    expect(ming.locator(".k-judged.wrong")).to_contain_text("同一任期内投两次票")
    taught.does("set speed 1/20")
    expect(ming.locator(".k-alarm")).to_contain_text("选举安全")
    assert not barriers(ming)


@pytest.mark.ci
def test_join_works_again_on_a_page_that_back_has_restored(open_page: OpenPage) -> None:
    """An answer without content keeps the page as it is, like the back/forward cache."""
    page = open_page("/join", PHONE, ready=False)
    page.route("**/api/join", lambda route: route.fulfill(json={"url": "/elsewhere"}))
    page.route("**/elsewhere", lambda route: route.fulfill(status=204))
    page.locator("#code").fill("ABCDEF")
    for _ in range(2):
        with page.expect_response("**/elsewhere"):
            page.locator("#enter").click()
        expect(page.locator("#enter")).to_be_disabled()
        for event in ("pagehide", "pageshow"):
            page.evaluate("type => dispatchEvent(new PageTransitionEvent(type, {persisted: true}))", event)
