"""The experiments and endings that the class has seen, with or without a vote."""

from __future__ import annotations

from typing import Any

from msgspec.structs import replace

from app.sim.errors import Refused
from app.teach.classes.events import Watched
from app.teach.classes.rules import Audience, apply
from app.teach.classes.state import ClassState

MAX_WATCHED = 200


@apply.register
def _(event: Watched, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    """List a story once, however often it is played and however many of the lead's pages report it."""
    if any(it.story == event.story for it in state.watched):
        return state, Audience(lead=False)
    if len(state.watched) >= MAX_WATCHED:
        raise Refused("class-questions", limit=MAX_WATCHED)
    return replace(state, watched=(*state.watched, event)), Audience(lead=False)


def experiments_of(state: ClassState) -> list[dict[str, Any]]:
    """Return them as a student gets them. There are none while a prediction waits for its answer, because the
    class may be predicting one of them again."""
    question = state.question
    if question and not state.ended and (state.is_predicting or question.awaits_run):
        return []
    return [{"title": it.title, "link": it.link, "isOther": it.is_other} for it in state.watched]
