"""The map of all that can happen to a small cluster. It takes a second to make, so the process that draws
makes it, and keeps it."""

from collections.abc import Iterator
from functools import lru_cache
from typing import Annotated

from fastapi import APIRouter, Path, Request, Response

from app.check.explore.every.ways import Map
from app.jobs.queue import draw
from app.rendering.caching import cached_response
from app.sim.errors import Refused
from app.sim.trace import encode
from protocols.registry import PROTOCOLS, until_replaced

router = APIRouter(prefix="/api/protocols", tags=["api"])
Service = Annotated[str, Path(max_length=40)]


@until_replaced
@lru_cache(maxsize=8)
def map_of(service: str) -> Map:
    if service not in PROTOCOLS or PROTOCOLS[service].chart is None:
        raise Refused("unknown-page", path=f"/api/protocols/{service}/map")
    found = Map(service)
    for _ in found.grow():
        pass
    return found


def draw_map(service: str) -> bytes:
    return encode(map_of(service).as_json())


def draw_way(service: str, situation: int) -> bytes:
    found = map_of(service)
    if situation >= len(found.situations):
        raise Refused("unknown-page", path=f"/api/protocols/{service}/map/{situation}")
    return encode(found.run_to(situation))


@router.get("/{service}/map")
async def a_map(request: Request, service: Service) -> Response:
    """Return all that can happen to a small cluster of 2PC, 3PC or Paxos: `{words, nodes, moments, whole,
    situations: [{steps, stands: [[how, is up]…], decided, law, moments, stuck, after}…]}`. A situation is all
    moments in which every node stands the same, and `after` has the numbers of the situations that can come
    next."""
    told = await draw(request, draw_map, service)
    return cached_response(request, told, "application/json")


@router.get("/{service}/map/{situation}")
async def a_way(request: Request, service: Service, situation: Annotated[int, Path(ge=0)]) -> Response:
    """Return the shortest run to a situation, as a recording. `passed` says when the run comes to which other
    situations, `[[time, number]…]`, and `room` is a `config` that does the same."""
    told = await draw(request, draw_way, service, situation)
    return cached_response(request, told, "application/json")


def static_answers() -> Iterator[str]:
    for name in (name for name, protocol in PROTOCOLS.items() if protocol.chart):
        yield f"/api/protocols/{name}/map"
        yield from (f"/api/protocols/{name}/map/{n}" for n in range(len(map_of(name).situations)))
