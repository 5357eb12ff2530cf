"""What it costs to watch the live room in a real Chromium, beside a stand-in for RaftScope's page.

CPU is that of all of the browser's processes, so painting counts on whichever side it happens.
"""

from __future__ import annotations

import json
import os
import statistics
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from itertools import pairwise
from pathlib import Path
from typing import Any

from playwright.sync_api import Browser, Page, sync_playwright

from benchmarks.measure import Ratio
from tests.browser.conftest import FLAGS
from tests.browser.pages import DETAILS_ON
from tests.find_chromium import find
from tests.processes import port_of, process

PHONE: dict[str, Any] = {
    "viewport": {"width": 390, "height": 844},
    "is_mobile": True,
    "has_touch": True,
    "user_agent": "Mozilla/5.0 (Linux; Android 11) Chrome/146 Mobile",
}
SECONDS = 4.0
SIZE = {"width": 1440, "height": 900}
VIEWS = {"quiet": "no-preference", "details": "no-preference", "reduce": "reduce"}
"""Each view that is measured, and its preference for motion."""

HZ = os.sysconf("SC_CLK_TCK")
STAND_IN = (Path(__file__).parent / "raftscope.js").read_text(encoding="utf-8")


@contextmanager
def chromium() -> Iterator[Browser]:
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=find(), args=list(FLAGS))
        yield browser
        browser.close()


def browser_cpu() -> float:
    """CPU seconds of every process of a headless browser that this process has started."""
    mine, total = {str(os.getpid())}, 0.0
    stats = []
    for path in Path("/proc").glob("[0-9]*/stat"):
        try:
            head, _, rest = path.read_text().rpartition(")")
        except OSError:
            continue
        fields = rest.split()
        stats.append((head.split()[0], fields[1], int(fields[11]) + int(fields[12]), "chrom" in head))
    while True:
        more = {pid for pid, parent, _, _ in stats if parent in mine} - mine
        if not more:
            break
        mine |= more
    total = sum(ticks for pid, _, ticks, is_browser in stats if pid in mine and is_browser)
    return total / HZ


COUNTING = """() => {
  window.frames_drawn = 0;
  const count = () => { window.frames_drawn++; requestAnimationFrame(count); };
  requestAnimationFrame(count);
}"""


SHOWN = "disabled-by-default-devtools.timeline.frame"
"""The browser's own record of frames, which costs it next to nothing."""


REST = 0.075
"""In seconds: a longer gap between two frames is a rest, and a shorter one is motion."""


def traced(page: Page, watch: Callable[[], None]) -> tuple[float, float, list[float]]:
    """CPU seconds a second, the seconds that it took, and the second of each frame on the screen."""
    browser = page.context.browser
    assert browser is not None
    browser.start_tracing(page=page, categories=["-*", SHOWN])
    cpu, start = browser_cpu(), time.monotonic()
    watch()
    used, seconds = browser_cpu() - cpu, time.monotonic() - start
    events = json.loads(browser.stop_tracing())["traceEvents"]
    return used / seconds, seconds, sorted(e["ts"] / 1e6 for e in events if e["name"] == "DrawFrame")


def cost(page: Page) -> tuple[float, float]:
    """CPU seconds a second, and how many frames a second have come to the screen."""
    used, seconds, frames = traced(page, lambda: page.wait_for_timeout(SECONDS * 1000))
    return used, len(frames) / seconds


def cost_of_stories(page: Page) -> tuple[float, float]:
    """CPU seconds a second, and by which factor there would be more frames if all motion had 60 a second."""

    def watch() -> None:
        for name in ("Crash the leader", "Write a value"):
            page.get_by_role("button", name=name, exact=True).click()
            for last_mark in (":not(.told)", ".told"):
                found = f"() => !!document.querySelector('.trail-marks i:last-child{last_mark}')"
                page.wait_for_function(found, polling=500, timeout=90_000)
            page.wait_for_timeout(SECONDS * 1000)  # the last beat is played and read

    used, _, frames = traced(page, watch)
    gaps = [after - before for before, after in pairwise(frames)]
    return used, sum(60 * gap if gap < REST else 1 for gap in gaps) / len(gaps)


def cost_of_stories_in_a_new_room(browser: Browser) -> tuple[float, float]:
    """On a server of its own, because the stories leave a node down."""
    with process("app", "serve", QUORUMSCOPE_PORT="0", QUORUMSCOPE_LOG_LEVEL="error") as server:
        page = browser.new_page(viewport=SIZE)  # type: ignore[arg-type]
        page.goto(f"http://127.0.0.1:{port_of(server)}/live")
        page.wait_for_selector(".ready .node")
        page.wait_for_timeout(3_000)
        found = cost_of_stories(page)
        page.close()
    return found


def frame_rate(page: Page) -> float:
    """How many frames a second a page can draw while it does what it does."""
    page.evaluate(COUNTING)
    start = time.monotonic()
    page.wait_for_timeout(SECONDS * 1000)
    return float(page.evaluate("window.frames_drawn")) / (time.monotonic() - start)


def cost_of_standing(page: Page) -> tuple[float, float]:
    """Of a room with *Details*, which plays again afterwards."""
    page.reload()
    page.wait_for_selector(".ready .node")
    page.get_by_role("button", name="Pause", exact=True).click()
    play = page.get_by_role("button", name="Play", exact=True)
    play.wait_for()
    page.wait_for_timeout(6_000)  # a page fetches its other texts after five seconds
    found = cost(page)
    play.click()
    return found


def live_room(browser: Browser, address: str, rounds: int = 3) -> list[Ratio]:
    """An open live room beside a page that does in each frame what RaftScope's does. On a busy machine that
    page shows fewer frames and so seems cheap. What counts is therefore what 60 frames a second cost: in a
    story only while something moves, because a picture at rest needs no frames."""
    found: dict[str, list[tuple[float, float]]] = {}
    rates, stories = [], []
    for _ in range(rounds):
        page = browser.new_page(viewport=SIZE)  # type: ignore[arg-type]
        page.route("**/empty", lambda route: route.fulfill(content_type="text/html", body="<!doctype html>"))
        page.goto(f"{address}/empty")
        page.evaluate(STAND_IN)
        found.setdefault("raftscope", []).append(cost(page))
        page.close()
        for name, motion in VIEWS.items():
            page = browser.new_page(viewport=SIZE, reduced_motion=motion)  # type: ignore[arg-type]
            if name == "details":
                page.add_init_script(DETAILS_ON)
            page.goto(f"{address}/live")
            page.wait_for_selector(".ready .node")
            page.wait_for_timeout(3_000)
            found.setdefault(name, []).append(cost(page))
            if name == "details":
                rates.append(frame_rate(page))
                found.setdefault("still", []).append(cost_of_standing(page))
            page.close()
        stories.append(cost_of_stories_in_a_new_room(browser))
    moving = ("raftscope", "quiet", "details")
    cpu = {
        name: statistics.median(used * 60 / shown if name in moving else used for used, shown in values)
        for name, values in found.items()
    }
    cpu["stories"] = statistics.median(used * factor for used, factor in stories)
    return [
        Ratio(
            f"CPU of a live room, {what} / RaftScope's frames",
            cpu[name] / cpu["raftscope"],
            goal,
            False,
            f"{cpu[name] * 100:.0f} % of a core against {cpu['raftscope'] * 100:.0f} %",
        )
        for name, what, goal in (
            ("quiet", "playing", 0.35),
            ("details", "playing with Details", 0.55),
            ("stories", "telling Raft's crash and a write", 0.35),
            ("reduce", "playing with reduced motion", None),
            ("still", "standing still", None),
        )
    ] + [Ratio("frames a second of a playing live room", statistics.median(rates), None, True)]


def report() -> list[Ratio]:
    with process("app", "serve", QUORUMSCOPE_PORT="0") as server, chromium() as browser:
        return live_room(browser, f"http://127.0.0.1:{port_of(server)}")
