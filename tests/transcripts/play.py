"""Plays a transcript's input, and returns the whole transcript."""

from __future__ import annotations

import json
from collections.abc import Callable
from dataclasses import dataclass, replace
from difflib import unified_diff
from pathlib import Path

from app.sim.errors import sentence
from tests.browser.sizes import LAPTOP, PHONE
from tests.simulated.browsers import Browsers
from tests.simulated.server import serving
from tests.simulated.tabs import FRAME, World
from tests.transcripts.column import Column
from tests.transcripts.script import Press, Script
from tests.transcripts.tabs import Tab

FILES = {path.stem: path for path in sorted(Path(__file__).with_name("testdata").glob("*.txt"))}
NEXT = {sentence(key, {}) for key in ("story.next", "story.go")}
"""The labels of the forward button during a story, in a room and on the desk."""
READING_SECONDS = 12
"""No sentence of a story takes that long to read."""
STILL_SECONDS = 5
"""Outside a story, a page that has not changed for this time shows no more. That is over two round trips."""
MOST_ROUND_TRIPS = 6
"""The most that lie between a press and its first sentence, as when it makes a room and loads its page."""
MOUNTING_SECONDS = 1
"""A reloaded page has its controls this long after its first sentence."""
BUTTON_SECONDS = 5
"""How long a person looks for a button."""
LONGEST_SECONDS = 120
"""How long a page that never comes to rest is watched."""
MOST_SENTENCES = 20
"""For `at each`."""


@dataclass(frozen=True)
class Way:
    """A way of running a transcript."""

    delay: float = 0
    """Seconds each way."""
    reloads: bool = False


WAYS = {"0ms": Way(), "250ms": Way(0.25), "1000ms": Way(1), "reload": Way(reloads=True)}


class Person:
    """Somebody who presses what a script says, in the first tab of a world."""

    def __init__(self, world: World, script: Script, way: Way) -> None:
        self.world, self._way = world, way
        self.tab = Tab(world, PHONE if script.opening["phone"] else LAPTOP)
        self.column = Column(self.tab, is_desk=script.opening["verb"] == "class")
        self.column.lines += [*script.comments, script.opening[0]]
        self.columns = [self.column]
        self.pressed_at = 0.0
        if script.opening["verb"] == "class":
            self._open_class(json.loads(script.opening["what"]), script.followers)
        else:
            self.tab.go(script.opening["what"])

    @property
    def now(self) -> float:
        return self.world.server.now

    @property
    def transcript(self) -> str:
        return "\n".join("".join(f"{line}\n" for line in column.lines) for column in self.columns)

    def _open_class(self, asked: dict, followers: list[str]) -> None:
        made = self.tab.link.ask_at_once("POST", "/api/classes", json=asked).raise_for_status().json()
        self.tab.go(f"{made['url']}/lead#lead={made['token']}")
        for name in followers:
            tab = Tab(self.world, PHONE if name == "phone" else LAPTOP)
            if name == "phone":
                tab.link.ask_at_once("POST", "/api/join", json={"id": made["id"], "name": "Ada"})
            tab.go(made["url"] if name == "phone" else f"{made['url']}/projector")
            self.columns.append(Column(tab))
            self.columns[-1].write_input(f"{name}:")

    def do(self, press: Press) -> None:
        if press.at == "each":
            self._read_on(press)
            return
        if not self.wait_for(press):
            self.column.write("? That moment has not come.")
        self.press(press)

    def wait_for(self, press: Press, may_reload: bool = True) -> bool:
        """Watch until the moment of that press, and return whether it has come."""
        if press.at == "once":
            return True
        if not press.at:
            self._wait(press.seconds - (self.now - self.pressed_at))
        has_come = self._watch(lambda: self._is_at(press.at))
        if self._way.reloads and may_reload:
            self._reload()
        if press.verb != "forward":  # any other press may be aimed at a moment
            self._watch(lambda: self.tab.seen.state != "opening")
        self._wait(press.seconds if press.at else MOUNTING_SECONDS * self._way.reloads)
        return has_come

    def press(self, press: Press) -> None:
        began = self.now
        while not (is_there := self._try(press)) and not self._has_passed(BUTTON_SECONDS, began):
            self._step()
        self.column.write_input(press.line)
        if not is_there:
            self.column.write("? The page has no such thing.")
        self.pressed_at = self.now
        self._step(is_heard=False)

    def watch_to_the_end(self) -> None:
        self._watch(lambda: False)

    def _try(self, press: Press) -> bool:
        if press.verb == "restart the server":
            self.world.restart_server()
        elif press.verb != "nothing":
            return self.tab.press(press.verb, press.what)
        return True

    def _read_on(self, press: Press) -> None:
        """Press at each sentence until the story's end. These presses have one line, and one reload."""
        self.column.lines.append(press.line)
        each = replace(press, line="", at="1")
        for number in range(MOST_SENTENCES):
            if not self.wait_for(each, may_reload=number == 0) or self.tab.seen.button not in NEXT:
                break
            self.press(each)

    def _is_at(self, at: str) -> bool:
        column = self.column
        if not at:
            return column.tab.loads > 0
        if at.startswith('"') and any(at.strip('"') in notice for notice in self.tab.seen.notices):
            return True
        if not column.shows_sentence or not column.sentences:
            return False
        if at == "end":
            return self.tab.seen.button not in ("", *NEXT)
        return column.sentences >= int(at) if at.isdigit() else at.strip('"') in column.sentence

    def _reload(self) -> None:
        had_sentence = self.column.shows_sentence
        self.column.note_reload()
        self.tab.load_again()
        self.pressed_at = self.now
        self._step()
        self._watch(lambda: self.column.shows_sentence or not had_sentence)

    def _wait(self, seconds: float) -> None:
        for _ in range(round(seconds / FRAME)):
            self._step()

    def _has_passed(self, seconds: float, since: float) -> bool:
        return round(self.now - since, 3) >= seconds

    def _watch(self, is_there: Callable[[], bool]) -> bool:
        """Watch until that is so, or until the pages show no more. Return whether it is so."""
        began = self.now
        while not is_there():
            answered_at = self.pressed_at + MOST_ROUND_TRIPS * 2 * self._way.delay
            changed_at = max(answered_at, *(column.changed_at for column in self.columns))
            seconds = READING_SECONDS if self.tab.seen.button in NEXT else STILL_SECONDS
            is_coming = self.tab.seen.state == "waiting"
            if (self._has_passed(seconds, changed_at) and not is_coming) or self._has_passed(
                LONGEST_SECONDS, began
            ):
                return False
            self._step()
        return True

    def _step(self, is_heard: bool = True) -> None:
        self.world.step(is_heard)
        for column in self.columns:
            column.look(self.now)


def play(text: str, way: Way, browsers: Browsers) -> str:
    script = Script.of(text)
    with serving() as server:
        person = Person(World(server, browsers, way.delay), script, way)
        for press in script.presses:
            person.do(press)
        person.watch_to_the_end()
        return person.transcript


def difference(expected: str, found: str, way: str) -> str:
    lines = unified_diff(expected.splitlines(), found.splitlines(), "expected", way, lineterm="")
    return "\n".join(lines)
