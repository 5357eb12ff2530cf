"""A lesson's *Try it* tells what comes of a click, as the live room does."""

import json
import re

from tests.browser.sizes import PHONE
from tests.people.controls import large_button, text_of
from tests.people.learner import lesson
from tests.simulated.expect import expect


def try_it(open_page, address, **options):
    page = lesson(open_page, address, **options)
    page.keyboard.press("p")
    page.wait_for_selector("body.ready .la-back")
    return page


def test_the_lessons_long_time_out_is_named(open_page):
    page = try_it(open_page, "/lessons/2pc-blocks#dies")
    expect(page.locator(".la-setup")).to_contain_text("60 s")


def test_the_shell_skips_to_its_answer(open_page):
    page = lesson(open_page, "/lessons/zk-drill")
    page.locator(".l-leave").click()
    page.wait_for_selector("body.ready .la-back")
    page.get_by_role("button", name=text_of("stage.tab.shell"), exact=True).click()
    for path in ("/first", "/second"):  # the first one also runs through the lesson's own requests
        page.locator(".z-line input").fill(f"create -e {path} 1")
        page.keyboard.press("Enter")
        expect(page.locator(".z-screen")).to_contain_text(f"Created {path}")
    assert '"answer": true' in json.dumps(page.link.messages)
    expect(page.locator(".caption-words:visible")).to_contain_text("/second")


def test_before_play_the_steps_commands_have_been_given(open_page):
    page = try_it(open_page, "/lessons/raft-partition#majority")
    expect(page.locator('[data-node="bob"]')).to_have_attribute("aria-label", re.compile("x=Bob"))


def test_the_lessons_clocks_go_on(open_page):
    page = try_it(open_page, "/lessons/vector-clocks#compare")
    expect(page.locator(".lm-clocks .clocked canvas")).to_be_visible()


def test_the_lessons_requests_are_still_timed(open_page):
    page = try_it(open_page, "/lessons/measures#little")
    expect(page.locator('[data-node="c1"]')).to_have_attribute("aria-label", re.compile(r"\d+.ms"))


def test_a_phone_draws_the_client_that_asks_and_no_list_of_rules(open_page):
    page = try_it(open_page, "/lessons/paxos-safe#latecomer", size=PHONE)
    expect(page.locator(".banner span")).to_have_count(1)
    large_button(page, "overrule").click()
    sentence = page.locator(".caption-words:visible", has_text=re.compile(r"c[2-9]"))
    client = re.findall(r"c[2-9]", sentence.inner_text())[0]
    expect(page.locator(f'[data-node="{client}"]')).to_be_visible()
