"""Pages while the connection is lost, the server restarts, or its disk refuses."""

import pytest

from tests.people.held import CONTEXT, PLAYHEAD, on_plan
from tests.people.moves import address_of
from tests.people.rooms import room_at
from tests.simulated.expect import expect

HEARING = """
  globalThis.heard = [];
  JSON.parse = new Proxy(JSON.parse, {apply(parse, _, how) {
    const value = parse(...how);
    if (value?.type) heard.push(parse(how[0]));
    return value;
  }});
"""
"""A page's `script` that notes the server's messages."""


def shown_us(page):
    """Return the moment that the page shows."""
    return float(page.evaluate(f"{PLAYHEAD}.shown.time"))


@pytest.mark.basic
def test_a_reload_and_a_lost_line_resume(open_page, served):
    page = open_page(room_at(served, 600, playing=True, speed=0.2).driver)
    reached = shown_us(page)
    page.link.lose(3)
    expect(page.locator(".chip.state")).to_be_visible()
    expect(page.locator(".chip.state")).to_be_hidden()
    expect(page.locator(".node.leads")).to_be_visible()
    page.wait_for_function(f"at => {PLAYHEAD}.shown.time > at", arg=reached)
    page.reload()
    page.wait_for_selector(".ready .node")
    assert page.evaluate(f"{CONTEXT}.store.you.role") == "driver"
    assert shown_us(page) > reached


def test_a_page_goes_on_at_the_same_moment_after_its_server_was_killed(open_page, make_room, world):
    room = make_room()
    page = open_page(room.driver, script=HEARING)
    has_heard = "kind => heard.some(it => it.events?.some(event => event[2] === kind))"
    room.command("crash n2")
    page.wait_for_function(has_heard, "crash")
    world.restart_server(is_killed=True)
    page.wait_for_function("heard.filter(it => it.type === 'welcome').length === 2")
    room.command("restart n2")
    page.wait_for_function(has_heard, "restart")
    assert page.loads == 1
    heard = page.evaluate("heard")
    _, again = [message for message in heard if message["type"] == "welcome"]
    assert (again["view"], again["you"]["role"]) == (None, "driver")
    assert "snapshot" not in [message["type"] for message in heard]
    happened = [message for message in heard if message["type"] != "ok"]  # a look ahead has events, too
    seen = [event[0] for message in happened for event in message.get("events", ())]
    assert seen == list(range(seen[0], seen[0] + len(seen))), "no event twice, and none left out"


def set_read_only(world, is_read_only):
    database = world.server.database
    world.server.work(database._fetch(f"PRAGMA query_only = {int(is_read_only)}"))
    world.until(lambda: is_read_only or not database.trouble)


def test_a_driver_is_told_while_the_servers_disk_refuses(open_page, make_room, world):
    page = open_page(make_room().driver)
    chip = page.locator(".chip.state")
    set_read_only(world, True)
    page.keyboard.press("Space")
    expect(chip).to_contain_text("The server cannot write to its disk")
    set_read_only(world, False)
    page.keyboard.press("Space")
    expect(chip).to_be_hidden()


def test_a_student_is_told_while_the_class_is_not_stored(open_page, served, world):
    question = {"kind": "question", "minutes": 5, "ask": "choices", "text": {"en": "Who?"}}
    held = on_plan(open_page, served, question | {"choices": [{"en": "Alpha"}, {"en": "Beta"}]})
    held.begin()
    page = held.phone("Ada")
    for choice, refuses, state in (("Alpha", True, "visible"), ("Beta", False, "hidden")):
        set_read_only(world, refuses)
        page.get_by_role("button", name=choice).click()
        page.get_by_text("The server can’t save this class right now").wait_for(state)


def test_a_press_that_makes_a_room_says_that_it_waits(open_page):
    page = open_page("/lessons/break-crash?challenge=stop#stop", ready=False)
    with page.holding("/api/lessons/break-crash/rooms"):
        page.locator(".l-challenge .l-button").click()
        expect(page.locator(".page-notice")).to_have_text("Waiting for the server …")
    page.wait_for_url("**/rooms/**")
    expect(page.locator(".page-notice")).to_have_count(0)


def test_a_page_says_when_the_server_can_be_reached_again(open_page):
    page = open_page("/museum", ready=False)
    expect(page.locator("#language")).to_be_enabled()
    page.set_offline(True)
    page.locator("[data-open]:visible").first.click()
    expect(page.locator("#problem")).to_have_text("The server cannot be reached.")
    page.set_offline(False)
    expect(page.locator("#problem")).to_contain_text("The server is back")


@pytest.mark.parametrize("lost", ["the-shop/recording", "break-cut$"])
def test_a_page_that_is_cut_off_while_it_loads_comes_back(open_page, served, lost):
    path, sign = "/lessons/the-shop", "#next"
    if lost == "break-cut$":
        step = served.http.get("/api/lessons/break-cut").json()["steps"][0]["id"]
        path, sign = address_of(served, f"break-cut/{step}"), '.lm[data-state="open"]'
    page = open_page("/healthz", ready=False)
    with page.answering(f"/api/lessons/{lost}|^HEAD"):
        page.goto(path)
        expect(page.get_by_role("alert").filter(has_text="Connection lost")).to_be_visible()
    page.complaints.clear()
    expect(page.locator(sign).first).to_be_visible()
    expect(page.get_by_text("Connection lost")).to_have_count(0)
