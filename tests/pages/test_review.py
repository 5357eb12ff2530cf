"""A lesson ends with a line and its challenge, practice asks what was taught, and wrong guesses come back."""

import json
import re

import pytest

from app.learn.lessons.remember import lines_to_remember
from app.learn.topics.source import topics
from tests.browser.sizes import PHONE
from tests.people.moves import play
from tests.people.practising import (
    A_DAY_LATER,
    answer,
    having_read,
    key_of,
    lesson,
    next_question,
    with_progress,
)
from tests.simulated.expect import expect
from tests.sweeping import sampled


def stored(page, task):
    return json.loads(page.evaluate(f"localStorage['quorumscope.progress.{task}']"))


def guess(page, served, is_right):
    """Answers the open question of a lesson, and skips to its verdict."""
    page.wait_for_selector('#card[data-phase="ask"]')
    name, id = re.search(r"/lessons/([\w-]+).*#(.+)", page.url).groups()
    steps = served.http.get(f"/api/lessons/{name}").json()["steps"]
    predict = next(it["predict"] for it in steps if it["id"] == id)
    choice = next(it["id"] for it in predict["choices"] if (it["id"] == predict["answer"]) == is_right)
    page.locator(f'[data-choice="{choice}"]').click()
    while page.locator("#card").get_attribute("data-phase") != "done":
        page.locator("button#next").click()


def go_on(page):
    """Presses on to the link that leaves the lesson, and follows it."""
    while not page.locator("a#next").count():
        page.locator("button#next").click()
    page.locator("a#next").click()


def ending(open_page, name, path, **options):
    return lesson(open_page, f"/lessons/{name}?path={path}#lesson.end", size=PHONE, **options)


def test_wrong_guesses_come_back_the_next_day_and_leave_the_lesson_as_it_was(open_page, served):
    page = lesson(
        open_page, "/lessons/two-phases?path=short#veto", size=PHONE, script=having_read("two-phases", far=5)
    )
    guess(page, served, False)
    page.get_by_role("button", name="Answer again").click()
    guess(page, served, True)
    page.goto("/topics/3pc#predict")
    page.wait_for_selector("#player[data-run]")
    page.locator(".f-scrub").fill("1000")
    page.locator("#prediction button").nth(topics()["3pc"].prediction.answer - 1).click()
    page.goto("/")
    expect(page.locator(".review-card")).to_have_attribute("hidden", "")
    page.evaluate(A_DAY_LATER)
    before = stored(page, "lesson:two-phases")
    page.reload()
    expect(page.locator(".review-card")).to_contain_text("2 questions that you got wrong")
    expect(page.locator(".review-card")).to_be_visible()
    page.locator(".review-card").click()
    expect(page.locator(".l-words .l-kind")).to_contain_text("Review 1 of 2")
    expect(page.locator(".l-verdict, .l-choice")).to_have_count(0)
    page.wait_for_selector(".stage-box [data-node][aria-label]", state="attached")
    page.locator("#next").click()
    guess(page, served, True)
    go_on(page)
    page.wait_for_selector("#player[data-run]")
    expect(page.locator("#prediction a")).to_have_attribute("href", "/lessons/2pc-blocks?path=short")
    after = stored(page, "lesson:two-phases")
    assert after["again"]["veto"]["round"] == 1
    assert after | {"again": None} == before | {"again": None}


def test_a_review_has_at_most_five_older_answers_and_then_the_skills_that_are_due(open_page, served):
    records = {"skill:quorum": {"answered": 1, "due": 1}}
    for name in ("two-phases", "2pc-blocks"):
        asked = [it for it in served.http.get(f"/api/lessons/{name}").json()["steps"] if it["predict"]]
        wrong = {
            it["id"]: next(c["id"] for c in it["predict"]["choices"] if c["id"] != it["predict"]["answer"])
            for it in asked
        }
        records[f"lesson:{name}"] = {"answers": wrong}
    page = open_page("/practice", PHONE, ready=False, script=with_progress(records))
    expect(page.locator(".review-card")).to_contain_text("5 questions that you got wrong, then 1 skill")
    page.locator(".review-card").click()
    for number in range(1, 6):
        expect(page.locator(".l-words .l-kind")).to_contain_text(f"Review {number} of 5")
        page.locator("#next").click()
        guess(page, served, number > 1)
        go_on(page)
    expect(page.locator("#advice")).to_contain_text("0 of 2 answered")
    expect(page.locator(".review-card:visible")).to_have_count(0)


@pytest.mark.parametrize("end", sampled(["?review#nothing", "?review=x&of=-1#roles", "?review"], 1))
def test_a_review_of_what_is_no_prediction_is_the_lesson(open_page, end):
    expect(lesson(open_page, f"/lessons/two-phases{end}").locator(".l-dot")).to_have_count(12)


def test_practice_waits_for_the_lesson_that_teaches_it(open_page, served):
    page = ending(open_page, "raft-election", "short")
    expect(page.locator(".l-caption")).to_contain_text(lines_to_remember()["raft-election"]["en"])
    expect(page.locator("#practise")).to_have_count(0)
    page.goto("/practice")
    expect(page.locator("#choice")).to_be_visible()
    expect(page.locator("#drill")).to_be_hidden()
    expect(page.locator("[data-skill=raft-electable] .pr-taught a")).to_have_text("Raft: replicating the log")
    expect(page.locator("#choice .primary:visible")).to_be_visible()
    page.locator("#choice").get_by_role("link", name="Paxos").click()
    expect(page.locator("#untaught")).to_contain_text("Paxos: why it is safe")
    page.evaluate(having_read("paxos-safe"))
    page.goto("/lessons/paxos-safe?path=short#lesson.end")
    page.locator("#practise").click()
    for number in range(5):
        if number:
            next_question(page)
        page.wait_for_selector(".pq-submit")
        answer(page, key_of(page, served)["response"])
    expect(page.locator("#onward")).to_have_attribute("href", "/lessons/paxos-safe?path=short#path.rules")


@pytest.mark.parametrize(
    ("skill", "name", "far", "untaught"),
    sampled(
        [
            ("raft-append", "raft-replication", 10, {"always-truncate", "heartbeat-unchecked"}),
            ("commit-recovery", "2pc-single-point", 10, {"restarts-count", "any-group"}),
        ],
        1,
    ),
)
def test_a_taught_skill_keeps_back_what_a_further_lesson_teaches(
    open_page, served, skill, name, far, untaught
):
    script = with_progress({f"lesson:{name}": {"far": far}})
    page = open_page(f"/practice/{skill}", ready=False, script=script)
    for _ in range(9):
        page.wait_for_selector(".pq-submit")
        key = key_of(page, served)
        assert not untaught & {it["rule"] for it in key["mistakes"]}
        assert "3PC" not in page.locator(".pq-prompt:visible").inner_text()
        answer(page, key["response"])
        next_question(page)


def test_an_ending_names_the_challenge_that_the_path_leaves_out_and_the_optional_lesson(open_page):
    page = ending(open_page, "2pc-blocks", "zookeeper")
    expect(page.locator("#to-challenge")).to_have_text("Challenge (1 step first)")
    expect(page.locator("#left-out")).to_have_count(0)
    page.locator("#optional").click()
    expect(page.locator(".l-path .l-kind")).to_contain_text("optional lesson")
    page.wait_for_selector("body.ready .l-caption")
    page.keyboard.press("Escape")
    page.evaluate("localStorage.clear();" + having_read("2pc-blocks", "2pc-single-point"))
    page.evaluate("location.hash = 'lesson.end'")
    expect(page.locator("#practise")).to_have_attribute("href", "/practice/commit-recovery")
    expect(page.locator("a#next")).to_have_attribute("href", "/lessons/2pc-lost-commit?path=zookeeper")


def test_a_won_challenge_leads_to_the_line_to_remember(open_page):
    page = lesson(open_page, "/lessons/one-or-many?path=short&challenge=grow#grow")
    page.locator(".l-challenge .l-button").click()
    assert play(page, "n4 n5 @n1 @n4 write") == "won"
    page.locator(".la-next").click()
    expect(page.locator(".l-caption")).to_contain_text(lines_to_remember()["one-or-many"]["en"])
    expect(page.locator("a#next")).to_have_attribute("href", "/lessons/transfer?path=short")


def test_with_nothing_due_the_front_page_keeps_no_room_for_the_card(open_page):
    script = with_progress({"skill:quorum": {"answered": 1, "due": 999_999}})
    page = open_page("/", PHONE, ready=False, script=script)
    assert page.locator(".h-returning").evaluate("it => getComputedStyle(it).display") == "none"
