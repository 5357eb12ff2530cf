"""*Report a mistake*: its text has the sentence and a link to the moment, and nothing private."""

import base64
import re
import zlib
from urllib.parse import parse_qs, urlsplit

import pytest

from app import __version__
from tests.browser.sizes import PHONE
from tests.people.controls import from_menu, in_header, skip_to_result
from tests.people.rooms import room_at
from tests.people.shop import rest
from tests.simulated.expect import expect

PRIVATE = "class=SECRET1&course=SECRET2&assignment=SECRET3&key=SECRET4"


def report_of(page):
    """Return the text of the open report, and its link."""
    text = page.locator("dialog.report textarea").input_value()
    assert f"Quorumscope {__version__}" in text
    assert "SECRET" not in text
    (link,) = re.findall(r"http://\S+", text)
    return text, link


def follow(page, link):
    """Open the link as somebody who has nothing stored."""
    page.goto("/healthz")
    page.evaluate("localStorage.clear(), sessionStorage.clear()")
    page.goto(link)


def test_a_lesson_is_reported_at_its_sentence(open_page):
    """The link leads past the step's question, and into the reporter's language."""
    page = open_page("/lessons/raft-election?lang=zh&key=SECRET", PHONE)
    in_header(page, ".l-place.question >> nth=1").click()
    page.locator(".l-settings input").evaluate("box => box.click()")
    page.locator(".l-choice").first.click()
    first = page.locator(".l-caption").inner_text()
    page.keyboard.press(">")
    expect(page.locator(".l-caption")).not_to_have_text(first)
    last = page.locator(".l-caption").inner_text()
    page.keyboard.press("ArrowLeft")
    expect(page.locator(".l-caption")).not_to_have_text(last)
    page.evaluate("query => history.replaceState(null, '', `?${query}${location.hash}`)", PRIVATE)
    from_menu(page, "报告错误")
    text, link = report_of(page)
    sentence = page.locator(".l-caption").text_content()
    assert f"原文：{sentence}" in text
    assert "语言：zh" in text
    follow(page, link)
    expect(page.locator(".l-caption")).to_have_text(str(sentence))
    assert "beat" not in page.url


def test_a_story_is_reported_without_its_room(open_page, served):
    room = room_at(served, 1000, playing=True, services=["raft"], nodes=5)
    page = open_page(room.driver.replace("#", "?key=SECRET#"))
    page.get_by_role("button", name="Crash the leader", exact=True).click()
    expect(page.locator(".node.crashed")).to_have_count(1)
    skip_to_result(page)
    page.keyboard.press("ArrowLeft")
    expect(page.locator(".caption-words")).to_contain_text(re.compile("[Vv]ote"))
    page.locator(".menu-button").click()
    crashed = page.locator(".node.crashed").get_attribute("data-node")
    page.get_by_role("button", name="Report a mistake").click()
    text, link = report_of(page)
    assert re.search(r"^Sentence: .*[Vv]ote.*\.$", text, re.MULTILINE)
    journal = zlib.decompress(base64.urlsafe_b64decode(link.partition("#j=")[2] + "=="), -15).decode()
    assert not [secret for secret in (room.token, room.id) if secret in text + journal]
    follow(page, link)
    expect(page.locator(".node.crashed")).to_have_attribute("data-node", str(crashed))


def test_a_round_is_reported_at_its_sentence(open_page, served):
    moves = served.http.get("/api/lessons/shop-split/steps/twice/play").json()["round"]["solution"]
    no_seat = """{
      const real = fetch;
      window.fetch = async (url, init) => /SECRET.home/.test(url) ? Response.json({}) : real(url, init);
    }"""
    address = f"/lessons/shop-split?moves={','.join(moves)}&class=SECRET"
    page = open_page(address, PHONE, ready=False, script=no_seat)
    page.wait_for_selector(".sp-card")
    rest(page)
    result = page.locator(".sp-sentence").inner_text()
    page.keyboard.press("ArrowLeft")
    expect(page.locator(".sp-sentence")).not_to_have_text(result)
    sentence = page.locator(".sp-sentence").inner_text()
    from_menu(page, "Report a mistake")
    text, link = report_of(page)
    assert sentence in text
    follow(page, link)
    expect(page.locator(".sp-sentence")).to_have_text(sentence)


def test_a_glossary_entry_is_copied_where_reports_have_no_destination(open_page):
    page = open_page(f"/glossary?{PRIVATE}", ready=False)
    question = page.locator(".gl-questions details").first
    question.locator("summary").click()
    question.locator(".gl-report").click()
    text, link = report_of(page)
    assert question.locator("p").first.inner_text() in text
    assert link.endswith(f"/glossary?lang=en#{question.get_attribute('id')}")
    expect(page.locator("dialog.report a")).to_have_count(0)
    page.keyboard.type("It is the other way round.")
    page.locator("dialog.report").get_by_text("Copy the text", exact=True).click()
    expect(page.locator("dialog.report")).to_contain_text("Copied.")
    assert page.clipboard.startswith("What is wrong: It is the other way round.\n\nSentence: ")


@pytest.mark.settings(reports_to="mailto:course@example.org")
def test_a_setting_says_where_reports_go_and_nothing_goes_by_itself(open_page):
    page = open_page("/lessons/raft-election")
    page.link.responses.clear()
    from_menu(page, "Report a mistake")
    page.locator("dialog.report textarea").press_sequentially("Typo")
    draft = page.get_by_role("link", name="Write to course@example.org").get_attribute("href")
    assert parse_qs(urlsplit(draft).query)["body"] == [report_of(page)[0].replace("\n", "\r\n")]
    assert "Typo" in draft
    assert [it.url for it in page.link.responses if it.request.method != "GET"] == []
