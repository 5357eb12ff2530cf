"""What a walker sees of a page: what is wrong with its words, in every window that is asked for."""

from __future__ import annotations

import json
import re
from dataclasses import dataclass, field
from functools import cache
from pathlib import Path

from playwright.sync_api import ConsoleMessage, Page

from app.resources import STATIC

Size = tuple[int, int]

FRAME_MS = 350

CHANGE_LANGUAGE = """() => {
  const {lang} = document.documentElement;
  const names = ['EN', 'English', '中文'];
  [...document.querySelectorAll('button')].find(el => names.includes(el.textContent.trim())).click();
  return lang;
}"""

RESIZED = """() => new Promise(done => {
  new ResizeObserver((_, told) => { told.disconnect(); done(); }).observe(document.body);
})"""
"""Until everything that watches the window's size has been told of it."""

PRIVATE_MARKS = re.compile(r"/branches/p[\w-]+/marks")
"""A private branch is gone once it is left. The page expects that a request on its way then fails."""

WORDS = Path(__file__).with_name("words.js").read_text(encoding="utf-8")


@cache
def keys() -> frozenset[str]:
    """All keys of the catalogues. Where a text is missing, its key is shown."""
    files = (STATIC / "i18n" / "en").rglob("*.json")
    return frozenset(
        key for file in files for key in json.loads(file.read_text(encoding="utf-8")) if "." in key
    )


@dataclass
class Notebook:
    """What went wrong, and where; each thing once."""

    sizes: tuple[Size, ...] = ()
    """Windows in which each screen is looked at besides that in which the walk is taken."""
    pictures: Path | None = None
    """A folder for a picture of each screen."""
    both: bool = False
    """Each screen is looked at in the other language, too."""
    driven: bool = True
    """The clocks of its pages go when they are told to."""
    found: dict[str, str] = field(default_factory=dict)
    """The complaint, with the first place where it was met."""
    looks: int = 0

    def note(self, where: str, what: str) -> None:
        self.found.setdefault(what, where)

    def listen(self, page: Page, where: str) -> None:
        """Notes what the page's console complains of."""

        def said(message: ConsoleMessage) -> None:
            if "status of 404" in message.text and PRIVATE_MARKS.search(message.location["url"]):
                return
            if message.type in ("error", "warning") and "was preloaded" not in message.text:
                self.note(where, f"console: {message.text[:300]}")

        page.on("console", said)
        page.on("pageerror", lambda error: self.note(where, f"error: {error}"))

    def look(
        self, page: Page, where: str, sizes: tuple[Size, ...] = (), *, runs: bool = False, on: str = ""
    ) -> None:
        """Reads the whole page as it is now, in its own window and in all others, or in these. `runs`: it is
        watched how long its words stand, so they stay in their language. `on`: what one presses to go on."""
        self._look_round(page, where, sizes, on)
        if self.both and not runs:
            self._change_language(page)
            self._look_round(page, f"{where}, other language", sizes, on)
            self._change_language(page)

    def _look_round(self, page: Page, where: str, sizes: tuple[Size, ...], on: str) -> None:
        own = page.viewport_size
        assert own
        for width, height in dict.fromkeys([(own["width"], own["height"]), *(sizes or self.sizes)]):
            page.set_viewport_size({"width": width, "height": height})
            page.evaluate(RESIZED)
            if self.driven:
                page.clock.run_for(FRAME_MS)  # the stage is drawn anew
            self._read(page, f"{where} at {width}x{height}", on)
        page.set_viewport_size(own)

    @staticmethod
    def _change_language(page: Page) -> None:
        before = page.evaluate(CHANGE_LANGUAGE)
        page.wait_for_function("before => document.documentElement.lang !== before", arg=before)

    def _read(self, page: Page, where: str, on: str) -> None:
        self.looks += 1
        seen = page.evaluate(WORDS, on)
        if self.pictures:
            self._take_picture(page, where)
        for what in seen["wrong"]:
            self.note(where, what)
        for word in re.findall(r"[a-z0-9]+(?:[.-][a-zA-Z0-9-]+)+", seen["text"]):
            if word in keys():
                self.note(where, f"a text is missing: {word}")
        for hole in re.findall(r"\{\w+\}|\bundefined\b|\bNaN\b|\[object ", seen["text"]):
            self.note(where, f"a hole in a text: {hole}")

    def _take_picture(self, page: Page, where: str) -> None:
        assert self.pictures
        lang = page.evaluate("document.documentElement.lang")
        name = re.sub(r"[^a-z0-9-]+", "-", f"{where} {lang[:2]} {self.looks:03}")
        page.screenshot(path=self.pictures / f"{name}.jpg", type="jpeg", quality=70, animations="disabled")
