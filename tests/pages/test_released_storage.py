"""What each release has stored in a browser is still shown (tests/released/browser: its `localStorage`)."""

import json
import re

import pytest

from tests.people.controls import like, text_of
from tests.people.learner import SAMPLES, unfolded, with_stored
from tests.people.shop import rest
from tests.simulated.expect import expect

RELEASES = sorted(file.stem for file in SAMPLES.glob("*.json"))


EARLIER = "Correct under the earlier rule. Now prove it"


A_DAY_LATER = """() => {
  for (const key of Object.keys(localStorage).filter(key => /progress.(lesson|topic|skill):/.test(key)))
    localStorage[key] = localStorage[key].replace(/(?<="(due|day)":)[1-9]\\d*/g, day => day - 1);
}"""


def sample(release):
    return json.loads((SAMPLES / f"{release}.json").read_text(encoding="utf-8"))


def go_on_until(page, step, selector):
    """Open `LESSON#STEP`, and press on within that step."""
    page.goto(f"/lessons/{step}")
    page.wait_for_selector("body.ready .l-caption")
    while not page.locator(selector).count():
        assert page.url.endswith(step)
        page.keyboard.press("ArrowRight")
        page.wait_for_selector('#card:is([data-phase="playing"], [data-phase="done"])')


@pytest.mark.parametrize("release", RELEASES)
def test_progress_and_belongings_are_shown(open_page, release):
    """One lesson has gained a challenge since, and another has renamed its choices."""
    page = with_stored(open_page, sample(release), "/lessons")
    state = unfolded(page, "[data-lesson=zk-lock]").locator(".le-word")
    expect(state).to_contain_text(text_of("lessons.state.done"))
    solved = text_of("lessons.state.solved"), text_of("lessons.state.solved-some", solved=1, of=2)
    expect(state).to_contain_text(re.compile("|".join(map(re.escape, solved))))
    expect(unfolded(page, "[data-lesson=silence]")).to_contain_text(like("lessons.state.begun"))
    if release != "4a3d509":  # it had none of these
        expect_belongings(page)
    go_on_until(page, "silence#cut", ".l-said")
    expect(page.locator(".l-said")).to_contain_text("Anna")


def expect_belongings(page):
    expect(unfolded(page, "[data-lab=acceptor]")).to_contain_text(
        text_of("lessons.labs.solved", done=1, of=2)
    )
    expect(page.locator(".le-own")).to_contain_text("My lesson")
    draft = "async () => (await import('/static/js/learn/workbench/drafts.js')).latestDraft().source"
    assert page.evaluate(draft) == "# my ring"
    plans = "async () => (await import('/static/js/teach/plans/storage.js')).knownPlans()[0].title"
    assert "Week 3: Raft" in page.evaluate(plans).values()


def test_an_exam_taken_under_the_earlier_rule_keeps_its_result(open_page):
    """That release showed "8 of 8 right", and a saved "5 of 8"."""
    page = with_stored(open_page, sample("0bf66497"), "/exam")
    expect(page.locator("#old-score")).to_contain_text("8 of 8 correct under the earlier rule")
    expect(page.locator("#score")).to_have_text("4 of 8 done.")
    expect(page.get_by_text(EARLIER)).to_have_count(4)
    page.locator("#anew").click()
    page.reload()
    saved = ["5 of 8 under the earlier rule", "4 of 8 (8 under the earlier rule)"]
    expect(page.locator("#tries li")).to_contain_text(saved)
    expect(page.locator("#old-score")).to_be_hidden()


def test_the_earlier_result_comes_along_in_a_file(open_page):
    page = with_stored(open_page, sample("492d1f10"), "/lessons")
    load = "async text => (await import('/static/js/learn/progress/file.js')).loadProgress(text)"
    page.evaluate(load, sample("0bf66497")["quorumscope.lessons"])
    page.goto("/exam")
    expect(page.get_by_text(EARLIER)).to_have_count(4)


def test_a_guess_under_todays_rule_stays_a_guess(open_page):
    page = with_stored(open_page, sample("492d1f10"), "/exam")
    expect(page.locator("[data-task=exam-half-a-transfer] .le-word")).to_contain_text("You guessed right")
    expect(page.locator("#tries li")).to_contain_text("4 of 8")
    expect(page.locator(".le-mine")).not_to_contain_text("earlier rule")


def test_an_exam_under_way_has_its_answers(open_page):
    page = with_stored(open_page, sample("1.5.0"), "/exam")
    expect(page.locator(".pr-numbers .answered")).to_have_count(2)


@pytest.mark.parametrize("release", ["e7eb4c04", "1.5.0"])
def test_a_won_round_keeps_its_picture_and_its_link(open_page, release):
    page = with_stored(open_page, sample(release), "/lessons/break-it")
    picture = page.locator("[data-round=shop-close].done .r-picture")
    expect(picture).to_have_attribute("href", "/lessons/shop-close?moves=crash+n2%2Ccrash+n3#close")
    picture.click()
    assert rest(page) == "won"


@pytest.mark.parametrize("release", ["2aa89f96", "1.5.0"])
def test_build_it_goes_on_where_it_was_left(open_page, release):
    page = with_stored(open_page, sample(release), "/lessons/build-it")
    page.wait_for_url("**/build-it?path=need-boss,need-two")
    expect(page.locator("[data-turn^=conflict]").first).to_be_visible()


def test_the_guesses_of_1_3_0_keep_their_verdicts(open_page):
    stored = json.loads((SAMPLES.parent / "wrong-guesses-1.3.0.json").read_text(encoding="utf-8"))
    page = with_stored(open_page, stored, "/lessons")
    expect(unfolded(page, "[data-lesson=raft-election]")).to_contain_text(like("lessons.state.begun"))
    for step, verdict in {
        "raft-election#timers": "wrong",
        "raft-election#votes": "right",
        "raft-election#crash": "chance",
        "raft-election#same-moment": "wrong",
        "consistency-models#inversion": "wrong",
    }.items():
        go_on_until(page, step, ".l-verdict")
        expect(page.locator(f".l-verdict.{verdict} .l-said")).to_be_visible()


def test_the_wrong_guesses_of_1_4_0_come_back_for_a_review(open_page):
    """One is a lesson's and one a topic's. A third guess was right."""
    page = with_stored(open_page, sample("1.4.0"), "/healthz")
    page.evaluate(A_DAY_LATER)
    page.goto(page.url.replace("/healthz", "/"))
    expect(page.locator(".review-card")).to_contain_text("2 questions that you got wrong")
