"""What pages that list all protocols show of each: its laws, its known bugs, a short recording."""

from functools import lru_cache
from typing import Annotated, Any

from fastapi import APIRouter, Path, Request, Response
from pydantic import BaseModel

from app.custom_protocols.shelf import is_custom
from app.rendering.caching import cached_response
from app.rendering.scripts import lenses_of
from app.sim.describe import choices, list_options, options_as_written
from app.sim.errors import Refused
from app.sim.previews import first_config, preview
from app.sim.scenario import Scenario, catalogue, famous
from protocols.registry import PROTOCOLS, until_replaced

router = APIRouter(prefix="/api/protocols", tags=["api"])
Service = Annotated[str, Path(max_length=40)]


class Mutant(BaseModel):
    """A known bug, the law that catches it (none where only progress suffers), and who shows it."""

    id: str
    law: str
    scenario: str


class ProtocolSummary(BaseModel):
    """A protocol in the list. Its title and sentence are in the catalogues of texts (`protocol.NAME`,
    `protocol.NAME.text`). Of one that is this server's `own`, other programs know nothing."""

    name: str
    lens: bool
    own: bool
    laws: dict[str, str]
    mutants: list[Mutant]
    options: dict[str, Any]
    choices: dict[str, list[str]]
    lists: list[str]
    room: dict[str, Any]


@until_replaced
@lru_cache
def summary_of(service: str) -> ProtocolSummary:
    """Return a protocol's summary. `room` is a configuration in which the protocol has something to do."""
    protocol = PROTOCOLS[service]
    showing = {s.config.mutants.get(service, ""): s.name for s in reversed(catalogue())}
    return ProtocolSummary(
        name=service,
        lens=bool(lenses_of([service])),
        own=is_custom(service),
        laws={law.id: law.section for law in protocol.laws},
        mutants=[
            Mutant(id=id, law=law, scenario=showing.get(id, "")) for id, (_, law) in protocol.mutants.items()
        ],
        options=options_as_written(protocol.options()),
        choices=choices(protocol.options),
        lists=list_options(protocol.options),
        room=first_config(service).model_dump(mode="json", by_alias=True, exclude_defaults=True)
        | {"services": first_config(service).services},
    )


def scenarios_about(service: str) -> list[Scenario]:
    """Return the famous scenarios that are first of all about this protocol."""
    return [s for s in famous() if s.protocol == service]


@router.get("")
async def protocols() -> list[ProtocolSummary]:
    """List every protocol that runs here. `laws` are `{id: section}`. A mutant is a known bug; its `law` is
    `""` if only progress suffers, and its `scenario` is one that shows it, or `""`. `options` has the default
    value of each option, `choices` has what an option with few values can be, and `lists` names the options
    that are lists of names. `lens` says whether the protocol has a picture of its own, and `own` whether only
    this server knows it. `room` is a `config` in which it has something to do."""
    return [summary_of(service) for service in PROTOCOLS]


@router.get("/{service}/recording")
def a_recording(request: Request, service: Service) -> Response:
    """Return a protocol's short run for a small picture: `{services, view, events, now, speed}`. `view` is
    the one before the first event. The bytes are the same each time."""
    if service not in PROTOCOLS:
        raise Refused("unknown-page", path=f"/api/protocols/{service}/recording")
    return cached_response(request, preview(service), "application/json")
