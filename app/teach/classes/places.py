"""The places for classes that are held at the same time.

A class keeps its room in memory. When places run out, a class with no open page is paused: its room may
sleep, and comes back with the next page, as after a restart. Nothing is deleted.
"""

from collections.abc import Collection

from app.rooms.shares import exceeds_share
from app.sim.errors import Refused
from app.teach.classes.session import Session


def make_way(sessions: Collection[Session], limit: int) -> bool:
    """Pause the classes that have been unused for longest until one more fits. Return whether it does."""
    running = [(it, it.room) for it in sessions if it.room is not None and not it.state.ended]
    idle = [it for it, room in running if not it.links and not room.permanent]
    surplus = max(0, len(running) + 1 - limit)
    for session in sorted(idle, key=lambda it: it.last_used)[:surplus]:
        session.pause()
    return surplus <= len(idle)


def check_share(sessions: Collection[Session], holder: str, limit: int) -> None:
    """Raise Refused if the classes that this holder has opened take its share of the places."""
    attended = [it.opener for it in sessions if it.links and not it.state.ended]
    if exceeds_share(holder, attended.count(holder), len(attended), limit):
        raise Refused("too-many-classes", limit=len(attended))
