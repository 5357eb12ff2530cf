"""What a story costs in a real Chromium while its messages fly, on a large button and on a hand-made
experiment: the processor time beside a stand-in for RaftScope's page, and the frames a second with the page's
thread slowed fourfold.

    python -m benchmarks.flights [cpu] [frames] [--rounds N]
"""

from __future__ import annotations

import argparse
import json
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from itertools import pairwise
from statistics import median

from playwright.sync_api import Browser, Page

from benchmarks.browser import SHOWN, SIZE, browser_cpu, browser_processes, chromium, cost_of_stand_in
from benchmarks.measure import Ratio
from tests.people.hands import STEP_PACE, Hands
from tests.people.held import CONTEXT
from tests.processes import port_of, process

SAMPLE_MS = 100
SLOWDOWN = 4
PATIENCE_S = 90
CPU_GOAL = 0.5
FRAMES_GOAL = 57
"""A display's 60 frames a second, less those that the ends of a span of one second cut off."""

NOTE_FLIGHTS = """() => {
  const layer = document.querySelector('.ring-flights');
  window.flying = [];
  const note = () => {
    const isOpen = flying.length % 2 === 1;
    if (layer.hasChildNodes() !== isOpen) flying.push(Date.now() / 1000);
  };
  new MutationObserver(note).observe(layer, {childList: true});
  note();
}"""
"""Lists the times at which the first message leaves and the last one lands, in turn."""
IS_OVER = f"async () => {{ const {{player}} = {CONTEXT}.playhead; return player.isLast && player.hasMoved }}"


@dataclass(frozen=True)
class Flying:
    """The sums over all times at which a message was flying."""

    seconds: float
    cpu_seconds: float
    frames: int

    @property
    def cpu_at_60_frames(self) -> float:
        """In cores. A busy machine shows fewer frames, which would make the page seem cheap."""
        return 60 * self.cpu_seconds / self.frames


def large_button(hands: Hands) -> Callable[[], None]:
    return lambda: hands.press("interrupt-write")


def hand_made(hands: Hands) -> Callable[[], None]:
    """Write, lose the copies for all followers but one, and crash the leader."""
    page = hands.page
    leader = page.locator(".node.leads").get_attribute("data-node")
    assert leader
    hands.press("write")
    hands.stop_at("store x")
    followers = [name for name in ("n1", "n2", "n3", "n4", "n5") if name != leader]
    hands.lose(*(f"→ {name}" for name in followers[1:]))
    hands.touch(page.locator(f'.node[data-node="{leader}"] .body'))
    return lambda: hands.touch(hands.next)


STORIES = {"a large button": large_button, "a hand-made experiment": hand_made}
"""Each prepares a story, and returns what starts it."""


@contextmanager
def own_room(browser: Browser, port: int) -> Iterator[Hands]:
    """Raft at the pace *Step*, at which no touch depends on how busy the machine is."""
    page = browser.new_page(viewport=SIZE)  # type: ignore[arg-type]
    page.set_default_timeout(PATIENCE_S * 1000)
    page.add_init_script(STEP_PACE)
    page.goto(f"http://127.0.0.1:{port}/live?show=raft")
    hands = Hands(page)
    hands.start_over()
    yield hands
    page.close()


def watched(page: Page, start: Callable[[], None], slowdown: int) -> Flying:
    """Play a story at reading pace to its end."""
    browser = page.context.browser
    assert browser is not None
    page.evaluate(f"async () => {CONTEXT}.story.changeSpeed('read')")
    page.context.new_cdp_session(page).send("Emulation.setCPUThrottlingRate", {"rate": slowdown})
    browser.start_tracing(page=page, categories=["-*", SHOWN])
    start()
    page.locator(".trail-marks i:last-child:not(.told)").wait_for(state="attached")
    page.evaluate(NOTE_FLIGHTS)
    pids, samples, began = browser_processes(), [], time.time()
    while not page.evaluate(IS_OVER):
        assert time.time() - began < PATIENCE_S
        for _ in range(1000 // SAMPLE_MS):
            samples.append((time.time(), browser_cpu(pids)))
            time.sleep(SAMPLE_MS / 1000)
    ends = [*page.evaluate("flying"), time.time()]
    spans = list(zip(ends[::2], ends[1::2], strict=False))
    booted = time.time() - time.monotonic()
    events = json.loads(browser.stop_tracing())["traceEvents"]
    frames = [booted + e["ts"] / 1e6 for e in events if e["name"] == "DrawFrame"]
    inside = [(a, b) for a, b in pairwise(samples) if any(s <= (a[0] + b[0]) / 2 < e for s, e in spans)]
    return Flying(
        sum(b[0] - a[0] for a, b in inside),
        sum(b[1] - a[1] for a, b in inside),
        sum(a[0] <= frame < b[0] for a, b in inside for frame in frames),
    )


def played(browser: Browser, port: int, story: str, slowdown: int = 1) -> Flying:
    with own_room(browser, port) as hands:
        return watched(hands.page, STORIES[story](hands), slowdown)


def cpu(browser: Browser, port: int, rounds: int) -> Iterator[Ratio]:
    for story in STORIES:
        pairs = [(played(browser, port, story), cost_of_stand_in(browser)) for _ in range(rounds)]
        own, other = median(it.cpu_at_60_frames for it, _ in pairs), median(it for _, it in pairs)
        rate = median(it.frames / it.seconds for it, _ in pairs)
        detail = f"{own:.0%} of a core against {other:.0%}, scaled from {rate:.0f} frames a second"
        yield Ratio(
            f"CPU while the messages of {story} fly / RaftScope's", own / other, CPU_GOAL, False, detail
        )


def frames(browser: Browser, port: int, rounds: int) -> Iterator[Ratio]:
    for story in STORIES:
        found = [played(browser, port, story, SLOWDOWN) for _ in range(rounds)]
        name = f"frames a second while the messages of {story} fly, slowed fourfold"
        detail = f"in {median(it.seconds for it in found):.1f} s of flight"
        yield Ratio(name, median(it.frames / it.seconds for it in found), FRAMES_GOAL, True, detail)


MEASURES = {"cpu": cpu, "frames": frames}


def report(measures: tuple[str, ...] = tuple(MEASURES), rounds: int = 3) -> Iterator[Ratio]:
    with process("app", "serve", QUORUMSCOPE_PORT="0") as server, chromium() as browser:
        port = port_of(server)
        for name in measures:
            yield from MEASURES[name](browser, port, rounds)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("measures", nargs="*", default=MEASURES)
    parser.add_argument("--rounds", type=int, default=3)
    args = parser.parse_args()
    for line in report(tuple(args.measures), args.rounds):
        print(line, flush=True)
