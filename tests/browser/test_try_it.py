"""A lesson's *Try it* tells what comes of a click, as the live room does."""

import re

import pytest
from playwright.sync_api import expect

from tests.browser.sizes import PHONE
from tests.browser.test_lessons import lesson
from tests.people.controls import large_button, text_of


def test_a_click_on_a_server_is_told_until_the_cluster_has_settled(open_page):
    page = lesson(open_page, "/lessons/2pc-blocks#dies")
    page.keyboard.press("p")
    page.wait_for_selector("body.ready .la-back")
    expect(page.locator(".la-setup")).to_contain_text("60 s")
    page.locator('.node[data-node="n1"]').click()
    sentence = page.locator(".caption-words:visible")
    expect(sentence).to_contain_text("n1 is down")
    expect(sentence).to_contain_text("Blocked")


@pytest.mark.slow
def test_the_shell_skips_to_its_answer(open_page):
    page = lesson(open_page, "/lessons/zk-drill")
    sent = []
    page.on("websocket", lambda socket: socket.on("framesent", lambda text: sent.append(text)))
    page.locator(".l-leave").click()
    page.wait_for_selector("body.ready .la-back")
    page.get_by_role("button", name=text_of("stage.tab.shell"), exact=True).click()
    page.locator(".z-line input").fill("create -e /e 1")
    page.keyboard.press("Enter")
    expect(page.locator(".z-screen")).to_contain_text("Created /e")
    assert any('"answer":true' in text for text in sent)
    expect(page.locator(".caption-words:visible")).to_contain_text("/e")


def try_it(open_page, address, **options):
    page = lesson(open_page, address, **options)
    page.keyboard.press("p")
    page.wait_for_selector("body.ready .la-back")
    return page


@pytest.mark.slow
def test_before_play_the_steps_commands_have_been_given(open_page):
    page = try_it(open_page, "/lessons/raft-partition#majority")
    expect(page.locator('[data-node="bob"]')).to_have_attribute("aria-label", re.compile("x=Bob"))


@pytest.mark.slow
def test_the_lessons_clocks_go_on(open_page):
    page = try_it(open_page, "/lessons/vector-clocks#compare")
    expect(page.locator(".lm-clocks .clocked canvas")).to_be_visible()


@pytest.mark.slow
def test_the_lessons_requests_are_still_timed(open_page):
    page = try_it(open_page, "/lessons/measures#little")
    expect(page.locator('[data-node="c1"]')).to_have_attribute("aria-label", re.compile(r"\d+.ms"))


@pytest.mark.slow
def test_a_phone_draws_the_client_that_asks_and_no_list_of_rules(open_page):
    page = try_it(open_page, "/lessons/paxos-safe#latecomer", size=PHONE)
    expect(page.locator(".banner span")).to_have_count(1)
    large_button(page, "overrule").click()
    sentence = page.locator(".caption-words:visible", has_text=re.compile(r"c[2-9]"))
    client = re.findall(r"c[2-9]", sentence.inner_text())[0]
    expect(page.locator(f'[data-node="{client}"]')).to_be_visible()
