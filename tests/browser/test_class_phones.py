"""A student's phone keeps the question, its picture and its buttons in sight."""

import pytest
from playwright.sync_api import expect

from app.teach.classes.events import LEAD, Ask
from app.teach.classes.wording import Wording
from tests.browser.pages import barriers, dress
from tests.browser.sizes import PHONE, SMALL_PHONE, viewport
from tests.people.desk import (
    answer_practice,
    begin_with_details,
    button,
    go_on,
    next_part,
    press,
    reveal,
    reveal_unanswered,
)
from tests.people.held import begun, crash, on_plan, on_room
from tests.people.lectures import LAPTOP_MAGNIFIED, QUESTION, slide, steps
from tests.people.rooms import Room

LINES = "el => Math.round(el.offsetHeight / parseFloat(getComputedStyle(el).lineHeight))"
LONG = (
    "3PC: n1 is down. preCommit reaches every participant. How will this transfer end for the participants, "
    "if they decide alone after a time-out? Assume no further repair or retry."
)
SEEN = """() => document.querySelector('.k-challenge > p').getBoundingClientRect().bottom
    <= document.querySelector('.k-bar-bottom').getBoundingClientRect().top"""
FAILS_ONCE = "() => { const real = fetch; fetch = () => (fetch = real, Promise.reject(new TypeError())); }"


@pytest.mark.basic
def test_a_student_joins_by_code_and_answers(open_page, served):
    held = on_plan(open_page, served, QUESTION)
    ada = held.open_page("/join", PHONE, ready=False)
    expect(ada.locator("#enter")).to_be_enabled()
    assert not barriers(ada)
    ada.set_viewport_size(LAPTOP_MAGNIFIED)
    ada.evaluate(FAILS_ONCE)
    ada.locator("#code").fill(held.session.class_facts.code)
    ada.keyboard.press("Enter")
    expect(ada.locator("#problem:not(:empty)")).to_be_in_viewport(ratio=0.95)
    ada.set_viewport_size(viewport(PHONE))
    ada.locator("#enter").click()
    ada.locator(".k-bar-bottom").wait_for()
    held.begin()
    ada.get_by_role("button", name="All", exact=True).click()
    reveal(held.lead)
    expect(ada.locator(".k-verdict.right")).to_be_in_viewport(ratio=1)
    assert not barriers(ada)


def vote_twice(held, ming):
    begin_with_details(held)
    button(held.lead, "class.play.on").click()
    ming.get_by_role("button", name="n2", exact=True).click()
    held.lead.locator(".pace-word", has_text="200×").wait_for()
    held.does("set speed 1/20", "timeout n1 election", "timeout n3 election")
    votes = ming.get_by_role("button", name="投给它", exact=True)
    expect(votes).to_have_count(2)
    held.does("set speed 1/1000")  # both votes are given before the first winner can speak
    votes.first.click()
    expect(votes).to_have_count(1)
    votes.click()
    expect(ming.locator(".k-judged.wrong")).to_be_visible()
    held.does("set speed 1/20")


def test_a_chinese_phone_has_no_barriers_from_the_link_to_a_broken_law(open_page, served):
    held = on_plan(open_page, served, slide("", text={"en": "# Agenda", "zh": "# 议程"}), QUESTION)
    ming = held.open_page(f"/join?id={held.id}", PHONE, ready=False, locale="zh-CN")
    expect(ming.locator("#enter")).to_be_enabled()
    assert not barriers(ming)
    ming.locator("#enter").click()
    ming.locator(".k-bar-bottom").wait_for()
    held.begin()
    expect(ming.locator(".k-board h1")).to_have_text("议程")
    assert not barriers(ming)
    next_part(held)
    ming.locator(".k-way").first.click()
    reveal(held.lead)
    expect(ming.get_by_text("正确", exact=True)).to_be_visible()
    assert not barriers(ming)

    raft = {"electionTimeout": "1000s..1001s", "heartbeat": "50s"}
    held = on_room(open_page, Room(served, nodes=3, clients=0, options={"raft": raft}))
    ming = held.phone("小明", locale="zh-CN")
    vote_twice(held, ming)
    expect(ming.locator(".k-alarm")).to_contain_text("选举安全")
    assert not barriers(ming)


def test_a_prediction_leaves_a_phone_room_for_its_picture(open_page, served):
    room = Room(served, services=["raft"])
    room.command("partition n5 | n1 n2 n3 n4")
    held = begun(open_page, room, after=1_000_000)
    lead, ada = held.lead, held.phone("Ada")
    ada.set_viewport_size({"width": 360, "height": 540})
    crash(lead, "n2")
    go_on(lead, "class.predict.ask")
    expect(ada.locator(".k-way").first).to_be_in_viewport()
    expect(ada.locator("#stage .node.crashed")).to_have_count(1)
    expect(ada.locator(".cell", has_text="no-op").last).to_be_in_viewport(ratio=0.999)
    expect(ada.locator('[data-server="n5"]')).not_to_contain_text("no-op")
    dress(ada, PHONE)
    asked_about = ada.locator("#stage").bounding_box()
    ada.locator(".k-way").first.click()
    expect(ada.locator(".k-own")).to_be_visible()
    assert ada.locator("#stage").bounding_box() == pytest.approx(asked_about, abs=3)

    question, whole = ada.locator(".k-question"), button(ada, "class.question.whole")

    def pose(words):
        choices = ("Yes", "No")
        held.say(LEAD, Ask("choices", words, choices, words={"en": Wording(words, choices)}, predicts=True))
        expect(question).to_contain_text(words[-12:])

    pose(LONG)
    assert question.evaluate(LINES) <= 3
    whole.press("Enter")
    expect(whole).to_have_attribute("aria-expanded", "true")
    assert question.evaluate(LINES) > 3
    pose("Raft: n1 is down. Who will lead?")
    expect(whole).to_be_hidden()
    assert question.locator(".k-given").bounding_box()["height"] > 1


def expect_both_columns_of_a_snapshot_beside_its_verdict(held, ada):
    expect(ada.locator(".k-way").first).to_be_visible()
    reveal_unanswered(held.lead)
    expect(ada.locator(".board-alone")).to_be_visible()
    for title in ("recorded", "on its way"):
        expect(ada.locator(".stage-svg").get_by_text(title, exact=True)).to_be_visible()


PANELS = {
    ("2pc-blocks", "every"): ".m-chart",
    ("clocks", "message"): "canvas",
    ("zk-znodes", "stat"): ".z-typed",
}


def test_a_small_phone_shows_all_choices_a_challenge_and_a_mistake(open_page, served):
    practice = {"kind": "practice", "minutes": 5, "skill": "raft-append"}
    elect = practice | {"skill": "raft-electable", "rule": "longer-log"}
    parts = steps("raft-election", "timers"), steps("raft-election", "majority"), practice, elect
    held = on_plan(open_page, served, *parts, steps("snapshot", "sum"), *(steps(*it) for it in PANELS))
    lead, ada = held.lead, held.phone("Ada")
    ada.set_viewport_size({"width": 667, "height": 331})
    ada.route("**/later/student.json*", lambda route: None)
    ada.reload()
    expect(ada.locator("#stage > :has(.node)").first).to_have_css("opacity", "0")
    ada.unroute("**/later/student.json*")  # which lets the request go on
    expect(ada.locator("#stage > :has(.node)").first).to_have_css("opacity", "1")
    held.begin()
    expect(ada.locator(".k-asked h2")).to_be_in_viewport()
    expect(ada.locator(".k-way").nth(2)).to_be_in_viewport(ratio=1)

    next_part(held)
    button(ada, "class.challenge.start").click()
    expect(ada.locator("body.exploring")).to_be_attached()
    for size in ((844, 390), PHONE, SMALL_PHONE):
        ada.set_viewport_size(viewport(size))
        assert ada.evaluate(SEEN), f"what is asked for, at {size}"
    expect(ada.locator(".menu-button")).to_be_in_viewport(ratio=1)
    press(ada, "class.return")

    ada.set_viewport_size({"width": 360, "height": 560})
    next_part(held)
    expect(button(ada, "class.practice.send")).to_be_in_viewport(ratio=0.9)
    ada.set_viewport_size(viewport(PHONE))
    next_part(held)
    expect(ada.locator('[data-field="now"]').first).to_be_attached()
    answer_practice(held, ada, "longer-log")
    ada.reload()
    expect(ada.get_by_text("Sent:")).to_be_visible()
    reveal(lead)
    mistake = ada.locator(".pq-option:is(.wrong, .missed)").first
    expect(mistake).to_be_in_viewport(ratio=0.9)
    assert mistake.locator("> .pq-state").bounding_box()["width"] > 20  # its word can be read
    next_part(held)
    expect_both_columns_of_a_snapshot_beside_its_verdict(held, ada)
    for shown in PANELS.values():
        next_part(held)
        for page in (lead, ada):
            expect(page.locator(f".k-panel {shown}").first).to_be_in_viewport()
