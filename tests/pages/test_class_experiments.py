"""An experiment is a part of a plan, and is held with a clicker, a wall and a phone."""

import json
import re
import zlib
from base64 import urlsafe_b64encode

import pytest

from app.web.experiment_links import read_experiment
from tests.browser.sizes import LAPTOP
from tests.people.desk import (
    advance,
    caption,
    end_class,
    go_to_screen,
    main_button,
    read_to_the_end,
    run_to_its_end,
)
from tests.people.hands import STEP_PACE
from tests.people.held import CONTEXT, PLAYHEAD, on_plan
from tests.people.lectures import BY_A_BUTTON, END, LINKS, ON_ONE_FOLLOWER, experiment, exposed, record, seen
from tests.people.readers import read_until
from tests.released.stored import EXPERIMENTS, HERE
from tests.simulated.expect import expect
from tests.sweeping import sampled

LOST = f"""{PLAYHEAD}.views.find(it => it.view.parts).view.parts[0].stage.flights.air.flights
  .filter(it => it.fate === 'drop').map(it => it.m.dst).sort()"""
FORECASTS = ("stale", "can miss", "W + R")


def says_nothing_of_stale_reads(*pages):
    for page in pages:
        expect(page.locator(".pg-strip .stale")).to_have_count(0)
        words = exposed(page.locator("body"))
        assert [it for it in FORECASTS if it in words] == []


ENDINGS = [
    ("raft: marks, shared after the run", "Either", "is lost", "survives"),
    ("raft: a timer as an action of its own", "Yes", "survives", "is lost"),
    ("raft: the other ending", "Yes", "survives", "is lost"),
    ("zab: the other ending", "No", "is lost", "survives"),
    ("multi-paxos: the large button", "Either", "survives", "is lost"),
    ("paxos: a rival asks the server that has the value", "Yes", "survives", "is lost"),
    ("paxos: the other ending", "No", "is lost", "survives"),
]


@pytest.mark.parametrize(("name", "key", "ending", "other"), sampled(ENDINGS, 1))
def test_a_clicker_leads_through_the_vote_and_both_endings(
    world, open_page, served, name, key, ending, other
):
    held = on_plan(open_page, served, experiment(LINKS[name]), END)
    lead, shared = held.lead, read_experiment(LINKS[name])
    lead.keyboard.press("PageDown")
    read_to_the_end(lead)
    lead.link.delay = 0.25  # the desk then has its story before the room has heard of it
    if not name.startswith("paxos"):
        expect(lead.locator(".shelf .tone-stake").first).to_be_visible()
    advance(lead, "Let the class predict")
    lead.wait_for_function(f"() => {PLAYHEAD}.roomPlayer.session.isConfirmed")
    expect(lead.locator(".k-count")).to_be_visible()
    advance(lead, "Reveal votes")
    read_to_the_end(lead)
    expect(caption(lead)).to_contain_text(ending)
    expect(lead.locator(".k-results .right")).to_contain_text(key)
    advance(lead, "Explain why")
    expect(main_button(lead)).to_contain_text("What if nobody hears")
    lead.keyboard.press("PageDown")
    read_to_the_end(lead)
    expect(caption(lead)).to_contain_text(other)

    world.until(lambda: len(held.session.state.watched) == 2)
    first = held.session.state.watched[0]
    ours, authors = (
        it.actions[-1].origin for it in (read_experiment(first.link.partition("#e=")[2]), shared)
    )
    assert first.title["en"] == shared.title
    assert (ours.get("arranged"), ours["actions"]) == (authors.get("arranged"), authors["actions"])


def test_the_teachers_own_question_is_asked_in_the_plan_and_on_the_spot(open_page, served):
    own = {"text": {"en": "Who leads?"}, "choices": [{"en": "n2"}, {"en": "n4"}], "truth": "0"}
    samples = json.loads((HERE / "experiment-links.json").read_text(encoding="utf-8"))
    part = experiment(samples["posed"]["packed"])
    held = on_plan(open_page, served, part | own | {"explanation": {"en": "It has x=8."}}, part, END)
    lead, wall = held.lead, held.projector()
    lead.keyboard.press("PageDown")
    for label in ("Next sentence", "Next sentence", "Let the class predict"):
        advance(lead, label)
    expect(wall.locator(".k-question")).to_have_text("Who leads?")
    advance(lead, "Reveal votes")
    run_to_its_end(lead, wall)
    advance(lead, "Explain why")
    expect(wall.locator(".k-why")).to_have_text("It has x=8.")

    expect(main_button(lead)).to_contain_text("What if nobody hears")
    lead.get_by_role("button", name="Next part").click()
    expect(caption(wall)).to_contain_text("c1 sends x=8")
    lead.keyboard.press("PageUp")
    expect(wall.locator(".k-why")).to_have_text("It has x=8.")
    expect(wall.locator(".node.crashed")).to_have_count(1)
    lead.get_by_role("button", name="Undo, and change the marks").click()
    advance(lead, "Show the same run again")
    expect(wall.locator(".k-results")).to_be_visible()  # it has kept its votes
    assert len(held.session.state.questions) == 1
    go_to_screen(lead, "1/before/0")
    expect(caption(wall)).to_contain_text("c1 sends x=8")
    for _ in range(2):
        advance(lead, "Next sentence")
    expect(caption(lead)).to_contain_text("What if")
    lead.get_by_role("button", name="Ask the class").click()
    expect(lead.get_by_label("The question")).to_have_value(re.compile("What if"))
    lead.get_by_label("Choices, one per line").fill("It survives\nIt is lost")
    lead.get_by_role("button", name="Ask", exact=True).click()
    expect(wall.locator(".k-question")).to_contain_text("n4 times out first?")
    advance(lead, "Reveal votes")
    run_to_its_end(lead, wall)
    lead.get_by_label("Which is right?").select_option("0")
    lead.get_by_role("button", name="Save").click()
    expect(wall.locator(".k-results .right")).to_contain_text("It survives")
    assert all(it.link.startswith("/open?show=raft#e=") for it in held.session.state.questions)


def vote_and_run(held, wall, ada, answer):
    advance(held.lead, "Let the class predict")
    expect(wall.locator(".k-options")).to_have_count(1)
    assert not wall.locator(".k-options[data-waits]").count()
    logs = ada.locator(".shelf .cell").first
    expect(logs).to_be_visible()
    ada.locator(".k-way").nth(answer).click()
    expect(held.lead.locator(".k-count")).to_contain_text("1 of 1")
    advance(held.lead, "Reveal votes")
    expect(ada.locator(".k-truth")).to_be_visible()
    expect(logs).to_be_visible()
    run_to_its_end(held.lead, wall)


def test_where_timing_decides_a_clicker_reaches_both_endings(open_page, served):
    held = on_plan(open_page, served, experiment(ON_ONE_FOLLOWER), END)
    lead, wall, ada = held.lead, held.projector(), held.phone("Ada")
    ada.goto(f"{ada.url}?lang=zh")
    lead.keyboard.press("PageDown")
    expect(ada.locator(".k-experiment")).to_contain_text("只到达 n4")
    for _ in range(2):
        advance(lead, "Next sentence")
    expect(lead.locator(".label-request")).to_contain_text("waiting")
    vote_and_run(held, wall, ada, 0)
    expect(caption(wall)).to_contain_text("x=8 survives")
    expect(wall.locator(".k-results .right")).to_contain_text("timing decides")
    expect(ada.locator(".k-verdict.this-run")).to_be_visible()
    advance(lead, "Explain why")
    expect(wall.locator(".k-why")).to_contain_text("n1, n2")

    advance(lead, "What if nobody hears n4?")
    expect(caption(wall)).to_contain_text("nobody hears n4")
    expect(ada.locator(".k-experiment")).to_contain_text("另一种结局")
    expect(main_button(lead)).to_have_text("Next sentence")
    with held.on_slow_disk():
        lead.keyboard.press("PageUp")
        expect(wall.locator(".k-why")).to_contain_text("n1, n2")
        lead.keyboard.press("PageUp")
        expect(caption(wall)).to_contain_text("x=8 survives")
    advance(lead, "Explain why")
    advance(lead, "What if nobody hears n4?")
    read_to_the_end(lead)
    expect(caption(wall)).to_contain_text("is lost")  # and not the retry that follows
    assert len(held.session.state.questions) == 1
    expect(main_button(lead)).to_have_text("Next part")

    lead.evaluate(f"{PLAYHEAD}.roomPlayer.reporter.last.wall = -Infinity")  # as after a long explanation
    end_class(lead)
    expect(wall.locator(".k-over")).to_be_visible()
    lead.wait_for_selector("html:is([data-state=following], [data-state=resting])")
    assert "Others were waiting" not in lead.content()
    assert "Challenges" not in wall.locator("#class").inner_text()
    expect(ada.locator(".k-watched li")).to_contain_text(["只到达 n4", "另一种结局"])


def test_without_a_ready_question_no_vote_is_offered(world, open_page, served):
    moment = EXPERIMENTS["nwr-before"]["link"].partition("#e=")[2]
    held = on_plan(open_page, served, experiment(moment), END)
    lead = held.lead
    lead.keyboard.press("PageDown")
    go_to_screen(lead, "0/pose")
    advance(lead, "Go on")
    expect(lead.get_by_role("button", name="Ask your own")).to_be_visible()
    world.until(lambda: held.branch.story.steps)
    assert len(held.branch.story.steps) == 1
    read_to_the_end(lead)
    assert not held.session.state.questions


def test_a_moments_answer_is_marked_after_its_run(open_page, served):
    room = served.make(config={"services": ["raft"], "nodes": 3})
    journal = served.http.get(f"/api/rooms/{room['id']}/branches/b1/journal?seq=1").content
    moment = urlsafe_b64encode(zlib.compress(journal, wbits=-15)).decode().rstrip("=")
    words = {"text": {"en": "A leader?"}, "choices": [{"en": "One"}, {"en": "None"}], "truth": "0"}
    held = on_plan(
        open_page, served, {"kind": "question", "ask": "choices", "minutes": 2, "moment": moment} | words, END
    )
    lead, wall = held.lead, held.projector()
    lead.keyboard.press("PageDown")
    advance(lead, "Reveal votes")
    expect(wall.locator(".node.leads")).to_have_count(1)
    expect(wall.locator(".k-results")).to_be_visible()
    assert not wall.locator(".k-results .right").count()
    lead.keyboard.press("PageDown")
    expect(wall.locator(".k-results .right")).to_contain_text("One")


def test_the_wall_shows_a_buttons_marks_and_only_a_scenarios_own_sentences(open_page, served):
    scenario = {"kind": "scenario", "minutes": 1, "scenario": "10-zab-one-by-one"}
    held = on_plan(open_page, served, experiment(BY_A_BUTTON), scenario)
    lead, wall = held.lead, held.projector()
    lead.keyboard.press("PageDown")
    go_to_screen(lead, "0/pose")
    for page in (lead, wall):
        expect(caption(page)).to_contain_text("reaches only n2")
        expect(page.locator(".plan .plan-label")).to_be_visible()
    wall.wait_for_function(f"() => String({LOST}) === 'n1,n3,n4'")

    go_to_screen(lead, "1/scenario")
    expect(caption(wall)).to_contain_text("n1 is alone")
    record(wall, ".caption-words")
    lead.keyboard.press("PageDown")
    expect(caption(wall)).to_contain_text("n2 starts")
    assert [it for it in seen(wall) if not it.startswith(("n1 is alone", "n2 starts"))] == []


def test_an_nwr_experiment_marks_no_read_as_stale_before_its_run(open_page, served):
    moment = EXPERIMENTS["nwr-stale-read"]["link"].partition("#e=")[2]
    held = on_plan(open_page, served, experiment(moment), END)
    lead, wall, ada = held.lead, held.projector(), held.phone("Ada")
    lead.keyboard.press("PageDown")
    expect(main_button(lead)).to_have_text("Next sentence")
    while main_button(lead).inner_text() == "Next sentence":
        said = caption(lead).inner_text()
        lead.keyboard.press("PageDown")
        expect(caption(lead)).not_to_have_text(said)
        says_nothing_of_stale_reads(wall, ada)
    for page in (wall, ada):
        expect(caption(page)).to_contain_text("What if")
        expect(page.locator(".pg-strip .button")).to_have_count(3)
    ada.keyboard.press("Alt+w")
    expect(ada.locator("#announcer")).to_contain_text("are up", use_inner_text=False)
    says_nothing_of_stale_reads(wall, ada)
    advance(lead, "Let the class predict")
    expect(wall.locator(".k-options")).to_have_count(1)
    says_nothing_of_stale_reads(wall, ada)
    ada.locator(".k-way").first.click()
    advance(lead, "Reveal votes")
    run_to_its_end(lead, wall)
    expect(wall.locator(".pg-strip .stale")).to_have_count(1)


def test_a_link_that_will_ask_its_reader_makes_no_forecast_at_its_marks(open_page):
    page = open_page(EXPERIMENTS["nwr-before"]["link"], LAPTOP, script=STEP_PACE, motion="reduce")
    page.locator(".what-if h2").wait_for()
    read_until(page, "ctx.playhead.arrangement?.length")
    page.wait_for_function(f"(ctx => ctx.lenses.onStage(ctx.lens).hidesCounts)({CONTEXT})")
    says_nothing_of_stale_reads(page)
