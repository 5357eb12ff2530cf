"""How a class begins, and how its lead goes on from a phone."""

from __future__ import annotations

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import OpenPage
from tests.browser.pages import barriers
from tests.browser.sizes import PHONE, PROJECTOR
from tests.people.desk import button, main_button, text, unfold
from tests.people.held import on_lesson
from tests.serving import Served


@pytest.mark.slow
def test_the_wall_shows_how_to_join_and_a_phone_goes_on_where_the_laptop_fails(open_page: OpenPage) -> None:
    lead = open_page("/join", ready=False, motion="reduce")
    lead.locator("#choose summary").click()
    lead.get_by_role("button", name="Raft: electing a leader").click()
    unfold(lead, ".k-lobby-more")
    button(lead, "class.link.phone").click()
    expect(lead.get_by_role("img", name=text("class.link.qr"))).to_be_visible()
    link = lead.get_by_label(text("class.link.copy")).input_value()
    id = lead.url.split("/")[4]
    wall = open_page(f"/class/{id}/projector", PROJECTOR, motion="reduce")
    expect(wall.locator(".k-lobby .k-code")).to_be_visible()
    ada = open_page(f"/join?id={id}", PHONE, ready=False, motion="reduce")
    ada.locator("#name").fill("Ada")
    ada.locator("#enter:enabled").click()
    lead.locator(".k-held summary").click()
    button(lead, "class.release.names").click()
    expect(wall.locator(".k-arrived li")).to_have_text("Ada")
    assert not barriers(wall)

    phone = open_page(link[link.index("/class/") :], PHONE, ready=False, motion="reduce")
    main_button(phone).wait_for()
    lead.close()
    phone.locator(".k-next").get_by_role("button", name=text("class.begin")).click()
    expect(phone.locator("#k-lesson")).to_contain_text("of 9")
    expect(wall.locator(".k-lobby")).to_have_count(0)
    expect(wall.locator(".k-join .k-code")).to_be_visible()
    unfold(phone, ".k-roster")
    button(phone, "class.grid.open").click()
    expect(phone.locator(".k-grid tbody th")).to_contain_text("Ada")
    assert not barriers(phone)


@pytest.mark.slow
def test_the_code_for_cameras_is_small_once_somebody_is_here_and_large_at_a_touch(
    open_page: OpenPage, served: Served
) -> None:
    held = on_lesson(open_page, served, "raft-election")
    held.phone("Ada")
    elsewhere = (
        "document.addEventListener('readystatechange', () => { document.body.dataset.join = 'a.test/join' })"
    )
    wall = open_page(f"/class/{held.id}/projector", PROJECTOR, script=elsewhere, motion="reduce")
    held.lead.keyboard.press("x")
    code = wall.locator(".k-grow")
    expect(code).to_have_attribute("aria-expanded", "false")
    small = code.bounding_box()
    code.click()
    expect(code).to_have_attribute("aria-expanded", "true")
    large = code.bounding_box()
    assert small
    assert large
    assert large["width"] > 2 * small["width"]
    assert not barriers(wall)
