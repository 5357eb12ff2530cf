"""The NWR playground by keys and presses. tests/visitors/test_playground.py has its runs."""

import re

from tests.browser.sizes import LAPTOP
from tests.people.controls import from_menu, large_button, skip_to_result
from tests.people.hands import STEP_PACE, Hands
from tests.people.held import CONTEXT, on_lesson, on_room
from tests.people.rooms import Room
from tests.people.stages import playground, read_on_playground, write_on_playground
from tests.simulated.expect import expect

READER, FORMULA = ".row-client.r", ".row-formula"


REPAIR = "[data-action='invitation.quorum.repair-replicas']"
READ_UNTIL = f"""words => document.querySelector('.caption-words').textContent.includes(words)
  || void (document.querySelector('.forward-button.awaited, .is-asking')
    && {CONTEXT}.actions.run('story.go'))"""


def test_the_keyboard_reads_and_a_reload_keeps_the_picture(open_page, served):
    page = playground(open_page, served, motion="reduce")
    write_on_playground(page)
    reader = page.get_by_role("slider", name="Reader")
    for key in ("Home", "ArrowRight"):
        reader.press(key)
    expect(reader).to_have_attribute("aria-valuetext", "n1, n3")
    reader.press("Enter")
    expect(page.locator(READER)).to_contain_text("?")
    skip_to_result(page)
    picture = page.get_by_role("img", name="Reader got 42, first 2 of 5 to answer, n1, n3")
    expect(picture).to_be_attached()
    page.reload()
    expect(picture).to_be_attached()


def test_a_link_with_the_rooms_own_n_keeps_the_value_and_names_its_key(open_page, served):
    room = Room(served, services=["quorum"], nodes=5)
    page = open_page(room.driver)
    write_on_playground(page)
    page.goto(served.address + room.driver.replace("#", "?nwr=3,1,1#"))
    expect(page.locator(FORMULA)).to_have_attribute("data-formula", "1 + 1 ≤ 3")
    page.locator(".pg-reads > summary").click()
    expect(page.locator(".pg-notes")).to_contain_text("Writes work with 2 down")
    expect(page.locator(".pg-notes")).to_contain_text("The key shown is x")
    expect(page.locator(".row-server .row-value")).to_have_text(["42", "42", "0"])


def test_a_link_that_cannot_be_says_so_and_changes_nothing(open_page, served):
    page = open_page(Room(served, services=["quorum"]).driver.replace("#", "?nwr=2,3,1#"))
    expect(page.locator(".notice.shown")).to_contain_text("was not applied")
    expect(page.locator(FORMULA)).to_have_attribute("data-formula", "2 + 2 > 3")


def test_a_late_copy_is_released_and_undo_takes_moves_back(open_page, served):
    page = playground(open_page, served, size=LAPTOP)
    values, undo = page.locator(".row-server .row-value"), page.get_by_role("button", name="Undo")
    write_on_playground(page)
    hands = Hands(page)
    hands.stop()
    expect(page.get_by_role("button", name="Go on")).to_be_visible()
    hands.touch(hands.message("n5"))
    page.get_by_role("button", name="Go on").click()
    expect(values).to_have_text(["42", "42", "0", "0", "42"])
    page.get_by_role("button", name="Lower N").click()
    expect(page.locator(".row-server").last).to_have_attribute("data-tone", "spare")
    expect(page.locator(".pg-reads > summary")).to_contain_text("misses this write (it used N = 5)")
    undo.click()
    expect(page.locator(".row-server").last).to_have_attribute("data-tone", "new")
    read_on_playground(page, "n3 n4")
    expect(page.locator(READER)).to_contain_text("?")
    skip_to_result(page)
    expect(page.locator(READER)).to_contain_text("stale")
    undo.click()
    expect(page.locator(READER)).not_to_contain_text("stale")
    large_button(page, "write").click()
    expect(values).to_have_text(["17", "17", "0", "0", "42"])


def test_a_visitor_raises_n_and_repairs_and_undo_reload_and_a_link_agree(open_page, served):
    room = Room(served, services=["quorum"], nodes=5)
    page = open_page(room.viewer, size=LAPTOP, motion="reduce")
    values, repair = page.locator(".row-server .row-value"), page.locator(REPAIR)
    write_on_playground(page)
    page.get_by_role("button", name="Raise N").click()
    expect(values).to_have_text(["42", "42", "0", "∅"])
    repair.press("Enter")
    expect(values).to_have_text(["42"] * 4)
    page.get_by_role("button", name="Undo").click()
    expect(values).to_have_text(["42", "42", "0", "∅"])
    page.reload()
    expect(values).to_have_text(["42", "42", "0", "∅"])
    repair.click()
    expect(values).to_have_text(["42"] * 4)
    from_menu(page, "Share")
    field = page.locator("dialog textarea[readonly]").first
    expect(field).to_have_value(re.compile("#"))
    link = field.input_value().removeprefix(served.address)
    other = open_page(link, size=LAPTOP, ready=False, script=STEP_PACE, motion="reduce")
    expect(other.locator(".what-if h2")).to_contain_text("N = 4")
    other.wait_for_function(READ_UNTIL, "copies 42 to")
    expect(other.locator(".row-server .row-value")).to_have_text(["42"] * 4)


def test_a_class_sees_the_row_and_only_its_teacher_plays(open_page, served):
    held = on_room(open_page, Room(served, services=["quorum"], nodes=5))
    held.begin()
    others = [held.projector(), held.phone("Ada")]
    held.lead.get_by_role("button", name="Raise N").click()
    for page in others:
        expect(page.locator(FORMULA)).to_have_attribute("data-formula", "2 + 2 ≤ 4")
        expect(page.locator(".playground button:enabled, .pg-handle:visible")).to_have_count(0)
    held.lead.get_by_role("button", name="Raise N").click()
    for page in others:
        expect(page.locator(".row-server .row-value")).to_have_text(["0"] * 4 + ["∅"])
    held.lead.locator(REPAIR).click()
    skip_to_result(held.lead)  # in a class, a story waits for its teacher
    for page in others:
        expect(page.locator(".row-server .row-value")).to_have_text(["0"] * 5)
    taught = on_lesson(open_page, served, "pigeons", "pigeons")
    taught.begin()
    wall = taught.projector()
    expect(wall.locator(".row-server .apple")).to_have_count(3)
    expect(wall.locator(".playground")).to_have_count(0)
