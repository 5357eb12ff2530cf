"""The branches of a room, for programs: their histories, links, diagrams and journals."""

from collections.abc import Iterator
from typing import Annotated

import msgspec
from fastapi import APIRouter, Query, Request, Response
from starlette.responses import StreamingResponse

from app.jobs.queue import draw
from app.rendering.language import language
from app.sim.config import shortest_values
from app.sim.errors import Refused, find
from app.sim.excerpts import Excerpt
from app.sim.spacetime import endpoints, spacetime_svg
from app.sim.timeline import KEEP_COMMANDS, SERVICE_MARKS, Mark, Passage
from app.sim.trace import Event, encode
from app.texts import Lang
from app.web.dependencies import LAST, PROBLEMS, ABranch, AHub, ARoom, Seq, json_bytes
from app.web.room_models import (
    BranchJournal,
    HistoryChunk,
    NetworkLinks,
    ServiceExcerpt,
    TraceFile,
)
from app.web.rooms import check_length

DRAWN_BEFORE = 2_000_000  # virtual microseconds, when a space-time diagram is asked for without `from`
MOST_DRAWN = 20_000
# A picture that somebody opens by itself brings its own style, and nothing else.
PICTURE = {
    "Cache-Control": "no-store",
    "Content-Security-Policy": "default-src 'none'; style-src 'unsafe-inline'; sandbox",
}

router = APIRouter(prefix="/api", tags=["api"], responses=PROBLEMS)


@router.get("/rooms/{room}/branches/{branch}/history", response_model=HistoryChunk)
async def history(branch: ABranch, seq: Annotated[int, Query(ge=1, le=LAST)]) -> Response:
    """Return the chunk of the history that holds event `seq`. `base` is the view before the first of its
    events. A `complete` chunk never changes; the latest one still grows."""
    line = branch.timeline
    chunk = line.chunk(seq)
    fields = {
        "branch": branch.id,
        "base": msgspec.Raw(chunk.base_json),
        "events": msgspec.Raw(chunk.events_json),
        "complete": chunk.complete,
    }
    response = json_bytes(msgspec.json.encode(fields))
    # A complete chunk never changes, but its branch's name may come again after a restart.
    response.headers["Cache-Control"] = "private, max-age=300" if chunk.complete else "no-store"
    return response


@router.get("/rooms/{room}/branches/{branch}/excerpt", response_model=ServiceExcerpt)
async def excerpt(branch: ABranch, service: Annotated[str, Query(max_length=64)]) -> Response:
    """Return all events of a service and its clients after event `since`, up to event `until`. The latest
    2,000 of 2PC, 3PC, Paxos, the quorum store, sagas and TCC outlast the history. Others have none."""
    line = branch.timeline
    find(service, line.config.services, "service-not-here")
    found = line.excerpts().get(service, Excerpt(line.head))
    fields = {"branch": branch.id, "since": found.since, "until": line.head, "events": found.events}
    return json_bytes(encode(fields))


@router.get("/rooms/{room}/branches/{branch}/marks", response_model=list[Mark])
async def marks(branch: ABranch, service: bool = False) -> Response:
    """Return the moments that a time line marks, over all history that is kept: `[[seq, time, mark, node,
    service]…]`. A mark is `election`, `commit`, `crash`, `restart`, `partition`, `violation`, `command`,
    `abort`, `answer` or `candidate`. With `service=true` there are also `asks` (a client has asked for
    something), `leave` (a client has left), `yields` (a server does not lead, or no longer leads) and
    `unanswered` (a client has lost its requests with its connection)."""
    found = branch.timeline.marks()
    if not service:
        found = [mark for mark in found if mark[2] not in SERVICE_MARKS]
    return json_bytes(msgspec.json.encode(found))


@router.get("/rooms/{room}/branches/{branch}/links", response_model=NetworkLinks)
async def links(branch: ABranch) -> Response:
    """Tells how long messages take between the servers now, whatever people have done to the lines.
    `delays` has those of single types of message. Delays are written as in a configuration."""
    line = branch.timeline
    servers = set(line.config.nodes)
    every = branch.cluster.network.links_between("*", "*")
    found = [link.describe() for link in every if {link.src, link.dst} <= servers]
    return json_bytes(msgspec.json.encode({"links": found}))


@router.get("/rooms/{room}/branches/{branch}/trace.json", response_model=TraceFile)
async def trace(room: ARoom, branch: ABranch) -> Response:
    """Return the whole run as a file that the front page opens again."""
    line = branch.timeline
    if line.oldest_event > 1:
        raise Refused("history-trimmed", seq=1, oldest=line.oldest_event)
    frozen = line.fork(line.head, line.time)  # the cluster may go on meanwhile
    name = f"quorumscope-{room.id}-{branch.id}.json"
    return StreamingResponse(
        _in_pieces(frozen.trace_json()),
        media_type="application/json",
        headers={"Content-Disposition": f'attachment; filename="{name}"'},
    )


def _in_pieces(parts: Iterator[bytes], size: int = 65_536) -> Iterator[bytes]:
    piece = bytearray()
    for part in parts:
        piece += part
        if len(piece) >= size:
            yield bytes(piece)
            piece.clear()
    yield bytes(piece)


@router.get("/rooms/{room}/branches/{branch}/spacetime.svg")
async def spacetime(
    request: Request,
    room: ARoom,
    branch: ABranch,
    start: Annotated[int | None, Query(alias="from", ge=0, le=LAST)] = None,
    end: Annotated[int | None, Query(alias="to", ge=0, le=LAST)] = None,
) -> Response:
    """Draws the space-time diagram of a stretch of virtual time; without `from`, of the last two seconds. Its
    language is that of the browser or of `?lang=`."""
    line = branch.timeline
    end = line.time if end is None else min(end, line.time)
    start = max(0, end - DRAWN_BEFORE) if start is None else start
    span, nodes, lang = (start, end), endpoints(line.view()), language(request)
    past = line.passage(line.oldest_event, line.head).compress()
    svg = await draw(request, draw_spacetime, past, nodes, *span, lang)
    return Response(svg, media_type="image/svg+xml", headers=PICTURE)


def draw_spacetime(past: Passage, nodes: list[str], start: int, end: int, lang: Lang) -> bytes:
    return spacetime_svg(_events_between(past, start, end), nodes, start, end, lang).encode()


def _events_between(past: Passage, start: int, end: int) -> list[Event]:
    """Return the events between two moments of virtual time, found by searching from the end of the history.
    Raises Refused if there are too many events to draw."""
    events: list[Event] = []
    for block in past.chunks_backwards():
        events[:0] = [event for event in block if start <= event.time <= end]
        if len(events) > MOST_DRAWN:
            raise Refused("too-much-to-draw", limit=MOST_DRAWN)
        if block[0].time < start:
            break
    return events


@router.get("/rooms/{room}/branches/{branch}/journal", response_model=BranchJournal)
async def journal(
    branch: ABranch, hub: AHub, seq: Seq = None, time: Seq = None, link: bool = False, short: bool = False
) -> Response:
    """Return what reproduces a moment. A command is `[seq, time, text]`. With `link=true`, return it only
    if this server would open it, and otherwise say why not. With `short=true`, `config` may name a frozen
    configuration."""
    line = branch.timeline
    if line.origin > 0:
        raise (
            Refused("journal-forgotten")
            if link
            else Refused("history-trimmed", seq=1, oldest=line.oldest_event)
        )
    seq = line.head if seq is None else min(seq, line.head)
    commands = [entry for entry in line.journal if entry[0] < seq]
    fields = {
        "config": shortest_values(line.config)
        if short
        else line.config.model_dump(mode="json", by_alias=True),
        "commands": commands,
        "seq": seq,
        "time": line.time if time is None else min(time, line.time),
    }
    written = msgspec.json.encode(fields)
    if link:
        check_length(seq, hub)
        size = len(written) + len('{"journal":}')
        if len(commands) > KEEP_COMMANDS or size > hub.settings.max_body_bytes:
            raise Refused("journal-too-large", commands=len(commands))
    return json_bytes(written)
