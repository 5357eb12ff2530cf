"""The NWR playground by mouse, thumb and keyboard. tests/visitors/test_playground.py has its runs."""

import re
from itertools import combinations
from typing import Any

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import OpenPage
from tests.browser.pages import barriers
from tests.browser.sizes import LAPTOP, PHONE, PHONES, Size
from tests.browser.test_released_experiments import read_until
from tests.people.controls import from_menu, large_button, skip_to_result
from tests.people.hands import STEP_PACE
from tests.people.held import on_lesson, on_room
from tests.people.rooms import Room
from tests.serving import Served
from tests.sweeping import sampled

WRITER, READER, FORMULA = ".row-client.w", ".row-client.r", ".row-formula"
REPAIR = "[data-action='invitation.quorum.repair-replicas']"


def playground(open_page: OpenPage, served: Served, setting: str = "5,2,2", **options: Any) -> Page:
    room = Room(served, services=["quorum", "raft"], nodes=5)
    page = open_page(room.driver.replace("#", f"?nwr={setting}#"), **options)
    expect(page.locator(".row-server").first).to_contain_text("v1")
    return page


def write(page: Page) -> None:
    large_button(page, "write").click()
    expect(page.locator(".trail-marks i").nth(2)).to_be_attached()
    skip_to_result(page)
    expect(page.locator(".row-request.w .row-arc")).to_have_count(2)


def middle(page: Page, selector: str) -> tuple[float, float]:
    box = page.locator(selector).bounding_box()
    return box["x"] + box["width"] / 2, box["y"] + box["height"] / 2


def drag(page: Page, side: str, node: str) -> None:
    x, y = middle(page, f".pg-handle.{side}")
    page.mouse.move(x, y)
    page.mouse.down()
    page.mouse.move(middle(page, f".node[data-node={node}]")[0], y, steps=3)
    page.mouse.up()


@pytest.mark.basic
def test_a_drag_finds_a_stale_read_and_a_larger_r_leaves_none(open_page: OpenPage, served: Served) -> None:
    page = playground(open_page, served, size=LAPTOP)
    drag(page, "w", "n5")
    expect(page.locator(".row-request.w .row-aim[data-to=n5]")).to_be_attached()
    write(page)
    expect(page.locator(".row-server .row-value")).to_have_text(["0", "0", "0", "42", "42"])
    expect(page.locator(".row-late")).to_have_text(["42 late"] * 3)
    expect(page.locator(".pg-strip .stale")).to_have_count(3)
    drag(page, "r", "n1")
    expect(page.locator(READER)).to_contain_text("?")
    skip_to_result(page)
    expect(page.locator(READER)).to_contain_text("got 0: stale")
    page.get_by_role("button", name="Raise R").dblclick()
    expect(page.locator(FORMULA)).to_have_text("W + R > N: 2 + 4 > 5")
    expect(page.locator(".pg-stepper.r")).to_contain_text("reads with 1 down")
    expect(page.locator(".pg-strip .stale")).to_have_count(0)
    page.locator("[data-set='n1 n2 n3 n4']").click()
    expect(page.locator(READER)).to_contain_text("got 42")
    expect(page.locator(".row-overlap")).to_have_count(1)


def test_the_keyboard_reads_and_a_reload_keeps_the_picture(open_page: OpenPage, served: Served) -> None:
    page = playground(open_page, served, motion="reduce")
    write(page)
    reader = page.get_by_role("slider", name="Reader")
    for key in ("Home", "ArrowRight"):
        reader.press(key)
    expect(reader).to_have_attribute("aria-valuetext", "n1, n3")
    reader.press("Enter")
    expect(page.locator(READER)).to_contain_text("?")
    skip_to_result(page)
    picture = page.get_by_role("img", name="Reader got 42, first 2 to answer, n1, n3; W + R ≤ N")
    expect(picture).to_be_visible()
    assert barriers(page) == []
    page.reload()
    expect(picture).to_be_visible()


@pytest.mark.parametrize("size", sampled([[*it] for it in PHONES], [[*PHONE]]))
def test_its_controls_fit_a_thumb_and_keep_apart(open_page: OpenPage, served: Served, size: Size) -> None:
    page = playground(open_page, served, size=tuple(size))
    boxes = [it.bounding_box() for it in page.locator(".playground button, .pg-handle").all()]
    assert len(boxes) == 20
    assert min(it["height"] for it in boxes) >= 44
    assert min(it["width"] for it in boxes) >= 38
    for a, b in combinations(boxes, 2):
        sides = [("x", "width"), ("y", "height")]
        assert any(max(a[at] - b[at] - b[far], b[at] - a[at] - a[far]) >= 1.9 for at, far in sides), (a, b)


@pytest.mark.slow
def test_a_link_with_the_rooms_own_n_keeps_the_value_and_names_its_key(
    open_page: OpenPage, served: Served
) -> None:
    room = Room(served, services=["quorum"], nodes=5)
    page = open_page(room.driver)
    write(page)
    page.goto(served.address + room.driver.replace("#", "?nwr=3,1,1#"))
    expect(page.locator(".pg-stepper.w")).to_contain_text("writes with 2 down")
    expect(page.locator(".pg-stepper.n")).to_contain_text("key shown: x")
    expect(page.locator(".row-server .row-value")).to_have_text(["42", "42", "0"])


@pytest.mark.slow
def test_a_link_that_cannot_be_says_so_and_changes_nothing(open_page: OpenPage, served: Served) -> None:
    page = open_page(Room(served, services=["quorum"]).driver.replace("#", "?nwr=2,3,1#"))
    expect(page.locator(".notice.shown")).to_contain_text("was not applied")
    expect(page.locator(FORMULA)).to_contain_text("2 + 2 > 3")


@pytest.mark.slow
def test_the_lesson_has_the_row_with_apples_for_the_principle(open_page: OpenPage) -> None:
    page = open_page("/lessons/pigeons#pigeons", ready=False)
    expect(page.locator(".row .apple.fresh")).to_have_count(2)
    expect(page.locator(FORMULA)).to_contain_text("2 + 2 > 3")
    expect(page.locator(".playground")).to_have_count(0)


def test_a_late_copy_is_released_by_touches_and_undo_takes_moves_back(
    open_page: OpenPage, served: Served
) -> None:
    page = playground(open_page, served, size=LAPTOP)
    values, undo = page.locator(".row-server .row-value"), page.get_by_role("button", name="Undo")
    write(page)
    x, y = middle(page, ".row-late >> nth=2")
    page.mouse.click(x, y + 22)
    expect(page.get_by_role("button", name="Go on")).to_be_visible()
    page.mouse.click(x, y + 22)
    page.get_by_role("button", name="Go on").click()
    expect(values).to_have_text(["42", "42", "0", "0", "42"])
    page.get_by_role("button", name="Lower N").click()
    expect(page.locator(".row-server").last).to_have_attribute("data-tone", "spare")
    expect(page.locator(FORMULA)).to_contain_text("2 + 2 ≤ 5 (")
    undo.click()
    expect(page.locator(".row-server").last).to_have_attribute("data-tone", "new")
    page.locator("[data-set='n3 n4']").click()
    expect(page.locator(READER)).to_contain_text("?")
    skip_to_result(page)
    expect(page.locator(READER)).to_contain_text("stale")
    undo.click()
    expect(page.locator(READER)).not_to_contain_text("stale")
    large_button(page, "write").click()
    expect(values).to_have_text(["17", "17", "0", "0", "42"])


@pytest.mark.slow
def test_a_visitor_raises_n_and_repairs_and_undo_reload_and_a_link_agree(
    open_page: OpenPage, served: Served
) -> None:
    room = Room(served, services=["quorum"], nodes=5)
    page = open_page(room.viewer, size=LAPTOP, motion="reduce")
    values, repair = page.locator(".row-server .row-value"), page.locator(REPAIR)
    write(page)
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
    read_until(other, "document.querySelector('.caption-words').textContent.includes('copies 42 to')")
    expect(other.locator(".row-server .row-value")).to_have_text(["42"] * 4)


@pytest.mark.slow
def test_a_class_sees_the_row_and_only_its_teacher_plays(open_page: OpenPage, served: Served) -> None:
    held = on_room(open_page, Room(served, services=["quorum"], nodes=5))
    held.begin()
    others = [held.projector(), held.phone("Ada")]
    held.lead.get_by_role("button", name="Raise N").click()
    for page in others:
        expect(page.locator(FORMULA)).to_contain_text("2 + 2 ≤ 4")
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
    expect(wall.locator(".row .apple")).to_have_count(3)
    expect(wall.locator(".playground")).to_have_count(0)
