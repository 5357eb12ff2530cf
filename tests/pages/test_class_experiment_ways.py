"""An experiment goes from a room into a plan, through a class, and home with a student."""

import json
import re

import pytest

from tests.browser.sizes import LAPTOP, PHONE
from tests.people.controls import large_button
from tests.people.desk import (
    advance,
    button,
    caption,
    end_class,
    main_button,
    read_to_the_end,
    run_to_its_end,
    tab,
    text,
)
from tests.people.hands import STEP_PACE, Hands
from tests.people.held import PLAYHEAD, Held, crash, on_plan, on_room
from tests.people.lectures import END, LINKS, ON_ONE_FOLLOWER, SLIDE, editor_of, experiment
from tests.people.rooms import Room
from tests.released.stored import HERE
from tests.simulated.expect import expect
from tests.sweeping import sampled

RELEASED = json.loads((HERE / "experiments-1.2.0.json").read_text(encoding="utf-8"))
PASTE = """text => {
  const clipboardData = new DataTransfer();
  clipboardData.setData('text', text);
  document.body.dispatchEvent(new ClipboardEvent('paste', {clipboardData, bubbles: true}));
}"""
OWN = "So <b>nobody</b> is in charge for long."


def paste_into_plan(open_page, served, link):
    lead = editor_of(open_page, served, END)
    lead.evaluate(PASTE, f"Look at this: {served.address}{link}.")
    lead.locator(".fs-pane[data-kind=experiment]").get_by_label("Title").fill("Who has x=8?")
    expect(lead.locator(".pl-fields .fs-help").first).to_be_visible()
    lead.get_by_role("button", name="Move part 2 earlier").click()
    lead.get_by_role("button", name="Teach it now").click()
    lead.wait_for_selector(".informed .node", state="attached")
    return Held(open_page, served, lead)


def teach(open_page, served, editor):
    button(editor, "plans.teach").click()
    editor.wait_for_selector("body.informed")
    return Held(open_page, served, editor)


def popup_of(open_page, page):
    return open_page(page.popups.pop(), LAPTOP, ready=False, motion="reduce", beside=page)


def test_a_pasted_link_is_held_to_both_endings(open_page, served):
    held = paste_into_plan(open_page, served, RELEASED["raft"]["link"])
    lead, wall, ada = held.lead, held.projector(), held.phone("Ada")
    lead.keyboard.press("PageDown")
    for sentence in ("c1 sends x=8", "logs x=8"):
        for page in (wall, ada):
            expect(caption(page)).to_contain_text(sentence)
            expect(page.locator(".k-experiment")).to_contain_text("Who has x=8?")
        advance(lead, "Next sentence")
    expect(wall.locator(".plan-label").get_by_text("will crash")).to_be_visible()
    Hands(lead).lose("→ n5")  # so that the chosen timer decides
    expect(wall.locator(".k-experiment")).to_have_count(0)  # its title is about another experiment

    for ending, timer in (("No", "n2"), ("Yes", "")):
        advance(lead, "Let the class predict")
        ada.get_by_role("button", name="Yes").click()
        expect(lead.locator(".k-count")).to_contain_text("1 of 1")
        advance(lead, "Reveal votes")
        expect(ada.locator(".k-truth")).to_contain_text("Watch the run. The answer follows.")
        run_to_its_end(lead, wall)
        expect(wall.locator(".k-results .right")).to_contain_text(ending)
        expect(ada.locator(".k-verdict")).to_have_text("Right" if ending == "Yes" else "Not quite")
        expect(caption(wall)).to_contain_text("survives" if ending == "Yes" else "is lost")
        assert not wall.locator(".k-why").count()
        advance(lead, "Explain why")
        expect(wall.locator(".k-why")).to_contain_text("wins")
        expect(wall.locator(".k-question > :not(.k-given)")).to_contain_text("Will x=8 survive?")
        if timer:
            lead.get_by_role("button", name="Undo, and change the marks").click()
            expect(wall.locator(".k-asked")).to_have_count(0)
            lead.locator(f'.timer-target[aria-label*="{timer}"]').click()

    advance(lead, "What if nobody hears n2?")
    read_to_the_end(lead)
    advance(lead, "Next part")
    expect(wall.locator(".k-board")).to_contain_text("The end")

    end_class(lead)
    links = ada.get_by_role("link", name="Watch the experiment again")
    expect(links).to_have_count(2)
    reader = open_page(links.last.get_attribute("href"), PHONE, script=STEP_PACE, motion="reduce")
    expect(caption(reader)).to_contain_text("c1 sends x=8")


def test_a_pasted_link_fills_the_empty_experiment_and_shows_its_key(open_page, served):
    page = editor_of(open_page, served, END)
    page.locator(".fs-add").click()
    page.get_by_role("button", name="Experiment").click()
    page.locator("#fs-chosen").click()  # a link may be pasted anywhere
    page.evaluate(PASTE, f"{served.address}/open?show=raft#e={ON_ONE_FOLLOWER}")
    expect(page.locator(".fs-pane").get_by_label("Title")).to_have_value(re.compile("reaches only n4"))
    expect(page.locator(".fs-card[data-kind=experiment]")).to_have_count(1)
    expect(page.locator(".pl-ready p").first).to_contain_text("Will x=8 survive?")
    expect(page.locator(".pl-ready .right")).to_contain_text("timing decides")


def test_share_adds_an_experiment_to_a_new_plan_and_then_to_the_same(open_page, served):
    room = open_page(f"/open?show=raft#e={ON_ONE_FOLLOWER}", LAPTOP, motion="reduce")
    room.locator(".what-if").wait_for()
    room.evaluate("quorumscopeModules.get('js/room/room.js').context.dialogs.exports()")
    for choice, count in (("New plan", 1), ("My class", 2)):
        room.get_by_role("link", name="Add to my plan").click()
        page = popup_of(open_page, room)
        expect(page.locator("#adding")).to_contain_text("reaches only n4")
        page.locator("#adding").get_by_role("button", name=choice).click()
        expect(page.get_by_text("Saved.", exact=True)).to_be_visible()
        page.reload()
        expect(page.locator(".fs-card[data-kind=experiment]")).to_have_count(count)
        expect(page.locator(".fs-card")).to_have_count(count)
    page.get_by_role("button", name="Teach it now").click()
    page.wait_for_selector(".informed .node", state="attached")
    assert len(Held(open_page, served, page).session.state.parts) == 2


def test_a_story_is_added_to_the_plan_reworded_and_run_without_a_vote(open_page, served):
    lead = open_page("/healthz", LAPTOP, ready=False, motion="reduce")
    plan = {"version": 1, "title": {"en": "Mine"}, "parts": [SLIDE]}
    key = lead.request("POST", "/api/plans", json={"plan": plan}).json()["key"]  # so it is this teacher's
    lead.goto(f"/plan#{key}")
    held = teach(open_page, served, lead)
    held.begin()
    tab(lead, "Raft").click()
    large_button(lead, "crash-leader").click()
    button(lead, "class.predict.ask").click()
    button(lead, "class.ask.dismiss").click()
    read_to_the_end(lead)
    button(lead, "class.keep").click()
    lead.get_by_role("link", name=text("class.keep.edit")).click()

    editor = popup_of(open_page, lead)
    lead.close()
    editor.locator(".fs-card[data-kind=experiment]").click()
    editor.locator(".pl-story textarea").last.fill(OWN)
    editor.get_by_label(text("plan.experiment.predicts")).uncheck()
    held = teach(open_page, served, editor)
    ada, heard = held.phone("Ada"), []
    reply = ada.link._reply
    ada.link._reply = lambda *packet: (heard.append(str(packet)), reply(*packet))
    ada.reload()
    held.begin()
    button(editor, "class.plan.next").click()
    button(editor, "time.go").last.click()
    expect(main_button(editor)).to_have_text(text("story.go"))
    expect(caption(editor)).to_contain_text("is down")
    expect(caption(ada)).to_have_text(caption(editor).inner_text())
    assert heard
    assert "in charge" not in "".join(heard)
    read_to_the_end(editor)
    expect(caption(ada)).to_have_text(OWN)
    assert not held.session.state.questions


@pytest.mark.parametrize("name", sampled(LINKS, 1))
def test_the_editor_lists_the_sentences_that_the_desk_tells(world, open_page, served, name):
    part = experiment(LINKS[name], predicts=False)
    fields = editor_of(open_page, served, part).locator(".pl-story textarea")
    fields.first.wait_for()
    listed = [it.input_value() for it in fields.all()]
    lead = on_plan(open_page, served, part, SLIDE).lead
    lead.keyboard.press("PageDown")
    expect(caption(lead)).not_to_be_empty()
    goes_on = button(lead, "time.go").last
    while not goes_on.count():
        said = main_button(lead).inner_text(), caption(lead).inner_text()
        lead.keyboard.press("PageDown")
        world.until(lambda said=said: said != (main_button(lead).inner_text(), caption(lead).inner_text()))
        expect(main_button(lead)).not_to_have_text(text("story.next"))
    goes_on.click()
    expect(main_button(lead)).to_have_text(text("story.go"))
    told = "p => p.state.beats.flatMap(b => Object.entries(b.narrations).map(it => p.textOf(...it)))"
    assert listed == lead.evaluate(f"({told})({PLAYHEAD}.roomPlayer)")


def test_a_students_link_from_an_improvised_class_opens_that_experiment(open_page, served):
    held = on_room(open_page, Room(served, services=["raft"]), after=1_000_000)
    lead, ada = held.lead, held.phone("Ada")
    lead.keyboard.press("PageDown")
    crash(lead, "n2")
    advance(lead, "Let the class predict")
    ada.get_by_role("button", name="No server").click()
    expect(lead.locator(".k-count")).to_contain_text("1 of 1")
    said = caption(lead).inner_text()
    advance(lead, "Reveal votes")
    end_class(lead)
    link = ada.get_by_role("link", name="Watch the experiment again").get_attribute("href")
    reader = open_page(link, PHONE, script=STEP_PACE, motion="reduce")
    expect(caption(reader)).to_have_text(said)
    expect(reader.locator(".node.crashed")).to_contain_text("n2")


def test_a_student_finds_the_class_and_an_experiment_without_a_vote_in_chinese(open_page, served):
    held = on_room(open_page, Room(served, services=["raft"]), after=1_000_000)
    lead, ada = held.lead, held.phone("Ada", locale="zh-CN")
    lead.keyboard.press("PageDown")
    for node in ("n2", "n3"):
        crash(lead, node)
        advance(lead, "Let the class predict")
        lead.get_by_role("button", name="Done", exact=True).click()
        expect(lead.locator(".trail-marks .told")).to_have_count(2)
        if main_button(lead).count():
            read_to_the_end(lead)
    end_class(lead)
    ada.locator(".k-watched").wait_for()

    for way_in in ("/", "/join"):
        ada.goto(served.address + way_in)
        ada.get_by_role("link", name="你的答案").click()
        links = ada.locator(".k-watched a")
        expect(links).to_have_count(2)
    expect(links.last).to_contain_text("n2 宕机")
    expect(links.last).to_contain_text("n3 宕机")
    reader = open_page(links.last.get_attribute("href"), PHONE, script=STEP_PACE, motion="reduce")
    expect(caption(reader)).to_contain_text("n2")
    expect(reader.locator(".node.crashed")).to_have_count(1)
