"""Holds a class on a plan from beginning to end: its lead, a wall, and phones that speak two languages."""

from __future__ import annotations

import time
from collections.abc import Callable
from dataclasses import dataclass, field

from playwright.sync_api import Page

from app.teach.classes.plan import ExplorePart, ready_plans
from app.teach.classes.session import Session
from tests.serving import PATIENCE
from tests.walk.people import People
from tests.walk.screen import FRAME_MS, Notebook, Size

PLANS = tuple(ready_plans())
LONGEST_CLIP = 15
"""Seconds."""
IS_PLAYING = """async () => {
  const {frame} = await import(document.querySelector('script[src$="class/main.js"]').src);
  return frame.ctx.playhead.localPlayer?.isPlaying;
}"""


@dataclass
class ClassWalk:
    """One plan, whose lead speaks `lang`."""

    people: People
    notes: Notebook
    name: str
    lang: str
    pages: dict[str, Page] = field(default_factory=dict)
    sizes: dict[str, tuple[Size, ...]] = field(default_factory=dict)

    def take(self) -> None:
        try:
            self._gather()
            while self._go_on():
                self._answer()
            self._end()
        finally:
            for page in self.pages.values():
                page.close()

    # -- who comes -------------------------------------------------------------------------------------------

    def _gather(self) -> None:
        wide, narrow = self._windows()
        lead = self._enter("lead", self.lang, wide, "/plans")
        self._look("plans")
        lead.locator(f"[aria-labelledby='plan-{self.name}'] [data-do=teach]:enabled").click()
        lead.locator(".k-top").wait_for()
        id = lead.url.split("/")[4]
        self.session: Session = self.people.served.classes.get(id)
        self._enter("wall", self.lang, wide[::-1], f"/class/{id}/projector")
        for who, lang in (("Ada", "en"), ("小明", "zh")):
            phone = self._enter(who, lang, narrow, f"/join?id={id}")
            phone.locator("#name").fill(who)
            phone.locator("#enter:enabled").click()
            phone.locator(".k-bar-bottom").wait_for()
        self._settle()
        self._look("people join")

    def _windows(self) -> tuple[tuple[Size, ...], tuple[Size, ...]]:
        """Those of laptops and walls, and those of phones."""
        wide = tuple(size for size in self.notes.sizes if size[0] >= 1000)
        narrow = tuple(size for size in self.notes.sizes if size[0] < 700)
        return wide or ((1440, 900),), narrow or ((360, 740),)

    def _enter(self, who: str, lang: str, sizes: tuple[Size, ...], path: str) -> Page:
        page = self.people.enter(self.notes, f"{self.name}, {who}", lang, sizes[0], who=who, driven=True)
        self.pages[who], self.sizes[who] = page, sizes
        page.goto(self.people.served.address + path)
        return page

    # -- what happens ----------------------------------------------------------------------------------------

    def _go_on(self) -> bool:
        """The lead presses the key for whatever comes next; there may be nothing more."""
        lead, before = self.pages["lead"], self.session.state.turn
        if not lead.locator(".k-next .primary").count():
            return False
        lead.locator("body").press("PageDown")
        self._until(lambda: self.session.state.turn != before, "the class does not go on")
        self._settle()
        self._look(self._where())
        return True

    def _answer(self) -> None:
        """Each student does what the class is asked to do. A practice round is revealed without answers."""
        state = self.session.state
        question = state.question if state.question and not state.question.practice else None
        for who in ("Ada", "小明"):
            page = self.pages[who]
            if question and question.phase == "open":
                field = page.locator(".k-asked input")
                if field.count():
                    field.fill("3")
                    page.locator(".k-asked .button").click()
                else:
                    page.locator(".k-asked .k-way").first.click()
                page.locator(".k-own").wait_for()
            elif state.progress and isinstance(state.progress.part, ExplorePart):
                self._explore(page, who)
        if question and question.phase == "open":
            meter = self.pages["lead"].locator(".k-asked .k-count meter")
            self._until(lambda: meter.evaluate("it => it.value > 0"), "the lead sees no answers")
            self._look(f"{self._where()}, answered")

    def _explore(self, page: Page, who: str) -> None:
        """Out, and back to the class."""
        page.locator(".k-bar-bottom .button").first.click()
        page.locator(".k-state.out").wait_for()
        self._read(who, f"{self._where()}, alone")
        page.locator(".k-bar-bottom .button.primary").click()
        page.locator(".k-state:not(.out)").wait_for()

    def _end(self) -> None:
        lead = self.pages["lead"]
        lead.locator(".k-out .button").click()
        lead.locator(".k-sure .danger").click()
        self._until(lambda: self.session.state.ended, "the class does not end")
        self.pages["Ada"].locator(".k-home, .k-mine").first.wait_for()
        self._look("over")

    # -- what is seen ----------------------------------------------------------------------------------------

    def _where(self) -> str:
        state = self.session.state
        asked = f", {state.question.phase} question" if state.question else ""
        return f"{state.position.screen if state.position else 'lobby'}{asked}"

    def _settle(self) -> None:
        """Until each page has played the screen's clip."""
        room = self.session.state.room
        for page in self.pages.values():
            page.wait_for_selector(f"body.ready.informed[data-room='{room}']", state="attached")
        for page in self.pages.values():
            for _ in range(LONGEST_CLIP):
                page.clock.run_for(1000)
                if not page.evaluate(IS_PLAYING):
                    break
            page.clock.run_for(2 * FRAME_MS)

    def _until(self, done: Callable[[], bool], complaint: str) -> None:
        end = time.monotonic() + PATIENCE
        while not done():
            if time.monotonic() > end:
                raise TimeoutError(f"{complaint}: {self._where()}")
            self.pages["lead"].wait_for_timeout(50)

    def _look(self, where: str) -> None:
        for who in self.pages:
            self._read(who, where)

    def _read(self, who: str, where: str) -> None:
        self.notes.look(self.pages[who], f"{self.name}, {who}, {where}", self.sizes[who])
