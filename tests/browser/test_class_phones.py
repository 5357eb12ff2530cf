"""A phone in a lecture: it sleeps, and what is typed on it waits for the lead."""

from playwright.sync_api import expect

from app.teach.classes.events import LEAD, Answer, Ask, End, Reveal, Share, Write
from app.texts import full_catalogue
from tests.people.held import on_plan, on_room

TEXTS = full_catalogue("en")
SLEEPY = """{
  const sockets = [];
  window.WebSocket = class extends WebSocket { constructor(url) { super(url); sockets.push(this); } };
  window.sleep = () => sockets.forEach(it => (it.onmessage = it.onclose = it.send = it.close = () => {}));
}"""


def test_a_phone_that_has_slept_catches_up(open_page, served):
    slides = ({"kind": "slide", "minutes": 1, "text": {"en": f"# {it}"}} for it in ("Before", "After"))
    held = on_plan(open_page, served, *slides)
    phone = held.phone("Ada", script=SLEEPY)
    held.lead.get_by_role("button", name=TEXTS["class.begin"], exact=True).click()
    expect(phone.locator(".k-slide-text")).to_contain_text("Before")
    phone.evaluate("sleep()")
    held.lead.keyboard.press("PageDown")
    expect(held.lead.locator(".k-slide-text")).to_contain_text("After")
    phone.evaluate("document.dispatchEvent(new Event('visibilitychange'))")
    expect(phone.locator(".k-slide-text")).to_contain_text("After")


def test_the_lead_releases_a_name_a_question_and_an_answer(open_page, make_room, served):
    held = on_room(open_page, make_room())
    lead, wall = held.lead, held.projector()

    def say(by, *events):
        served.inside(lambda: [held.session.say(by, it) for it in events])

    held.phone("Ada")
    expect(wall.locator(".k-arrived li")).to_have_text(TEXTS["class.guest"].format(number=1))
    lead.locator(".k-held summary").click()
    lead.get_by_role("button", name=TEXTS["class.release.names"]).click()
    expect(wall.locator(".k-arrived li")).to_have_text("Ada")

    say(LEAD, Share(True))
    say("p1", Write("Something rude"), Write("Why a majority?"))
    lead.get_by_role("group", name="Why a majority?").get_by_text(TEXTS["class.release"]).click()
    expect(wall.locator(".k-voices li span")).to_have_text(["Why a majority?"])
    say("p1", Write("Ruder"))
    lead.get_by_role("group", name="Ruder").get_by_text(TEXTS["class.discard"]).click()
    expect(lead.locator(".k-hands li")).to_have_count(2)

    say(LEAD, Ask("text", "Who decides?"))
    say("p1", Answer("q1", "the leader"))
    say(LEAD, Reveal())
    expect(wall.locator(".k-results + .k-note")).to_be_visible()
    lead.locator(".k-free").get_by_text(TEXTS["class.release"]).click()
    expect(wall.locator(".k-results")).to_contain_text("the leader")

    say(LEAD, End())
    expect(lead.locator("#k-hands")).to_have_text(TEXTS["class.hands.unanswered"])
    lead.get_by_role("button", name=TEXTS["class.settle"]).first.click()
    expect(lead.locator(".k-hands li")).to_have_count(1)
