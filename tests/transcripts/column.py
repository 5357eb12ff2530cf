"""Writes down what one tab has shown."""

from __future__ import annotations

from app.sim.errors import sentence
from tests.transcripts.tabs import Seen, Tab

INDENT = "    "
ABOUT_THE_LINE = [
    sentence(key, {})
    for key in ("stage.awaits.server", "beat.awaits.result", "stage.awaits.connection", "class.offline")
]
"""These notices may come with a delay, and are left out."""


def controls_of(seen: Seen, is_desk: bool) -> str:
    """Return such as `[Go on] {will crash}`. That a page offers *Next* while it waits goes without saying.
    A desk has that bare label only between two others, for a time that depends on the delay."""
    if (is_desk or seen.state == "waiting") and seen.button == sentence("story.next", {}):
        return ""
    return " ".join(([f"[{seen.button}]"] if seen.button else []) + [f"{{{mark}}}" for mark in seen.marks])


class Column:
    def __init__(self, tab: Tab, is_desk: bool = False) -> None:
        self.tab, self._is_desk = tab, is_desk
        self.lines: list[str] = []
        self.sentence = ""
        self.sentences = 0
        """How many have appeared since the last press."""
        self.changed_at = 0.0
        self._loads, self._is_loading = 0, True
        self._controls = ""
        self._had: set[str] = set()
        """The controls that this sentence has had."""
        self._repeats: set[str] = set()
        """Those that a reloaded page may show again, because it plays the sentence's movement again."""
        self._notices: list[str] = []
        self._coming: list[str] = []
        """Notices that have appeared while the page waits. They are written after the next sentence."""
        self._open_line: int | None = None

    @property
    def shows_sentence(self) -> bool:
        return bool(self.sentence) and not self._is_loading

    def write_input(self, line: str) -> None:
        """Note a press. Without a line, it repeats the one before."""
        self.sentences, self._repeats = 0, set()
        if line:
            self.lines.append(line)
            self._open_line = None

    def write(self, text: str) -> None:
        self.lines.append(INDENT + text)

    def note_reload(self) -> None:
        self._repeats = set(self._had)

    def look(self, now: float) -> None:
        sights, self.tab.sights = self.tab.sights, []
        for seen in sights:
            self._note(seen, now)

    def _note(self, seen: Seen, now: float) -> None:
        tab = self.tab
        if tab.loads != self._loads:
            self._loads, self._is_loading = tab.loads, True
        if self._is_loading and seen.sentence:
            self._is_loading, self.changed_at = False, now
        before = len(self.lines), self._controls
        if not self._is_loading:
            self._note_sentence(seen.sentence, seen.position)
        if not self._is_loading or not self.sentence:
            self._note_controls(controls_of(seen, self._is_desk))
        self._coming += [it for it in seen.notices if it not in (*self._notices, *ABOUT_THE_LINE)]
        self._notices = seen.notices
        while self._coming and seen.state != "waiting":
            self.write(f"! {self._coming.pop(0)}")
        for error in (it.splitlines()[0] for it in tab.complaints):
            if f"{INDENT}? {error}" not in self.lines:
                self.write(f"? {error}")
        tab.complaints.clear()
        if before != (len(self.lines), self._controls):
            self.changed_at = now

    def _note_sentence(self, words: str, position: str) -> None:
        if words == self.sentence:
            if (
                words
                and position
                and self._open_line is not None
                and self.lines[self._open_line].startswith(INDENT + words)
            ):
                self.lines[self._open_line] = self.lines[self._open_line].replace(
                    INDENT, f"{INDENT}{position} ", 1
                )
            return
        self.sentence = words
        self.sentences += bool(words)
        self._open_line, self._controls, self._had, self._repeats = len(self.lines), "", set(), set()
        self.write(f"{position} {words}".strip() if words else "(nothing)")

    def _note_controls(self, controls: str) -> None:
        if controls in ("", self._controls) or controls in self._repeats:
            return
        if self._open_line is None:
            self._open_line = len(self.lines)
            self.write("…")
        self.lines[self._open_line] += f"  {controls}"
        self._controls = controls
        self._had.add(controls)
