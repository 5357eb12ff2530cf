"""A tab that notes what a person sees in each drawing."""

from __future__ import annotations

from dataclasses import dataclass, field

from tests.simulated import tabs

PERSON = "../transcripts/person.js"


@dataclass(frozen=True)
class Seen:
    """What a page shows in one frame. person.js reads it."""

    sentence: str = ""
    position: str = ""
    button: str = ""
    marks: list[str] = field(default_factory=list)
    notices: list[str] = field(default_factory=list)
    state: str = ""


class Tab(tabs.Tab):
    watch = (PERSON, "look")

    def __init__(self, world: tabs.World, size: tuple[int, int]) -> None:
        super().__init__(world, size)
        self.seen = Seen()
        self.sights: list[Seen] = []
        """What the present page has shown, and nobody has written down yet."""

    def press(self, verb: str, what: str) -> bool:
        """Return whether the page has such a thing."""
        is_there = self.call(PERSON, "press", verb, what, settles=True)
        self.draw()
        return is_there

    def offers(self) -> dict[str, list[str]]:
        return self.call(PERSON, "offers")

    def note(self, sights: list) -> None:
        self.sights += [Seen(**it) for it in sights]
        self.seen = self.sights[-1]

    def leave(self) -> None:
        super().leave()
        self.sights.clear()
