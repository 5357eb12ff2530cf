"""A class as people see it: its lead, a projector and two phones at once."""

from __future__ import annotations

import re
from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import PHONE, OpenPage, Room
from tests.browser.held import PAUSED, Held, on_room
from tests.browser.pages import barriers


@pytest.fixture
def held(open_page: OpenPage, make_room: Callable[..., Room]) -> Callable[..., Held]:
    return lambda **config: on_room(open_page, make_room(**config))


def opened_by_hand(open_page: OpenPage, room: Room) -> Held:
    """Its driver does it with one click."""
    lead = open_page(room.driver, motion="reduce")
    lead.get_by_role("button", name="Open a class").click()
    lead.get_by_role("heading", name="Your private link").wait_for()
    assert "#lead=" in lead.get_by_label("Copy the link").input_value()
    lead.get_by_role("button", name="Hide it").click()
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


def ask(lead: Page, question: str, kind: str = "Choices", choices: str = "") -> None:
    lead.get_by_role("button", name="Ask the class").click()
    lead.get_by_role("radio", name=kind, exact=True).check()
    lead.get_by_label("The question").fill(question)
    if choices:
        lead.get_by_label("Choices, one per line").fill(choices)
    lead.get_by_role("button", name="Ask", exact=True).click()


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
    ask(lead, "Who <b>wins</b>?", choices="n1\nnobody")
    lead.wait_for_selector(PAUSED)  # the run would give it away
    taught.cut_off(ada)
    ada.get_by_role("button", name="nobody").click()
    expect(ada.get_by_text("Your answer, nobody, is saved on this device")).to_be_visible()
    ada.evaluate("goOn()")
    ming.get_by_role("button", name="n1", exact=True).click()
    expect(ming.get_by_text("你的答案：n1")).to_be_visible()
    expect(wall.get_by_text("2 of 2 answered")).to_be_visible()
    expect(wall.locator(".k-question")).to_have_text("Who <b>wins</b>?")
    assert wall.locator(".k-results").count() == 0, "hidden until it is revealed"
    a_magnified_wall_shows_the_whole_question(wall)
    lead.get_by_role("button", name="Second vote").click()
    for page in (ada, ming):
        page.get_by_role("button", name="nobody").click()
    expect(wall.get_by_text("2 of 2 answered")).to_be_visible()
    lead.get_by_role("button", name="Reveal", exact=True).click()
    expect(wall.locator(".k-results li")).to_have_count(2)
    expect(wall.get_by_text("The outcome is random")).to_have_count(0)
    expect(lead.get_by_label("Which is right?")).to_have_value("")  # nothing is right by a slip
    lead.get_by_label("Which is right?").select_option("nobody")
    lead.get_by_role("button", name="Save").click()
    expect(ada.get_by_text("Right", exact=True)).to_be_visible()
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
    ask(taught.lead, "Who wins?", choices="n1\nnobody")
    ada.get_by_role("button", name="nobody").wait_for()
    taught.cut_off(ada)
    ada.get_by_role("button", name="nobody").click()
    expect(ada.get_by_text("Your answer, nobody, is saved on this device")).to_be_visible()
    taught.lead.get_by_role("button", name="Reveal", exact=True).click()
    taught.lead.get_by_label("Which is right?").select_option("nobody")
    taught.lead.get_by_role("button", name="Save").click()
    ada.evaluate("goOn()")
    expect(ada.get_by_text("Your answer, nobody, arrived too late to be counted")).to_be_visible()
    expect(ada.get_by_text("Right", exact=True)).to_be_visible()


@pytest.mark.slow
def test_messages_free_words_and_long_choices_are_asked_for_and_shown_on_the_wall(
    held: Callable[..., Held],
) -> None:
    taught = held(options={"raft": {"heartbeat": "2ms"}})  # something is always on its way
    lead, ada, bob, wall = taught.lead, taught.phone("Ada"), taught.phone("Bob"), taught.projector()
    a_message_is_chosen(lead, ada, wall)
    the_lead_hides_a_free_answer(lead, ada, bob, wall)
    a_long_question_and_how_to_join_fit(lead, wall)


def a_message_is_chosen(lead: Page, ada: Page, wall: Page) -> None:
    """The world stands still for it."""
    lead.keyboard.press(" ")
    expect(lead.locator(PAUSED)).to_have_count(0)
    ask(lead, "Which one?", "Choose a message")
    lead.wait_for_selector(PAUSED)
    message = ada.locator(".k-way").first
    words = message.inner_text()
    assert re.fullmatch(r"\w+ \w+ → \w+", words)
    message.click()
    lead.get_by_text("1 of 2 answered").wait_for()
    lead.get_by_role("button", name="Reveal", exact=True).click()
    expect(wall.locator(".k-results .k-value")).to_have_text(words)


def the_lead_hides_a_free_answer(lead: Page, ada: Page, bob: Page, wall: Page) -> None:
    ask(lead, "Who decides?", "A few words")
    for page, answer in ((ada, "a majority"), (bob, "rubbish")):
        page.get_by_label("In a few words").fill(answer)
        page.get_by_role("button", name="Answer", exact=True).click()
    lead.locator(".k-free li:has(.k-who:text('rubbish'))").get_by_role("button", name="Hide").click()
    lead.locator(".k-free li:has(.k-who:text('a majority'))").get_by_text("Show to all").click()
    lead.get_by_role("button", name="Reveal", exact=True).click()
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
    bob.get_by_role("button", name="Raise hand").click()
    lead.get_by_role("button", name="Lower the hand").click()
    expect(bob.locator("[data-node^=n]")).to_have_count(5)
    ada.get_by_role("button", name="Ask").click()
    ada.get_by_label("Ask").last.fill("Why <i>that</i>?")
    ada.get_by_role("button", name="Send").click()
    expect(lead.get_by_text("Why <i>that</i>?")).to_be_visible()
    lead.get_by_role("button", name="Mark as answered").click()
    expect(ada.get_by_text("closed", exact=True)).to_be_visible()
    ada.get_by_role("button", name="Raise hand").click()
    lead.get_by_role("button", name="Make them the driver").click()
    expect(ada.get_by_text("You are the driver")).to_be_visible()
    lead.keyboard.press("Escape")
    ada.get_by_role("button", name="Play").click()
    ada.get_by_role("button", name="Pause").click()
    lead.wait_for_selector(PAUSED)
    wall = taught.projector()
    ada.keyboard.press("ArrowLeft")
    taught.together(ada, wall, lead)
    lead.get_by_role("button", name="Be the driver again").click()
    expect(ada.get_by_text("Following the teacher")).to_be_visible()
    lead.keyboard.press("ArrowLeft")
    taught.together(ada, wall, lead)
    lead.locator(".k-more").first.click()
    lead.get_by_role("button", name="Remove").click()
    expect(ada.get_by_text("The teacher has removed you")).to_be_visible()


@pytest.mark.slow
def test_a_student_is_a_node(held: Callable[..., Held]) -> None:
    taught = held(services=["2pc"], nodes=3, clients=1)
    lead, wall, ada = taught.lead, taught.projector(), taught.phone("Ada")
    lead.locator(".k-held summary").click()
    lead.get_by_role("button", name="Show these names").click()
    lead.get_by_role("button", name="Let students be nodes").click()
    ada.get_by_role("button", name="n2", exact=True).click()
    expect(ada.get_by_role("heading", name="You are n2")).to_be_visible()
    expect(wall.locator('.label[data-label-of="n2"]')).to_contain_text("Ada")
    late = taught.phone("Bob")
    lead.locator(".pace-word", has_text="200×").wait_for()
    taught.does("set speed 1/100", "request c1 transfer 10")
    ada.get_by_text("Break a rule").wait_for()
    expect(late.get_by_role("heading", name="How will n2 respond?")).to_be_visible()
    late.get_by_role("button", name="Vote no").click()
    expect(wall.locator(".k-teams")).to_contain_text("1 has predicted it")
    ada.get_by_role("button", name="Vote no").click()
    expect(late.get_by_text("Your prediction was right.")).to_be_visible()
    expect(wall.locator(".k-teams")).to_contain_text("Predicted by 1 of 1")
    expect(ada.locator(".k-judged.right")).to_be_visible()
    states = "() => [...document.querySelectorAll('.node')].map(n => n.getAttribute('aria-label')).join()"
    lead.wait_for_function(f"() => ({states})().includes('abort')")
    lead.get_by_role("button", name="End the class").click()
    lead.get_by_role("button", name="Yes", exact=True).click()
    expect(ada.get_by_text("This class is over.")).to_be_visible()


@pytest.mark.slow
def test_a_student_who_votes_twice_is_told_which_rule_and_which_law(held: Callable[..., Held]) -> None:
    raft = {"electionTimeout": "1000s..1001s", "heartbeat": "50s"}
    taught = held(nodes=3, clients=0, options={"raft": raft})
    lead, ming = taught.lead, taught.phone("小明", locale="zh-CN")
    lead.get_by_role("button", name="Let students be nodes").click()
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
