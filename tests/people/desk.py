"""How a teacher operates the desk, and a student the phone. Texts are named by their keys."""

import json
import zlib

from playwright.sync_api import Locator, Page

from app.sim.errors import sentence
from tests.people.controls import switch_details
from tests.people.held import CONTEXT, Held
from tests.simulated.expect import expect


def text(key: str, **params: object) -> str:
    words = sentence(key, params)
    assert words != key, "the catalogue has no such key"
    return words


def button(place: Page | Locator, key: str, **params: object) -> Locator:
    return place.get_by_role("button", name=text(key, **params), exact=True)


def press(place: Page | Locator, key: str) -> None:
    """Press a button by keyboard. Unlike a click, a key does not wait until the button is enabled."""
    expect(button(place, key).first).to_be_enabled()
    button(place, key).first.press("Enter")


def choose_answer(phone: Page, words: str) -> None:
    phone.get_by_role("button", name=words, exact=True).press("Enter")


def main_button(lead: Page) -> Locator:
    return lead.locator(".k-next .primary")


def caption(page: Page) -> Locator:
    return page.locator(".caption-words:visible")


def tab(page: Page, name: str) -> Locator:
    return page.locator("#topbar :is(.top-tabs > a, .lens-tab):visible", has_text=name).first


def advance(lead: Page, label: str) -> None:
    """Press the clicker as soon as the forward button has this label."""
    expect(main_button(lead)).to_have_text(label)
    lead.keyboard.press("PageDown")


def go_on(lead: Page, *keys: str) -> None:
    """Click the forward button each time that it has the next of these texts."""
    for key in keys:
        button(lead.locator(".k-next"), key).click()


def predict_and_reveal(lead: Page) -> None:
    """Nobody answers."""
    go_on(lead, "class.predict.ask", "class.step.votes", "class.step.anyway")


def _read_on(lead: Page) -> None:
    said = caption(lead).inner_text()
    lead.keyboard.press("PageDown")
    expect(caption(lead)).not_to_have_text(said)


def read_to_the_end(lead: Page) -> None:
    """Press on while the story has sentences left."""
    expect(main_button(lead)).to_have_text(text("story.go"))
    while main_button(lead).all_inner_texts() == [text("story.go")]:
        _read_on(lead)


IS_AT_RESULT = f"""() => {{ const {{narrator, lens, playhead}} = {CONTEXT};
  return playhead.player.isLast || narrator.narrationOf(lens.service)?.key.includes('.answer.') }}"""
"""The desk's button changes its words a moment later."""


def run_to_its_end(lead: Page, wall: Page) -> None:
    """After an experiment's votes. The wall marks no answer before the last sentence."""
    expect(main_button(lead)).to_have_text(text("story.go"))
    while main_button(lead).inner_text() == text("story.go") and not lead.evaluate(IS_AT_RESULT):
        expect(wall.locator(".k-results")).to_be_visible()
        assert not wall.locator(".k-results .right, .k-why").count()
        _read_on(lead)


def choose_part(page: Page, index: int) -> Locator:
    """Choose a card of the filmstrip, and return what stands beside the cards."""
    page.locator(".fs-card").nth(index).click()
    return page.locator(".fs-pane")


def go_to_screen(lead: Page, screen: str) -> None:
    """Jump to a screen from the desk's overview."""
    button(lead, "class.storyboard").click()
    row = choose_part(lead, int(screen.partition("/")[0])).locator(f'[data-screen="{screen}"]')
    button(row, "storyboard.jump").click()


def begin(held: Held) -> None:
    """Begin a lesson, and wait until the desk shows its first sentence or question."""
    held.begin()
    expect(held.lead.locator(".k-caption:visible, .k-question").first).to_be_visible()
    held.together(held.lead)


def next_part(held: Held) -> None:
    """Go to the plan's next part. If that is a lesson, also pass its title."""
    part = held.screen.part
    press(held.lead, "class.plan.next")
    held.until(lambda: held.screen.part != part)
    if held.screen.kind == "title":
        expect(held.lead.locator(".k-caption")).to_have_text(held.screen.title["en"])
        main_button(held.lead).click()
        held.until(lambda: held.screen.kind != "title")


def begin_with_details(held: Held) -> None:
    """Only with *Details* does the desk have practice, the class's settings and the time line."""
    held.begin()
    switch_details(held.lead)
    button(held.lead, "class.practice.open").wait_for()


def unfold(lead: Page, selector: str) -> None:
    """Open a folded card, such as `.k-roster`, or the lobby's `.k-lobby-more`."""
    card = lead.locator(selector)
    if card.get_attribute("open") is None:
        card.locator("> summary").click()


def ask(lead: Page, question: str, kind: str = "choices", choices: str = "") -> None:
    button(lead, "class.ask").click()
    lead.get_by_role("radio", name=text(f"class.kind.{kind}"), exact=True).check()
    lead.get_by_label(text("class.ask.text")).fill(question)
    if choices:
        lead.get_by_label(text("class.ask.choices")).fill(choices)
    button(lead, "class.ask.send").click()


def _press_reveal(lead: Page) -> None:
    offered = button(lead, "class.step.reveal").or_(button(lead, "class.step.votes"))
    expect(offered).to_be_enabled()
    offered.press("Enter")


def reveal(lead: Page, count: int = 1, of: int = 1) -> None:
    """Reveal the open question, as soon as the desk has counted these answers."""
    expect(lead.locator(".k-count")).to_have_text(text("class.question.count", count=count, of=of))
    _press_reveal(lead)


def reveal_unanswered(lead: Page) -> None:
    """While most students have not answered, the first press only warns."""
    _press_reveal(lead)
    press(lead, "class.step.anyway")


def end_class(lead: Page) -> None:
    for key in ("class.end", "class.yes"):
        button(lead, key).click()


def answer_practice(held: Held, phone: Page, rule: str = "") -> None:
    """The first student answers a round rightly, or by this wrong rule."""
    phone.locator(".pq-submit").wait_for()
    key = json.loads(zlib.decompress(held.session.state.question.practice.variant_of("p1").sheet))["key"]
    chosen = next(it for it in key["mistakes"] if it["rule"] == rule) if rule else key
    for field, options in chosen["response"].items():
        for option in options:
            phone.locator(f'[data-field="{field}"][data-option="{option}"]').first.click()
    button(phone, "class.practice.send").dblclick()  # an empty selection takes two presses
    expect(phone.get_by_text("Sent:")).to_be_visible()
