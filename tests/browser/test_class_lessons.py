"""A class that is held on a lesson: led step by step, played by its students, tried by each alone."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import Page, expect

from app.texts import catalogue, full_catalogue
from tests.browser.conftest import OpenPage
from tests.browser.pages import barriers
from tests.browser.sizes import PHONE
from tests.people.controls import choose, switch_details
from tests.people.held import CONTEXT, CRASHED, PLAYHEAD, TIME, crash, on_lesson, solve
from tests.serving import Served


def reveal(lead: Page) -> None:
    """Press the desk's forward button while a question is open."""
    lead.locator(".k-next .primary", has_text="Reveal").click()


def reveal_unanswered(lead: Page) -> None:
    """While nobody has answered, the first press only warns."""
    reveal(lead)
    lead.get_by_role("button", name=full_catalogue("en")["class.step.anyway"]).click()


@pytest.mark.slow
def test_a_lesson_is_led_step_by_step_in_two_languages(open_page: OpenPage, served: Served) -> None:
    lead = open_page("/join", ready=False)
    assert not barriers(lead)
    lead.locator("#choose summary").click()
    lead.get_by_role("button", name="Raft: electing a leader").click()
    lead.locator(".k-top").wait_for()
    session = served.classes.get(lead.url.split("/")[4])
    ming = open_page(f"/join?id={session.id}", PHONE, ready=False, locale="zh-CN")
    assert not barriers(ming)
    ming.locator("#enter:enabled").click()
    ming.locator(".k-bar-bottom").wait_for()
    lead.keyboard.press("PageDown")
    expect(ming.locator(".k-caption")).to_be_visible()
    expect(lead.locator("#k-lesson")).to_have_text("Step 1 of 9")
    lead.evaluate(f"{CONTEXT}.story.changeSpeed('read')")
    lead.get_by_role("button", name="Next step").click()  # and its question is asked
    assert session.room is not None
    hidden = session.room.tree.current.timeline.head
    ming.locator(".k-way").first.click()
    expect(lead.locator(".k-count")).to_contain_text("1 of 1")
    for page in (lead, ming):
        expect(page.locator(".k-question")).to_be_visible()
        expect(page.locator(".k-caption")).to_have_count(0)  # it may answer the question
    reveal(lead)
    for page, language in ((lead, "en"), (ming, "zh")):
        said = page.locator(".k-question").inner_text() + page.locator(".k-caption").inner_text()
        assert bool(re.search("[\u4e00-\u9fff]", said)) == (language == "zh")
    expect(ming.locator(".k-results .right")).to_have_count(1)
    expect(lead.locator(".k-next .primary")).to_have_text("Explain why")
    line = session.room.tree.current.timeline
    assert line.head > hidden, "nobody had the events that decide it"
    stands = f"at => {TIME} === at && !{PLAYHEAD}.playing"
    for page in (lead, ming):
        page.wait_for_function(stands, arg=f"{line.time / 1e6:.3f} s")
    step = lead.locator("#k-lesson").inner_text()
    lead.reload()
    expect(lead.locator("#k-lesson")).to_have_text(step)
    lead.wait_for_function(stands, arg=f"{line.time / 1e6:.3f} s")


@pytest.mark.slow
def test_nodes_of_a_lesson_are_played_at_the_pace_of_people(open_page: OpenPage, served: Served) -> None:
    """A lesson stands still at the end of a step. Its words go when the cluster goes on by itself."""
    taught = on_lesson(open_page, served, "raft-election", "heartbeats")
    lead, ada = taught.lead, taught.phone("Ada")
    lead.keyboard.press("PageDown")
    expect(ada.locator(".k-caption")).to_be_visible()
    switch_details(lead)  # the quiet desk has no settings
    lead.get_by_role("button", name="Let students be nodes").click()
    lead.locator(".pace-word", has_text="200×").wait_for()
    ada.get_by_role("button", name="n2", exact=True).click()
    expect(ada.locator(".k-caption")).to_have_count(0)
    lead.locator('[data-node="n1"]').click(button="right")
    choose(lead, "Let its election timer run out now")
    expect(ada.get_by_role("button", name="Vote for it")).to_be_visible()
    lead.locator('[data-action="time.toggle"]').click()  # or the election may end while Bob's page loads
    expect(taught.phone("Bob").get_by_text("its log is empty")).to_be_visible()


SEEN = """() => document.querySelector('.k-challenge > p').getBoundingClientRect().bottom
    <= document.querySelector('.k-bar-bottom').getBoundingClientRect().top"""


@pytest.mark.slow
def test_a_lessons_challenge_is_tried_alone_and_counted(open_page: OpenPage, served: Served) -> None:
    taught = on_lesson(open_page, served, "raft-election", "majority")
    lead, ada = taught.lead, taught.phone("Ada")
    switch_details(lead)  # for its button Play
    taught.play_at_reading_pace()
    lead.keyboard.press("PageDown")
    expect(lead.locator("#k-lesson")).to_have_text("Step 1 of 1")
    lead.wait_for_function(f"() => {PLAYHEAD}.atHead && !{PLAYHEAD}.playing")
    begins = lead.evaluate(TIME)
    ada.wait_for_function(f"at => {TIME} === at", arg=begins)
    lead.locator('[data-action="time.toggle"]').click()  # the class goes on, its challenge does not
    ada.wait_for_function(f"at => {TIME} !== at", arg=begins)
    lead.locator('[data-action="time.toggle"]').click()
    ada.get_by_role("button", name="Start the challenge").click()
    ada.wait_for_selector('.role:has-text("your own copy")', state="attached")
    ada.wait_for_function(f"at => {TIME} === at", arg=begins)
    expect(lead.get_by_text("Solved: 0 of 1")).to_be_visible()
    for width, height in ((844, 390), (360, 640), PHONE):
        ada.set_viewport_size({"width": width, "height": height})
        assert ada.evaluate(SEEN), f"what is asked for, at {width}"
    ada.locator('[data-node="n2"]').press("Enter")
    expect(ada.locator('[data-node="n2"]')).to_have_class(CRASHED)
    expect(ada.get_by_role("menuitem")).to_have_count(0)
    crash(ada, "n3")
    ada.get_by_role("button", name="Back to the last moment that works").click()
    expect(ada.locator('[data-node="n3"]')).not_to_have_class(CRASHED)
    solve(ada, "n1")
    expect(lead.get_by_text("Solved: 1 of 1")).to_be_visible()
    expect(lead.locator('[data-node="n1"]')).not_to_have_class(CRASHED)  # it was hers alone

    lead.get_by_text("After class").click()
    lead.get_by_role("button", name="Delete the class now").click()
    lead.get_by_role("button", name="Yes").click()
    for page in (lead, ada):
        expect(page.locator("#class")).to_have_text("The class has been deleted.")
    assert lead.request.get(lead.url).status == 404


@pytest.mark.slow
def test_a_class_sees_what_the_lesson_shows_who_reads_it_alone(open_page: OpenPage, served: Served) -> None:
    """One machine holds all the data; the same spares are outlined, and nothing is told of terms and laws."""
    taught = on_lesson(open_page, served, "one-or-many")
    lead, ada = taught.lead, taught.phone("Ada")
    taught.begin()
    text = open_page("/lessons/one-or-many/text", ready=False)
    text.wait_for_selector("body.ready")
    still = text.locator("figure").first
    outlined = ".node:has(.spare)"
    expect(still.locator(".node").first).to_be_attached()
    spares = still.locator(outlined).evaluate_all("all => all.map(it => it.dataset.node)")
    assert "n1" not in spares
    for page in (*(it.locator("#stage") for it in (lead, ada, taught.projector())), still):
        expect(page.locator(".node")).to_have_count(still.locator(".node").count())
        assert page.locator(outlined).evaluate_all("all => all.map(it => it.dataset.node)") == spares
        expect(page.locator(".ring-picture text", has_text="term")).to_have_count(0)
    expect(ada.locator(".laws")).to_be_hidden()
    before = ada.evaluate(TIME)
    lead.get_by_role("button", name="Next step").click()
    ada.wait_for_function(f"at => {TIME} !== at", arg=before)


@pytest.mark.slow
def test_a_first_step_is_not_told_before_it_has_been_played(open_page: OpenPage, served: Served) -> None:
    """Its words say who leads, and there is no leader yet. The lesson's title stands there."""
    taught = on_lesson(open_page, served, "raft-replication")
    pages = (taught.lead, taught.projector(), taught.phone("Ada"))
    for page in pages[1:]:  # the desk's lobby has no picture
        expect(page.locator(".caption-words:visible")).to_have_text("Raft: replicating the log")
    taught.begin()
    taught.play_at_reading_pace()
    for page in pages:
        expect(page.locator(".caption-words:visible")).to_contain_text("n1 leads term 1")


@pytest.mark.slow
def test_two_stages_stand_beside_the_leads_column(open_page: OpenPage, served: Served) -> None:
    taught = on_lesson(open_page, served, "split-brain")
    lead = taught.lead
    taught.begin()
    expect(lead.locator(".stage-name:visible")).to_have_count(2)
    stage, column = lead.locator(".stage-area").bounding_box(), lead.locator("#class").bounding_box()
    assert stage
    assert column
    assert stage["height"] > 500
    assert stage["x"] + stage["width"] <= column["x"] + 1


def test_no_screen_of_a_class_shows_a_conclusion_while_its_question_is_open(
    open_page: OpenPage, served: Served
) -> None:
    """The entry is committed when the question is asked, and the question is about the logs."""
    taught = on_lesson(open_page, served, "raft-replication", "answer")
    lead, wall = taught.lead, taught.projector()
    wall.set_viewport_size({"width": 1920, "height": 1080})
    lead.keyboard.press("PageDown")
    phone = taught.phone("Ada")
    for page in (lead, wall, phone):
        expect(page.locator(".k-question")).to_be_visible()
        expect(page.locator('.cell[data-look="solid"]')).to_be_visible()
        expect(page.locator(".label-verdict, .label-majority")).to_have_count(0)
        expect(page.locator(".stage-box > .caption")).to_be_hidden()
    sizes = wall.locator(".stage-svg .cell text:visible").evaluate_all(
        "all => all.map(it => parseFloat(getComputedStyle(it).fontSize))"
    )
    assert min(sizes) >= 24
    reveal_unanswered(lead)
    for page in (lead, wall):
        expect(page.locator(".label-verdict")).to_be_visible()


SAID = """() => {
  window.said = [];
  new MutationObserver(() => {
    const words = document.querySelector('.k-caption')?.textContent;
    if (words && words !== said.at(-1)) said.push(words);
  }).observe(document.body, {subtree: true, childList: true, characterData: true});
}"""


@pytest.mark.slow
def test_a_class_is_told_a_step_beat_by_beat_with_the_parts_that_it_shows(
    open_page: OpenPage, served: Served
) -> None:
    step = next(
        it for it in served.http.get("/api/lessons/raft-election").json()["steps"] if it["id"] == "votes"
    )
    texts = [step["caption"], *(beat["caption"] for beat in step["beats"]), step["after"]]
    told = [
        "".join(it if isinstance(it, str) else it[0] for it in text["en"]) for text in texts if text["en"]
    ]
    assert step["beats"][0]["hide"] != step["hide"]
    taught = on_lesson(open_page, served, "raft-election", "votes")
    lead = taught.lead
    pages = (lead, taught.projector_beside_lead(), taught.phone("Ada"))
    lead.keyboard.press("PageDown")
    for page in pages:
        expect(page.locator(".k-question")).to_be_visible()
        expect(page.locator('[data-cell="vote"]')).to_have_count(5)
    lead.evaluate(SAID)
    pages[-1].locator(".k-way").first.click()
    expect(lead.locator(".k-count")).to_contain_text("1 of 1")
    reveal(lead)
    for number, sentence in enumerate(told):
        if number:
            pages[number % 2].keyboard.press("PageDown")  # the wall's window hands the key to the lead's
        for page in pages:
            expect(page.locator(".k-caption")).to_have_text(sentence)
    assert lead.evaluate("said") == told
    lead.keyboard.press("PageUp")
    for page in pages:
        expect(page.locator(".k-caption")).to_have_text(told[-2])
    taught.together(*pages)
    for _ in told[2:-1]:
        lead.keyboard.press("PageUp")
    for page in pages:
        expect(page.locator(".k-caption")).to_have_text(told[1])
        expect(page.locator('[data-server="n1"] [data-cell="vote"]')).to_contain_text("n3")


@pytest.mark.slow
def test_a_challenge_that_is_typed_leads_to_its_shell(open_page: OpenPage, served: Served) -> None:
    taught = on_lesson(open_page, served, "zk-drill", "present")
    ada = taught.phone("Ada")
    taught.play_at_reading_pace()
    taught.lead.keyboard.press("PageDown")
    ada.get_by_role("button", name="Start the challenge").click()
    ada.wait_for_selector('.role:has-text("your own copy")', state="attached")
    ada.get_by_role("button", name="c1 · Type commands").click()
    ada.locator("#z-line").fill("create -e /here")
    ada.locator("#z-line").press("Enter")
    expect(taught.lead.get_by_text("Solved: 1 of 1")).to_be_visible()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("lesson", "step", "shown"),
    [("2pc-blocks", "every", ".m-chart"), ("clocks", "message", "canvas"), ("zk-znodes", "stat", ".z-typed")],
)
def test_every_screen_shows_the_panel_that_a_step_speaks_of(open_page, served, lesson, step, shown):
    held = on_lesson(open_page, served, lesson, step)
    lead, wall, ada = held.lead, held.projector(), held.phone("Ada")
    lead.keyboard.press("PageDown")
    for page in (lead, wall, ada):
        expect(page.locator(f".k-panel {shown}").first).to_be_in_viewport()
        expect(page.get_by_text("Click an event")).to_be_hidden()
    ada.get_by_role("button", name="Try it yourself").click()
    expect(ada.locator(".k-panel")).to_be_hidden()


@pytest.mark.slow
def test_the_rules_that_stage_a_lesson_do_not_cover_its_figure(open_page, served):
    held = on_lesson(open_page, served, "paxos-safe", "red")
    ada = held.phone("Ada")
    held.lead.keyboard.press("PageDown")
    banner = ada.locator(".taught .banner:not([hidden])")
    expect(banner).to_contain_text(catalogue("en")["stage.rule.many"], use_inner_text=False)
    expect(ada.locator(".banner")).to_be_hidden()


def asked_on_a_wall(open_page, served, lesson, step):
    held = on_lesson(open_page, served, lesson, step)
    wall, ada = held.projector(), held.phone("Ada")
    wall.set_viewport_size({"width": 1920, "height": 1080})
    held.lead.keyboard.press("PageDown")
    expect(ada.locator(".k-way").first).to_be_visible()
    return held, wall, ada


@pytest.mark.slow
def test_a_wall_names_the_laws_of_its_lesson_and_hides_their_verdicts_until_the_reveal(open_page, served):
    held, wall, ada = asked_on_a_wall(open_page, served, "safety-liveness", "slow")
    laws = wall.locator(".k-panel .p-law")
    expect(laws.nth(1)).to_be_visible()
    expect(laws.nth(1).locator(".p-law-mark")).to_be_hidden()
    expect(ada.locator(".k-panel")).to_be_hidden()
    reveal_unanswered(held.lead)
    expect(laws.nth(1).locator(".p-law-mark")).to_be_visible()
    expect(laws.locator("p")).to_have_count(0)


@pytest.mark.slow
def test_a_class_sees_the_lanes_and_their_verdict_only_after_the_reveal(open_page, served):
    held, wall, ada = asked_on_a_wall(open_page, served, "consistency-models", "sequential")
    for page in (wall, ada):
        expect(page.locator(".client-lanes .op:not(.value)")).to_have_count(3)
        expect(page.locator(".op-verdict")).to_have_count(0)
    reveal_unanswered(held.lead)
    expect(wall.locator(".k-caption")).to_contain_text("The copies arrive")
    held.lead.keyboard.press("PageDown")
    expect(wall.locator(".op-verdict")).to_have_text("✓ sequentially consistent")
    expect(wall.locator(".op-rank")).to_have_text(["2", "3", "1"])


@pytest.mark.slow
def test_a_wall_has_room_for_the_znodes_beside_a_question(open_page, served):
    _, wall, _ = asked_on_a_wall(open_page, served, "zk-znodes", "child")
    expect(wall.locator('.zt-znode[data-path="/app"]')).to_be_in_viewport(ratio=1)


@pytest.mark.slow
def test_a_shell_on_a_wall_leaves_the_shelves_their_words_and_does_not_answer_the_question(open_page, served):
    held, wall, _ = asked_on_a_wall(open_page, served, "zk-znodes", "failed")
    expect(wall.locator(".z-typed").last).to_have_text("create -s /app/n- x")
    expect(wall.locator(".zt-inset")).to_be_hidden()
    expect(wall.locator("[data-server=n1] .shelf")).to_contain_text("1.8")
    reveal_unanswered(held.lead)
    expect(wall.locator(".zt-inset")).to_be_visible()


@pytest.mark.slow
def test_a_phone_keeps_both_columns_of_a_snapshot_beside_a_verdict(open_page, served):
    held, _, ada = asked_on_a_wall(open_page, served, "snapshot", "sum")
    reveal_unanswered(held.lead)
    expect(ada.locator(".board-alone")).to_be_visible()
    for title in ("recorded", "on its way"):
        expect(ada.locator(".stage-svg").get_by_text(title, exact=True)).to_be_visible()
