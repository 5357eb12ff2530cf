"""A plan from its editor to the last part: its lead, a wall and two phones."""

from functools import partial

from tests.browser.sizes import PHONE, PROJECTOR, WIDE
from tests.people.desk import button, end_class, text, unfold
from tests.simulated.expect import expect

PLAN = {
    "version": 1,
    "title": {"en": "Waiting", "zh": "等待"},
    "parts": [
        {"kind": "lesson", "minutes": 5, "lesson": "2pc-blocks", "from": "ask", "to": "ask"},
        {
            "kind": "question",
            "minutes": 3,
            "ask": "choices",
            "text": {"en": "Who may decide?", "zh": "谁可以决定？"},
            "choices": [{"en": "All", "zh": "都行"}, {"en": "Nobody", "zh": "谁都不行"}],
            "truth": "1",
        },
        {"kind": "voices", "minutes": 2},
        {"kind": "lesson", "minutes": 9, "lesson": "raft-election"},
    ],
}


def test_a_short_plan_from_its_editor_to_the_last_part(open_page, served):
    open_page = partial(open_page, ready=False, motion="reduce")
    key = served.http.post("/api/plans", json={"plan": PLAN}).json()["key"]
    lead = open_page(f"/plan#{key}")
    first = lead.locator(".pl-two option:checked").first
    expect(first).to_contain_text("2 · c1 asks to move 1000", use_inner_text=False)  # an option has no box
    lead.locator(".fs-card").nth(2).click()
    lead.locator(".fs-pane").get_by_label(text("plan.voices.text")).fill("What is <b>unclear</b>?")
    expect(lead.get_by_text(text("plan.saved"), exact=True)).to_be_visible()
    button(lead, "plans.teach").click()
    lead.locator(".k-top").wait_for()
    id = lead.url.split("/")[4]
    wall = open_page(f"/class/{id}/projector", PROJECTOR)
    ada = open_page(f"/join?id={id}", PHONE)
    ming = open_page(f"/join?id={id}", PHONE, locale="zh-CN")
    for phone, name in ((ada, "Ada"), (ming, "小明")):
        phone.locator("#name").fill(name)
        phone.locator("#enter:enabled").click()
        phone.locator(".k-bar-bottom").wait_for()
    for stage in (vote_twice, watch_a_student, collect_questions, go_to_the_last_part):
        stage(lead, wall, ada, ming)


def vote_twice(lead, wall, ada, ming):
    """One key does whatever comes next: the step, then the question, in each page's own language."""
    lead.keyboard.press("PageDown")
    expect(lead.locator("#k-lesson")).to_have_text("Step 1 of 1")
    lead.set_viewport_size({"width": PHONE[0], "height": PHONE[1]})  # a phone has no keys
    lead.locator(".k-next").get_by_role("button", name=text("class.plan.next")).click()
    lead.set_viewport_size({"width": WIDE[0], "height": WIDE[1]})
    ada.get_by_role("button", name="All").click()
    ming.get_by_role("button", name="谁都不行").click()
    expect(wall.get_by_text(text("class.question.count", count=2, of=2))).to_be_visible()

    # A second vote never looks answered before it is.
    button(lead, "class.ask.again").click()
    expect(ada.get_by_text("Your first answer was “All”")).to_be_visible()
    expect(ada.locator('.k-way[aria-pressed="true"]')).to_have_count(0)
    expect(lead.get_by_text(text("class.question.count", count=0, of=2))).to_be_visible()
    lead.keyboard.press("x")
    expect(lead.get_by_text("Nobody has answered yet.").first).to_be_visible()
    lead.keyboard.press("x")
    expect(wall.locator(".k-results .right")).to_contain_text("Nobody")


def watch_a_student(lead, wall, ada, ming):
    """Who explores is one tap away, and on the wall without a name."""
    button(ada, "class.plan.explore").click()
    ada.wait_for_selector('.role:has-text("your own copy")', state="attached")
    unfold(lead, ".k-roster")
    button(lead, "class.watch.of", name="Ada").click()
    button(lead, "class.watch.wall").click()
    ada.locator('[data-node="n1"]').dblclick()
    for page in (lead, wall):
        page.wait_for_selector('[data-node="n1"].crashed')
    expect(wall.locator("body")).not_to_contain_text("Ada")
    button(lead, "class.return").click()
    expect(wall.locator(".k-results .right")).to_be_visible()
    expect(wall.locator('[data-node="n1"]')).to_be_hidden()  # this question has no picture


def collect_questions(lead, wall, ada, ming):
    """The students' own questions, with their votes."""
    lead.keyboard.press("x")
    expect(wall.get_by_text("What is <b>unclear</b>?")).to_be_visible()
    ming.get_by_role("button", name="提问").click()
    ming.locator("textarea").fill("为什么？")
    ming.get_by_role("button", name="发送").click()
    button(lead, "class.release").click()
    ada.get_by_role("button", name="I want to know that, too: 0").click()
    expect(wall.locator(".k-voices li")).to_contain_text("1")


def go_to_the_last_part(lead, wall, ada, ming):
    """Another lesson is another cluster: every page goes there by itself."""
    lead.keyboard.press("x")
    for page in (lead, wall, ada, ming):
        expect(page.locator('[data-node="n5"]')).to_have_count(1)
    expect(lead.get_by_role("heading", name="Part 4 of 4")).to_be_visible()
    end_class(lead)
    expect(ada.locator(".k-mine")).to_contain_text(text("class.question.yours", value="All"))
    expect(ada.locator(".k-home")).to_contain_text("Raft: electing a leader")
