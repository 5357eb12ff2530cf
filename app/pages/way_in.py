"""What the front page invites a newcomer to do. A wing that has something better than the live room says so
(`Services.way_in`)."""

from typing import NamedTuple

from app.pages.link_previews import Card


class FirstRound(NamedTuple):
    """A challenge that begins with a click on the front page."""

    lesson: str
    task: dict[str, str]
    """In each language."""
    contents: str
    """The address of the page that lists all rounds."""
    card: Card
    scripts: list[str]
    """Those of the room in which it goes on, as paths in static/."""


class WayIn(NamedTuple):
    lesson: str = ""
    """The address of the first lesson."""
    round: FirstRound | None = None
