"""Plays the claims of *Show me…* as a visitor's page does, without a browser."""

from __future__ import annotations

from app.sim.show_me import Claim
from tests.rooms.people import make_room
from tests.visitors.visitors import Browser, Visitor

LONGEST_SECONDS = 40


def sentences_of(claim: Claim, lang: str = "en") -> list[str]:
    return [step.say[lang] for step in claim.scenario.config.script if step.say]


def visitor_of(claim: Claim, browser: Browser, lang: str = "en") -> Visitor:
    """Return a visitor who has come to the claim's first sentence."""
    visitor = Visitor(make_room(claim.scenario.config), browser, claim.scenario.protocol, lang=lang)
    visitor.look_until(lambda: visitor.page.step is not None, patience=10)
    return visitor


def play_to_the_end(visitor: Visitor) -> float:
    """Return the seconds from the first sentence until the last one's picture is at rest."""
    began = visitor.seconds
    visitor.said = [visitor.page.caption]
    visitor.look_until(lambda: visitor.page.is_over, 2 * LONGEST_SECONDS)
    return visitor.seconds - began
