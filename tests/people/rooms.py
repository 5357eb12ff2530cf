"""Rooms that are made through the API, before a page opens them."""

from __future__ import annotations

from typing import Any

from tests.serving import Served


class Room:
    """A room of one's own, and the API to it."""

    def __init__(self, served: Served, **config: Any) -> None:
        made = served.make(config={"seed": 3} | config)
        self.served = served
        self.id, self.token = made["id"], made["token"]
        self.driver = f"{made['url']}#driver={self.token}"
        self.viewer = made["url"]

    def command(self, text: str) -> dict[str, Any]:
        answer = self.served.http.post(
            f"/api/rooms/{self.id}/commands",
            json={"text": text},
            headers={"Authorization": f"Bearer {self.token}"},
        )
        assert answer.status_code == 200, answer.text
        done: dict[str, Any] = answer.json()
        return done


def room_at(served: Served, milliseconds: int, playing: bool = False, **config: Any) -> Room:
    """A room that is at this moment of its run already when somebody comes."""
    room = Room(served, **config)
    branch = served.hub.rooms[room.id].tree.current

    def go() -> None:
        branch.playing = playing
        branch.timeline.advance(milliseconds * 1000)

    served.inside(go)
    return room


def quiet(room: Room) -> None:
    """Somebody has just acted, so the room begins nothing by itself."""
    for mode in ("manual", "auto"):
        room.command(f"network {mode}")
