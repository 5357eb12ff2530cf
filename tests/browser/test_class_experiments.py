"""An experiment's link is pasted into a plan, and held with a clicker, a wall and a phone."""

import json
import re

import pytest
from playwright.sync_api import expect

from tests.browser.sizes import LAPTOP, PHONE
from tests.browser.test_evening import go_to_screen
from tests.people.hands import STEP_PACE, Hands
from tests.people.held import CONTEXT, PLAYHEAD, Held, crash, on_plan, on_room
from tests.people.rooms import Room
from tests.released.stored import EXPERIMENTS, HERE
from tests.serving import wait_until
from tests.teach.classes.test_plan import packed

RELEASED = json.loads((HERE / "experiments-1.2.0.json").read_text(encoding="utf-8"))
SAMPLES = json.loads((HERE / "experiment-links.json").read_text(encoding="utf-8"))
ON_ONE_FOLLOWER = (
    "359.XVBBboQwDLz3FVZ6NVKchBAOVZ_RA-IQQRArUWATqLa3fUj7uX1JDauqbGMl8kwczzhiOH2EjMRTVZEuLCokSYQm52wL"
    "m1ONlTOSF0osTFlYjcoZ7VDuYRWVruAiMUy-hYZg6jqYRoi-WwT-Z8_rFNd35mM4ryEt29W8LnABd3jUxmmGZ2UoPwJ7BI5B"
    "E33qYdScCnZQKW57byCwYkKikvtCIsWWd0ojoa5RMtDH-mrvzfldVm8j_TGsbR4ZNpBvzBxDSr9msiH4NkSBtn7QN8aWzuwU"
    "GTbAR2a2rWokLh3XYUDx1vsFTh3crl9pmWKAy4u7Xb8hBt_0IfEHDZ8wGgQ_tjw27JIhvQqe5gcz"
)
"""In live Raft, x=8 reaches only n4, and the leader crashes."""
BY_A_BUTTON = (
    "522.lZG_TuNAEMZ7nmK1FGkmYndtxw4S114Lte1isdckYuPN2Q4IEFJERYHuGmhQgKuuoECpuD8KPAzCEV1e4cYLxR1SCnalndFv"
    "vxl9mqG6v6faDl0JQ-74HRAQCAbCcSDAXIDveDGEgcvwAAOv63WYD9zjwveA2Rt4HT9wUEW1kSlJODFZRkxOCplVFN7TLyNTjAbI"
    "K6V1w2W5S1pHETXDiK5HNCmUrFREIaJDWfUsW-uh1rQtTGUlLUxF92D789aGpTLRCENsM1TFoMTc4YjLpKcGysr3TaFTq-2nFsj8"
    "wOT4dxwjy7TcaarEcasxeWjMrlLYCn0mhSx7JPcwTQszJJv4mFJqRKT9ieT8vwLSzwh2XiZ2PiJ2l4gpDjsUQP91SSFE-rYY8RY5"
    "YwHzAvxoNipcHzfr2sjBjYHFMeQjrYHWP07m1xPyNJ683E3rh4vF7PJ1D-R19Kv8aXxVf7utT6cvj48kF4vZWf37_vnXeeO1vruY"
    "T_4gep5dzsdf599_LmY3FNv_BQz"
)
"""In live ZooKeeper, one button has crashed the leader during a write that reaches only n2."""
END = {"kind": "slide", "minutes": 1, "text": {"en": "The end"}}
PASTE = """text => {
  const clipboardData = new DataTransfer();
  clipboardData.setData('text', text);
  document.body.dispatchEvent(new ClipboardEvent('paste', {clipboardData, bubbles: true}));
}"""
SAID_UNTIL = """last => {
  const shown = [...document.querySelectorAll('.caption-words')].flatMap(it => it.innerText.trim() || []);
  window.said = [...new Set([...(window.said ?? []), ...shown])];
  return shown.some(it => it.startsWith(last)) && said;
}"""
LOST = f"""{PLAYHEAD}.views.find(it => it.view.parts).view.parts[0].stage.flights.air.flights
  .filter(it => it.fate === 'drop').map(it => it.m.dst).sort()"""


def caption(page):
    return page.locator(".caption-words:visible")


def forward(lead):
    return lead.locator(".k-next .primary")


def press(lead, label):
    expect(forward(lead)).to_have_text(label)
    lead.keyboard.press("PageDown")


IS_AT_RESULT = f"""() => {{ const {{narrator, lens, playhead}} = {CONTEXT};
  return playhead.player.isLast || narrator.narrationOf(lens.service)?.key.includes('.answer.') }}"""
"""The desk's button changes its words a moment later."""


def run_to_its_end(lead, wall):
    """The wall marks no answer before the last sentence."""
    expect(forward(lead)).to_have_text("Next sentence")
    while forward(lead).inner_text() == "Next sentence" and not lead.evaluate(IS_AT_RESULT):
        expect(wall.locator(".k-results")).to_be_visible()
        assert not wall.locator(".k-results .right, .k-why").count()
        said = caption(lead).inner_text()
        lead.keyboard.press("PageDown")
        expect(caption(lead)).not_to_have_text(said)


def read_to_the_end(lead):
    expect(forward(lead)).to_have_text("Next sentence")
    while forward(lead).count() and forward(lead).inner_text() == "Next sentence":
        said = caption(lead).inner_text()
        lead.keyboard.press("PageDown")
        expect(caption(lead)).not_to_have_text(said)


def paste_into_plan(open_page, served, link):
    plan = {"version": 1, "title": {"en": "Mine"}, "parts": [END]}
    key = served.http.post("/api/plans", json={"plan": plan}).json()["key"]
    lead = open_page(f"/plan#{key}", LAPTOP, ready=False, motion="reduce")
    lead.locator(".fs-card").wait_for()
    lead.evaluate(PASTE, f"Look at this: {served.address}{link}.")
    lead.locator(".fs-pane[data-kind=experiment]").get_by_label("Title").fill("Who has x=8?")
    expect(lead.locator(".pl-fields .fs-help").first).to_be_visible()
    lead.get_by_role("button", name="Move part 2 earlier").click()
    lead.get_by_role("button", name="Teach it now").click()
    lead.wait_for_selector(".informed .node", state="attached")
    return Held(open_page, served, lead)


def test_a_pasted_link_is_held_to_both_endings(open_page, served):
    held = paste_into_plan(open_page, served, RELEASED["raft"]["link"])
    lead, wall, ada = held.lead, held.projector(), held.phone("Ada")
    lead.keyboard.press("PageDown")
    for sentence in ("c1 sends x=8", "logs x=8"):
        for page in (wall, ada):
            expect(caption(page)).to_contain_text(sentence)
            expect(page.locator(".k-experiment")).to_contain_text("Who has x=8?")
        press(lead, "Next sentence")
    expect(wall.locator(".plan-label").get_by_text("will crash")).to_be_visible()
    Hands(lead).lose("→ n5")  # so that the chosen timer decides
    expect(wall.locator(".k-experiment")).to_have_count(0)  # its title is about another experiment

    for ending, timer in (("No", "n2"), ("Yes", "")):
        press(lead, "Let the class predict")
        ada.get_by_role("button", name="Yes").click()
        expect(lead.locator(".k-count")).to_contain_text("1 of 1")
        press(lead, "Reveal votes")
        expect(ada.locator(".k-truth")).to_contain_text("Watch the run. The answer follows.")
        run_to_its_end(lead, wall)
        expect(wall.locator(".k-results .right")).to_contain_text(ending)
        expect(ada.locator(".k-verdict")).to_have_text("Right" if ending == "Yes" else "Not quite")
        expect(caption(wall)).to_contain_text("survives" if ending == "Yes" else "is lost")
        assert not wall.locator(".k-why").count()
        press(lead, "Explain why")
        expect(wall.locator(".k-why")).to_contain_text("wins")
        expect(wall.locator(".k-question > :not(.k-given)")).to_contain_text("Will x=8 survive?")
        if timer:
            lead.get_by_role("button", name="Undo, and change the marks").click()
            expect(wall.locator(".k-asked")).to_have_count(0)
            lead.locator(f'.timer-target[aria-label*="{timer}"]').click()

    press(lead, "What if nobody hears n2?")
    read_to_the_end(lead)
    press(lead, "Next part")
    expect(wall.locator(".k-board")).to_contain_text("The end")

    lead.get_by_role("button", name="End the class").click()
    lead.locator(".danger").click()
    links = ada.get_by_role("link", name="Watch the experiment again")
    expect(links).to_have_count(2)
    reader = open_page(links.last.get_attribute("href"), PHONE, script=STEP_PACE, motion="reduce")
    expect(caption(reader)).to_contain_text("c1 sends x=8")


@pytest.mark.slow
def test_the_teachers_own_question_is_asked_in_the_plan_and_on_the_spot(open_page, served):
    own = {"text": {"en": "Who leads?"}, "choices": [{"en": "n2"}, {"en": "n4"}], "truth": "0"}
    part = {"kind": "experiment", "minutes": 5, "moment": SAMPLES["posed"]["packed"]}
    held = on_plan(open_page, served, part | own | {"explanation": {"en": "It has x=8."}}, part, END)
    lead, wall = held.lead, held.projector()
    lead.keyboard.press("PageDown")
    for label in ("Next sentence", "Next sentence", "Let the class predict"):
        press(lead, label)
    expect(wall.locator(".k-question")).to_have_text("Who leads?")
    press(lead, "Reveal votes")
    run_to_its_end(lead, wall)
    press(lead, "Explain why")
    expect(wall.locator(".k-why")).to_have_text("It has x=8.")

    expect(forward(lead)).to_contain_text("What if nobody hears")
    lead.get_by_role("button", name="Next part").click()
    expect(caption(wall)).to_contain_text("c1 sends x=8")
    lead.keyboard.press("PageUp")
    expect(wall.locator(".k-why")).to_have_text("It has x=8.")
    expect(wall.locator(".node.crashed")).to_have_count(1)
    lead.get_by_role("button", name="Undo, and change the marks").click()
    press(lead, "Show the same run again")
    expect(wall.locator(".k-results")).to_be_visible()  # it has kept its votes
    assert len(held.session.state.questions) == 1
    go_to_screen(lead, "1/before/0")
    expect(caption(wall)).to_contain_text("c1 sends x=8")
    for _ in range(2):
        press(lead, "Next sentence")
    expect(caption(lead)).to_contain_text("What if")
    lead.get_by_role("button", name="Ask the class").click()
    expect(lead.get_by_label("The question")).to_have_value(re.compile("What if"))
    lead.get_by_label("Choices, one per line").fill("It survives\nIt is lost")
    lead.get_by_role("button", name="Ask", exact=True).click()
    expect(wall.locator(".k-question")).to_contain_text("n4 times out first?")
    press(lead, "Reveal votes")
    run_to_its_end(lead, wall)
    lead.get_by_label("Which is right?").select_option("0")
    lead.get_by_role("button", name="Save").click()
    expect(wall.locator(".k-results .right")).to_contain_text("It survives")
    assert all(it.link.startswith("/open?show=raft#e=") for it in held.session.state.questions)


def vote_and_run(held, wall, ada, answer):
    press(held.lead, "Let the class predict")
    expect(wall.locator(".k-options")).to_have_count(1)
    assert not wall.locator(".k-options[data-waits]").count()
    logs = ada.locator(".shelf .cell").first
    expect(logs).to_be_visible()
    ada.locator(".k-way").nth(answer).click()
    expect(held.lead.locator(".k-count")).to_contain_text("1 of 1")
    press(held.lead, "Reveal votes")
    expect(ada.locator(".k-truth")).to_be_visible()
    expect(logs).to_be_visible()
    run_to_its_end(held.lead, wall)


@pytest.mark.slow
def test_where_timing_decides_a_clicker_reaches_both_endings(open_page, served):
    held = on_plan(open_page, served, {"kind": "experiment", "minutes": 5, "moment": ON_ONE_FOLLOWER}, END)
    lead, wall, ada = held.lead, held.projector(), held.phone("Ada")
    ada.set_viewport_size({"width": 390, "height": 664})
    lead.set_viewport_size({"width": 1366, "height": 640})
    ada.goto(f"{ada.url}?lang=zh")
    lead.keyboard.press("PageDown")
    expect(ada.locator(".k-experiment")).to_contain_text("只到达 n4")
    for _ in range(2):
        press(lead, "Next sentence")
    expect(lead.locator(".label-request")).to_contain_text("waiting")
    vote_and_run(held, wall, ada, 0)
    expect(caption(wall)).to_contain_text("x=8 survives")
    expect(wall.locator(".k-results .right")).to_contain_text("timing decides")
    expect(ada.locator(".k-verdict.this-run")).to_be_visible()
    press(lead, "Explain why")
    expect(wall.locator(".k-why")).to_contain_text("n1, n2")

    press(lead, "What if nobody hears n4?")
    expect(caption(wall)).to_contain_text("nobody hears n4")
    expect(ada.locator(".k-experiment")).to_contain_text("另一种结局")
    expect(forward(lead)).to_have_text("Next sentence")
    with held.on_slow_disk():
        lead.keyboard.press("PageUp")
        expect(wall.locator(".k-why")).to_contain_text("n1, n2")
        lead.keyboard.press("PageUp")
        expect(caption(wall)).to_contain_text("x=8 survives")
    press(lead, "Explain why")
    press(lead, "What if nobody hears n4?")
    read_to_the_end(lead)
    expect(caption(wall)).to_contain_text("is lost")  # and not the retry that follows
    assert len(held.session.state.questions) == 1
    expect(forward(lead)).to_have_text("Next part")

    lead.evaluate(f"{PLAYHEAD}.roomPlayer.reporter.last.wall = -Infinity")  # as after a long explanation
    lead.get_by_role("button", name="End the class").click()
    lead.locator(".danger").click()
    expect(wall.locator(".k-over")).to_be_visible()
    lead.wait_for_selector("html:is([data-state=following], [data-state=resting])")
    assert "Others were waiting" not in lead.content()
    assert "Challenges" not in wall.locator("#class").inner_text()
    expect(ada.locator(".k-watched li")).to_contain_text(["只到达 n4", "另一种结局"])


@pytest.mark.slow
def test_a_scenario_has_the_rooms_drawing_and_no_panel_covers_next(open_page, served):
    held = on_plan(open_page, served, {"kind": "scenario", "minutes": 1, "scenario": "31-even-split"}, END)
    lead, wall = held.lead, held.projector()
    lead.set_viewport_size({"width": 390, "height": 664})
    lead.evaluate(f"{CONTEXT}.layers.toggle('panel', true)")
    expect(lead.locator("#panel")).to_be_in_viewport(ratio=1)
    forward(lead).click()
    expect(caption(wall)).to_contain_text("two servers on each side")
    expect(wall.locator(".shelf")).to_have_count(4)
    expect(wall.locator(".stages").get_by_text("follower", exact=True).locator("visible=true")).to_have_count(
        0
    )


@pytest.mark.slow
def test_without_a_ready_question_no_vote_is_offered(open_page, served):
    moment = EXPERIMENTS["nwr-before"]["link"].partition("#e=")[2]
    held = on_plan(open_page, served, {"kind": "experiment", "minutes": 5, "moment": moment}, END)
    lead = held.lead
    lead.keyboard.press("PageDown")
    go_to_screen(lead, "0/pose")
    press(lead, "Go on")
    expect(lead.get_by_role("button", name="Ask your own")).to_be_visible()
    wait_until(lambda: held.branch.story.steps)
    assert len(held.branch.story.steps) == 1
    read_to_the_end(lead)
    assert not held.session.state.questions


@pytest.mark.slow
def test_a_moments_answer_is_marked_after_its_run(open_page, served):
    room = served.make(config={"services": ["raft"], "nodes": 3})
    moment = packed(served.http.get(f"/api/rooms/{room['id']}/branches/b1/journal?seq=1").text)
    words = {"text": {"en": "A leader?"}, "choices": [{"en": "One"}, {"en": "None"}], "truth": "0"}
    held = on_plan(
        open_page, served, {"kind": "question", "ask": "choices", "minutes": 2, "moment": moment} | words, END
    )
    lead, wall = held.lead, held.projector()
    lead.keyboard.press("PageDown")
    press(lead, "Reveal votes")
    expect(wall.locator(".node.leads")).to_have_count(1)
    expect(wall.locator(".k-results")).to_be_visible()
    assert not wall.locator(".k-results .right").count()
    lead.keyboard.press("PageDown")
    expect(wall.locator(".k-results .right")).to_contain_text("One")


@pytest.mark.slow
def test_a_students_link_from_an_improvised_class_opens_that_experiment(open_page, served):
    held = on_room(open_page, Room(served, services=["raft"]), after=1_000_000)
    lead, ada = held.lead, held.phone("Ada")
    lead.keyboard.press("PageDown")
    crash(lead, "n2")
    press(lead, "Let the class predict")
    ada.get_by_role("button", name="No server").click()
    expect(lead.locator(".k-count")).to_contain_text("1 of 1")
    said = caption(lead).inner_text()
    press(lead, "Reveal votes")
    lead.get_by_role("button", name="End the class").click()
    lead.locator(".danger").click()
    link = ada.get_by_role("link", name="Watch the experiment again").get_attribute("href")
    reader = open_page(link, PHONE, script=STEP_PACE, motion="reduce")
    expect(caption(reader)).to_have_text(said)
    expect(reader.locator(".node.crashed")).to_contain_text("n2")


def test_a_pasted_link_fills_the_empty_experiment_and_shows_its_key(open_page, served):
    plan = {"version": 1, "title": {"en": "Mine"}, "parts": [END]}
    key = served.http.post("/api/plans", json={"plan": plan}).json()["key"]
    page = open_page(f"/plan#{key}", LAPTOP, ready=False, motion="reduce")
    page.locator(".fs-add").click()
    page.get_by_role("button", name="Experiment").click()
    page.locator("#fs-chosen").click()  # a link may be pasted anywhere
    page.evaluate(PASTE, f"{served.address}/open?show=raft#e={ON_ONE_FOLLOWER}")
    expect(page.locator(".fs-pane").get_by_label("Title")).to_have_value(re.compile("reaches only n4"))
    expect(page.locator(".fs-card[data-kind=experiment]")).to_have_count(1)
    expect(page.locator(".pl-ready p").first).to_contain_text("Will x=8 survive?")
    expect(page.locator(".pl-ready .right")).to_contain_text("timing decides")


def test_the_wall_shows_a_buttons_marks_and_only_a_scenarios_own_sentences(open_page, served):
    scenario = {"kind": "scenario", "minutes": 1, "scenario": "10-zab-one-by-one"}
    held = on_plan(open_page, served, {"kind": "experiment", "minutes": 5, "moment": BY_A_BUTTON}, scenario)
    lead, wall = held.lead, held.projector()
    wall.set_viewport_size({"width": 1280, "height": 720})
    lead.set_viewport_size({"width": 1366, "height": 640})
    lead.keyboard.press("PageDown")
    go_to_screen(lead, "0/pose")
    for page in (lead, wall):
        expect(caption(page)).to_contain_text("reaches only n2")
        expect(page.locator(".plan .plan-label")).to_be_in_viewport(ratio=1)
    wall.wait_for_function(f"() => String({LOST}) === 'n1,n3,n4'")

    go_to_screen(lead, "1/scenario")
    expect(caption(wall)).to_contain_text("n1 is alone")
    lead.keyboard.press("PageDown")
    said = wall.wait_for_function(SAID_UNTIL, arg="n2 starts").json_value()
    assert [it for it in said if not it.startswith(("n1 is alone", "n2 starts"))] == []
