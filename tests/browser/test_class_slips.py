"""What teachers and students get wrong in a class, and how its pages help them."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import OpenPage
from tests.browser.test_evening import LESSON, QUESTION
from tests.people.desk import button, end_class, text, unfold
from tests.people.held import Held, crash, on_lesson, on_plan
from tests.serving import Served
from tests.teach.classes.images import picture


def end(held: Held) -> None:
    end_class(held.lead)
    expect(held.lead.get_by_role("heading", name=text("class.over"))).to_be_visible()


@pytest.mark.slow
def test_the_lead_learns_who_can_join_and_has_the_link_at_hand(open_page: OpenPage, served: Served) -> None:
    held = on_lesson(open_page, served, "raft-election")
    lead, wall = held.lead, held.projector()
    unfold(lead, ".k-lobby-more")
    expect(lead.get_by_label(text("class.invite"))).to_have_value(f"{served.address}/join?id={held.id}")
    expect(lead.get_by_text("Students at home can’t open this address.")).to_be_visible()
    button(lead, "class.invite.copy").click()
    expect(lead.locator(".k-invite .button")).to_have_text(text("class.link.copied"))
    manual = lead.get_by_role("link", name=text("class.at.remote.help")).get_attribute("href")
    assert "Running a server for others" in served.http.get(manual or "").text
    expect(wall.locator(".k-no-way")).to_be_visible()
    lead.keyboard.press("PageDown")
    expect(wall.locator(".k-no-way")).to_have_count(0)


@pytest.mark.slow
def test_an_absent_student_can_think_before_seeing_the_answer(open_page: OpenPage, served: Served) -> None:
    held = on_plan(open_page, served, QUESTION, LESSON)
    button(held.lead, "class.begin").first.click()
    expect(held.lead.locator(".k-question")).to_be_visible()
    button(held.lead, "class.plan.next").click()  # without a reveal
    end(held)
    absent = open_page(f"/join?id={held.id}", ready=False)
    absent.locator("#enter:enabled").click()
    expect(absent.locator(".k-mine ul li")).to_have_text(["One", "Two"])
    for words in (text("class.question.truth", value="Two"), "One in each term."):
        expect(absent.get_by_text(words)).to_be_hidden()
    absent.get_by_text(text("class.mine.show")).click()
    expect(absent.get_by_text(text("class.question.truth", value="Two"))).to_be_visible()
    for page in (held.lead, absent):
        expect(page.locator("#class")).to_contain_text(re.compile(r"\d\d:\d\d (GMT|UTC)"))


@pytest.mark.slow
def test_an_image_that_is_opened_as_a_plan_is_sent_to_the_slides(open_page: OpenPage) -> None:
    page = open_page("/plans", ready=False)
    page.locator("#file:enabled").set_input_files(
        {"name": "slide1.png", "mimeType": "image/png", "buffer": picture("red")}
    )
    expect(page.get_by_text("slide1.png is not a plan. To use slides, press “New plan”")).to_be_visible()


@pytest.mark.slow
def test_a_scenario_says_nothing_of_its_own_during_a_detour(open_page: OpenPage, served: Served) -> None:
    held = on_plan(open_page, served, QUESTION | {"scenario": "leader-cut-off", "at": "205ms"})
    lead = held.lead
    button(lead, "class.begin").click()
    expect(lead.locator(".k-question")).to_be_visible()
    lead.evaluate("""() => {
      globalThis.said = [];
      const captions = () => [...document.querySelectorAll('.caption-words')];
      setInterval(() => said.push(...captions().map(it => it.textContent)), 50);
    }""")
    held.play_at_reading_pace()
    crash(lead, "n1")
    expect(lead.locator(".caption-words:visible")).to_contain_text("n1 is down")
    button(lead, "story.go").click()  # in a class, the first one waits
    expect(lead.locator(".caption-words:visible")).to_contain_text("n3 is the new leader")
    assert [it for it in lead.evaluate("said") if "still the leader of term 1" in it] == []


@pytest.mark.slow
def test_spare_nodes_do_not_look_like_members_in_a_detour(open_page: OpenPage, served: Served) -> None:
    held = on_lesson(open_page, served, "one-or-many")
    lead, wall = held.lead, held.projector()
    held.begin()
    crash(lead, "n1")
    expect(wall.locator(".k-detour")).to_be_visible()
    expect(wall.locator('[data-node="n4"] .body')).to_have_css("stroke-dasharray", re.compile("px"))
    expect(wall.locator('[data-node="n1"] .body')).to_have_css("stroke-dasharray", "none")
