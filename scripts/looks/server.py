"""Runs `quorumscope serve` of the current folder without time and chance, so that its pages repeat.

The folder may hold an old commit, so this file imports as little of the product as it can.
"""

from __future__ import annotations

import secrets
import sys
import time
from random import Random
from typing import Any

NOW_S = 1_800_000_000


def fix_secrets() -> None:
    """Give each calling function its own sequence: then one more call elsewhere changes no class's code."""
    sequences: dict[str, Random] = {}

    def sequence() -> Random:
        frame = sys._getframe(2)
        while frame.f_back and frame.f_globals is vars(secrets):
            frame = frame.f_back
        caller = f"{frame.f_globals['__name__']}.{frame.f_code.co_qualname}"
        return sequences.setdefault(caller, Random(caller))

    secrets.token_bytes = lambda count=32: sequence().randbytes(count)
    secrets.choice = lambda options: sequence().choice(options)
    secrets.randbelow = secrets.randbits = lambda size: 1


def stop_rooms() -> None:
    """A room gets a tick of no length with each request, and no other: else it would work between visits."""
    from app.rooms.room import Room

    tick, ask = Room.tick, Room.ask

    def ask_and_tick(room: Room, *request: Any) -> Any:
        answer = ask(room, *request)
        tick(room, 0.0)
        return answer

    Room.tick, Room.ask = lambda *given, **named: None, ask_and_tick


if __name__ == "__main__":
    time.time, time.time_ns = lambda: float(NOW_S), lambda: NOW_S * 10**9
    fix_secrets()
    stop_rooms()
    import quorumscope

    sys.exit(quorumscope.main(["serve"]))
