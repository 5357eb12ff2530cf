"""Somebody with only a phone, who taps what is in sight. Playwright's own tap would scroll to its target."""

from __future__ import annotations

from pathlib import Path

from playwright.sync_api import Page

from tests.people.controls import drawn

SCRIPT = Path(__file__).with_suffix(".js").read_text(encoding="utf-8")
MORE_FRAMES = "() => { requestAnimationFrame = draw => setTimeout(() => draw(performance.now()), 40); }"
"""A sweep waits for thousands of pictures."""


class Phone:
    """It collects `faults`, each with the place where it was first seen, so that one run names them all."""

    def __init__(self, page: Page, next_button: str) -> None:
        self.page = page
        self.faults: dict[str, str] = {}
        self._next = next_button
        self._places: object = None
        page.evaluate(f"() => {{ {SCRIPT} }}")
        page.evaluate(MORE_FRAMES)

    def has(self, selector: str) -> bool:
        return self.page.locator(selector).filter(visible=True).count() > 0

    def tap(self, selector: str) -> dict[str, float]:
        """Return the box that was tapped."""
        target = self.page.locator(selector).filter(visible=True).first
        target.and_(self.page.locator('.forward-button[aria-disabled="true"]')).wait_for(state="detached")
        box: dict[str, float] = target.evaluate("el => testPhone.target(el)")
        assert box, f"{selector} is out of sight at {self.page.url}"
        self.page.touchscreen.tap(box["x"] + box["width"] / 2, box["y"] + box["height"] / 2)
        return box

    def tap_next(self) -> None:
        box = self.tap(self._next)
        drawn(self.page)
        for answer in self.page.evaluate("box => testPhone.answersOver(box)", box):
            self.note(f"{answer} appears under the finger")

    def look(self, is_playing: bool = True) -> None:
        """While something plays, the picture and Next must also be where they were before."""
        drawn(self.page)
        for fault in self.page.evaluate("is => testPhone.faults(is)", is_playing):
            self.note(fault)
        if is_playing and self.has(self._next):
            places = self.page.evaluate("next => testPhone.places(next)", self._next)
            self._places = self._places or places
            if places != self._places:
                self.note(f"{self._places} jumps to {places}")

    def note(self, fault: str) -> None:
        self.faults.setdefault(fault, self.page.url.split("/", 3)[-1])

    def expect_no_faults(self) -> None:
        assert not self.faults, "\n".join(f"{fault} at {place}" for fault, place in self.faults.items())
