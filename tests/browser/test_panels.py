"""A room's panels and its diagram: what is in sight, the pointer, and barriers."""

from playwright.sync_api import expect

from tests.browser.pages import barriers, nothing_serious_in_any_theme, settled
from tests.people.controls import DETAILS_ON, drawn, open_layers, show
from tests.people.rooms import room_at

TABS = ("node", "logs", "messages", "laws", "events", "history", "cost", "code")
TOGETHER = "tabs => tabs.forEach(tab => { document.getElementById(`panel-${tab}`).hidden = false; })"


def point_at_an_event(page):
    """Move along the diagram until a tip appears, and return its words."""
    box, tip = page.locator(".p-spacetime canvas").bounding_box(), page.locator(".p-tip")
    for x in range(int(box["width"]) - 30, 60, -6):
        page.mouse.move(box["x"] + x, box["y"] + box["height"] * 0.45)
        if tip.is_visible():
            return tip.text_content()
    return ""


def a_long_log_shows_its_newest_entries_and_its_first(page, room):
    page.goto(room.served.address + room.viewer)
    show(page, "logs")
    expect(page.locator(".p-logs .board-cell", has_text="k=400").first).to_be_in_viewport()
    page.locator(".p-logs input").press("Home")
    expect(page.locator(".p-logs .board-cell", has_text="k=1").first).to_be_in_viewport()


def test_no_panel_has_barriers_and_the_diagram_follows_the_pointer(served, open_page, make_room):
    """All are looked at together. The code is that of a short protocol: a long one has only more lines."""
    room = room_at(served, 260, services=["raft", "ricart-agrawala"], nodes=3)
    page = open_layers(open_page(room.driver, motion="reduce", script=DETAILS_ON))
    for tab in TABS:
        show(page, tab)
    expect(page.locator(".p-code-whole .py-line.ran").first).to_be_in_viewport()
    tabs = page.locator("button.lens-tab:not(.pairing)")
    show(page, "node")
    expect(page.locator("#tab-code")).to_be_hidden()
    tabs.nth(1).click()
    expect(page.locator("#tab-code")).to_be_visible()  # for this protocol it moves out of *More*
    show(page, "code")
    expect(page.locator(".p-code-whole")).to_contain_text("Ricart")
    page.evaluate(TOGETHER, TABS)
    expect(page.locator(".panel [role=tabpanel]:visible")).to_have_count(len(TABS))
    for theme in ("light", "dark"):
        page.evaluate("theme => document.documentElement.dataset.theme = theme", theme)
        settled(page)
        assert barriers(page, context=".panel, .spacetime", only_contrast=theme != "light") == [], theme

    page.keyboard.press("p")  # closes the panel, which would be drawn again for each move
    tabs.first.click()
    drawn(page)
    canvas = page.locator(".p-spacetime canvas")
    time, dot, _ = point_at_an_event(page).partition(" · ")
    assert dot
    page.mouse.down()
    page.mouse.up()
    expect(page.locator(".clock b")).to_have_text(time)
    page.mouse.wheel(0, -400)
    for key in "+-[]0":
        canvas.press(key)
    show(page, "events")
    page.locator(".p-event button:has(.p-event-when)").nth(3).click()
    expect(page.locator(".p-event.future .p-event-when").first).to_be_visible()
    nothing_serious_in_any_theme(page, ".p-events")

    log = [{"term": 1, "command": f"k={n}"} for n in range(1, 401)]
    long = make_room(initial={f"n{n}": {"raft": {"log": log}} for n in range(1, 6)})
    a_long_log_shows_its_newest_entries_and_its_first(page, long)
