"""Desk, wall and phone leave the room to the picture."""

import pytest
from playwright.sync_api import expect

from app.teach.classes.events import LEAD, Ask
from app.teach.classes.wording import Wording
from app.texts import full_catalogue
from tests.browser.sizes import LAPTOP, viewport
from tests.browser.test_classes import BLOCKED
from tests.people.held import on_room
from tests.people.rooms import Room

pytestmark = pytest.mark.ci
TEXTS = full_catalogue("en")
LINES = "el => Math.round(el.offsetHeight / parseFloat(getComputedStyle(el).lineHeight))"
LONG = (
    "3PC: n1 is down. preCommit reaches every participant. How will this transfer end for the participants, "
    "if they decide alone after a time-out? Assume no further repair or retry."
)


def test_each_page_shows_only_what_its_reader_needs(open_page, served):
    held = on_room(open_page, Room(served))
    lead, wall, ada = held.lead, held.projector(script=BLOCKED), held.phone("Ada")
    lead.set_viewport_size(viewport(LAPTOP))
    for key in ("class.at.local", "class.at.remote"):
        expect(lead.get_by_text(TEXTS[key])).to_be_visible()

    def ask(text):
        asked = Ask("choices", text, ("Yes", "No"), words={"en": Wording(text, ("Yes", "No"))}, predicts=True)
        served.inside(lambda: held.session.say(LEAD, asked))
        expect(question).to_contain_text(text[-12:])

    question = ada.locator(".k-question")
    whole = ada.get_by_role("button", name=TEXTS["class.question.whole"])
    ask(LONG)
    assert question.evaluate(LINES) <= 3
    whole.press("Enter")
    expect(whole).to_have_attribute("aria-expanded", "true")
    assert question.evaluate(LINES) > 3
    ask("Raft: n1 is down. Who will lead?")
    expect(whole).to_be_hidden()
    assert question.locator(".k-given").bounding_box()["height"] > 1

    expect(wall.locator(".k-question")).to_contain_text("n1 is down")
    expect(wall.locator(".k-line")).to_have_count(0)
    assert lead.locator("#stage").bounding_box()["width"] > 0.75 * LAPTOP[0]
