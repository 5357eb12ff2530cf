"""People in one room, each with a page that is drawn nowhere and a judge who looks at every picture of it."""

from __future__ import annotations

import json
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from app.rooms import wire
from app.rooms.room import Room
from app.server.errors import body_of
from app.sim.describe import describe_services
from app.sim.errors import Refused
from app.sim.trace import encode
from tests.node import started
from tests.rooms.people import TOKEN, Person

FRAME = 0.1
"""Wall seconds between two pictures."""


class Hand(Person):
    """Somebody who acts in a room, or only watches."""

    def __init__(self, room: Room, process: subprocess.Popen[str], show: str, lang: str, drives: bool):
        super().__init__(room)
        self._process = process
        self.wrong: list[str] = []
        """What was false on the stage."""
        self.notices: list[str] = []
        """What the page has said of things that can't be done."""
        self.sentences = 0
        """So many different ones stood there."""
        self.look(
            enter={
                "show": show,
                "lang": lang,
                "token": TOKEN if drives else "",
                "services": describe_services(room.config),
                "config": {"speed": room.config.speed},
            }
        )

    def look(self, **frame: Any) -> None:
        """See the next picture. `frame`: what one does before, as `hand.js` describes it."""
        assert self._process.stdin
        assert self._process.stdout
        heard, self.raw = self.raw, []
        self._process.stdin.write(encode({"heard": heard, "ms": FRAME * 1000, **frame}).decode() + "\n")
        self._process.stdin.flush()
        drawn = json.loads(self._process.stdout.readline())
        self.wrong += drawn["wrong"]
        self.notices += drawn["notices"]
        self.sentences = drawn["sentences"]
        for text in drawn["sent"]:
            self._answer(wire.decode(text))

    def _answer(self, request: wire.Request) -> None:
        if isinstance(request, wire.Hello):
            self.viewer = self.room.audience.join(request, "en", self.send, trusted=False)
            return
        try:
            self.raw.append(wire.message("ok", id=request.id, **self.room.ask(self.viewer, request)))
        except Refused as refused:
            self.raw.append(wire.message("refused", id=request.id, **body_of(refused, "en")))


@contextmanager
def enter(room: Room, show: str, lang: str = "en", drives: bool = False) -> Iterator[Hand]:
    with started(Path(__file__).with_name("hand.js"), text=True) as process:
        yield Hand(room, process, show, lang, drives)
        assert process.stdin
        process.stdin.close()
