"""Plays the shop through its picture, or through its buttons."""

from __future__ import annotations

from playwright.sync_api import Locator, Page

from tests.people.moves import outwait_double_press
from tests.serving import Served

AT_REST = """() => {
  const {state} = document.querySelector('#shop')?.dataset ?? {};
  if (state === 'telling') document.querySelector('[data-action="story.result"]').click();
  return !['telling', 'asking', undefined].includes(state) && state;
}"""
TOOLS = {"restart": "crash", "resume": "pause", "heal": "cut"}


def rest(page: Page) -> str:
    """Skip to the result, and return `open` or the kind of its ending."""
    page.wait_for_function(AT_REST, polling=100)
    return page.locator("#shop").get_attribute("data-state") or ""


def solution_of(page: Page, served: Served) -> list[str]:
    """Return the moves that solve the round on screen."""
    lesson, step = (page.locator("#shop").get_attribute("data-round") or "").split("/")
    moves: list[str] = served.http.get(f"/api/lessons/{lesson}/steps/{step}/play").json()["round"]["solution"]
    return moves


def solved(page: Page) -> list[str]:
    """Return the challenges that this browser has stored."""
    keys: list[str] = page.evaluate("Object.keys(localStorage)")
    return [key.partition(":")[2] for key in keys if key.startswith("quorumscope.progress.challenge")]


def thing(page: Page, name: str) -> Locator:
    return page.locator(f'.sp-picture [data-id="{name}"]:has(.halo)')


def centre(page: Page, name: str) -> tuple[float, float]:
    box = thing(page, name).locator(".halo").first.bounding_box()
    assert box
    return box["x"] + box["width"] / 2, box["y"] + box["height"] / 2


def touch(page: Page, name: str) -> None:
    thing(page, name).locator(".halo").first.click(force=True)


def click(page: Page, name: str) -> None:
    outwait_double_press(page)
    page.locator(f'[data-do="{name}"]').click()


def make(page: Page, move: str) -> None:
    """Make a move with the pointer, in the picture wherever it has a gesture. Drags need a real browser."""
    verb, *names = move.split()
    if verb == "cut":
        _cut(page, names)
    elif "to" in names:
        _drag(page, complex(*centre(page, " ".join(names[:2]))), complex(*centre(page, names[-1])))
    elif verb in ("wait", "press", "cure"):
        click(page, move)
    elif verb == "heal" or (verb == "pause" and thing(page, names[0]).get_attribute("data-kind") == "server"):
        click(page, TOOLS.get(verb, verb))
        click(page, move)
    else:
        outwait_double_press(page)
        for name in [" ".join(names)] if verb == "deliver" else names:
            touch(page, name)
        if verb != "send" and page.locator("#shop.is-choosing").count():
            click(page, move)


def _cut(page: Page, side: list[str]) -> None:
    """Drag across the ring, square to the way from the other servers to this side."""
    servers = page.locator('.sp-picture [data-kind="server"]').evaluate_all(
        "all => all.map(it => it.dataset.id)"
    )
    places = {name: complex(*centre(page, name)) for name in servers}
    here, there = ([at for name, at in places.items() if (name in side) == it] for it in (True, False))
    way = sum(here) / len(here) - sum(there) / len(there)
    nearest = min(here, key=lambda it: (it / way).real), max(there, key=lambda it: (it / way).real)
    middle = sum(places.values()) / len(places)
    middle += ((sum(nearest) / 2 - middle) / way).real * way
    start, end = (middle + 40j * sign * way / abs(way) for sign in (-1, 1))
    _drag(page, start, end)


def _drag(page: Page, start: complex, end: complex) -> None:
    page.mouse.move(start.real, start.imag)
    page.mouse.down()
    page.mouse.move(end.real, end.imag, steps=3)
    page.mouse.up()


def buttons_for(move: str) -> list[str]:
    """Return the buttons that make a move. A letter with only one receiver does not need the last."""
    verb, *names = move.split()
    buttons = {
        "cut": ["cut", *names, "cut off"],
        "send": ["send", *names[:1], move],
        "deliver": ["deliver", " ".join(names[:2]), move],
        "wait": [move],
        "press": [move],
    }
    return buttons.get(verb, [TOOLS.get(verb, verb), move])


def type_move(page: Page, move: str) -> None:
    """Make a move with the keyboard. The focus must go to the targets by itself."""
    first, *later = buttons_for(move)
    page.locator(f'.sp-tools [data-do="{first}"]').press("Enter")
    for name in later:
        if name.startswith("deliver") and not page.locator("#shop.is-choosing").count():
            break  # the letter had only one receiver
        for _ in range(page.locator(".sp-tools button").count()):
            if page.evaluate("document.activeElement.dataset.do") != name:
                page.keyboard.press("Tab")
        assert page.evaluate("document.activeElement.dataset.do") == name
        page.keyboard.press("Enter")


def solve(page: Page, served: Served) -> str:
    """Type the solution of the round on screen, and return the kind of its ending. No move may be refused."""
    state = rest(page)
    for move in solution_of(page, served):
        type_move(page, move)
        state = rest(page)
        assert not page.locator(".is-note").all_inner_texts(), move
    return state
