"""A learning platform's administrator adds this server there: with one address instead of many fields."""

from __future__ import annotations

from typing import Annotated, Any

from fastapi import APIRouter, Request, Response
from pydantic import Field

from app.rendering.render import render
from app.rendering.scripts import modules_of
from app.teach.web.lti import CHOOSE, LAUNCH, LOGIN, ATool, own_url
from app.web.dependencies import Strict

router = APIRouter(include_in_schema=False)


class Registration(Strict):
    """The parameters that a platform has added to the address."""

    configuration: Annotated[str, Field(max_length=2_000)]
    token: Annotated[str, Field(max_length=10_000)]


def addresses(request: Request) -> dict[str, str]:
    ours = {"login": LOGIN, "launch": LAUNCH, "choose": CHOOSE, "keys": "/lti/keys"}
    return {name: own_url(request) + path for name, path in ours.items()}


@router.get("/embed/lti/register")
async def register(request: Request, tool: ATool) -> Response:
    """In the platform's frame. The page posts what it was given, as one of ours; before, nothing happens."""
    asked = request.query_params
    given = {
        "configuration": asked.get("openid_configuration", ""),
        "token": asked.get("registration_token", ""),
    }
    modules = modules_of("teach/lti/register-main.js")
    return render(request, "embed-lti-register.html", later=("lti",), modules=modules, given=given)


@router.post("/api/lti/register", status_code=201)
async def register_platform(new: Registration, tool: ATool, request: Request) -> dict[str, str]:
    return {"platform": await tool.register(new.configuration, new.token, addresses(request))}


@router.get("/lti/canvas.json")
async def for_canvas(request: Request, tool: ATool) -> dict[str, Any]:
    from app.teach.lti.registering import canvas

    return canvas(addresses(request))
