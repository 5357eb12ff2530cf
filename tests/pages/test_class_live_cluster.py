"""A tab takes a class to its live cluster: the clicker skips no coming story, and leads back."""

from app.teach.classes.watched import experiments_of
from tests.people.controls import large_button, show_me
from tests.people.desk import advance, begin, button, caption, main_button, press, tab, text
from tests.people.held import CRASHED, crash, on_lesson, on_plan, on_room
from tests.people.lectures import LINKS, QUESTION, SLIDE, experiment
from tests.simulated.expect import expect

NOTE_LABELS = """
  window.labels = [];
  new MutationObserver(() => {
    const label = document.querySelector('.k-next .primary')?.textContent;
    if (label && label !== labels.at(-1)) labels.push(label);
  }).observe(document, {subtree: true, childList: true, characterData: true});
"""
COMING, NEXT, BACK = (text(key) for key in ("story.next", "story.go", "class.detour.plan"))


def labels_until(lead, last):
    expect(main_button(lead)).to_have_text(last)
    return lead.evaluate("labels.splice(0)")


def go_live(lead, name):
    lead.get_by_role("link", name=name, exact=True).click()
    expect(lead.locator(f'.forward-button[data-action^="invitation.{name.lower()}"]')).to_be_visible()


def stage(page, service):
    return page.locator(f'.stage-box[data-service="{service}"]')


def test_a_claim_is_told_before_the_way_back_and_is_kept_if_it_was_shown_to_its_end(open_page, served):
    held = on_lesson(open_page, served, "raft-election")
    lead, told = held.lead, held.lead.locator(".trail-marks .told")
    begin(held)
    go_live(lead, "2PC")
    lead.script = NOTE_LABELS
    lead.evaluate(f"() => {{{NOTE_LABELS}}}")
    show_me(lead, "2pc-blocking").click()
    assert labels_until(lead, NEXT) == [BACK, COMING, NEXT]
    lead.reload()
    assert set(labels_until(lead, NEXT)) <= {COMING, NEXT}
    advance(lead, NEXT)
    expect(told).to_have_count(2)
    lead.locator(".start-over").click()
    expect(told).to_have_count(1)
    expect(caption(lead)).to_contain_text("c1 asks")
    advance(lead, NEXT)
    expect(told).to_have_count(2)

    show_me(lead, "2pc-veto").click()
    for count in range(1, 5):
        expect(told).to_have_count(count)
        advance(lead, NEXT)
    expect(told).to_have_count(5)
    expect(main_button(lead)).to_have_text(BACK)
    lead.world.until(lambda: held.session.state.watched)
    assert experiments_of(held.session.state) == [
        {"title": {"en": "One no vetoes", "zh": "一票否决"}, "link": "/show/2pc-veto", "isOther": False}
    ]


def test_a_story_survives_a_reload_and_start_over_waits_for_its_votes(open_page, served):
    held = on_lesson(open_page, served, "raft-election")
    lead, predict = held.lead, text("class.predict.ask")
    begin(held)
    crash(lead, "n1")
    expect(main_button(lead)).to_have_text(predict)
    lead.script = NOTE_LABELS
    lead.reload()
    assert set(labels_until(lead, predict)) <= {COMING, predict}

    go_live(lead, "Raft")
    large_button(lead, "crash-leader").click()
    press(lead, "class.predict.ask")
    expect(lead.locator(".k-question")).to_be_visible()
    lead.locator(".start-over").click()
    expect(lead.get_by_text(text("story.why.asking")).first).to_be_visible()
    expect(lead.locator(".node.crashed")).to_have_count(1)
    lead.keyboard.press("PageDown")
    expect(lead.locator(".k-asked > .k-results")).to_be_visible()
    lead.locator(".start-over").click()
    expect(lead.locator(".node.crashed")).to_have_count(0)
    expect(lead.locator(".k-question")).to_have_count(0)


def test_a_tab_leads_to_the_live_cluster_and_the_clicker_back_to_the_vote(open_page, served):
    held = on_plan(open_page, served, SLIDE, QUESTION)
    lead, wall, ada = pages = held.lead, held.projector(), held.phone("Ada")
    held.begin()
    lead.keyboard.press("PageDown")
    ada.get_by_role("button", name="Some").click()
    tab(lead, "2PC").click()
    for page in pages:
        expect(stage(page, "2pc")).to_be_visible()
    tab(lead, "Raft").click()
    for page in pages:
        expect(stage(page, "raft")).to_be_visible()
    expect(lead.locator("#invitations button").first).to_be_visible()
    lead.locator('[data-node="n2"]').first.click()
    expect(wall.locator('[data-node="n2"]').first).to_have_class(CRASHED)
    expect(main_button(lead)).to_have_text("Let the class predict")  # it led back until now

    button(lead, "class.detour.plan").click()
    expect(wall.get_by_text("Who may vote?")).to_be_visible()
    expect(ada.get_by_role("button", name="Some")).to_have_attribute("aria-pressed", "true")
    expect(lead.locator("#invitations")).to_have_count(0)

    tab(lead, "Raft").click()
    expect(wall.locator('[data-node="n2"]').first).to_have_class(CRASHED)
    button(lead, "actions.start-over").click()
    expect(wall.locator('[data-node="n2"]').first).not_to_have_class(CRASHED)
    lead.keyboard.press("PageDown")
    expect(wall.get_by_text("Who may vote?")).to_be_visible()


def test_a_slide_has_tabs_after_an_experiment_and_the_clicker_works_in_the_shell(open_page, served):
    held = on_plan(open_page, served, experiment(LINKS["raft: the other ending"]), SLIDE)
    lead = held.lead
    held.begin()
    lead.get_by_role("button", name="Next part").last.click()
    expect(lead.locator("body.no-cluster")).to_be_visible()
    tab(lead, "Znodes").click()
    lead.locator("[data-opens=shell]").click()
    lead.locator("#z-line").fill("ls /")
    lead.keyboard.press("PageDown")
    expect(lead.locator("body.no-cluster")).to_be_visible()


def test_the_wall_shows_the_shell_and_the_chosen_znode(open_page, make_room):
    held = on_room(open_page, make_room(services=["zookeeper"], nodes=3, speed=0.2))
    lead, wall = held.lead, held.projector()
    held.begin()
    lead.locator(".lens-tabs").get_by_role("button", name="Znodes").click()
    button(lead, "class.paused.run").click()
    lead.locator("[data-opens=shell]").click()
    lead.locator("#z-line").fill("create /a <b>x</b>")
    lead.keyboard.press("Enter")
    card = wall.locator(".k-opened")
    expect(card).to_contain_text("Created /a")
    expect(card.locator("h2")).to_have_text("create /a <b>x</b>")
    lead.locator('.zt [data-path="/a"][role=treeitem]').click()
    expect(card.locator("h2")).to_have_text("/a")
    expect(card).to_contain_text("<b>x</b>")
    lead.locator(".panel-head").get_by_role("button", name="Close").click()
    expect(card).to_have_count(0)
