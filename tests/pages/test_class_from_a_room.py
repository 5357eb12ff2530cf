"""A class that is opened on a room, and how its pages follow the lead through the cluster."""

import re

import pytest

from app.sim.show_me import claims
from tests.browser.sizes import PHONE, PROJECTOR
from tests.people.controls import open_class, switch_details, text_of
from tests.people.desk import begin_with_details, button, main_button, text, unfold
from tests.people.hands import GO_ON, Hands, take_fresh_copy
from tests.people.held import PAUSED, on_lesson, on_plan, on_room
from tests.people.room_visits import SEVEN_SERVICES, open_room
from tests.people.rooms import room_at
from tests.simulated.expect import expect

EVENT = "() => Number(/event (\\d+)/.exec(document.querySelector('.caption-source').textContent)?.[1])"
SLIDE = {"kind": "slide", "minutes": 5, "text": {"en": "# Why agree?"}}
VOTE = {"kind": "question", "minutes": 5, "ask": "choices", "text": {"en": "Who decides?"}} | {
    "choices": [{"en": "The leader"}, {"en": "A majority"}]
}
COMPOSING_KEY = """(field, key) =>
  field.dispatchEvent(new KeyboardEvent('keydown', {key, keyCode: 229, bubbles: true, cancelable: true}))"""


def tab(page, name):
    return page.locator("#topbar :is(.top-tabs > a, .lens-tab):visible", has_text=name).first


def servers_on(page, service):
    return page.locator(f'.stage-box[data-service="{service}"] .node[data-node^="n"]')


def test_a_class_opens_on_what_its_teacher_sees(open_page, served):
    room = room_at(served, 600, services=["raft", "3pc"])
    room.command("crash n1")
    page = open_room(open_page, room, "?show=3pc")
    page.keyboard.press("f")
    page.wait_for_selector(".chip.back:not([hidden])", state="attached")
    take_fresh_copy(page)
    expect(page.locator(".node.crashed")).to_have_count(0)
    open_class(page)
    page.get_by_role("button", name="Begin").click()
    expect(page.locator(".stage-box")).to_have_attribute("data-service", "3pc")
    expect(page.locator('.node[data-node="n1"]:not(.crashed)')).to_be_visible()
    assert served.hub.rooms[room.id].audience.class_driver is None


def test_a_class_is_ended_and_leads_back(open_page, served):
    room = room_at(served, 600)
    page = open_room(open_page, room)
    open_class(page)
    expect(page.get_by_role("button", name="Begin")).to_be_visible()
    for name in ("End the class", "Yes"):
        page.get_by_role("button", name=name, exact=True).click()
    expect(page.get_by_role("heading", name="This class is over.")).to_be_visible()
    expect(page.locator(".k-link, .k-grid")).to_have_count(0)
    page.get_by_role("link", name="Back to the cluster").click()
    expect(page).to_have_url(re.compile(f"/rooms/{room.id}"))
    expect(page.get_by_role("button", name="Undo")).to_be_visible()


def test_a_room_that_a_class_has_paused_leads_back_to_it_and_can_be_played(open_page, served):
    room = room_at(served, 600)
    page = open_room(open_page, room)
    open_class(page)
    page.get_by_role("button", name="Begin").click()
    expect(page.locator(".invitation").first).to_be_visible()
    lead = page.url.partition("?")[0]
    page.goto(served.address + room.viewer)
    page.locator(GO_ON).click()
    expect(page.locator(GO_ON)).to_be_hidden()
    assert not served.hub.rooms[room.id].tree.current.playing
    page.get_by_role("link", name="Your class is still open").click()
    expect(page).to_have_url(lead)


def test_the_desk_has_multi_paxos_and_a_student_no_links(open_page, served):
    held = on_room(open_page, room_at(served, 600, services=SEVEN_SERVICES, nodes=5))
    student = held.phone("Ada")
    held.begin()
    held.lead.get_by_role("button", name="Multi-Paxos", exact=True).click()
    expect(student.locator("#where")).to_have_text("Multi-Paxos")
    expect(student.locator(".top-tabs, .top-parts, .top-folded, .open-class")).to_have_count(0)


@pytest.fixture
def taught(open_page, make_room):
    """The lead steps through events, which the desk shows with *Details*."""
    held = on_room(open_page, make_room())
    begin_with_details(held)
    held.lead.evaluate("document.activeElement.blur()")  # the menu's button would take the keys
    return held


def play_and_pause(lead):
    lead.keyboard.press(" ")
    expect(lead.locator(PAUSED)).to_have_count(0)
    lead.keyboard.press(" ")
    lead.wait_for_selector(PAUSED)


def test_students_follow_wander_off_and_come_back_with_one_key(taught, open_page):
    lead, ada = taught.lead, taught.phone("Ada")
    lead.keyboard.press("e")
    lead.wait_for_function(f"() => ({EVENT})() > 2")
    expect(ada.get_by_text(text("class.follow.yes"))).to_be_visible()
    lead.keyboard.press("g")  # the pace of a story belongs to who is alone
    expect(lead.get_by_text(text("story.why.led"))).to_be_visible()
    play_and_pause(lead)
    lead.keyboard.press("ArrowLeft")
    lead.keyboard.press("ArrowLeft")
    taught.together(lead, ada)
    button(ada, "class.plan.explore").click()
    expect(ada.get_by_text(text("class.follow.no"))).to_be_visible()
    ada.wait_for_selector('.role:has-text("your own copy")', state="attached")
    expect(lead.get_by_text("0 of 1 are following")).to_be_visible()
    ada.keyboard.press("b")
    expect(ada.get_by_text(text("class.follow.yes"))).to_be_visible()
    event = taught.together(lead, ada)
    button(ada, "class.plan.explore").click()
    ada.wait_for_selector('.role:has-text("your own copy")', state="attached")
    expect(lead.get_by_text("0 of 1 are following")).to_be_visible()
    button(lead, "class.back").click()
    expect(ada.get_by_text(text("class.follow.yes"))).to_be_visible()
    tablet = open_page(lead.url, beside=lead)  # it goes where the class is, and may lead it
    assert taught.together(lead, ada, tablet) == event
    tablet.keyboard.press("ArrowLeft")
    assert taught.together(lead, ada, tablet, before=event) < event
    tablet.close()
    ada.reload()
    expect(ada.get_by_text("Ada", exact=True)).to_be_visible()
    lead.reload()
    expect(lead.locator(".k-roster")).to_contain_text("Ada")
    taught.together(lead, ada)


TOLD_AT_ONCE = """async () => {
  const said = [], {send} = WebSocket.prototype;
  WebSocket.prototype.send = function (text) { said.push(JSON.parse(text)); send.call(this, text); };
  document.body.dispatchEvent(new KeyboardEvent('keydown', {key: 'ArrowLeft', bubbles: true}));
  for (let i = 0; i < 500; i++) await null;
  WebSocket.prototype.send = send;
  return said.filter(({event}) => event?.type === 'place').map(({event}) => event.seq);
}"""
"""A key, and where its page says that it leads before it could have drawn anything."""
REDRAWN = """part => {
  const all = {subtree: true, childList: true, characterData: true, attributeOldValue: true};
  window.redrawn = [];
  const isChange = it => it.type !== 'attributes' || it.oldValue !== it.target.getAttribute(it.attributeName);
  new MutationObserver(changes => redrawn.push(...changes.filter(isChange).map(it => it.target.textContent)))
    .observe(document.querySelector(part), all);
}"""


def test_a_step_is_told_before_it_is_drawn_and_leaves_the_rest_of_the_page_alone(taught):
    lead, ada = taught.lead, taught.phone("Ada")
    play_and_pause(lead)
    expect(ada.locator(".steps")).to_have_count(0)
    lead.keyboard.press("ArrowLeft")
    before = taught.together(lead, ada)
    for page in (lead, ada):
        page.evaluate(REDRAWN, "#topbar")
    told = lead.evaluate(TOLD_AT_ONCE)
    assert told == [taught.together(lead, ada, before=before)]
    assert told[0] < before
    lead.wait_for_function(f"() => ({EVENT})() === {told[0]}")
    for page in (lead, ada):
        assert page.evaluate("redrawn") == []


def test_the_wall_shows_what_the_desk_arranges(open_page, served):
    held = on_lesson(open_page, served, "raft-election", "heartbeats")
    lead, wall = held.lead, held.projector_beside_lead()
    switch_details(lead)
    lead.keyboard.press("PageDown")
    expect(wall.locator(".k-caption")).to_be_visible()
    held.together(lead, wall)
    hands = Hands(lead)
    hands.stop()
    hands.server("n3")
    hands.server("n1")
    expect(wall.locator(".plan")).to_have_text(["will crash"] * 2)
    expect(lead.locator(".k-next .primary")).to_have_text("Let the class predict")
    hands.pause.click()
    expect(wall.locator(".caption-words:visible")).to_have_text("n1 and n3 crash.")
    expect(lead.locator(".k-next .primary")).to_have_text("Let the class predict")
    hands.undo()
    expect(wall.locator(".plan")).to_have_count(2)
    lead.get_by_role("button", name="Back to the lesson").click()
    expect(wall.locator(".plan, .node.crashed")).to_have_count(0)


def test_a_class_visits_a_size_and_a_claim_and_the_clicker_leads_back_to_the_vote(open_page, served):
    held = on_plan(open_page, served, SLIDE, VOTE)
    lead, wall, ada = pages = held.lead, held.projector(), held.phone("Ada")
    held.begin()
    lead.keyboard.press("PageDown")
    ada.get_by_role("button", name="A majority").click()
    tab(lead, "Raft").click()
    if not (three := lead.locator('.size[data-servers="3"]')).is_visible():
        lead.locator(".try > summary").click()
    three.click()
    for page in pages:
        expect(servers_on(page, "raft")).to_have_count(3)

    tab(lead, "Znodes").click()
    lead.locator(".show-me > summary").click()
    lead.locator('.show-me a[href$="/show/znodes-sequential"]').click()
    expect(wall.locator(".k-claim")).to_have_text(claims()["znodes-sequential"].scenario.title["en"])
    expect(main_button(lead)).to_have_text(text("story.go"))  # the sentence is there before its story
    for step in claims()["znodes-sequential"].scenario.config.script:
        if step.say:
            for page in pages:
                expect(page.locator(".caption-words")).to_have_text(step.say["en"])
            lead.keyboard.press("PageDown")
    expect(wall.get_by_text("Who decides?")).to_be_visible()
    expect(ada.get_by_role("button", name="A majority")).to_have_attribute("aria-pressed", "true")


def test_a_class_draws_a_claim_of_a_protocol_that_its_cluster_lacks(open_page, served):
    held = on_plan(open_page, served, SLIDE)
    lead, wall = held.lead, held.projector()
    held.begin()
    tab(lead, "ZAB").click()
    lead.locator(".show-me > summary").click()
    lead.locator('.show-me a[href$="/show/zab-cold-start"]').click()
    expect(wall.locator(".k-claim")).to_have_text(claims()["zab-cold-start"].scenario.title["en"])
    for page in lead, wall:
        expect(page.locator(".shelf").first).to_contain_text("myid")


def test_the_wall_shows_how_to_join_and_a_phone_goes_on_where_the_laptop_fails(open_page):
    lead = open_page("/join", ready=False, motion="reduce")
    lead.locator("#choose summary").click()
    lead.get_by_role("button", name="Raft: electing a leader").click()
    unfold(lead, ".k-lobby-more")
    button(lead, "class.link.phone").click()
    expect(lead.get_by_role("img", name=text("class.link.qr"))).to_be_visible()
    link = lead.get_by_label(text("class.link.copy")).input_value()
    id = lead.url.split("/")[4]
    wall = open_page(f"/class/{id}/projector", PROJECTOR, motion="reduce")
    expect(wall.locator(".k-lobby .k-code")).to_be_visible()
    ada = open_page(f"/join?id={id}", PHONE, ready=False, motion="reduce")
    ada.locator("#name").fill("Ada")
    ada.locator("#enter:enabled").click()
    lead.locator(".k-held summary").click()
    button(lead, "class.release.names").click()
    expect(wall.locator(".k-arrived li")).to_have_text("Ada")

    phone = open_page(link[link.index("/class/") :], PHONE, ready=False, motion="reduce")
    main_button(phone).wait_for()
    lead.close()
    phone.locator(".k-next").get_by_role("button", name=text("class.begin")).click()
    expect(phone.locator("#k-lesson")).to_contain_text("of 9")
    expect(wall.locator(".k-lobby")).to_have_count(0)
    expect(wall.locator(".k-join .k-code")).to_be_visible()
    unfold(phone, ".k-roster")
    button(phone, "class.grid.open").click()
    expect(phone.locator(".k-grid tbody th")).to_contain_text("Ada")


def test_a_student_joins_and_asks_with_an_input_method(open_page, make_room):
    held = on_room(open_page, make_room())
    page = open_page("/join", PHONE, ready=False)
    expect(page.locator("#enter")).to_be_enabled()
    page.locator("#code").fill("".join(chr(ord(it) + 0xFEE0) for it in held.session.class_facts.code.lower()))
    page.locator("#name").fill("Ada")
    page.keyboard.insert_text("x" * 22)
    expect(page.locator(".field-notice")).to_have_text(text_of("server.field.full", most=24))
    expect(page.locator("#name")).to_have_value("Ada")
    page.locator("#enter").click()

    button(page, "class.write").click()
    field = page.locator(".k-write textarea")
    field.fill("为什么")
    for key in ("Enter", "Escape"):  # in Safari's order
        field.dispatch_event("compositionend")
        field.evaluate(COMPOSING_KEY, key)
    page.keyboard.insert_text("长" * 300)
    expect(page.locator(".field-notice")).to_have_text(text_of("server.field.full", most=300))
    page.keyboard.insert_text("要过半？")
    field.press("Enter")
    expect(held.lead.locator(".k-hands li")).to_contain_text("为什么要过半？")
