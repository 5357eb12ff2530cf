"""A class that is held on a lesson: every screen has the same sentence, and none gives an answer away."""

import re

from tests.browser.sizes import PHONE
from tests.people.desk import (
    button,
    caption,
    main_button,
    next_part,
    press,
    read_to_the_end,
    reveal,
    reveal_unanswered,
    text,
)
from tests.people.held import (
    CONTEXT,
    PLAYHEAD,
    TIME,
    crash,
    on_lesson,
    on_plan,
)
from tests.people.lectures import (
    LAPTOP_MAGNIFIED,
    TWO_LEADERS,
    VOTES,
    record,
    seen,
    steps,
)
from tests.people.spoken import LISTENING, wait_to_hear
from tests.simulated.expect import expect


def test_a_lesson_is_led_step_by_step_in_two_languages(open_page, served):
    lead = open_page("/join", ready=False)
    lead.locator("#choose summary").click()
    lead.get_by_role("button", name="Raft: electing a leader").click()
    lead.locator(".k-top").wait_for()
    session = served.classes.get(lead.url.split("/")[4])
    ming = open_page(f"/join?id={session.id}", PHONE, ready=False, locale="zh-CN")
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
    expect(main_button(lead)).to_have_text("Explain why")
    line = session.room.tree.current.timeline
    assert line.head > hidden, "nobody had the events that decide it"
    stands = f"at => {TIME} === at && !{PLAYHEAD}.playing"
    for page in (lead, ming):
        page.wait_for_function(stands, arg=f"{line.time / 1e6:.3f} s")
    step = lead.locator("#k-lesson").inner_text()
    lead.reload()
    expect(lead.locator("#k-lesson")).to_have_text(step)
    lead.wait_for_function(stands, arg=f"{line.time / 1e6:.3f} s")


def test_a_class_sees_what_the_lesson_shows_who_reads_it_alone(open_page, served):
    """One machine holds all the data; the same spares are outlined, and nothing is told of terms and laws."""
    held = on_lesson(open_page, served, "one-or-many")
    lead, ada = held.lead, held.phone("Ada")
    held.begin()
    read = open_page("/lessons/one-or-many/text", ready=False)
    read.wait_for_selector("body.ready")
    still = read.locator("figure").first
    outlined = ".node:has(.spare)"
    expect(still.locator(".node").first).to_be_attached()
    spares = still.locator(outlined).evaluate_all("all => all.map(it => it.dataset.node)")
    assert "n1" not in spares
    for page in (*(it.locator("#stage") for it in (lead, ada, held.projector())), still):
        expect(page.locator(".node")).to_have_count(still.locator(".node").count())
        assert page.locator(outlined).evaluate_all("all => all.map(it => it.dataset.node)") == spares
        expect(page.locator(".ring-picture text", has_text="term")).to_have_count(0)
    expect(ada.locator(".laws")).to_be_hidden()
    before = ada.evaluate(TIME)
    lead.get_by_role("button", name="Next step").click()
    ada.wait_for_function(f"at => {TIME} !== at", arg=before)


def test_a_first_step_is_not_told_before_it_has_been_played(open_page, served):
    """Its words say who leads, and there is no leader yet. The lesson's title stands there."""
    held = on_lesson(open_page, served, "raft-replication")
    pages = (held.lead, held.projector(), held.phone("Ada"))
    for page in pages[1:]:  # the desk's lobby has no picture
        expect(caption(page)).to_have_text("Raft: replicating the log")
    held.begin()
    held.play_at_reading_pace()
    for page in pages:
        expect(caption(page)).to_contain_text("n1 leads term 1")


def test_a_class_is_told_a_step_beat_by_beat_with_the_parts_that_it_shows(open_page, served):
    step = next(
        it for it in served.http.get("/api/lessons/raft-election").json()["steps"] if it["id"] == "votes"
    )
    texts = [step["caption"], *(beat["caption"] for beat in step["beats"]), step["after"]]
    told = [
        "".join(it if isinstance(it, str) else it[0] for it in text["en"]) for text in texts if text["en"]
    ]
    assert step["beats"][0]["hide"] != step["hide"]
    held = on_lesson(open_page, served, "raft-election", "votes")
    lead = held.lead
    pages = (lead, held.projector_beside_lead(), held.phone("Ada"))
    lead.keyboard.press("PageDown")
    for page in pages:
        expect(page.locator(".k-question")).to_be_visible()
        expect(page.locator('[data-cell="vote"]')).to_have_count(5)
    record(lead, ".k-caption")
    pages[-1].locator(".k-way").first.click()
    expect(lead.locator(".k-count")).to_contain_text("1 of 1")
    reveal(lead)
    for number, sentence in enumerate(told):
        if number:
            pages[number % 2].keyboard.press("PageDown")  # the wall's window hands the key to the lead's
        for page in pages:
            expect(page.locator(".k-caption")).to_have_text(sentence)
    assert seen(lead) == told
    lead.keyboard.press("PageUp")
    for page in pages:
        expect(page.locator(".k-caption")).to_have_text(told[-2])
    held.together(*pages)
    for _ in told[2:-1]:
        lead.keyboard.press("PageUp")
    for page in pages:
        expect(page.locator(".k-caption")).to_have_text(told[1])
        expect(page.locator('[data-server="n1"] [data-cell="vote"]')).to_contain_text("n3")


def test_the_explanation_has_a_press_of_its_own(open_page, served):
    held = on_plan(open_page, served, VOTES | {"to": "crash"})
    lead, wall, ada = held.lead, held.projector(), held.phone("Ada")
    lead.keyboard.press("PageDown")
    ada.locator(".k-way").last.click()
    reveal(lead)
    read_to_the_end(lead)
    expect(wall.locator(".k-caption")).to_contain_text("make n3 the leader")
    assert [page.locator(".k-why").count() for page in (lead, wall, ada)] == [1, 0, 0]

    press(lead, "class.step.explain")
    for page in (wall, ada):
        expect(page.locator(".k-why .k-piece > span").last).to_have_text(re.compile(r"\w"))
        expect(page.locator(".k-caption")).to_be_hidden()
    expect(wall.locator(".k-results li:visible")).to_have_text(re.compile("✓.*3"))
    expect(ada.locator(".k-results")).to_be_hidden()
    ada.get_by_text(text("class.question.tally")).click()
    expect(ada.locator(".k-results .own")).to_be_visible()

    lead.keyboard.press("PageUp")
    expect(wall.locator(".k-results li:visible")).to_have_count(3)
    expect(wall.locator(".k-caption:visible")).to_contain_text("make n3 the leader")
    press(lead, "class.step.explain")
    expect(wall.locator(".k-why")).to_be_visible()
    record(wall, ".k-caption")
    press(lead, "class.next")
    expect(wall.locator(".k-caption:visible")).to_contain_text("These messages are its")
    assert [it for it in seen(wall) if "make n3 the leader" in it] == []
    expect(wall.locator(".k-asked")).to_have_count(0)


def test_a_long_question_and_its_run_come_in_turns(open_page, served):
    held = on_plan(
        open_page,
        served,
        TWO_LEADERS,
        {"kind": "lesson", "minutes": 12, "lesson": "raft-replication", "to": "fork"},
    )
    lead, wall, ada = held.lead, held.projector(), held.phone("Ada", script=LISTENING)
    ada.set_viewport_size(LAPTOP_MAGNIFIED)
    lead.keyboard.press("PageDown")
    expect(wall.locator(".k-question")).to_contain_text("basic Raft")
    expect(wall.locator(".k-asked")).not_to_contain_text(re.compile("two leaders|No, only one"))
    ada.locator(".k-way").first.press("Enter")
    for page in (wall, lead):  # a desk that knows of no answer only warns
        expect(page.locator(".k-count")).to_contain_text("1 of 1")

    record(wall, ".caption-words")
    lead.keyboard.press("PageDown")
    expect(ada.locator(".k-caption p", has_text="no more heartbeats")).to_be_visible()
    expect(ada.locator('[data-node="n1"] .body')).to_be_visible()
    expect(wall.locator(".k-results")).to_contain_text("No, only one")
    expect(ada.locator(".k-verdict")).to_be_visible()
    assert [it for it in seen(wall) if "hears nothing" in it and "n3 leads" not in it] == []
    press(lead, "class.step.explain")
    wait_to_hear(ada, "commits nothing")
    expect(ada.locator(".k-why .k-piece").first).to_be_visible()

    lead.keyboard.press("PageDown")
    wait_to_hear(ada, "Raft: replicating the log")
    expect(lead.locator("#k-lesson")).to_be_visible()
    crash(lead, "n1")
    expect(button(lead, "class.predict.ask")).to_be_visible()


def test_the_wall_keeps_up_with_answers_and_presses(open_page, served):
    held = on_plan(open_page, served, TWO_LEADERS)
    lead, wall, ada = held.lead, held.projector(), held.phone("Ada")
    wall.evaluate("performance.now = () => 1")  # no turn ends
    lead.keyboard.press("PageDown")
    expect(wall.locator(".k-options")).to_have_text("")
    ada.locator(".k-way").first.click()
    expect(wall.locator(".k-options")).to_contain_text("No, only one")
    reveal(lead)
    press(lead, "class.step.explain")
    expect(wall.locator(".k-why .k-piece > span").first).to_contain_text("The old leader")


def committed_entry(lead, wall, ada):
    for page in (lead, wall, ada):
        expect(page.locator(".k-question")).to_be_visible()
        expect(page.locator('.cell[data-look="solid"]')).to_be_visible()
        expect(page.locator(".label-verdict, .label-majority")).to_have_count(0)
        expect(page.locator(".stage-box > .caption")).to_be_hidden()
    reveal_unanswered(lead)
    for page in (lead, wall):
        expect(page.locator(".label-verdict")).to_be_visible()


def laws(lead, wall, ada):
    named = wall.locator(".k-panel .p-law")
    expect(named.nth(1)).to_be_visible()
    expect(named.nth(1).locator(".p-law-mark")).to_be_hidden()
    expect(ada.locator(".k-panel")).to_be_hidden()
    reveal_unanswered(lead)
    expect(named.nth(1).locator(".p-law-mark")).to_be_visible()
    expect(named.locator("p")).to_have_count(0)


def lanes(lead, wall, ada):
    for page in (wall, ada):
        expect(page.locator(".client-lanes .op:not(.value)")).to_have_count(3)
        expect(page.locator(".op-verdict")).to_have_count(0)
    reveal_unanswered(lead)
    expect(wall.locator(".k-caption")).to_contain_text("The copies arrive")
    lead.keyboard.press("PageDown")
    expect(wall.locator(".op-verdict")).to_have_text("✓ sequentially consistent")
    expect(wall.locator(".op-rank")).to_have_text(["2", "3", "1"])


def shell(lead, wall, _):
    expect(wall.locator(".z-typed").last).to_have_text("create -s /app/n- x")
    expect(wall.locator(".zt-inset")).to_be_hidden()
    expect(wall.locator("[data-server=n1] .shelf")).to_contain_text("1.8")
    reveal_unanswered(lead)
    expect(wall.locator(".zt-inset")).to_be_visible()


def test_a_lessons_picture_shows_its_conclusion_only_after_the_reveal(open_page, served):
    asked = {
        committed_entry: steps("raft-replication", "answer"),
        laws: steps("safety-liveness", "slow"),
        lanes: steps("consistency-models", "sequential"),
        shell: steps("zk-znodes", "failed"),
    }
    held = on_plan(open_page, served, *asked.values())
    lead, wall, ada = held.lead, held.projector(), held.phone("Ada")
    wall.set_viewport_size({"width": 1920, "height": 1080})
    held.begin()
    for number, check in enumerate(asked):
        if number:
            next_part(held)
        expect(ada.locator(".k-way").first).to_be_visible()
        check(lead, wall, ada)


def test_every_screen_shows_the_panel_that_a_step_speaks_of_but_not_its_rules(open_page, served):
    panels = {
        ".m-chart": steps("2pc-blocks", "every"),
        "canvas": steps("clocks", "message"),
        ".z-typed": steps("zk-znodes", "stat"),
    }
    herd = {"kind": "lesson", "minutes": 9, "lesson": "zk-lock", "from": "herd"}
    held = on_plan(open_page, served, steps("paxos-safe", "red"), *panels.values(), herd)
    lead, wall, ada = pages = held.lead, held.projector(), held.phone("Ada")
    held.begin()
    banner = ada.locator(".taught .banner:not([hidden])")
    expect(banner).to_contain_text(text("stage.rule.many"), use_inner_text=False)
    expect(ada.locator(".banner")).to_be_hidden()
    for shown in panels:
        next_part(held)
        for page in pages:
            expect(page.locator(f".k-panel {shown}").first).to_be_visible()
            expect(page.get_by_text("Click an event")).to_be_hidden()
    press(ada, "class.plan.explore")
    expect(ada.locator(".k-panel")).to_be_hidden()
    ada.close()

    next_part(held)
    expect(wall.locator(".k-caption")).to_have_text(held.screen.words["en"])
    wall.locator(".zt").evaluate("it => void (globalThis.tree = it)")
    for _ in range(2):
        coming = lead.locator(".k-preview .sb-words").inner_text()
        lead.keyboard.press("PageDown")
        for page in (wall, lead):
            expect(page.locator(".k-caption")).to_have_text(coming)
    assert wall.evaluate("tree.isConnected"), "the tree stays from press to press"
