"""Rooms as a site's pages know them before any program runs: what the room is, and the beginning of its run.
The page plays that, and the program takes over where somebody acts (static/js/core/program/begun.js)."""

from __future__ import annotations

import json
from typing import Any

import msgspec
from fastapi import FastAPI

from app.rooms.hub import LIVE, Hub
from app.rooms.room import Room
from app.rooms.sizes import SIZES
from app.rooms.tempo import is_news
from app.sim.previews import scenario_run
from app.sim.timeline import origin_view, plain_view
from app.sim.trace import encode
from app.site.asgi import ask
from app.web.protocols import summary_of
from protocols.registry import PROTOCOLS, client_of

LONGEST, MOST = 3_000_000, 5_000
"""Virtual microseconds and events of a room without a script that ends."""
LEAD_IN_US = 10_000
"""Shown at the usual speed before the first thing that happens."""
SIZE_NAMES = {f"{it}-servers": it for it in SIZES}


async def beginnings(app: FastAPI, name: str) -> dict[str, bytes]:
    """Return the files, by file name, that let a page show a room before the application has loaded. `name`
    is the live room, a cluster size such as `3-servers`, a protocol or a scenario."""
    if name in SIZE_NAMES:
        size = {"servers": SIZE_NAMES[name]}
        room = await _make_room(app, size)
        return {f"{name}.run": _opened_run(room), name: _as_page_data(room, size, f"begun/{name}.run.json")}
    if name not in (LIVE, *PROTOCOLS):
        what: dict[str, Any] = {"scenario": name}
        room = await _make_room(app, what)
        room.tree.current.timeline.advance(json.loads(scenario_run(name))["now"])
        return {name: _as_page_data(room, what, f"api/scenarios/{name}/recording.json")}
    if name == LIVE:
        hub: Hub = app.state.hub
        room, make = hub.get(LIVE), None
    else:
        make = {"config": summary_of(name).room}
        room = await _make_room(app, make)
    return {f"{name}.run": _run(room), name: _as_page_data(room, make, f"begun/{name}.run.json")}


async def _make_room(app: FastAPI, what: dict[str, Any]) -> Room:
    """Return the room that the program would make, and take it out of the hub: nobody will look for it."""
    answer = await ask(
        app, "POST", "/api/rooms", {"content-type": "application/json"}, json.dumps(what).encode()
    )
    assert answer.status == 201, answer.body
    hub: Hub = app.state.hub
    return hub.rooms.pop(json.loads(answer.body)["id"])


def _as_page_data(room: Room, what: dict[str, Any] | None, run: str) -> bytes:
    """Return the data of a page with this room. `make` is what the program is asked for; the live room is
    there anyway. `news` has the numbers of the events that are not routine."""
    described = room.record.describe(room.tree.current, mine=True)
    speed = room.tree.current.transport()["speed"]
    line = room.tree.current.timeline
    news = [event.seq for event in line.events(1, line.head) if is_news(event, [event.service])]
    return encode({"make": what, "room": described, "speed": speed, "run": run, "news": news})


def _run(room: Room) -> bytes:
    """Return the beginning of the run, and until when nothing happens in the service that is shown first."""
    line = room.tree.current.timeline
    line.advance(LONGEST, MOST)
    events = line.events(1, line.head)
    first = room.config.services[0]
    shown = {first, client_of(first, room.config.services)}
    news = (event.time for event in events if is_news(event, shown))
    silent_until = max(0, next(news, 0) - LEAD_IN_US)
    return encode(
        {"view": origin_view(room.config), "events": events, "now": line.time, "silentUntil": silent_until}
    )


def _opened_run(room: Room) -> bytes:
    """Return the recorded run, as JSON, of a room that already has events when it opens. `view` is the state
    at the opening, and `base` is the state before the first event."""
    line = room.tree.current.timeline
    view = msgspec.Raw(encode(plain_view(line.sim)))
    line.advance(LONGEST, MOST)
    events = line.events(1, line.head)
    return encode({"base": origin_view(room.config), "view": view, "events": events, "now": line.time})
