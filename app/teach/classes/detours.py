"""Improvising: the driver leaves the lesson or the plan to try something on the cluster, and returns. That is
either the screen's own cluster, in a detour, or the class's live cluster."""

from __future__ import annotations

from msgspec.structs import replace

from app.teach.classes.events import GoLive, Improvise, Resume
from app.teach.classes.rules import Audience, apply
from app.teach.classes.state import DETOUR, LIVE_CLUSTER, ClassState, Detour


@apply.register
def _(event: Improvise, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    """Remember where the class left its course. A prepared question leaves the screens meanwhile, because
    the picture is no longer the one that it asks about."""
    if state.detour is not None or state.is_live:
        return state, Audience(lead=False)
    question = state.question
    state = replace(state, withdrawn={key: id for key, id in state.withdrawn.items() if key != DETOUR})
    if question is not None and (question.planned or question.step or question.practice):
        state = replace(state.with_question(None), detour=Detour(event, state.current))
    else:
        state = replace(state, detour=Detour(event))
    return state, Audience(public=True, at_once=True)


@apply.register
def _(event: Resume, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    if state.detour is None:
        return state, Audience(lead=False)
    state = replace(state.with_question(state.detour.question), detour=None)
    return state, Audience(public=True, at_once=True, people=tuple(state.people) if state.showing else ())


@apply.register
def _(event: GoLive, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    """Move the whole class to a live cluster. The class keeps its position in the plan, with the answers and
    solved challenges there, so that it can return."""
    state = replace(
        state.in_room(event.room, event.nodes).with_question(None),
        live_rooms=state.live_rooms | {event.cluster: event.room},
        live_tab=event.tab,
        lesson="",
        shares=False,
        visit=state.visit + 1,
        withdrawn={key: id for key, id in state.withdrawn.items() if key != LIVE_CLUSTER},
    )
    return state, Audience(public=True, at_once=True, people=tuple(state.people))
