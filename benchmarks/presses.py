"""Seconds from a press to the first frame with its right sentence, in Chromium with 150 ms each way.

The visitor is at the pace *Step*, so that a sentence stays until the next press. The details name the other
sentences that came first.
"""

from __future__ import annotations

import asyncio
from collections import defaultdict
from collections.abc import AsyncIterator
from statistics import median

from playwright.async_api import Page, async_playwright

from app.sim.show_me import claim_called
from benchmarks.class_parts import distant
from benchmarks.lab import server
from benchmarks.measure import Ratio
from tests.browser.conftest import FLAGS
from tests.find_chromium import find
from tests.people.hands import STEP_PACE
from tests.serving import PATIENCE

ONLY_BY_NAME = True
GOAL_SECONDS, ROUNDS = 0.6, 3
CLAIM = "raft-two-leaders"
LOOK_MS = 2_000
"""How long the visitor looks after each press."""
WATCH = """
  addEventListener('click', () => (sessionStorage.pressedAt = Date.now()), true);
  window.said = [];
  requestAnimationFrame(function look() {
    const words = [...document.querySelectorAll('.caption-words, #opening')]
      .find(it => it.checkVisibility() && it.textContent)?.textContent.trim();
    if (words && words !== said.at(-1)?.[1]) said.push([Date.now(), words]);
    requestAnimationFrame(look);
  });
"""
SINCE_PRESS = (
    "said.map(([at, words]) => [(at - sessionStorage.pressedAt) / 1000, words]).filter(it => it[0] >= 0)"
)
HAS_COME = f"right => {SINCE_PRESS}.some(([, words]) => !right || words === right)"

Wait = tuple[float, list[str]]
"""Seconds, and the wrong sentences meanwhile."""


async def press(page: Page, selector: str) -> None:
    await page.locator(selector).filter(visible=True).first.click()
    await page.wait_for_timeout(LOOK_MS)


async def timed(page: Page, selector: str, right: str | None = None) -> Wait:
    """Without `right`, the right sentence is the one on which the page comes to rest."""
    await page.locator(selector).filter(visible=True).first.click()
    await page.wait_for_function(HAS_COME, arg=right)
    await page.wait_for_timeout(LOOK_MS)
    said = await page.evaluate(SINCE_PRESS)
    arrival = max(seconds for seconds, words in said if words == (right or said[-1][1]))
    return arrival, [words for seconds, words in said if seconds < arrival]


async def visit(page: Page, address: str) -> AsyncIterator[tuple[str, Wait]]:
    await page.goto(f"{address}/live?show=raft")
    await page.wait_for_selector(".ready .node")
    await page.wait_for_timeout(2 * LOOK_MS)  # the page fetches the rest of its scripts
    await press(page, '.invitation[data-action$=".write"]')
    for selector in ('.node[data-node="n3"] .body', ".forward-button"):
        await press(page, selector)
    yield "Undo of a crash", await timed(page, ".undo")
    yield "Start over in one's own copy", await timed(page, ".start-over")
    await press(page, ".show-me > summary")
    first = next(step.say["en"] for step in claim_called(CLAIM).scenario.config.script if step.say)
    yield "a claim in Show me…", await timed(page, f'[data-entry="{CLAIM}"]', first)
    for name in ("Start over in a claim", "Start over in a claim, once more"):
        await press(page, ".forward-button")
        await press(page, ".forward-button")
        yield name, await timed(page, ".start-over", first)


async def measure(port: int) -> dict[str, list[Wait]]:
    """The first visit does not count: the server joins its scripts for it."""
    waits = defaultdict[str, list[Wait]](list)
    async with distant(port) as address, async_playwright() as playwright:
        browser = await playwright.chromium.launch(executable_path=find(), args=list(FLAGS))
        for _ in range(1 + ROUNDS):
            page = await browser.new_page(viewport={"width": 1366, "height": 640})
            page.set_default_timeout(1000 * PATIENCE)
            await page.add_init_script(STEP_PACE + WATCH)
            async for name, wait in visit(page, address):
                waits[name].append(wait)
            await page.close()
    return {name: found[1:] for name, found in waits.items()}


def report() -> list[Ratio]:
    with server() as (port, _):
        waits = asyncio.run(measure(port))
    return [_line(name, found) for name, found in waits.items()]


def _line(name: str, waits: list[Wait]) -> Ratio:
    times = [seconds for seconds, _ in waits]
    wrong = dict.fromkeys(f"; first “{words}”" for _, sentences in waits for words in sentences)
    detail = ", ".join(f"{it:.2f}" for it in times) + "".join(wrong)
    return Ratio(f"seconds to the right sentence: {name}", median(times), GOAL_SECONDS, False, detail)
