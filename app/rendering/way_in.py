"""What the front page invites a newcomer to do. A wing that has something better than the live room says so
(`Services.way_in`)."""

from typing import NamedTuple

from app.rendering.link_previews import Card


class Shop(NamedTuple):
    """What a page needs to begin a challenge in the shop (templates/_shop.html)."""

    task: dict[str, str]
    """In each language."""
    given: str
    """JSON for the page's script."""
    rounds: dict[str, dict[str, str]]
    """The title of each round in each language, by its lesson's name."""


class FirstRound(NamedTuple):
    """A challenge that is played on the front page."""

    shop: Shop
    card: Card


class WayIn(NamedTuple):
    lesson: str = ""
    """The address of the first lesson."""
    round: FirstRound | None = None
