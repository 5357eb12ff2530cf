"""A visitor who stops time and arranges, at the pace *Step*."""

from __future__ import annotations

from typing import Any

from tests.visitors.sequences import Experimenter
from tests.visitors.visitors import Browser
from tests.visitors.watching import arrive


class Arranger(Experimenter):
    def __init__(self, browser: Browser, service: str, **story: object) -> None:
        super().__init__(arrive(browser, service, speed="wait", **story))
        self.browser = browser

    def ask(self, what: str) -> Any:
        return self.browser.draw(ask=what)

    def run(self, action: str, target: object = None) -> None:
        self.begin((action, target))

    def rest(self) -> bool:
        """Watch until the picture waits. Return whether the story has more to come."""
        assert self.visitor.look_until(lambda: self._is_over() or self.visitor.page.waits, 30), (
            self.visitor.said
        )
        return not self.visitor.page.is_over

    def stop_at(self, type: str) -> None:
        """Read on until a beat rests on messages of that type."""
        while self.rest() and not any(m["type"] == type for m in self.ask("touchable")):
            self.run("story.go")
        assert not self.visitor.page.is_over, self.visitor.said
        self.run("time.stop")

    def lose(self, type: str, *nodes: str) -> None:
        """Touch the messages of that type to these nodes, or on links such as `n1 n2`."""
        for node in nodes:
            ours = [m for m in self.ask("touchable") if m["type"] == type]
            [message] = [m for m in ours if node in (m["dst"], f"{m['src']} {m['dst']}")]
            self.run("message.touch", message["id"])

    def finish(self) -> str:
        """Go on, and return all sentences up to the story's end."""
        start, self.beats = len(self.visitor.said), []
        self.run("time.go")
        while self.rest():
            self.run("story.go")
        assert self.visitor.untrue == {}, (self.visitor.untrue, self.visitor.given)
        return " ".join(self.visitor.said[start:])


def asking(browser, service: str, until: str = "", **story: object) -> Arranger:
    it = Arranger(browser, service, **story)
    it.begin(next(iter(it.visitor.page.names.values())))
    if until:
        it.stop_at(until)
    return it
