#!/usr/bin/env python3
"""Retakes the pictures in docs/images from the running product.

    .venv/bin/python scripts/screenshots.py [FILE …]

Without names, such as `room.gif`, it takes all. Each picture has a server of its own on a free port, because
taking it changes the live room.
"""

from __future__ import annotations

import argparse
import sys
from collections.abc import Callable
from io import BytesIO
from pathlib import Path
from urllib.parse import urlencode

from PIL import Image
from playwright.sync_api import Locator, Page, ViewportSize, sync_playwright

ROOT = Path(__file__).parent.parent
IMAGES = ROOT / "docs" / "images"
sys.path.insert(0, str(ROOT))

from tests.find_chromium import find  # noqa: E402
from tests.people.controls import large_button  # noqa: E402
from tests.serving import Served, serving  # noqa: E402

FLAGS = ("--no-sandbox", "--disable-gpu", "--disable-quic", "--no-first-run", "--hide-scrollbars")
ROOM: ViewportSize = {"width": 1366, "height": 680}
LAPTOP: ViewportSize = {"width": 1366, "height": 768}
FRAME_MS, READING_MS = 80, 8_000
ARRIVAL_S, ANSWER_S, REQUEST_S, LONGEST_STORY_S = 5, 4, 20, 60

HOLD_MOTIONS = """
  const animate = Element.prototype.animate;
  Element.prototype.animate = function (...how) {
    const motion = animate.apply(this, how);
    motion.pause();
    return Object.defineProperty(motion, 'startTime', {set() {}});
  };
"""
"""A flight starts by the page's clock, which is not the browser's here. So it waits to be turned."""

TURN_MOTIONS = """ms => document.getAnimations().forEach(motion => {
  motion.pause();
  motion.currentTime = motion.filmed = (motion.filmed ?? 0) + ms;
  if (motion.filmed >= motion.effect.getComputedTiming().endTime) motion.finish();
})"""
"""What the browser moves by itself goes on by one picture, too."""


class Film:
    """A tab of the live room. Page and server advance frame by frame, so that a busy machine drops none."""

    def __init__(self, page: Page, served: Served, tab: str) -> None:
        self.page, self.served = page, served
        self.pictures: list[Image.Image] = []
        room = served.hub.rooms["live"]
        self.tick = room.tick
        room.tick = lambda wall_seconds, show=True: None  # type: ignore[method-assign]
        page.clock.install(time=0)
        page.add_init_script(HOLD_MOTIONS)
        page.goto(f"{served.address}/live?show={tab}")
        page.wait_for_selector(".ready .node")
        page.wait_for_load_state("networkidle")
        page.clock.pause_at(page.evaluate("Date.now()") / 1000 + 5)
        self.wait(ARRIVAL_S)

    def wait(self, seconds: float, *, is_taken: bool = False) -> None:
        for _ in range(round(1000 * seconds / FRAME_MS)):
            self.served.inside(lambda: self.tick(FRAME_MS / 1000))
            self.page.clock.run_for(FRAME_MS)
            self.page.evaluate(TURN_MOTIONS, FRAME_MS)
            if is_taken:
                self.pictures.append(Image.open(BytesIO(self.page.screenshot())).convert("RGB"))

    def wait_for(self, selector: str, *, is_taken: bool = False) -> None:
        for _ in range(1000 * LONGEST_STORY_S // FRAME_MS):
            if self.page.locator(selector).count():
                return
            self.wait(FRAME_MS / 1000, is_taken=is_taken)
        raise TimeoutError(f"{selector} did not appear")

    def touch(self, target: Locator) -> None:
        box = target.bounding_box()
        assert box
        self.page.mouse.click(box["x"] + box["width"] / 2, box["y"] + box["height"] / 2)
        self.page.mouse.move(0, 0)

    def play_experiment(self, *, is_taken: bool = False) -> None:
        """Press the forward button, and wait until the story has its answer."""
        self.touch(self.page.locator(".forward-button"))
        self.wait_for('.forward-button[data-action="hands.other-ending"]', is_taken=is_taken)
        self.wait(ANSWER_S, is_taken=is_taken)

    def save(self, file: Path) -> None:
        """All pictures share one palette, so that only what moves is stored."""
        samples = self.pictures[::10]
        strip = Image.new("RGB", (ROOM["width"], ROOM["height"] * len(samples)))
        for i, sample in enumerate(samples):
            strip.paste(sample, (0, i * sample.height))
        sparse = strip.resize((strip.width // 4, strip.height // 4), Image.Resampling.NEAREST)
        palette = sparse.quantize(255, Image.Quantize.MAXCOVERAGE, kmeans=100)
        first, *rest = (it.quantize(palette=palette, dither=Image.Dither.NONE) for it in self.pictures)
        first.save(file, save_all=True, append_images=rest, duration=FRAME_MS, loop=0)


def take_story(page: Page, served: Served, file: Path) -> None:
    """Film Raft's *Write, and crash the leader*."""
    film = Film(page, served, "raft")
    film.wait(1, is_taken=True)
    film.play_experiment(is_taken=True)
    film.save(file)


def take_marks(page: Page, served: Served, file: Path) -> None:
    """Pause during a write, and mark three of its copies and the leader."""
    film = Film(page, served, "raft")
    film.touch(large_button(page, "write"))
    film.wait_for('.cell[data-look="dashed"]')
    film.wait(1.5)
    film.touch(page.locator(".hands .pause"))
    film.wait(1)
    _, *lost = page.locator(".message-target").all()
    for target in (*lost, page.locator(".node.leads .body")):
        film.touch(target)
        film.wait(1)
    page.screenshot(path=file)


def take_proposal(page: Page, served: Served, file: Path) -> None:
    """Play Paxos's *Crash during a proposal* to its answer."""
    Film(page, served, "paxos").play_experiment()
    page.screenshot(path=file)


def take_quorums(page: Page, served: Served, file: Path) -> None:
    """Write and read with N = 5, W = 3 and R = 3."""
    film = Film(page, served, "nwr&nwr=5,3,3")
    for request in ("write", "read"):
        film.touch(large_button(page, request))
        film.wait(REQUEST_S)
    page.screenshot(path=file)


def take_tree(page: Page, served: Served, file: Path) -> None:
    """Let three clients queue for the lock."""
    page.goto(f"{served.address}/live?show=znodes")
    for count in (1, 2, 3):
        large_button(page, "tree-queue").press("Enter")
        page.locator(".zt-owns").nth(count - 1).wait_for(state="attached", timeout=60_000)
        page.wait_for_timeout(READING_MS)
    page.screenshot(path=file)


def take_practice(page: Page, served: Served, file: Path) -> None:
    """Answer a question by a wrong rule, and show the verdict."""
    mistake = served.http.get("/api/practice/raft-safe/0?generator=2").json()["key"]["mistakes"][0]
    page.set_viewport_size(LAPTOP)
    page.goto(f"{served.address}/practice/raft-safe?seed=0&generator=2")
    (option,) = mistake["response"]["last"]
    page.locator(f'#question [data-option="{option}"]').first.click()
    page.locator(".pq-submit button").click()
    page.wait_for_selector(".pq-verdict")
    page.locator("#drill").screenshot(path=file)


def take_round(page: Page, served: Served, file: Path) -> None:
    """Play round 2 of *Break it* to its end."""
    moves = served.http.get("/api/lessons/shop-split/steps/twice/play").json()["round"]["solution"]
    page.set_viewport_size(LAPTOP)
    page.emulate_media(reduced_motion="reduce")
    page.goto(f"{served.address}/lessons/shop-split?{urlencode({'moves': ','.join(moves)})}")
    page.wait_for_selector(".sp-card")
    page.screenshot(path=file)


PICTURES: dict[str, Callable[[Page, Served, Path], None]] = {
    "room.gif": take_story,
    "room-zh.gif": take_story,
    "paxos.png": take_proposal,
    "paxos-zh.png": take_proposal,
    "tree.png": take_tree,
    "tree-zh.png": take_tree,
    "nwr.png": take_quorums,
    "nwr-zh.png": take_quorums,
    "live-room.png": take_marks,
    "practice.png": take_practice,
    "break-it.png": take_round,
}


def main() -> int:
    parser = argparse.ArgumentParser(description="Retake the pictures in docs/images.")
    parser.add_argument("files", nargs="*", choices=PICTURES)
    names = parser.parse_args().files or PICTURES
    chromium = find()
    if chromium is None:
        print("No Chromium was found; name one with CHROMIUM=/path.", file=sys.stderr)
        return 1
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=chromium, args=list(FLAGS))
        for name in names:
            locale = "zh-CN" if "-zh." in name else "en-GB"
            with serving() as served:
                page = browser.new_page(viewport=ROOM, locale=locale, color_scheme="light")
                PICTURES[name](page, served, IMAGES / name)
                page.close()
            print(f"docs/images/{name}", flush=True)
        browser.close()
    return 0


if __name__ == "__main__":
    sys.exit(main())
