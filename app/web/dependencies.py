"""What routes take and answer with: the hub, a room, a branch, bodies without unknown fields, refusals."""

import asyncio
import re
from typing import Annotated, Any

from fastapi import Depends, Header, Query, Request, Response
from pydantic import BaseModel, ConfigDict
from starlette.responses import JSONResponse

from app.rooms.branch import Branch
from app.rooms.hub import Hub
from app.rooms.quotas import Admission, Quota
from app.rooms.room import Room
from app.rooms.tree import check_moment
from app.sim.errors import Refused
from app.sim.json_text import parse_json
from app.visitors import address
from app.zookeeper.client_ports import ClientPorts

LAST = 2**53
"""The highest event and the latest time that a request may name: JavaScript counts no further."""


class Problem(BaseModel):
    """The answer to every request that is refused; `message` is in the language of `?lang=` or
    Accept-Language."""

    code: str
    params: dict[str, Any]
    message: str


PROBLEMS: dict[int | str, dict[str, Any]] = {"4XX": {"model": Problem}}
"""How a router describes its refusals."""


class Strict(BaseModel):
    """What a request may say."""

    model_config = ConfigDict(extra="forbid")


async def admit(request: Request, quota: Quota, amount: int = 1) -> Admission:
    """Return the visitor's permission to store something. Raises Refused at a limit of the server."""
    admission: Admission = await request.app.state.quotas.admit(quota, address(request), amount)
    return admission


async def unique_keys(request: Request) -> None:
    """Refuse a JSON body that has a key twice. This is for routes whose body people write by hand."""
    try:
        parse_json((await request.body()).decode())
    except Refused as refused:
        if refused.code == "json-at":
            raise in_body(refused) from None


def in_body(mistake: Refused) -> Refused:
    """Return the refusal of a request whose body has this mistake of `app.sim.json_text`."""
    detail = Refused("json-place", **mistake.params | mistake.reasons)
    return Refused("bad-request", where="body", detail=detail)


def the_hub(request: Request) -> Hub:
    hub: Hub = request.app.state.hub
    return hub


async def _the_hub(request: Request) -> Hub:
    """FastAPI would call a plain function in a thread, for which it may wait behind many pages."""
    return the_hub(request)


async def the_client_ports(request: Request) -> ClientPorts:
    client_ports: ClientPorts = request.app.state.client_ports
    return client_ports


async def the_room(request: Request, room: str, hub: Annotated[Hub, Depends(_the_hub)]) -> Room:
    for prefix, find in request.app.state.fixed_rooms.items():
        if room.startswith(prefix):
            fixed: Room = await asyncio.to_thread(find, room)
            return fixed
    found = await hub.find(room)
    found.record.touch()
    return found


def the_branch(request: Request, branch: str, room: Annotated[Room, Depends(the_room)]) -> Branch:
    """Return the branch of that name. Whoever knows the name of a private branch may read the branch, because
    the name cannot be guessed. The name of a replaced branch leads to its successor. Raises Refused for an
    unknown name, and for a `seq` that was discarded."""
    found = room.tree.find(branch)
    if found is None:
        raise Refused("unknown-branch", branch=branch[:64])
    if re.fullmatch("[0-9]{1,16}", seq := request.query_params.get("seq", "")):
        check_moment(found, branch, int(seq))
    return found


AHub = Annotated[Hub, Depends(_the_hub)]
SomePorts = Annotated[ClientPorts, Depends(the_client_ports)]
ARoom = Annotated[Room, Depends(the_room)]
ABranch = Annotated[Branch, Depends(the_branch)]
Seq = Annotated[int | None, Query(ge=0, le=LAST)]


def json_bytes(data: bytes) -> Response:
    return Response(data, media_type="application/json")


def not_kept(answer: BaseModel | None = None, response: Response | None = None) -> Response:
    """Return the answer to a request that was carried out while the disk refuses: 202, with `kept: false`.
    It has the cookies that were set on `response`."""
    fields = answer.model_dump(mode="json") if answer else {}
    accepted = JSONResponse(fields | {"kept": False}, 202)
    accepted.raw_headers += response.raw_headers if response else []
    return accepted


async def require_driver(
    room: ARoom, hub: AHub, request: Request, authorization: Annotated[str, Header(max_length=300)] = ""
) -> Room:
    """Return the room if the request may drive it. Raises Refused for a wrong token, while a class drives the
    room, and when requests come too fast."""
    scheme, _, token = authorization.partition(" ")
    if scheme.lower() != "bearer" or not hub.may_drive(room, token.strip(), address(request)):
        raise Refused("bad-token")
    if room.audience.class_driver is not None:
        raise Refused("class-drives")
    if not room.http_bucket.take():
        raise Refused("too-fast", rate=f"{room.settings.message_rate:g}")
    return room


MyRoom = Annotated[Room, Depends(require_driver)]
