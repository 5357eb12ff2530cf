"""A plan that is taught, from a lesson's timers on the desk to what a phone shows afterwards."""

from playwright.sync_api import expect

from app.teach.classes.events import Write
from tests.browser.pages import check_looks
from tests.browser.sizes import PHONE
from tests.people.controls import switch_details
from tests.people.desk import button, choose_answer, end_class, press, reveal
from tests.people.hands import Hands
from tests.people.held import on_plan

PARTS = (
    {"kind": "lesson", "minutes": 5, "lesson": "raft-election", "from": "heartbeats", "to": "heartbeats"},
    {"kind": "question", "minutes": 1, "ask": "choices", "text": {"en": "Who votes?"},
     "choices": [{"en": "All"}, {"en": "Some"}], "truth": "0"},
    {"kind": "voices", "minutes": 1},
)  # fmt: skip
ONE_LINE = """item => {
  const [height, other] = [item.lastElementChild.offsetHeight, item.cloneNode(true)];
  [other.firstElementChild.textContent, other.lastElementChild.textContent] = ['why? '.repeat(40), '500'];
  item.after(other);
  const whole = other.lastElementChild.offsetHeight === height;
  other.remove();
  return whole;
}"""
"""Whether five hundred votes are written in one line, also beside a long question."""


def timers_are_in_sight(lead):
    switch_details(lead)
    hands = Hands(lead)
    hands.stop()
    hands.server("n1")
    expect(lead.locator(".plan")).to_have_count(1)
    hands.pause.click()
    expect(lead.locator('.node.crashed[data-node="n1"]')).to_be_visible()
    hands.undo()
    lead.locator(".timer-target").first.wait_for()
    for timer in lead.locator(".timer-target").all():
        expect(timer).to_be_in_viewport(ratio=1)
    lead.get_by_role("button", name="Back to the lesson").click()


def test_the_desk_shows_its_timers_the_wall_its_votes_and_a_phone_what_remains(open_page, served):
    held = on_plan(open_page, served, *PARTS)
    lead, wall, ada = held.lead, held.projector(), held.phone("Ada")
    held.begin()
    expect(wall.locator(".k-caption")).to_be_visible()
    held.together(lead, wall)
    timers_are_in_sight(lead)

    expect(wall.locator(".k-detour")).to_have_count(0)
    press(lead, "class.plan.next")
    choose_answer(ada, "All")
    reveal(lead)
    expect(wall.locator(".k-results .right")).to_be_visible()
    press(lead, "class.plan.next")
    expect(wall.locator(".k-voices")).to_be_visible()
    held.say("p1", Write("Why?"))
    button(lead, "class.release").click()
    assert wall.locator(".k-voices li").evaluate(ONE_LINE)

    end_class(lead)
    expect(ada.locator(".k-mine")).to_contain_text("All")
    expect(ada.locator(".k-home")).to_contain_text("Raft: electing a leader")
    check_looks(ada, (PHONE, ""))
