"""How long is the outage? The page and its figures: a configuration becomes a cluster, and its leader crashes
a thousand times.

All of it is computed apart from the server (app/jobs/queue.py).
"""

from __future__ import annotations

from typing import Annotated, Any

from fastapi import APIRouter, Request, Response
from pydantic import Field

from app.jobs.queue import compute, read_text
from app.operate.configs.answers import describe_cluster
from app.operate.outage.jobs import PARTS, cut, elections, record_crash_of
from app.operate.outage.published import CURVES, MEDIANS
from app.rendering.language import language
from app.rendering.program import program_name
from app.rendering.render import render
from app.rendering.scripts import lenses_of, modules_of
from app.sim.trace import encode
from app.sim.units import micros
from app.texts import texts_of
from app.web.dependencies import Strict, json_bytes

router = APIRouter(prefix="/api", tags=["api"])
pages = APIRouter(include_in_schema=False)

LONGEST_TEXT = 200_000
SHORT_TEXT = 2_000
"""Bytes of a usual configuration, which is read at once."""


class Configuration(Strict):
    """A configuration file as it is, and a table of round trips if there is one."""

    text: Annotated[str, Field(max_length=LONGEST_TEXT)]
    trips: Annotated[str, Field(max_length=LONGEST_TEXT)] = ""


class Asked(Strict):
    """A cluster as `POST /api/rooms` takes it, of Raft or ZAB alone; its script sets delays of links."""

    config: dict[str, Any]


class Elections(Asked):
    part: Annotated[int, Field(ge=0, lt=PARTS)] = 0
    pause: Annotated[str, Field(max_length=20)] = ""


class Advice(Asked):
    product: Annotated[str, Field(max_length=20)]
    number: Annotated[int, Field(ge=0, le=20)] = 0


class OneRun(Asked):
    seed: Annotated[int, Field(ge=1, le=1_000)]
    at: Annotated[int, Field(ge=1, le=2**53)]


@pages.get("/outage")
async def page(request: Request) -> Response:
    """Show the calculator, and start its process while the visitor reads the page."""
    from app.operate.configs.presets import presets, usual_waits  # which no server's start needs

    request.app.state.work.prepare()
    lenses = lenses_of(["raft", "zab"])
    published = [
        {"timeout": timeout, "curve": curve, "median": MEDIANS[timeout][0]}
        for timeout, curve in CURVES.items()
    ]
    return render(
        request, "outage.html", later=("pages", "player", "outage"), lenses=" ".join(lenses),
        modules=modules_of("operate/outage/main.js", *(f"lenses/{name}.js" for name in lenses)), parts=PARTS,
        presets=presets(), waits=usual_waits(), published=published, program=await program_name(),
        texts=texts_of(lenses),
    )  # fmt: skip


@router.post("/cluster")
async def cluster(given: Configuration, request: Request) -> Response:
    """Read a configuration of etcd, ZooKeeper, Consul, Kafka or HDFS, and a table of round trips, see
    docs/clusters.md. The answer is `{product, config, scenario, remarks, waits}`: the cluster as `POST
    /api/rooms` takes it (null if its leader is a client of ZooKeeper's), and as a scenario whose leader
    crashes. `waits` names who else waits, `[[who, kind, more, until]…]`."""
    asked = (given.text, given.trips if given.trips.strip() else None, language(request))
    return json_bytes(await read_text(request, describe_cluster, *asked, short=SHORT_TEXT))


@router.post("/outage")
async def outage(asked: Elections, request: Request) -> Response:
    """Crashes the leader of a cluster 100 of a thousand times; `part` says which 100, from 0 to 9. The
    cluster runs `raft` or `zab`, and its script only sets delays of links. The answer is `{outages: [[seed,
    at, led, answered]…], observed, lost, leaderless, paused, replaced}`, in microseconds. `led` and
    `answered` say after how long somebody leads and a write is answered, null for never. With `pause`, such
    as `2s`, some leaders only pause for so long, and `replaced` of `paused` are replaced."""
    pause = micros(asked.pause) if asked.pause else 0
    return json_bytes(await compute(request, elections, encode(asked.config), asked.part, pause))


@router.post("/outage/sites")
async def sites(asked: Asked, request: Request) -> Response:
    """Tells who goes on when a site is cut off, for each site: `[{site: [server…], goes, leads, answered}…]`.
    `goes` is `others`, `itself` or `none`. `leads` says whether the leader can be there, and `answered` after
    how long a write of the others is then answered."""
    return json_bytes(await compute(request, cut, encode(asked.config)))


@router.post("/outage/advice")
async def advice(asked: Advice, request: Request) -> Response:
    """Try other time-outs, in the keys of a `product` such as `etcd`. Number 0 is the cluster as it is, and
    each of the next ones has other `settings`. The answer is `{settings, config, median, most, silence, lost,
    proper}`, or null after the last one. Times are in microseconds: `median` and `most` until a write is
    answered, typically and in 99 of 100 outages, and `silence`, the shortest that costs a healthy leader its
    office."""
    from app.operate.outage.advice import advise  # which no server's start needs

    return json_bytes(await compute(request, advise, encode(asked.config), asked.product, asked.number))


@router.post("/outage/run")
async def run(asked: OneRun, request: Request) -> Response:
    """Return one crash of `POST /api/outage` as pages play it, with the `journal` that opens it as a room."""
    return json_bytes(await compute(request, record_crash_of, encode(asked.config), asked.seed, asked.at))
