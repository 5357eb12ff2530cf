"""An answer is explained in this order: your answer, why not, the right answer, why."""

import re

from tests.people.held import on_lesson
from tests.people.moves import to_screen
from tests.simulated.expect import expect

IN_ORDER = re.compile("n5.*Its history is older.*answer.*n4.*The newest history comes first", re.DOTALL)


def test_in_a_lesson(open_page):
    page = open_page("/lessons/zab-election", motion="reduce")
    page.locator(".l-dot").nth(7).click()
    page.locator('[data-choice="n5"]').click()
    page.keyboard.press(">")
    said = []
    for screen in ("mistake", "explanation"):
        to_screen(page, screen)
        said.append(page.locator(".l-answer").inner_text())
    assert IN_ORDER.search(" ".join(said))


def test_in_the_text_of_a_lesson(served):
    text = served.http.get("/lessons/zab-election/text").text
    assert text.index("Its history is older") < text.index("The newest history comes first:")


def test_on_a_phone_in_class(open_page, served):
    held = on_lesson(open_page, served, "zab-election", "again")
    phone = held.phone("Ada")

    def go_on_until(is_there):
        for _ in range(40):
            if not is_there():
                held.lead.keyboard.press("PageDown")
                held.lead.wait_for_timeout(1000)

    go_on_until(lambda: held.session.state.question)
    phone.locator(".k-way", has_text="n5").click()
    go_on_until(lambda: held.session.state.explained)
    expect(phone.locator(".k-asked")).to_have_text(IN_ORDER)
