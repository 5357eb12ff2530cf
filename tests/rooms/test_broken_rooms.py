"""An error in one room stops that room and says so; the others notice nothing."""

import logging
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager

import pytest

from app import keep_running
from app.rooms import wire
from app.rooms.hub import Hub
from app.rooms.room import Room
from app.settings import Settings
from app.sim.config import ClusterConfig
from tests.rooms.people import TOKEN, Person, join
from tests.zookeeper.opened import until

pytestmark = pytest.mark.anyio


class Bug(Exception):
    pass


def raise_bug(*_: object, **__: object) -> None:
    raise Bug


class BrokenClients:
    """External clients of a room whose gateway has a bug."""

    has_clients = are_present = is_connecting = waiting = True

    def leap_until(self) -> int:
        raise Bug

    def on_events(self, _: object) -> None:
        raise Bug

    def on_branch_changed(self) -> None: ...

    def on_end(self) -> None: ...


def break_will(room: Room, monkeypatch: pytest.MonkeyPatch, after: float = 0.02) -> None:
    driver = join(room, drives=True)
    driver.ask(wire.Will(1, ("crash n1",), after))
    monkeypatch.setattr(room.execution, "execute", raise_bug)
    driver.leave()


def break_will_at_once(room: Room, monkeypatch: pytest.MonkeyPatch) -> None:
    break_will(room, monkeypatch, after=0)


def break_demo(room: Room, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(room.demos, "_protocols_to_play", raise_bug)


def break_publishing(room: Room, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(room.tree.current, "show_events", raise_bug)


def break_people(room: Room, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(room.audience, "tell_people", raise_bug)


def break_clients(room: Room, _: pytest.MonkeyPatch) -> None:
    room.clock.external.append(BrokenClients())


def break_leap(room: Room, _: pytest.MonkeyPatch) -> None:
    room.tree.current.set_speed("max")
    room.clock.external.append(BrokenClients())


def break_protocol(room: Room, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(room.tree.current.timeline, "advance", raise_bug)


BREAKS = [
    *(
        break_will,
        break_will_at_once,
        break_demo,
        break_publishing,
        break_people,
        break_clients,
        break_leap,
        break_protocol,
    ),
]


@asynccontextmanager
async def two_rooms() -> AsyncIterator[tuple[Hub, Person, Person]]:
    """Each with a viewer; time goes by."""
    hub = Hub(Settings(ticks_per_second=60))
    runs = [hub.timeline(ClusterConfig(seed=seed)) for seed in (1, 2)]
    rooms = [hub.add({"en": "A", "zh": "一"}, run, token=TOKEN) for run in runs]
    hub.start()
    try:
        yield hub, *(join(room) for room in rooms)  # type: ignore[misc]
    finally:
        await hub.stop()


@pytest.mark.parametrize("damage", BREAKS)
async def test_an_error_stops_one_room_and_nobody_else_notices(
    damage: Callable[[Room, pytest.MonkeyPatch], None],
    monkeypatch: pytest.MonkeyPatch,
    caplog: pytest.LogCaptureFixture,
) -> None:
    async with two_rooms() as (hub, viewer, other):
        await until(lambda: len(viewer.of("events")) > 2 and len(other.of("events")) > 2)
        damage(viewer.room, monkeypatch)
        await until(lambda: viewer.of("transport"))
        assert viewer.of("transport")[-1]["transport"]["failed"]
        assert not viewer.room.tree.current.playing
        lines = [r for r in caplog.records if r.levelno >= logging.ERROR and viewer.room.id in r.getMessage()]
        seen = len(other.of("events"))
        await until(lambda: len(other.of("events")) > seen + 10)
        assert hub.healthy
        again = [r for r in caplog.records if r.levelno >= logging.ERROR and viewer.room.id in r.getMessage()]
        assert len(lines) == len(again) == 1, "one line for one error"


async def test_whoever_comes_later_is_told_too_and_the_driver_can_go_on(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    async with two_rooms() as (_, viewer, _other):
        with monkeypatch.context() as broken:
            break_demo(viewer.room, broken)
            await until(lambda: viewer.of("transport"))
        driver = join(viewer.room, drives=True)
        assert driver.of("welcome")[0]["transport"]["failed"]
        seen = len(viewer.of("events"))
        driver.ask(wire.Transport(1, action="play"))
        assert "failed" not in viewer.of("transport")[-1]["transport"]
        await until(lambda: len(viewer.of("events")) > seen + 3)


async def test_a_broken_room_that_nobody_uses_goes_though_it_cannot_be_kept(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    async with two_rooms() as (hub, viewer, _):
        room = viewer.room
        monkeypatch.setattr(room, "end", raise_bug)
        monkeypatch.setattr(hub, "_is_abandoned", lambda room: room is viewer.room)
        viewer.leave()
        await until(lambda: room.id not in hub.rooms)


async def test_a_pump_that_ends_is_started_again_until_it_is_lost(
    monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    monkeypatch.setattr(keep_running, "RESTART", 0.01)
    async with two_rooms() as (hub, viewer, _):
        with monkeypatch.context() as broken:
            broken.setattr(hub, "_tidied_at", None)
            await until(lambda: not hub._pump.runs)
        assert not hub.is_lost
        seen = len(viewer.of("events"))
        await until(lambda: len(viewer.of("events")) > seen + 3)
        assert "is started again" in caplog.text
        monkeypatch.setattr(keep_running, "PATIENCE", 0.0)
        monkeypatch.setattr(hub, "_tidied_at", None)
        await until(lambda: hub.is_lost)
