"""Rooms, lessons and plans whose pictures are tested both in the simulated browser and in a real one."""

from tests.people.controls import large_button, skip_to_result
from tests.people.rooms import Room, quiet, room_at
from tests.simulated.expect import expect


def branch_of(served, room):
    return served.hub.rooms[room].tree.current.timeline


def lesson(open_page, path, **options):
    page = open_page(path, ready=False, **options)
    page.wait_for_selector("body.ready .l-caption")
    page.wait_for_selector(".stage-box [data-node][aria-label]", state="attached")
    return page


def to_the_end(page):
    """Skips what is being played."""
    page.keyboard.press("ArrowRight")
    page.wait_for_selector('#card[data-phase="done"]')


def with_writes(served, count):
    room = room_at(served, 600)
    quiet(room)
    add_writes(room, count)
    return room


def add_writes(room, count):
    branch = room.served.hub.rooms[room.id].tree.current
    for value in range(count):
        room.command(f"request c1 put x {value}")
        room.served.inside(
            lambda: branch.show_events(branch.timeline.advance(branch.timeline.time + 200_000))
        )


def enter_table(page, *keys):
    """Go to the table's one tab stop, and press keys there."""
    page.locator(".board-text [tabindex='0']").focus()
    for key in keys:
        page.keyboard.press(key)
    return page.locator(".board-text :focus")


def playground(open_page, served, setting="5,2,2", **options):
    room = Room(served, services=["quorum", "raft"], nodes=5)
    page = open_page(room.driver.replace("#", f"?nwr={setting}#"), **options)
    expect(page.locator(".row-server").first).to_contain_text("v1")
    return page


def write_on_playground(page):
    large_button(page, "write").click()
    expect(page.locator(".trail-marks i").nth(2)).to_be_attached()
    skip_to_result(page)
    expect(page.locator(".row-client.w")).to_contain_text("confirmed by 2")


def read_on_playground(page, replicas):
    """Open the possible reads, and choose one."""
    page.locator(".pg-reads > summary").click()
    page.locator(f"[data-set='{replicas}']").click()


def slide(text):
    return {"kind": "slide", "minutes": 1, "text": {"en": text}}


def editor_of(open_page, served, *parts):
    plan = {"version": 1, "title": {"en": "Evening"}, "parts": parts}
    key = served.http.post("/api/plans", json={"plan": plan}).json()["key"]
    page = open_page(f"/plan#{key}", ready=False, motion="reduce")
    page.locator(".fs-card").first.wait_for()
    return page


WORDS = [{"en": "Two", "zh": "二"}, {"en": "Three", "zh": "三"}, {"en": "Five", "zh": "五"}]


QUESTION = {
    "kind": "question", "minutes": 2, "ask": "choices", "text": {"en": "How many?", "zh": "几个？"},
    "choices": WORDS, "truth": "1",
}  # fmt: skip
