"""Rooms, for programs: make one, look at it, and give it commands."""

from typing import Annotated, Any, Self

from fastapi import APIRouter, Request, Response
from pydantic import Field, model_validator

from app.jobs.queue import read_text, take_turn
from app.rooms import wire
from app.rooms.hub import Hub
from app.rooms.quotas import ROOMS
from app.rooms.sizes import Size, opened_cluster
from app.sim.config import ClusterConfig, read_config, read_journal_config
from app.sim.errors import Refused, find
from app.sim.previews import MOST_PLAYED, preview_config
from app.sim.scenario import load_scenario, shipped_scenario
from app.sim.show_me import claims
from app.sim.timeline import KEEP_COMMANDS, Timeline
from app.sim.trace import encode
from app.texts import LANGS
from app.visitors import address
from app.web.dependencies import (
    LAST,
    PROBLEMS,
    AHub,
    ARoom,
    MyRoom,
    SomePorts,
    Strict,
    admit,
    json_bytes,
    not_kept,
)
from app.web.room_models import RoomDescription
from app.web.room_titles import title_of
from app.zookeeper.client_ports import for_real_clients
from protocols.registry import PROTOCOLS

router = APIRouter(prefix="/api", tags=["api"], responses=PROBLEMS)


class Journal(Strict):
    """The record that reproduces a moment in any room: the cluster, and what people did to it."""

    config: dict[str, Any]
    commands: Annotated[list[tuple[int, int, str]], Field(max_length=KEEP_COMMANDS)]
    seq: Annotated[int, Field(ge=0, le=LAST)]
    time: Annotated[int, Field(ge=0, le=LAST)]


class NewRoom(Strict):
    """A request for a new room. Give exactly one of `scenario`, `protocol`, `toml`, `config`, `journal` and
    `servers`. A `protocol` selects the example run that pictures of that protocol show. With `scenario` or
    `protocol`, `time` is the virtual time at which the room opens. With `zookeeper`, real ZooKeeper clients
    can connect to the room."""

    scenario: Annotated[str, Field(max_length=100)] | None = None
    protocol: Annotated[str, Field(max_length=60)] | None = None
    toml: str | None = None
    config: dict[str, Any] | None = None
    journal: Journal | None = None
    servers: Size | None = None
    time: Annotated[int, Field(ge=0, le=LAST)] | None = None
    zookeeper: bool = False
    title: Annotated[str, Field(min_length=1, max_length=200)] | None = None

    @model_validator(mode="after")
    def _check_one_source(self) -> Self:
        if len(self.model_fields_set - {"time", "zookeeper", "title"}) != 1:
            raise ValueError("give exactly one of scenario, protocol, toml, config, journal and servers")
        if self.time is not None and not (self.scenario or self.protocol):
            raise ValueError("a time belongs to a scenario or a protocol")
        return self


class MadeRoom(Strict):
    id: str
    url: str
    token: Annotated[str, Field(description="Whoever has it drives; add it to the url as #driver=TOKEN.")]
    zookeeper: dict[str, tuple[str, int]] = Field(
        default={}, description="Host and port for ZooKeeper clients, by server."
    )


class At(Strict):
    """The moment of a branch after event `seq`, at virtual time `time`."""

    branch: Annotated[str, Field(max_length=64)]
    seq: Annotated[int, Field(ge=0, le=LAST)]
    time: Annotated[int, Field(ge=0, le=LAST)]


class NewCommand(Strict):
    text: str
    at: At | None = None


class Done(Strict):
    branch: str
    seq: int
    kept: Annotated[bool, Field(description="False if it is not stored yet: a crash would undo it.")]


@router.post("/rooms", status_code=201, response_model=MadeRoom, response_model_exclude_defaults=True)
async def make_room(
    new: NewRoom, hub: AHub, client_ports: SomePorts, request: Request
) -> MadeRoom | Response:
    """Make a room from exactly one of `scenario` (such as `60-figure-8`), `protocol` (such as `raft`), `toml`
    (a scenario's text), `config`, `journal` and `servers` (3, 4, 5 or 7, with the live room's protocols). The
    run of a scenario or a protocol can start paused at a `time`, in virtual microseconds. With `zookeeper:
    true`, real ZooKeeper clients can connect at once. A `title` replaces the one that the room would get."""
    is_shipped = new.servers is not None or new.scenario in claims()
    hub.check_new_room(address(request), "shipped" if is_shipped else "rooms")
    admission = await admit(request, ROOMS)
    title, timeline = await begin(new, hub, request)
    if new.title:
        title = dict.fromkeys(LANGS, new.title)
    ports = client_ports.reserve(timeline.config) if new.zookeeper else {}
    try:
        # a moment that somebody sent is looked at first
        room = hub.add(title, timeline, playing=new.journal is None and new.time is None, for_visitor=True)
    except Refused:
        client_ports.release(ports)
        raise
    admission.record_room(room)
    if ports:
        await client_ports.open(room, ports)
    room.audience.driver_addresses.add(address(request))
    kept = await hub.keep_new(room)
    url = hub.settings.address_of_room(room.id)
    made = MadeRoom(id=room.id, url=url, token=room.token, zookeeper=client_ports.addresses(room))
    return made if kept else not_kept(made)


async def begin(new: NewRoom, hub: Hub, request: Request | None = None) -> tuple[dict[str, str], Timeline]:
    """Return the title of a new room, and the run with which it begins. Without a `request`, the room is for
    a class. Raises Refused if `new` cannot be made into a room."""
    names_bugs = request is not None  # a class may have to find them
    if new.journal is not None:
        config = await read_text(request, read_journal_config, new.journal.config)
        return title_of(config, names_bugs), await _replay(config, new.journal, hub, request)
    if (servers := new.servers) is not None:
        return await take_turn(request, lambda _: opened_cluster(hub, servers))
    suited = for_real_clients if new.zookeeper else lambda config: config
    if new.config is not None:
        config = await read_text(request, read_config, new.config)
        return title_of(config, names_bugs), hub.timeline(suited(config))
    if new.protocol is not None:
        find(new.protocol, PROTOCOLS, "unknown-service")
        config = suited(preview_config(new.protocol))
        return title_of(config, names_bugs), await _play_up_to(config, new.time, hub, request)
    scenario = (
        await read_text(request, load_scenario, new.toml, "scenario")
        if new.toml is not None
        else shipped_scenario(new.scenario or "")
    )
    return dict(scenario.title), await _play_up_to(suited(scenario.config), new.time, hub, request)


async def _play_up_to(config: ClusterConfig, time: int | None, hub: Hub, request: Request | None) -> Timeline:
    """Return the cluster's run up to `time`, as recordings have it. Raises Refused if recordings end before
    `time`."""
    line = hub.timeline(config)
    if time:
        await take_turn(request, lambda _: line.advance(time, MOST_PLAYED))
        if line.time < time:
            raise Refused("no-such-moment")
    return line


async def _replay(config: ClusterConfig, journal: Journal, hub: Hub, request: Request | None) -> Timeline:
    """Replay a journal, which takes seconds for a long run."""
    check_journal(config, journal, hub)
    moment = (config, journal.commands, journal.seq, journal.time, hub.settings.max_events)
    return await take_turn(request, lambda check: Timeline.replay(*moment, check))


def check_journal(config: ClusterConfig, journal: Journal, hub: Hub) -> None:
    """Raise Refused if this server would not begin to replay the journal."""
    hub.check_size(config)
    check_length(journal.seq, hub)
    if any(seq > journal.seq for seq, _, _ in journal.commands):
        raise Refused("journal-order", seq=journal.seq)


def check_length(seq: int, hub: Hub) -> None:
    limit = hub.settings.max_replay_events
    if seq > limit:
        raise Refused("journal-too-long", seq=seq, limit=limit)


@router.get("/rooms/{room}", response_model=RoomDescription)
async def describe_room(room: ARoom) -> Response:
    """Describe a room: its cluster, its branches, its people, and how fast its virtual time passes."""
    shown = room.tree.current
    described = room.record.describe(shown, mine=False) | {
        "branches": room.tree.describe(None),
        "branch": shown.id,
        "transport": shown.transport(),
        "people": room.audience.people(),
    }
    return json_bytes(encode(described))


@router.post("/rooms/{room}/commands")
async def command(room: MyRoom, new: NewCommand, client_ports: SomePorts) -> Done:
    """Give the cluster a command, with the room's token in `Authorization: Bearer TOKEN`. With `at` in the
    past, a new branch starts at that moment."""
    at = wire.At(new.at.branch, new.at.seq, new.at.time) if new.at else None
    await room.gate.wait()  # it may have closed while the body was read
    done = room.command(client_ports.drivers_command(room, new.text, at), at)
    return Done(**done, kept=await room.barrier.wait_until_durable())
