"""All rooms together: their number, their end, and the pump."""

import gc
import sys
import time

import pytest

from app.rooms.bucket import Bucket
from app.rooms.hub import REST, Hub
from app.settings import Settings
from app.sim.config import ClusterConfig
from app.sim.errors import Refused
from tests.rooms.people import join
from tests.simulated.server import serving
from tests.zookeeper.opened import until

pytestmark = pytest.mark.anyio
TITLE = {"en": "A room", "zh": "房间"}


def hub_with(**settings: float) -> Hub:
    return Hub(Settings.model_validate(settings))


def open_room(hub: Hub, id: str | None = None) -> str:
    return hub.add(TITLE, hub.timeline(ClusterConfig(seed=2)), id=id).id


def test_rooms_have_names_and_tokens_of_their_own() -> None:
    hub = hub_with()
    rooms = [hub.rooms[open_room(hub)] for _ in range(50)]
    assert len({room.id for room in rooms}) == 50
    assert len({room.token for room in rooms}) == 50
    with pytest.raises(Refused, match="Room nowhere was not found"):
        hub.get("nowhere")


def test_the_pump_lets_time_go_by_where_somebody_watches() -> None:
    with serving(live=False) as served:
        hub = served.hub
        watched, other = (hub.rooms[served.inside(lambda: open_room(hub))] for _ in range(2))
        person = served.inside(lambda: join(watched))
        served.advance(1)
        assert 18_000 <= watched.tree.current.timeline.time <= 21_000, "a second at 1/50"
        assert 17 <= len(person.of("events")) <= 22, "20 batches a second"
        assert (other.tree.current.timeline.time, hub.healthy) == (0, True)
    assert not hub.healthy


async def test_the_pump_tunes_the_interpreter() -> None:
    hub, frozen = hub_with(), gc.get_freeze_count()
    hub.start()
    try:
        assert gc.get_freeze_count() > frozen, "what start-up made is not looked at again"
        assert sys.getswitchinterval() < 0.001, "threads that compute let the rooms go on"
    finally:
        await hub.stop()


def test_the_pump_rests_until_somebody_comes() -> None:
    """An idle server costs next to nothing, and who comes does not wait for the end of the rest."""
    with serving(live=False, ticks_per_second=50) as served:
        hub = served.hub
        live = hub.rooms[served.inside(lambda: open_room(hub, "live"))]
        served.advance(4.6 * REST)
        ticks = hub.metrics.ticks
        assert 3 <= ticks <= 6, "only now and then it looks what is to be kept or closed"
        assert hub.healthy
        served.inside(lambda: join(live))
        served.advance(0.05)
        assert hub.metrics.ticks > ticks
        assert live.tree.current.timeline.time < 2_000, "the rest was no time of the room's"


async def test_a_room_that_nobody_uses_ends_and_a_permanent_one_does_not() -> None:
    hub = hub_with(idle_minutes=0.001, ticks_per_second=50)
    idle, watched, live = open_room(hub), open_room(hub), open_room(hub, "live")
    join(hub.rooms[watched])
    hub.start()
    try:
        await until(lambda: idle not in hub.rooms)
    finally:
        await hub.stop()
    assert set(hub.rooms) == {watched, live}


def test_a_bucket_gives_so_many_at_once_and_then_so_many_a_second(monkeypatch: pytest.MonkeyPatch) -> None:
    now = [100.0]
    monkeypatch.setattr(time, "monotonic", lambda: now[0])
    bucket = Bucket(rate=2, burst=3)
    assert [bucket.take() for _ in range(4)] == [True, True, True, False]
    now[0] += 1.0
    assert [bucket.take() for _ in range(2)] == [True, False]
    states = [bucket.is_exhausted]
    for _ in range(10):
        bucket.take()
    states.append(bucket.is_exhausted)
    now[0] += 60
    states.append(bucket.is_full)
    assert states == [False, True, True]
