"""Foundations of the course: the runs that are played, and what people try out."""

import re

from app.sim.expectations import run_scenario
from app.sim.scenario import shipped_scenario
from tests.browser.sizes import PHONE
from tests.people.controls import at_rest
from tests.simulated.expect import expect

KEYS = re.compile(r"\b(?:home|pages|player|foundations)\.[a-z0-9][\w.-]*|\{\w+\}")


def come_to(page, scene):
    page.locator(f"#{scene} .f-stage .node").first.wait_for()


def to_the_end(page, scene):
    page.locator(f"#{scene} .f-scrub").press("End")


def test_a_scene_plays_a_real_run_and_another_when_asked(open_page):
    page = open_page("/foundations", ready=False)
    come_to(page, "one")
    before = page.locator("#one .f-scrub").input_value()
    page.wait_for_function("old => document.querySelector('#one .f-scrub').value !== old", arg=before)
    to_the_end(page, "one")
    one = shipped_scenario("10-course-one-server").config
    expect(page.locator("#one .f-stage .node")).to_have_count(len(one.nodes))
    expect(page.locator("#one .f-words")).to_have_text((one.script[-1].say or {})["en"])
    end = run_scenario(one).events
    answered = sum(rule == "answered" for e in end if e.node == "c1" for rule, _ in e.why)
    expect(page.locator("#one .f-served li").first).to_contain_text(f"c1 {answered} answered")
    with page.holding("/recording$"):
        page.get_by_role("button", name="Three servers", exact=True).click()
        page.change_device(size=(1000, 1100))  # draws what is still shown, which does not stop the next run
    expect(page.locator("#one .f-stage .node")).to_have_count(3)
    expect(page.locator("#one .f-play")).to_have_attribute("aria-label", "Pause")
    to_the_end(page, "one")
    expect(page.locator("#one .node.crashed")).to_have_count(1)
    expect(page.locator("#one .node.leads")).to_have_count(1)


def test_where_motion_is_not_wanted_it_waits_to_be_asked(open_page):
    page = open_page("/foundations", ready=False, motion="reduce")
    come_to(page, "one")
    before = at_rest(page, "document.querySelector('#one .f-scrub').value")
    expect(page.locator("#one .f-play")).to_have_attribute("aria-label", "Play")
    page.locator("#one .f-play").press("Enter")
    expect(page.locator("#one .f-play")).to_have_attribute("aria-label", "Pause")
    page.wait_for_function("old => document.querySelector('#one .f-scrub').value !== old", arg=before)


def test_a_scene_goes_on_as_a_room(served, open_page):
    page = open_page("/foundations", ready=False)
    page.locator("#crash").get_by_role("button", name="Two of three").click()
    page.locator("#crash .f-room").click()
    page.wait_for_url("**/rooms/*")
    page.wait_for_selector(".ready .node")
    config = served.hub.rooms[page.url.rsplit("/", 1)[1]].tree.current.timeline.config
    assert config.scenario == "42-course-two-crash"


def test_what_a_client_can_know_is_guessed_before_the_curtain_rises(open_page):
    page = open_page("/foundations", ready=False)
    scene = page.locator("#outcomes")
    scene.locator(".client").wait_for()
    for number, guess, verdict in (
        ("2", "… has happened", "Right."),
        ("4", "… has not happened", "You said"),
    ):
        scene.get_by_role("button", name=number, exact=True).click()
        expect(scene.locator(".node").first).not_to_be_visible()
        expect(scene.locator(".f-scrub")).not_to_be_visible()
        scene.get_by_role("button", name=guess).click()
        expect(scene.locator(".node").first).to_be_visible()
        expect(scene.locator(".f-so")).to_contain_text(verdict)
    expect(scene.locator(".f-so")).to_contain_text("x = 7 is stored on disk at n1.")  # though it has failed


def test_disks_die_until_the_word_is_gone(open_page):
    page = open_page("/foundations", ready=False)
    coded = page.locator("#disks figure").nth(1)
    for i in range(4):
        expect(coded.locator(".f-left")).to_have_text(re.compile(r"Can be read:\s+QUORUM"))
        coded.locator(".f-disk").nth(i).press("Enter")
    expect(coded.locator(".f-left")).to_have_text(re.compile(r"Lost:\s+▢▢▢▢UM"))
    page.get_by_label("Word to keep").fill("日本")
    expect(coded.locator(".f-disk")).to_have_count(4)  # what is no letter of this code is not taken


def test_a_read_that_misses_is_found_by_clicking(open_page):
    page = open_page("/foundations", ready=False)
    apples = page.locator("#apples")
    expect(apples.locator(".f-so")).to_contain_text("at least 1 in common")
    apples.get_by_role("slider", name="Read from R").fill("1")
    expect(apples.locator(".f-so")).to_contain_text("read sets of size 1, 1 would miss the write (33.3 %)")
    expect(apples.locator(".f-so")).to_contain_text("returns the old value")
    apples.get_by_label("Read from n1").click()
    expect(apples.locator(".f-so")).to_contain_text("finds the new value")


def test_it_speaks_both_languages_in_place(open_page):
    page = open_page("/foundations", ready=False, locale="zh-CN", motion="reduce")
    come_to(page, "one")
    page.locator("#language").click()
    expect(page.locator("html")).to_have_attribute("lang", "en")
    expect(page.locator("#one .f-words")).to_contain_text("Two clients write")
    expect(page.locator("main")).not_to_contain_text(re.compile("[\u4e00-\u9fff]"))
    assert KEYS.findall(page.locator("body").inner_text()) == []


def test_on_a_phone_one_button_leads_to_all_pages(open_page):
    page = open_page("/glossary", PHONE, ready=False, has_touch=True)
    expect(page.locator("#theme")).to_be_enabled()
    wide = {a.get_attribute("href") for a in page.locator(".top-links .quiet, .top-near a").all()}
    expect(page.locator(".top-parts")).to_be_hidden()
    page.locator(".places summary").tap()
    links = page.locator(".places a")
    assert {a.get_attribute("href") for a in links.all()} > wide
    page.keyboard.press("Escape")
    expect(links.first).to_be_hidden()
    page.locator(".places summary").tap()
    page.get_by_role("link", name="Bug museum").tap()
    page.wait_for_url("**/museum")
