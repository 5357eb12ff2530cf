"""Plays a challenge through the controls that it shows."""

from __future__ import annotations

import shlex

from playwright.sync_api import Locator, Page

from tests.serving import Served

BUTTONS = {">": ".lm-on", "again": ".la-return", "impossible": ".la-claim"}
DOUBLE_PRESS_MS = 450
"""A second press within this time would be taken for half of a double tap."""
PASS_TIME = "ms => globalThis.testClock?.pass(ms) ?? new Promise(done => setTimeout(done, ms))"
AT_REST = """() => {
  const state = document.querySelector('.lm')?.dataset.state;
  if (state !== 'telling') return state && state !== 'busy';
  if (document.querySelector('.lm-on')) return 'rests' in document.querySelector('.lm').dataset;
  document.querySelector('[data-action="story.result"][aria-disabled="false"]')?.click();
  return false;
}"""
"""Stories are skipped to their result, unless the moment matters."""


def outwait_double_press(page: Page) -> None:
    """By the page's own clock. A simulated page has let this time pass after the press already."""
    if isinstance(page, Page):
        page.evaluate(PASS_TIME, DOUBLE_PRESS_MS)


def address_of(served: Served, challenge: str) -> str:
    """Of a new room for LESSON/STEP."""
    name, step = challenge.split("/")
    made = served.http.post(f"/api/lessons/{name}/rooms", json={"step": step}).json()
    show = next(it for it in served.http.get(f"/api/lessons/{name}").json()["steps"] if it["id"] == step)
    query = f"lesson={name}&step={step}&challenge=moves&show={','.join(show['show'])}"
    return f"{made['url']}?{query}#driver={made['token']}"


def disc_of(page: Page, machine: str) -> Locator:
    """Beside a ring, only the tree has the clients' names."""
    on_stage = page.locator(f'.stage-box [data-node="{machine}"]:visible :is(.body, .zt-body)')
    in_tree = page.locator(f'.lm-tree [data-machine="{machine}"] .zt-body')
    return on_stage.or_(in_tree).first


def play(page: Page, presses: str = "") -> str:
    """`@NAME` clicks a machine, `>` goes on, `again` goes back, `impossible` is the exam's claim,
    `'c1: LINE'` is typed into that client's shell, and any other word is a move's button.
    Returns the state in which it comes to rest: open, telling, won or lost."""
    page.wait_for_function(AT_REST, polling=100)
    for press in shlex.split(presses):
        if press.startswith("@"):
            disc_of(page, press[1:]).click(force=True)
        elif ": " in press:
            type_line(page, *press.split(": ", 1))
        else:
            page.locator(BUTTONS.get(press, f'[data-move="{press}"]')).click()
        outwait_double_press(page)
        page.wait_for_function(AT_REST, polling=100)
    return page.locator(".lm").get_attribute("data-state") or ""


def type_line(page: Page, client: str, line: str) -> None:
    page.wait_for_selector("#z-line")  # the choice of clients is drawn with it
    if page.locator("[data-shell]").count():
        page.locator(f'[data-shell="{client}"]').click()
    page.locator("#z-line").fill(line)
    page.locator("#z-line").press("Enter")
    page.locator(".lm-shell .z-screen", has_text=line).wait_for()


def to_screen(page: Page, screen: str) -> None:
    """In a lesson's step that is done: goes on to its `mistake`, `explanation`, `challenge` or `ending`."""
    card = page.locator('#card[data-phase="done"]')
    for _ in range(4):
        if card.get_attribute("data-screen") == screen:
            return
        page.locator("button#next").click()
    assert card.get_attribute("data-screen") == screen


def to_whole_room(page: Page) -> None:
    """A challenge has been started: opens it as earlier releases' links do, with `challenge=1`."""
    page.wait_for_url("**challenge=moves**")
    page.goto(page.url.replace("challenge=moves", "challenge=1"))
    page.wait_for_selector("body.ready .la-given")
