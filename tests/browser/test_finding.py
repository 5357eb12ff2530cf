"""The glossary's frames, the search's stored index, and what is fetched only when it is needed."""

import re

from app.learn.glossary.entries import questions
from app.sim.scenario import shipped_scenario
from tests.browser.pages import barriers, dress
from tests.browser.sizes import PHONE, WIDE
from tests.people.spoken import scrolls_sideways
from tests.simulated.expect import expect

FRAME = ".run-frame iframe"
LOADED = "performance.getEntriesByType('resource').map(it => it.name).join(' ')"
CRASH = next(it for it in questions() if it.run == "10-leader-crash")
TAUGHT = next(it for it in questions() if it.step.startswith("raft-election#") and not it.run)
RESULTS = "[data-state=ready] .se-result"
WATCH_STORAGE = """{
  window.stored = {opened: 0, written: 0};
  const {open} = IDBFactory.prototype, {put} = IDBObjectStore.prototype, wait = setTimeout;
  IDBFactory.prototype.open = function (...what) {
    stored.opened++;
    return open.apply(this, what);
  };
  IDBObjectStore.prototype.put = function (...what) {
    this.transaction.addEventListener('complete', () => stored.written++);
    return put.apply(this, what);
  };
  window.setTimeout = (run, ms) => wait(run, ms === 2000 ? 120_000 : ms);  // a busy machine reads slowly
}"""


def a_frame_takes_the_pages_language_and_theme(page):
    for control in ("#language", "#theme"):
        page.locator(control).dispatch_event("click")
    frame, script = page.frame_locator(FRAME), shipped_scenario(CRASH.run).config.script
    expect(frame.locator(".ready .e-words")).to_have_text(next(step.say["zh"] for step in script if step.say))
    expect(frame.locator("html")).to_have_attribute("data-theme", "dark")
    page.locator("#language").dispatch_event("click")
    expect(page.locator("html")).to_have_attribute("lang", "en")


def a_lessons_step_starts_by_itself(page):
    page.emulate_media(reduced_motion="no-preference")
    page.locator(f"#question-{TAUGHT.id} summary").click()
    frame = page.frame_locator(f"#question-{TAUGHT.id} {FRAME}")
    expect(frame.locator(".e-play")).to_have_attribute("title", "Pause")
    expect(frame.locator(".ready .e-words")).not_to_be_empty()
    page.emulate_media(reduced_motion="reduce")


def a_found_answer_opens_in_sight(page, served):
    page.goto(f"{served.address}/search?q=why does nobody use three phase commit in production")
    page.locator(f"{RESULTS}[href*='#question-']").first.click()  # it plays in place, and offers its entry
    page.locator(".se-source:visible").click()
    expect(page.locator(".gl-term details[open] > .run-frame")).to_be_in_viewport(ratio=1)
    expect(page.locator(".gl-term details[open] > p").first).to_be_in_viewport(ratio=0.5)  # both don't fit


def test_an_answer_plays_from_its_first_sentence_and_leads_to_the_room_at_that_moment(open_page, served):
    page = open_page("/glossary#question-aurora-quorum", PHONE, ready=False, motion="reduce")
    expect(page.locator("#term-replication-factor:target")).to_be_in_viewport()  # in place of a deleted entry
    assert not re.search("embed|recording", page.evaluate(LOADED))
    sentences = [step.say["en"] for step in shipped_scenario(CRASH.run).config.script if step.say]
    page.locator(f"#question-{CRASH.id} summary").click()
    frame = page.frame_locator(FRAME)
    words = frame.locator(".ready .e-words")
    expect(words).to_have_text(sentences[0])
    assert page.locator(FRAME).bounding_box()["width"] == PHONE[0]
    frame.locator(".e-play").press("ArrowRight")
    expect(words).to_have_text(sentences[1])
    with page.context.expect_page() as opened:
        frame.locator(".e-act").click()
    expect(opened.value.locator(".node.crashed")).to_have_count(1)
    opened.value.close()
    a_frame_takes_the_pages_language_and_theme(page)
    a_lessons_step_starts_by_itself(page)
    dress(page, WIDE)
    page.goto(f"{served.address}/glossary#term-odd-number")  # a term that has become a question
    for part in ("summary", ".run-frame"):
        expect(page.locator(f"details[open]#question-odd-number > {part}")).to_be_in_viewport(ratio=1)
    page.goto(f"{served.address}/models")
    page.locator('.md-node[href="#causal"]:visible').click()
    expect(page.locator("#causal")).to_be_in_viewport()


def test_the_search_comes_at_a_key_and_takes_its_stored_index_unless_a_document_has_changed(
    open_page, served
):
    def is_built(address):
        expect(page.locator(RESULTS).first).to_have_attribute("href", address)
        writes = page.evaluate("stored.opened - 1")
        page.wait_for_function("writes => stored.written === writes", arg=writes)
        return writes > 0

    page = open_page("/lessons/raft-election", PHONE, script=WATCH_STORAGE, motion="reduce")
    page.evaluate("void indexedDB.deleteDatabase('quorumscope-search')")
    page.locator(".l-caption .defined").first.wait_for()
    assert "search/terms" not in page.evaluate(LOADED)
    page.locator(".l-caption .defined").first.press("Enter")
    expect(page.locator(".gl-definition")).to_be_in_viewport(ratio=1)
    page.keyboard.press("Escape")
    assert not re.search("search/(questions|index|dialog)", page.evaluate(LOADED))
    page.keyboard.type("/epoch")
    assert is_built("/zookeeper-course#elections-zxid")
    assert barriers(page, context="dialog[open]") == []
    page.goto(f"{served.address}/search?q=epoch")
    assert not is_built("/zookeeper-course#elections-zxid")
    assert not scrolls_sideways(page)
    a_found_answer_opens_in_sight(page, served)
    page_of = {"kind": "page", "href": "/tools", "title": {"en": "Zebra"}, "passages": [{"en": "Zebra"}]}
    page.route("**/search/index.json", lambda route: route.fulfill(json=[page_of]))
    page.goto(f"{served.address}/search?q=zebra")
    assert is_built("/tools")
