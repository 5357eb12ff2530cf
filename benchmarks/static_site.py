"""A phone's visit to the static site, which `make site` must have written.

The host imitates GitHub Pages on a slow line: it compresses texts, and lets browsers keep files for ten
minutes. Bytes are counted there, so that those of workers count too.
"""

from __future__ import annotations

import gzip
import json
import mimetypes
import threading
import time
from collections.abc import Iterator
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any
from urllib.parse import unquote, urlsplit

from playwright.sync_api import Page

from app.learn.invent.decisions import DECISIONS
from app.learn.lessons.rounds import ROUNDS
from app.resources import STATIC
from benchmarks.browser import PHONE, chromium
from benchmarks.measure import Ratio
from tests.browser.deploying import deploy_changed_word
from tests.people.build_it import begin, choose
from tests.people.controls import large_button
from tests.people.shop import click, make, rest

ONLY_BY_NAME = True
"""`loading` includes it."""
SITE = STATIC.parent / "build" / "site"
DELAY_SECONDS, BYTES_PER_SECOND = 0.15, 1.6e6 / 8
FAST_BYTES_PER_SECOND = 10e6 / 8
CHUNK_BYTES = 64_000
LOOKING_MS, OPENING_STORY_MS = 8_000, 14_000
TEXTS = (".html", ".js", ".css", ".json", ".svg")
TIME_ANSWER = """() => addEventListener('pointerup', ({timeStamp}) => {
  const shop = document.querySelector('#shop');
  new MutationObserver(() => {
    if (shop.dataset.state === 'telling') globalThis.answerMs ??= performance.now() - timeStamp;
  }).observe(shop, {attributes: true});
}, {once: true, capture: true})"""


class Host(ThreadingHTTPServer):
    folder = SITE
    sent_bytes = 0
    bytes_per_second = BYTES_PER_SECOND
    busy_until = 0.0
    line = threading.Lock()

    def carry(self, chunk: bytes) -> bytes:
        """Return a chunk when it has had its turn on the line, which all downloads share."""
        with self.line:
            self.sent_bytes += len(chunk)
            self.busy_until = max(self.busy_until, time.monotonic()) + len(chunk) / self.bytes_per_second
            arrival = self.busy_until
        time.sleep(max(0, arrival - time.monotonic()))
        return chunk

    def take_kilobytes(self) -> float:
        sent, self.sent_bytes = self.sent_bytes, 0
        return sent / 1e3


class Files(BaseHTTPRequestHandler):
    server: Host

    def do_GET(self) -> None:
        file = self.server.folder / unquote(urlsplit(self.path).path).lstrip("/")
        file = file / "index.html" if file.is_dir() else file
        if not file.is_file():
            return self.send_error(404)
        data, headers = file.read_bytes(), {"Cache-Control": "max-age=600"}
        if file.suffix in TEXTS:
            data = gzip.compress(data, 6)
            headers |= {"Content-Encoding": "gzip", "Content-Type": mimetypes.types_map[file.suffix]}
        time.sleep(DELAY_SECONDS)
        self.send_response(200)
        for name, value in headers.items():
            self.send_header(name, value)
        self.end_headers()
        with suppress(ConnectionError):  # the page was left
            for start in range(0, len(data), CHUNK_BYTES):
                self.wfile.write(self.server.carry(data[start : start + CHUNK_BYTES]))
        return None

    def log_message(self, *_: Any) -> None: ...


def report() -> list[Ratio]:
    if not SITE.is_dir():
        print("The static site is left out: run `make site` first.")
        return []
    with Host(("127.0.0.1", 0), Files) as host, chromium() as browser:
        threading.Thread(target=host.serve_forever, daemon=True).start()
        try:
            return [*_visit(browser.new_page(**PHONE), host), first_press(browser.new_page(**PHONE), host)]
        finally:
            host.shutdown()


def _visit(page: Page, host: Host) -> Iterator[Ratio]:
    address = f"http://127.0.0.1:{host.server_port}"
    page.goto(address)
    page.wait_for_timeout(LOOKING_MS)
    yield Ratio("kB for a look at the static site's front page", host.sent_bytes / 1e3, 300, False)
    yield Ratio("seconds to the answer to its second click", _second_click_seconds(page), 1, False)
    _play_both_games(page, address)
    yield Ratio("kB for that, Break it and Build it, with mistakes", host.take_kilobytes(), 2000, False)
    with TemporaryDirectory() as folder:
        host.folder = deploy_changed_word(SITE, Path(folder, "site"))
        page.context.new_cdp_session(page).send("Network.clearBrowserCache")  # its ten minutes are over
        _play_both_games(page, address)
    yield Ratio("kB to play both again after a new deployment", host.take_kilobytes(), 1000, False)


def first_press(page: Page, host: Host) -> Ratio:
    host.folder, host.bytes_per_second = SITE, FAST_BYTES_PER_SECOND
    page.goto(f"http://127.0.0.1:{host.server_port}/live/")
    page.locator(".ready .invitation").first.wait_for(state="attached")
    page.wait_for_timeout(OPENING_STORY_MS)
    large_button(page, "crash-leader").click()
    began = time.monotonic()
    page.locator(".site-said").wait_for()
    page.locator("body:not(:has(.site-said)) .node.crashed").wait_for(timeout=120_000)
    return Ratio("seconds for the live room's first press, at 10 Mbit/s", time.monotonic() - began, 5, False)


def _play_both_games(page: Page, address: str) -> None:
    for name in ROUNDS:
        for file in sorted(SITE.glob(f"api/lessons/{name}/steps/*/play.json")):
            page.goto(f"{address}/lessons/{name}/#{file.parent.name}")
            _play_with_a_mistake(page, json.loads(file.read_bytes()))
    page.evaluate("localStorage.removeItem('quorumscope.progress.game:build-it')")  # or it resumes at its end
    page.goto(f"{address}/lessons/build-it/")
    begin(page)
    for decision in DECISIONS:
        choices = sorted(decision.choices, key=decision.leads_on)
        for choice in (choices[0], choices[-1]):
            choose(page, decision.id_of(choice))


def _second_click_seconds(page: Page) -> float:
    make(page, "crash n1")
    rest(page)
    page.evaluate(TIME_ANSWER)
    make(page, "crash n2")
    rest(page)
    return float(page.evaluate("answerMs / 1000"))


def _play_with_a_mistake(page: Page, opening: dict[str, Any]) -> None:
    solution = opening["round"]["solution"]
    rest(page)
    make(page, next(move for move in opening["offers"] if move not in ("cut", solution[0])))
    rest(page)
    click(page, "undo")
    for move in solution:
        rest(page)
        make(page, move)
    assert rest(page) in ("won", "held")
