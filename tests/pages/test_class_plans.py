"""A class goes through the parts of its plan, and is looked at again afterwards."""

import re
import time

import pytest

from app.teach.classes.events import LEAD, End
from app.teach.classes.plan import ready_plans
from app.teach.classes.state import DAY
from tests.browser.sizes import LAPTOP, PHONE, viewport
from tests.people.desk import (
    button,
    caption,
    choose_answer,
    choose_part,
    end_class,
    go_to_screen,
    press,
    reveal,
    reveal_unanswered,
    text,
    unfold,
)
from tests.people.held import CRASHED, Held, on_plan
from tests.people.lectures import END, QUESTION, SLIDE, VOTES, editor_of, slide
from tests.people.spoken import LISTENING, wait_to_hear
from tests.simulated.expect import expect
from tests.teach.classes.held import Browser
from tests.teach.classes.homework import ELECT, tomorrow
from tests.teach.classes.images import picture
from tests.teach.courses.term import LAB, Term, get

SLEEPY = """{
  const sockets = [];
  window.WebSocket = class extends WebSocket { constructor(url) { super(url); sockets.push(this); } };
  window.sleep = () => sockets.forEach(it => (it.onmessage = it.onclose = it.send = it.close = () => {}));
}"""


@pytest.mark.basic
def test_only_the_teacher_reads_a_skipped_slide_and_students_find_the_others(open_page, served):
    parts = (
        slide("# First"),
        slide("> ✗ Half is **enough**", hidden=True),
        slide("# Second"),
        slide("# Never"),
    )
    held = on_plan(open_page, served, *parts)
    lead, ada = held.lead, held.phone("Ada")
    held.begin()
    expect(lead.get_by_role("note")).to_contain_text("✗ Half is enough")
    assert not ada.request("GET", f"/api/classes/{held.id}/mine").json()["slides"]
    lead.keyboard.press("PageDown")
    expect(ada.locator(".k-slide-text")).to_have_text("Second")
    expect(lead.get_by_role("note")).to_have_count(0)
    button(lead, "class.end").click()
    lead.get_by_role("button", name="Yes", exact=True).click()
    ada.get_by_role("heading", name="Slides").click()
    expect(ada.locator(".s-slides > li")).to_have_text(["First", "Second"])
    expect(ada.locator(".s-slides > li").first).to_be_visible()


def test_a_phone_that_has_slept_catches_up_and_the_headers_links_open_beside_the_class(open_page, served):
    held = on_plan(open_page, served, slide("# Before"), slide("# After"))
    phone = held.phone("Ada", script=SLEEPY)
    held.lead.get_by_role("button", name=text("class.begin"), exact=True).click()
    expect(phone.locator(".k-slide-text")).to_contain_text("Before")
    phone.evaluate("sleep()")
    held.lead.keyboard.press("PageDown")
    expect(held.lead.locator(".k-slide-text")).to_contain_text("After")
    phone.evaluate("document.dispatchEvent(new Event('visibilitychange'))")
    expect(phone.locator(".k-slide-text")).to_contain_text("After")
    for page in (held.lead, phone):
        page.set_viewport_size(viewport(LAPTOP))
        page.locator("a.brand").click()
        assert len(page.popups) == 1
        assert f"/class/{held.id}" in page.url


def test_each_screen_shows_what_belongs_to_the_part(open_page, served):
    agenda = SLIDE | {"text": {"en": "# Agenda", "zh": "# 议程"}}
    with_run = QUESTION | {"scenario": "leader-cut-off", "at": "205ms"}
    held = on_plan(open_page, served, agenda, {"kind": "break", "minutes": 10}, QUESTION, with_run)
    lead, wall, ming = held.lead, held.projector(), held.phone("小明", locale="zh-CN")
    button(lead, "class.begin").click()
    expect(ming.locator(".k-board h1")).to_have_text("议程")
    expect(wall.locator(".k-lobby")).to_have_count(0)
    lead.keyboard.press("g")
    expect(lead.get_by_text(text("story.why.led"))).to_be_visible()  # though the stage is not

    lead.locator("#topbar").get_by_role("link", name="Raft").first.click()
    expect(wall.locator('[data-node="n1"]')).to_be_visible()
    button(lead, "class.detour.plan").click()
    expect(wall.locator(".k-board h1")).to_be_visible()
    expect(lead.locator(".k-board h1")).to_be_visible()
    lead.keyboard.press("ArrowRight")
    expect(wall.get_by_role("timer")).to_contain_text("9:5")
    button(lead, "class.plan.next").click()
    expect(wall.get_by_text("Who may vote?")).to_be_visible()
    for page in (lead, wall, ming):
        expect(page.locator('[data-node="n1"]')).to_be_hidden()

    button(lead, "class.plan.next").click()
    expect(wall.locator('[data-node="n1"]')).to_be_visible()
    reveal_unanswered(lead)
    held.together(lead, wall, ming, before=0)
    expect(wall.locator(".k-caption:visible")).to_contain_text(
        "n1 has not heard of it, and still leads term 1"
    )
    button(lead, "class.step.explain").click()
    expect(wall.get_by_text("Each node has a vote.")).to_be_visible()


def test_a_scenario_and_a_skipped_vote_are_sentences_on_the_wall(open_page, served):
    scenario = {"kind": "scenario", "minutes": 1, "scenario": "10-all-vote-yes"}
    lesson = {"lesson": "zk-purpose", "from": "change", "to": "change", "hide": ["change/vote"]}
    held = on_plan(open_page, served, VOTES | lesson, scenario)
    wall = held.projector()
    while held.screen.kind != "explanation":
        held.lead.keyboard.press("PageDown")
    expect(wall.locator(".k-caption")).to_contain_text("fires only once")
    expect(wall.locator(".k-asked")).to_have_count(0)
    for key in ("PageDown", "PageDown", "PageUp", "PageDown"):
        held.lead.keyboard.press(key)
        assert held.screen.part == 1
        for page in (wall, held.lead):
            expect(page.locator(".k-caption")).to_have_text(held.screen.words["en"])


def test_a_scenario_has_the_rooms_drawing_and_the_wall_a_theme_of_its_own(open_page, served):
    held = on_plan(open_page, served, {"kind": "scenario", "minutes": 1, "scenario": "31-even-split"}, END)
    lead, wall = held.lead, held.projector_beside_lead()
    held.begin()
    expect(caption(wall)).to_contain_text("two servers on each side")
    expect(wall.locator(".shelf")).to_have_count(4)
    expect(wall.locator(".stages").get_by_text("follower", exact=True).filter(visible=True)).to_have_count(0)
    wall.keyboard.press("t")
    for page, theme in ((wall, "dark"), (lead, "light")):
        page.reload()
        page.wait_for_selector(".informed .node", state="attached")
        expect(page.locator("html")).to_have_attribute("data-theme", theme)


def test_a_planned_question_has_shelves(open_page, served):
    question = {
        "kind": "question",
        "minutes": 1,
        "ask": "node",
        "text": {"en": "Who leads?"},
        "scenario": "10-leader-crash",
    }
    held = on_plan(open_page, served, question)
    wall, ada = held.projector(), held.phone("Ada")
    held.begin()
    for page in (wall, ada):
        expect(page.get_by_text("Who leads?").first).to_be_visible()
        expect(page.locator(".ring-picture .server")).to_have_count(5)
        expect(page.locator(".board-head")).to_have_count(0)
        expect(page.locator('[data-picture="lined"]')).to_be_visible()


def test_a_lecture_is_previewed_changes_its_room_and_goes_on_next_week(open_page, served):
    raft = {"kind": "lesson", "minutes": 12, "lesson": "raft-election", "from": "votes"}
    held = on_plan(open_page, served, raft, {"kind": "lesson", "minutes": 12, "lesson": "two-phases"})
    lead, wall = held.lead, held.projector()
    unfold(lead, ".k-lobby-more")
    go_to_screen(lead, "0/heartbeats/0")
    expect(lead.locator("#k-lesson")).to_contain_text("Step 2")
    coming = lead.locator(".k-preview .sb-words").inner_text()
    lead.keyboard.press("PageDown")
    expect(wall.locator(".k-caption")).to_have_text(coming)

    go_to_screen(lead, "0/majority/solution")
    expect(wall.locator(".k-solution")).to_be_visible()
    expect(wall.locator('[data-node="n1"]')).to_have_class(CRASHED)
    lead.keyboard.press("PageDown")
    expect(wall.locator('.stage-box[data-service="2pc"]')).to_be_visible()
    expect(wall.locator(".k-caption")).to_have_text(held.screen.words["en"])

    button(lead, "class.end").click()
    button(lead, "class.yes").click()
    button(lead, "class.rest.open").click()
    expect(lead.locator(".k-unfinished")).to_have_count(0)
    unfold(lead, ".k-lobby-more")
    button(lead, "class.storyboard").click()
    expect(lead.locator(".fs-card")).to_have_count(1)


def test_a_class_builds_paxos_by_its_votes(open_page, served):
    held = on_plan(open_page, served, {"kind": "build", "minutes": 20})
    lead, ada = held.lead, held.phone("Ada")
    unfold(lead, ".k-lobby-more")
    button(lead, "class.storyboard").click()
    button(lead.locator('[data-screen$="/vote"]'), "storyboard.jump").click()
    ada.locator(".k-way").last.click()
    expect(lead.locator(".k-count")).to_contain_text("1 of 1")
    choice = ada.locator(".k-way").last.inner_text()
    button(lead, "class.step.votes").click()
    expect(ada.locator(".k-scene > p")).to_contain_text(choice)
    button(lead, "story.go").click()
    expect(ada.locator(".k-scene > p")).not_to_be_empty()
    expect(ada.locator(".k-scene svg").first).to_be_visible()
    expect(lead.locator(".k-preview .sb-words")).not_to_be_empty()


def test_the_last_walls_after_two_protocols_side_by_side(open_page, served):
    part = {"kind": "lesson", "minutes": 5, "lesson": "split-brain", "to": "agreed"}
    held = on_plan(open_page, served, part, {"kind": "voices", "minutes": 1})
    lead, wall = held.lead, held.projector()
    held.begin()
    expect(wall.locator("body.pair")).to_be_attached()
    press(lead, "class.plan.next")
    expect(wall.locator(".k-voices")).to_be_visible()
    expect(wall.locator(".caption:visible")).to_have_count(0)
    press(lead, "class.end")
    press(lead, "class.yes")
    expect(wall.locator(".k-over")).to_be_visible()


def test_an_absent_student_can_think_before_seeing_the_answer(open_page, served):
    held = on_plan(open_page, served, QUESTION, VOTES)
    button(held.lead, "class.begin").first.click()
    expect(held.lead.locator(".k-question")).to_be_visible()
    button(held.lead, "class.plan.next").click()  # without a reveal
    end_class(held.lead)
    expect(held.lead.get_by_role("heading", name=text("class.over"))).to_be_visible()
    absent = open_page(f"/join?id={held.id}", ready=False)
    absent.locator("#enter:enabled").click()
    expect(absent.locator(".k-mine ul li")).to_have_text(["All", "Some"])
    for words in (text("class.question.truth", value="All"), "Each node has a vote."):
        expect(absent.get_by_text(words)).to_be_hidden()
    absent.get_by_text(text("class.mine.show")).click()
    expect(absent.get_by_text(text("class.question.truth", value="All"))).to_be_visible()
    for page in (held.lead, absent):
        expect(page.locator("#class")).to_contain_text(re.compile(r"\d\d:\d\d (GMT|UTC)"))


def after_two_answers(open_page, served):
    """Teach a plan from its editor. Return the ended class, its student and the editor's address."""
    hard = QUESTION | {"text": {"en": "A hard one?"}, "truth": "1"}
    lead = editor_of(open_page, served, VOTES, QUESTION, hard)
    editor = lead.url
    expect(choose_part(lead, 2).locator(".fs-begins")).to_have_text("at 10 min")
    lead.get_by_role("button", name="More").click()
    expect(lead.locator(".pl-home")).to_contain_text("lessons become homework")
    button(lead, "plans.teach").click()
    lead.locator(".k-top").wait_for()
    held = Held(open_page, served, lead)
    ada = held.phone("Ada")
    held.begin()
    for question in ("Who may vote?", "A hard one?"):
        button(lead, "class.plan.next").click()
        expect(ada.locator(".k-question")).to_have_text(question)
        choose_answer(ada, "All")
        expect(lead.locator(".k-count")).to_have_text(text("class.question.count", count=1, of=1))
    reveal(lead)
    end_class(lead)
    return held, ada, editor


def test_homework_from_another_device_and_the_class_afterwards(open_page, served):
    held, ada, editor = after_two_answers(open_page, served)
    lead = held.lead

    button(ada, "class.seat").click()
    link = ada.get_by_label(text("class.seat.link"), exact=True).input_value()
    laptop = open_page(link[link.index("/class/") :], ready=False)
    expect(laptop.locator(".k-mine")).to_contain_text(text("class.question.yours", value="All"))
    laptop.close()
    absent = open_page(f"/join?code={held.session.class_facts.code}", PHONE, ready=False)
    absent.locator("#name").fill("Ada")
    absent.locator("#enter:enabled").click()
    expect(absent.locator("#taken")).to_contain_text("Somebody called “Ada” is already in this class.")
    assert len(held.session.state.people) == 1
    button(absent, "join.namesake").click()
    expect(absent.get_by_text("You are Ada (2).")).to_be_visible()
    expect(absent.get_by_role("button", name="Challenge")).to_be_visible()

    for address, classes in ((f"{served.address}/teach", "#classes li"), (editor, ".taught-classes li")):
        lead.goto(address)
        if address == editor:
            button(lead, "plan.more.taught").click()
        expect(lead.locator(classes).first).to_contain_text("2 students")
    lead.locator(".taught-classes a").click()
    expect(lead.locator(".k-grid thead th")).to_contain_text(["Students", "Q1", "Q2", "Q3", "C1"])
    expect(lead.locator(".k-grid thead th")).to_have_count(5)
    expect(lead.locator(".k-grid thead small")).to_have_text(
        ["nobody", "1 of 1 right", "0 of 1 right", "nobody"]
    )
    expect(lead.locator(".k-grid tbody tr").last).to_contain_text(text("class.roster.absent"))
    expect(lead.locator(".k-kept li").first).to_contain_text("1 of 1 wrong Q3 · A hard one?")
    expect(lead.locator(".k-roster li").first).to_contain_text("1 right, 1 wrong")

    lead.get_by_role("button", name="Actions for Ada (2)").click()
    lead.get_by_text("Same person as").click()
    lead.get_by_label(text("class.merge.into")).select_option(label="Ada")
    button(lead, "class.merge.do").click()
    expect(lead.locator(".k-grid tbody tr")).to_have_count(1)
    expect(absent.locator(".k-mine")).to_contain_text(text("class.question.yours", value="All"))


def test_the_last_wall_says_what_is_due(open_page, served):
    teacher = Browser(served)
    teacher.http = served.client()
    today = time.strftime("%Y-%m-%d", time.gmtime(served.date()))
    made = teacher.post("course-files/open", title="Systems", first_day=today, ready="consensus")
    term = Term(served, teacher, made=made)
    term.post("/assignments", 201, title="The lab", due=round(1000 * served.date()) + DAY, tasks=[LAB])
    id = term.open_class()
    wall = open_page(f"/class/{id}/projector", ready=False)
    served.inside(lambda: served.classes.get(id).say(LEAD, End()))
    expect(wall.locator(".k-due b")).to_have_text(["The lab", "Raft and Paxos", "Reading"])
    single = teacher.post("classes", lesson="raft-election")["id"]
    assert get(teacher, f"classes/{single}/due") == {"assignments": [], "reading": ""}


def test_a_teacher_extends_the_homework_of_one_student(open_page, served):
    made = served.client().post("/api/homework", json={"skills": [ELECT], "due": tomorrow()}).json()
    ada = open_page(f"/class/{made['id']}/homework", ready=False)
    ada.locator("[name=name]").fill("Ada")
    ada.keyboard.press("Enter")
    expect(ada.locator(".pq-prompt")).to_be_focused()
    lead = open_page(f"/class/{made['id']}/lead#lead={made['token']}", ready=False, script=LISTENING)
    lead.get_by_role("button", name="Ada", exact=True).first.press("Enter")
    later = time.strftime("%Y-%m-%dT12:34", time.gmtime(served.date() + 9 * 86_400))
    lead.get_by_label("Extended deadline for Ada").fill(later)
    press(lead, "class.time.extend")
    wait_to_hear(lead, "Ada has until")
    ada.reload()
    expect(ada.locator(".a-about")).to_contain_text("12:34")


def test_the_editor_changes_its_plan_and_prints_what_is_left(open_page, served):
    page = editor_of(open_page, served, VOTES | {"to": "heartbeats"})
    question = page.locator('[data-screen="0/votes/vote"] .sb-words').inner_text()
    button(page.locator('[data-screen="0/votes/0"]'), "storyboard.note").click()
    page.keyboard.type("Speak slowly")
    page.locator('[name="votes/vote"]').uncheck()
    expect(page.locator(".fs-total")).to_contain_text("0 votes · Saved.")
    expect(page.locator(".pl-minutes input")).not_to_have_value(str(VOTES["minutes"]))
    key = {"Authorization": f"Bearer {page.url.partition('#')[2]}"}
    [part] = served.http.get("/api/plan", headers=key).json()["parts"]
    assert (part["hide"], part["notes"]) == (["votes/vote"], {"votes/0": "Speak slowly"})

    page.evaluate("() => { print = () => document.body.classList.add('printed'); }")
    button(page, "storyboard.print").click()
    page.wait_for_selector(".printed")
    page.change_device(media="print")
    expect(page.locator("img:visible")).to_have_count(2)
    printed = page.locator("body").inner_text()
    assert "RequestVote" in printed
    assert [it for it in (question, "Speak slowly") if it in printed] == []


def test_an_image_that_is_opened_as_a_plan_is_sent_to_the_slides(open_page):
    page = open_page("/plans", ready=False)
    page.locator("#file:enabled").set_input_files(
        {"name": "slide1.png", "mimeType": "image/png", "buffer": picture("red")}
    )
    expect(page.get_by_text("slide1.png is not a plan. To use slides, press “New plan”")).to_be_visible()


def test_the_evenings_corrections_are_skipped_at_first():
    for name in ("20-zookeeper-theory", "21-zookeeper-practice"):
        slides = [it for it in ready_plans()[name].parts if "✗" in getattr(it, "text", {}).get("en", "")]
        assert slides
        assert all(it.hidden for it in slides)
