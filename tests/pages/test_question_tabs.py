"""A question stays with the tab on which it was asked."""

import re

from tests.browser.sizes import LAPTOP
from tests.people.controls import from_menu
from tests.people.hands import STEP_PACE, Hands
from tests.simulated.expect import expect

TRANSFER = re.compile("What if .*transfer.*n1 crashes")


def turn_to(page, tab):
    page.get_by_role("button", name=tab, exact=True).click()
    expect(page.locator('.invitation[data-action$=".transfer"]')).to_have_count(int(tab == "2PC"))


def shared_link(page):
    from_menu(page, "Share")
    field = page.locator("dialog textarea[readonly]").first
    expect(field).to_have_value(re.compile("#"))
    link = field.input_value()
    page.keyboard.press("Escape")
    return link


def test_a_question_waits_on_its_tab_and_is_neither_asked_nor_shared_on_another(open_page, served):
    def visit(address):
        return Hands(open_page(address, LAPTOP, script=STEP_PACE, motion="reduce"))

    author = visit("/live?show=2pc")
    page = author.page
    author.start_over()
    author.press("transfer")
    author.stop_at("commit the transfer")
    author.lose("→ n3")
    author.server("n1")
    expect(author.caption).to_have_text(TRANSFER)
    question = author.caption.inner_text()

    turn_to(page, "Paxos")
    expect(author.caption).not_to_contain_text("transfer")
    expect(page.locator(".plan")).to_have_count(0)
    assert "#e=" not in shared_link(page)
    turn_to(page, "2PC")
    expect(author.caption).to_have_text(question)

    reader = visit(shared_link(page))
    heading = reader.page.locator(".what-if h2")
    expect(heading).to_have_text(question)
    turn_to(reader.page, "Paxos")
    expect(heading).to_be_hidden()
    turn_to(reader.page, "2PC")
    expect(heading).to_have_text(question)

    author.go()
    assert "commit" in " ".join(author.story())
