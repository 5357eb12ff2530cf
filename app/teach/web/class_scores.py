"""The score that a learning platform gets: solved challenges and completed skills, out of all of them."""

import asyncio
from collections.abc import Sequence
from contextlib import suppress

from msgspec.structs import replace

from app.learn.lessons.shelf import Shelf
from app.sim.errors import Refused
from app.teach.classes.results import score_of
from app.teach.classes.session import Session, wall_milliseconds
from app.teach.web.class_plan import challenge_ids


def record_score(session: Session, challenges: Sequence[str], student: str) -> None:
    """Store the student's score for sending."""
    score = score_of(session.state, student, challenges)
    session.keeper.owe(session.id, student, *score, wall_milliseconds())


def record_scores(session: Session, challenges: Sequence[str]) -> None:
    """Store everybody's score for sending. A score begins with its first point."""
    for person in session.state.students:
        if any(map(person.has_completed, person.attempts)):
            record_score(session, challenges, person.id)


async def record_final_scores(session: Session, shelf: Shelf) -> None:
    """Store the scores again if the class's end has left out a lesson that it did not finish."""
    state = session.state
    if any(person.attempts for person in state.students):
        with suppress(Refused):  # a lesson has been deleted
            during = await asyncio.to_thread(challenge_ids, replace(state, ended=False), shelf)
            if (after := await asyncio.to_thread(challenge_ids, state, shelf)) != during:
                record_scores(session, after)
