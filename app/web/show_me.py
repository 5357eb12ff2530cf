"""*Show me…*: the list of claims, and the page of each. That page brings the claim's whole run, and makes a
room only when its visitor acts (static/js/room/claims/recorded.js)."""

from __future__ import annotations

from functools import cache

from fastapi import APIRouter, Request
from starlette.responses import Response

from app.rendering.language import language
from app.rendering.link_previews import card
from app.rendering.navigation import tab_address
from app.rendering.render import render
from app.rendering.scripts import lenses_of, modules_of
from app.rooms.record import Record
from app.rooms.tempo import is_news
from app.sim.expectations import end_of
from app.sim.show_me import Claim, at_first_sentence, claim_after, claim_called, claims
from app.sim.timeline import Timeline, origin_view, plain_view
from app.sim.trace import encode
from app.texts import texts_of
from app.web.dependencies import Strict
from app.web.room_pages import AROUND, lens_files

router = APIRouter()

RECORDED = "recorded"
"""The placeholder room id on a *Show me…* page, used while the page plays a recording and has no room yet."""


class ClaimSummary(Strict):
    name: str
    tab: str
    title: dict[str, str]
    summary: dict[str, str]
    names: list[str]
    lesson: str


@router.get("/api/claims", tags=["api"])
def list_claims() -> list[ClaimSummary]:
    """List the claims, which are the demonstrations in each tab's *Show me…* menu. A claim plays the scenario
    `name` at `/show/NAME`. `names` are other names that courses use for it, and `lesson` is the lesson that
    explains it."""
    return [
        ClaimSummary(
            name=it.name,
            tab=it.tab,
            title=dict(it.scenario.title),
            summary=dict(it.scenario.summary),
            names=list(it.names),
            lesson=it.lesson,
        )
        for it in claims().values()
    ]


@router.get("/show/{name}", include_in_schema=False)
def claim_page(request: Request, name: str) -> Response:
    claim, lang = claim_called(name), language(request)
    scenario = claim.scenario
    title, lenses = scenario.title[lang], lenses_of(scenario.config.services)
    sentence = next(step.say[lang] for step in scenario.config.script if step.say)
    modules = modules_of("core-pages/room-main.js", "room/claims/recorded.js", *lens_files(lenses))
    return render(
        request, "show-me.html", room_id="", title=title, heading=title, modules=modules,
        then=modules.later_addresses(request.app.state.settings.sources, *AROUND),
        first=" ".join(lenses), lenses=" ".join(lenses), texts=texts_of(lenses),
        begin=texts_of(lenses, "picture"), sentence=sentence,
        recording=recording_of(claim, tab_address(request, claim.tab)),
        card=card(request, "scenario", name, title, scenario.summary[lang]),
    )  # fmt: skip


def ways_on(claim: Claim, live: str) -> dict[str, object]:
    """Return what the claim's end offers (`WaysOn` in static/js/room/claims/ending.js). `live` is the path of
    the live cluster at the claim's tab."""
    after = claim_after(claim)
    if after is None:
        return {"live": live}
    return {"next": {"title": dict(after.scenario.title), "path": after.address}, "live": live}


@cache
def recording_of(claim: Claim, live: str = "/live") -> str:
    """Return the claim's room and recorded run as JSON that is safe inside a script element. It has the type
    `Begun` of static/js/core/program/begun.js, and opens at the claim's first sentence."""
    config = claim.scenario.config
    line = Timeline(config)
    line.advance(end_of(config))
    events = line.events(1, line.head)
    opening = at_first_sentence(config, line.head)
    record = Record.begin(RECORDED, dict(claim.scenario.title), opening, "", 1)
    record.life = ""
    view = plain_view(opening.sim)
    begun = {
        "make": {"scenario": claim.name},
        "room": record.describe(record.tree.current, mine=True),
        "picture": "tree" if claim.tab == "znodes" else "",
        "waysOn": ways_on(claim, live),
        "speed": config.speed,
        "base": origin_view(config),
        "run": {"view": view, "events": events, "now": line.time, "silentUntil": opening.time},
        "news": [event.seq for event in events if is_news(event, [event.service])],
    }
    return encode(begun).decode().replace("<", "\\u003c")
