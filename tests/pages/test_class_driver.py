"""Students act in a class: they raise a hand, drive the cluster, and play its servers."""

import re

import pytest

from tests.people.controls import choose, switch_details
from tests.people.desk import ask, begin_with_details, button, choose_answer, end_class, press, text, unfold
from tests.people.held import PAUSED, PLAYHEAD, Held, crash, on_lesson, on_room
from tests.simulated.expect import expect
from tests.sweeping import sampled


def from_teach(open_page, served):
    lead = open_page("/teach", ready=False, motion="reduce")
    lead.locator("#teacher button").first.click()
    lead.locator(".k-desk-lobby").wait_for()
    return Held(open_page, served, lead)


def hand_over(held, phone):
    button(phone, "class.hand.up").click()
    button(held.lead, "class.roster.give").click()
    expect(phone.locator(".k-turn")).to_contain_text("Tap a server")


def leader_of(held):
    nodes = held.served.inside(held.branch.timeline.view)["nodes"]
    states = {id: it["services"]["raft"]["state"] for id, it in nodes.items() if "raft" in it["services"]}
    return next(id for id, state in states.items() if state["role"] == "leader")


def tell_on_every_page(lead, *others):
    sentence = lead.locator(".caption-words")
    while "new leader" not in (before := sentence.text_content() or ""):
        lead.keyboard.press("PageDown")
        expect(sentence).not_to_have_text(re.compile(f"^({re.escape(before)})?$"))
        for page in others:
            expect(page.locator(".caption-words")).to_have_text(sentence.text_content() or "")


def expect_shelves(page):
    """Each server is drawn once."""
    expect(page.locator(".ring-picture .server")).to_have_count(5)
    expect(page.locator(".board-head")).to_have_count(0)


@pytest.mark.parametrize("poll", sampled(["open", "done", ""], 1))
def test_a_students_crash_is_told_like_the_teachers(open_page, served, poll):
    held = from_teach(open_page, served)
    lead, wall, ada = held.lead, held.projector(), held.phone("Ada")
    held.begin()
    hand_over(held, ada)
    leader, paused = leader_of(held), lead.locator(".k-paused")
    if poll:
        ask(lead, "Will it survive?", choices="yes\nno")
        choose_answer(ada, "yes")
        lead.get_by_text("1 of 1 answered").wait_for()
        expect(paused).to_contain_text("until you reveal")
    if poll == "done":
        button(lead, "class.ask.dismiss").click()
        expect(paused.get_by_role("button")).to_be_visible()
    crash(ada, leader)
    if poll == "open":
        assert not held.branch.playing
        lead.keyboard.press("PageDown")
        lead.locator(".k-next").get_by_role("button", name="Done").click()
    expect(paused).to_have_count(0)
    expect(wall.locator(".caption-words")).to_contain_text(leader)
    lead.locator(".k-next").get_by_role("button", name=re.compile("predict")).click()
    expect(ada.locator(".k-way").first).to_be_visible()
    ada.locator(".k-way").first.click()
    lead.get_by_text("1 of 1 answered").wait_for()
    lead.keyboard.press("PageDown")
    wall.locator(".k-results").wait_for()
    tell_on_every_page(lead, wall, ada)
    assert held.session.state.driver == "p1"


def test_the_driver_goes_on_when_the_teacher_has_left(open_page, served):
    held = from_teach(open_page, served)
    ada = held.phone("Ada")
    held.begin()
    hand_over(held, ada)
    crash(ada, leader_of(held))
    expect(ada.locator(".k-turn")).to_contain_text("Your teacher shows")
    held.lead.wait_for_function(f"() => {PLAYHEAD}.roomPlayer.holder === 'self'")
    held.lead.goto(served.address + "/healthz")
    expect(ada.locator(".k-turn")).to_contain_text("is away")
    ada.locator('[data-action="story.go"]').click()
    expect(ada.locator(".caption-words")).to_contain_text("new leader")


def test_the_wall_names_the_chosen_timer_and_a_driver_has_the_large_buttons(open_page, make_room):
    held = on_room(open_page, make_room(services=["raft", "paxos"], clients=1))
    lead, wall, ada = held.lead, held.projector(), held.phone("Ada")
    held.begin()
    expect(lead.get_by_role("button", name="Paxos", exact=True)).to_be_visible()
    button(lead, "class.paused.run").click()
    lead.locator(".hands .pause[aria-pressed=false]").click()
    lead.locator(".timer-target").first.click()
    expect(wall.locator(".plan .plan-label")).to_have_text(text("hands.plan.timer"))
    button(lead, "hands.clear").click()
    lead.locator(".hands .pause").click()
    expect(ada.locator(".invitation")).to_have_count(0)
    button(ada, "class.hand.up").click()
    button(lead, "class.roster.give").click()
    ada.locator('[data-action="invitation.raft.crash-leader"]').click()
    expect(wall.locator(".node.crashed")).to_have_count(1)
    button(lead, "class.roster.take").click()
    expect(ada.locator(".invitation")).to_have_count(0)


def test_a_written_question_is_settled_and_a_driver_moves_every_page_until_removed(
    world, open_page, make_room
):
    held = on_room(open_page, make_room())
    lead, ada = held.lead, held.phone("Ada")
    held.begin()
    button(ada, "class.write").click()
    ada.get_by_label(text("class.write")).last.fill("Why <i>that</i>?")
    button(ada, "class.write.send").click()
    expect(lead.get_by_text("Why <i>that</i>?")).to_be_visible()
    button(lead, "class.settle").click()
    expect(ada.get_by_text(text("class.write.done"), exact=True)).to_be_visible()
    button(ada, "class.hand.up").click()
    button(lead, "class.roster.give").click()
    expect(ada.get_by_text(text("class.driver.you"))).to_be_visible()
    lead.keyboard.press("Escape")
    ada.get_by_role("button", name="Play").click()
    ada.get_by_role("button", name="Pause").click()
    ada.wait_for_selector(PAUSED)
    world.until(lambda: not held.branch.playing)
    wall = held.projector()
    ada.keyboard.press("ArrowLeft")
    held.together(ada, wall, lead)
    button(lead, "class.roster.take").click()
    expect(ada.get_by_text(text("class.follow.yes"))).to_be_visible()
    lead.keyboard.press("ArrowLeft")
    held.together(ada, wall, lead)
    unfold(lead, ".k-roster")
    lead.locator(".k-more").first.click()
    button(lead, "class.roster.remove").click()
    expect(ada.get_by_text("The teacher has removed you")).to_be_visible()


def test_a_student_is_a_node(open_page, make_room):
    held = on_room(open_page, make_room(services=["2pc"], nodes=3, clients=1))
    lead, wall, ada = held.lead, held.projector(), held.phone("Ada")
    lead.locator(".k-held summary").click()
    button(lead, "class.release.names").click()
    begin_with_details(held)
    button(lead, "class.play.on").click()
    ada.get_by_role("button", name="n2", exact=True).click()
    expect(ada.get_by_role("heading", name="You are n2")).to_be_visible()
    expect(wall.locator("#stage svg text", has_text="Ada")).to_contain_text("account A")  # which n2 keeps
    late = held.phone("Bob")
    lead.locator(".pace-word", has_text="200×").wait_for()
    held.does("set speed 1/100", "request c1 transfer 10")
    ada.get_by_text(text("class.play.break-rule")).wait_for()
    expect(late.get_by_role("heading", name="How will n2 respond?")).to_be_visible()
    button(late, "class.play.no").click()
    expect(wall.locator(".k-teams")).to_contain_text("1 has predicted it")
    button(ada, "class.play.no").click()
    expect(late.get_by_text("Your prediction was right.")).to_be_visible()
    expect(wall.locator(".k-teams")).to_contain_text("Predicted by 1 of 1")
    expect(ada.locator(".k-judged.right")).to_be_visible()
    states = "() => [...document.querySelectorAll('.node')].map(n => n.getAttribute('aria-label')).join()"
    lead.wait_for_function(f"() => ({states})().includes('abort')")
    end_class(lead)
    expect(ada.get_by_text(text("class.over"))).to_be_visible()


def test_a_student_who_votes_twice_is_told_which_rule_and_which_law(open_page, make_room):
    raft = {"electionTimeout": "1000s..1001s", "heartbeat": "50s"}
    held = on_room(open_page, make_room(nodes=3, clients=0, options={"raft": raft}))
    lead, ming = held.lead, held.phone("小明", locale="zh-CN")
    begin_with_details(held)
    button(lead, "class.play.on").click()
    ming.get_by_role("button", name="n2", exact=True).click()
    lead.locator(".pace-word", has_text="200×").wait_for()
    held.does("set speed 1/20", "timeout n1 election", "timeout n3 election")
    votes = ming.get_by_role("button", name="投给它", exact=True)
    expect(votes).to_have_count(2)
    held.does("set speed 1/1000")  # both votes are given before the first winner can speak
    votes.first.click()
    expect(ming.locator(".k-judged.right")).to_contain_text("符合规则")
    expect(votes).to_have_count(1)
    votes.click()
    expect(ming.locator(".k-judged.wrong")).to_contain_text("同一任期内投两次票")
    held.does("set speed 1/20")
    expect(ming.locator(".k-alarm")).to_contain_text("选举安全")


def test_nodes_of_a_lesson_are_played_at_the_pace_of_people(open_page, served):
    """A lesson stands still at the end of a step. Its words go when the cluster goes on by itself."""
    held = on_lesson(open_page, served, "raft-election", "heartbeats")
    lead, ada = held.lead, held.phone("Ada")
    lead.keyboard.press("PageDown")
    expect(ada.locator(".k-caption")).to_be_visible()
    press(ada, "class.plan.explore")
    expect(button(ada, "class.return")).to_be_visible()
    expect_shelves(ada)
    press(ada, "class.return")
    switch_details(lead)  # the quiet desk has no settings
    lead.get_by_role("button", name="Let students be nodes").click()
    lead.locator(".pace-word", has_text="200×").wait_for()
    ada.locator(".k-card").get_by_role("button", name="n2", exact=True).click()
    expect(ada.locator(".k-caption")).to_have_count(0)
    expect(ada.locator('[data-label^="role n2"]')).to_contain_text(text("class.guest", number=1))
    expect_shelves(ada)
    lead.locator('[data-node="n1"]').click(button="right")
    choose(lead, "Let its election timer run out now")
    expect(ada.get_by_role("button", name="Vote for it")).to_be_visible()
    lead.locator('[data-action="time.toggle"]').click()  # or the election may end while Bob's page loads
    expect(held.phone("Bob").get_by_text("its log is empty")).to_be_visible()
