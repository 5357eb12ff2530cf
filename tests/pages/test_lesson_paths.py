"""The way into the lessons, and the paths that tell several as one argument."""

from app.learn.lessons.paths import paths
from app.learn.topics.source import topics
from app.texts import catalogue
from tests.people.learner import having_read, lesson
from tests.people.moves import to_screen
from tests.simulated.expect import expect

NOTE = "async it => (await import('/static/js/learn/progress/store.js')).progress.note(...it)"


def test_a_path_opens_with_the_problem_leaves_out_steps_and_ends_with_the_rules(open_page):
    page = lesson(open_page, "/lessons/3pc-partition?path=short", script=having_read("3pc-partition", far=6))
    expect(page.locator(".l-path h2")).to_have_text(paths()["short"]["3pc"][1].en[0])
    page.keyboard.press("ArrowRight")
    expect(page.locator(".l-path")).to_have_count(0)
    assert page.url.endswith("#assumption")
    expect(page.locator(".l-dot")).to_have_count(9)
    page.locator(".l-dot").nth(7).click()
    page.keyboard.press("ArrowLeft")
    page.wait_for_url("**#healed")
    page.locator("#next").click()
    page.wait_for_url("**#dilemma")
    to_screen(page, "ending")
    page.locator("a#next").click()
    rules = [rule.name["en"] for rule in topics()["3pc"].rule.values()]
    expect(page.locator(".l-path summary")).to_have_text(rules)
    expect(page.locator(".l-path .primary")).to_have_attribute("href", "/topics/3pc#predict")
    page.keyboard.press("Escape")
    expect(page.locator("#to-challenge")).to_have_attribute("href", "#only-slow")
    page.locator("#left-out").click()
    expect(page.locator(".l-dot")).to_have_count(11)
    page.locator(".top-crumb").click()
    expect(page.locator("[data-stop='3pc-partition']")).to_have_class("done")
    expect(page.locator("[data-lesson='3pc-partition'].done")).to_have_count(0)


def test_a_topic_closes_with_a_prediction_that_leads_to_the_next_lesson(open_page):
    asked = topics()["3pc"].prediction
    page = lesson(open_page, "/lessons/3pc-partition?path=short#path.rules")
    page.locator(".l-path .primary").click()
    page.wait_for_selector("#player[data-run]")
    page.locator(".f-scrub").fill("1000")
    expect(page.locator(".f-words")).to_have_text(asked.question["en"])
    expect(page.locator(".tp-balances span")).to_have_text(["A: 5000 → 4000?", "B: 5000 → 6000?"])
    expect(page.locator(".is-harmed")).to_have_count(0)
    page.locator("#prediction button").first.press("Enter")
    expect(page.locator("#prediction button").nth(asked.answer)).to_contain_text("✓")
    expect(page.locator("#prediction p")).to_have_text(catalogue("en", "topics")["topics.predict.wrong"])
    page.locator("#prediction .primary").click()
    page.wait_for_url("**/lessons/paxos-parliament?path=short*")


def test_a_chapter_ends_with_its_corrections_and_the_front_page_continues_there(open_page):
    page = lesson(open_page, "/lessons/zk-sessions?path=zookeeper", script=having_read("zk-sessions"))
    expect(page.locator(".l-path .l-kind")).to_contain_text("2.2")
    page.locator(".l-path button").click()
    page.keyboard.press("End")
    to_screen(page, "ending")
    page.locator("a#next").click()
    expect(page.locator("#znodes-tree")).to_be_visible()
    expect(page.locator("[data-stop].done")).to_have_attribute("data-stop", "zk-sessions")
    page.locator("#claim-numbered-globally a").click()
    expect(page.locator(".run-frame [src*='=47-zk-counter-per-parent']")).to_be_visible()
    page.locator("#claim-numbered-globally a").click()
    following = "/lessons/zk-watches?path=zookeeper"
    expect(page.locator("[open] > * > .ch-next")).to_have_attribute("href", following)
    page.locator("#shell").click()
    page.reload()
    expect(page.locator("#shell-create")).to_be_visible()
    for address, button in (("/", ".h-returning a:visible"), ("/lessons", "main .primary")):
        page.goto(address)
        expect(page.locator(button)).to_have_attribute("href", following)
    page.locator("#forget").click()
    expect(page.locator("main .primary")).to_have_attribute("href", "/lessons/one-or-many?path=short")


def test_a_won_game_counts_and_a_lesson_beside_the_paths_is_continued(open_page):
    page = open_page("/lessons", ready=False)
    page.evaluate(NOTE, ["challenge", "build-it/paxos", {"solved": True}])
    page.evaluate(NOTE, ["lesson", "saga", {"at": "fails", "far": 3}])
    page.reload()
    page.wait_for_function("() => document.querySelector('#bar').value === 1")
    expect(page.locator("[data-game].done")).to_have_attribute("id", "build")
    expect(page.locator("main .primary")).to_have_attribute("href", "/lessons/saga#fails")


def test_the_front_page_continues_no_lesson_that_was_never_opened(open_page):
    page = open_page("/lessons/pigeons#read", ready=False)
    page.wait_for_function("() => JSON.stringify(localStorage).includes('pigeons')")
    page.goto("/")
    expect(page.locator(".h-returning a:visible")).to_have_attribute("href", "/lessons")
