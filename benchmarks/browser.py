"""What it costs to watch the live room in a real Chromium, beside a stand-in for RaftScope's page.

CPU is that of all of the browser's processes, so painting counts on whichever side it happens.
"""

from __future__ import annotations

import json
import os
import statistics
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from playwright.sync_api import Browser, Page, sync_playwright

from benchmarks.measure import Ratio
from tests.browser.conftest import FLAGS
from tests.find_chromium import find
from tests.people.controls import DETAILS_ON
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


def _stat(pid: str) -> tuple[str, list[str]]:
    """A process's name, and the fields of its status after that. Both are empty once it has ended."""
    try:
        head, _, rest = Path(f"/proc/{pid}/stat").read_text().rpartition(")")
    except OSError:
        return "", []
    return head, rest.split()


def browser_processes() -> list[str]:
    """The ids of all processes of a headless browser that this process has started."""
    stats = {path.name: _stat(path.name) for path in Path("/proc").glob("[0-9]*")}
    mine = {str(os.getpid())}
    while more := {pid for pid, (_, fields) in stats.items() if fields and fields[1] in mine} - mine:
        mine |= more
    return [pid for pid in mine if "chrom" in stats[pid][0]]


def browser_cpu(pids: list[str]) -> float:
    """The CPU seconds that these processes have used."""
    return sum(int(ticks) for pid in pids for ticks in _stat(pid)[1][11:13]) / HZ


COUNTING = """() => {
  window.frames_drawn = 0;
  const count = () => { window.frames_drawn++; requestAnimationFrame(count); };
  requestAnimationFrame(count);
}"""


SHOWN = "disabled-by-default-devtools.timeline.frame"
"""The browser's own record of frames, which costs it next to nothing."""


def cost(page: Page) -> tuple[float, float]:
    """CPU seconds a second, and how many frames a second have come to the screen."""
    browser = page.context.browser
    assert browser is not None
    browser.start_tracing(page=page, categories=["-*", SHOWN])
    pids = browser_processes()
    cpu, start = browser_cpu(pids), time.monotonic()
    page.wait_for_timeout(SECONDS * 1000)
    used, seconds = browser_cpu(pids) - cpu, time.monotonic() - start
    events = json.loads(browser.stop_tracing())["traceEvents"]
    return used / seconds, sum(e["name"] == "DrawFrame" for e in events) / seconds


def cost_of_stand_in(browser: Browser) -> float:
    """The CPU seconds of 60 frames of a page that does in each frame what RaftScope's does."""
    page = browser.new_page(viewport=SIZE)  # type: ignore[arg-type]
    page.set_content("<!doctype html>")
    page.evaluate(STAND_IN)
    page.wait_for_timeout(1_000)  # until its script is compiled
    used, shown = cost(page)
    page.close()
    return used * 60 / shown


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
    """An open live room beside the stand-in. On a busy machine a page shows fewer frames and so seems cheap.
    What counts is therefore what 60 frames a second cost. flights.py measures stories."""
    found: dict[str, list[tuple[float, float]]] = {}
    rates, stand_ins = [], []
    for _ in range(rounds):
        stand_ins.append(cost_of_stand_in(browser))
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
    moving = ("quiet", "details")
    cpu = {
        name: statistics.median(used * 60 / shown if name in moving else used for used, shown in values)
        for name, values in found.items()
    }
    cpu["raftscope"] = statistics.median(stand_ins)
    return [
        Ratio(
            f"CPU of a live room, {what} / RaftScope's frames",
            cpu[name] / cpu["raftscope"],
            goal,
            False,
            f"{cpu[name] * 100:.0f} % of a core against {cpu['raftscope'] * 100:.0f} %",
        )
        for name, what, goal in (
            ("quiet", "playing", 0.5),
            ("details", "playing with Details", 0.55),
            ("reduce", "playing with reduced motion", None),
            ("still", "standing still", None),
        )
    ] + [Ratio("frames a second of a playing live room", statistics.median(rates), None, True)]


def report() -> list[Ratio]:
    with process("app", "serve", QUORUMSCOPE_PORT="0") as server, chromium() as browser:
        return live_room(browser, f"http://127.0.0.1:{port_of(server)}")
