"""How a teacher operates the desk, and a student the phone. Texts are named by their keys."""

from playwright.sync_api import Locator, Page

from app.sim.errors import sentence
from tests.people.controls import switch_details
from tests.people.held import Held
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


def begin(held: Held) -> None:
    """Begin a lesson, and wait until the desk shows its first sentence or question."""
    held.begin()
    expect(held.lead.locator(".k-caption:visible, .k-question").first).to_be_visible()
    held.together(held.lead)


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
