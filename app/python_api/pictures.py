"""Pictures of a run, without a browser."""

from __future__ import annotations

import json
from bisect import bisect_right
from collections.abc import Sequence
from importlib.util import find_spec
from itertools import groupby
from typing import NamedTuple, get_args

from app.installing import command_to_add
from app.pictures.painted import gif, png
from app.pictures.picture import Moment, Size, Theme, picture, reel
from app.pictures.player import stretch
from app.pictures.styles import with_font
from app.sim.config import ClusterConfig
from app.sim.errors import Refused, find
from app.sim.trace import Event, encode
from app.sim.units import duration_text
from app.texts import LANGS, Lang

LOOK_BACK = 240
"""Events before a moment, among which the caption finds what to tell."""
MOST_STORY_EVENTS = 5000
"""A picture also looks this far back for the beginning of its story, which decides the values' colours."""
FRAME_MS = 120
"""A GIF counts time in hundredths of a second."""
LAST_FRAME_MS = 3000
SMALLEST, LARGEST = 100, 4000
SHORTEST, LONGEST = 1_000_000, 60_000_000
SHARP = 2
"""Points of a PNG for each pixel of its size: screens and printers have as many."""


class Look(NamedTuple):
    """The look of a picture."""

    lang: Lang = "en"
    theme: Theme = "light"
    size: tuple[int, int] = (800, 500)
    caption: bool = True
    service: str | None = None
    """Which protocol is shown, where several run; else the first."""


class Camera:
    """A camera that draws a run between two times, which are in virtual microseconds."""

    def __init__(
        self, config: ClusterConfig, events: Sequence[Event], start: int, end: int, look: Look
    ) -> None:
        width, height = look.size
        if not (SMALLEST <= width <= LARGEST and SMALLEST <= height <= LARGEST):
            raise Refused("picture-size", width=width, height=height)
        find(look.lang, LANGS, "no-such-choice")
        find(look.theme, get_args(Theme), "no-such-choice")
        if look.service:
            find(look.service, config.services, "unknown-service")
        self.events, self.start, self.end, self.look = events, start, end, look
        self.service = look.service or config.services[0]
        self.run = json.loads(encode(stretch(config, events, self._look_back(start), end)))

    def svg(self, time: int, seq: int | None = None) -> str:
        """Draw the run at this time, or just after event `seq`, as SVG. The caption of a step has the same
        time as what the step does, but comes after it."""
        moment = Moment(self.run, seq or self._count(time), self.service, time)
        return with_font(self._draw(moment, self._count(time)))

    def png(self, time: int, seq: int | None = None) -> bytes:
        return png(self.svg(time, seq), SHARP)

    def gif(self, length: int | None) -> bytes:
        """Return the run as a GIF that takes `length` microseconds, or as long as it takes to read."""
        if length is not None and not SHORTEST <= length <= LONGEST:
            raise Refused("film-length", length=duration_text(length))
        if find_spec("PIL") is None:
            raise Refused("needs-pillow", command=command_to_add("pillow"))
        is_scripted = self._caption_after(self._count(self.end)) is not None
        moments = reel(self.run, self.service, self.look.lang, self.start, is_scripted, FRAME_MS)
        if length:
            moments = _fit(moments, length // (1000 * FRAME_MS))
        frames = [(moment, FRAME_MS * len(list(same))) for moment, same in groupby(moments)]
        pauses = [pause for _, pause in frames]
        pauses[-1] += LAST_FRAME_MS - FRAME_MS
        return gif((self._draw(moment, moment.seq) for moment, _ in frames), pauses)

    def _draw(self, moment: Moment, count: int) -> str:
        lang, theme, size, caption, _ = self.look
        return picture(moment._replace(caption=self._caption_after(count)), lang, theme, Size(*size), caption)

    def _look_back(self, time: int) -> int:
        """Return the time after which a picture needs the run's events. They include the scenario's first
        caption, or else the latest command."""
        count = self._count(time)
        first = max(0, count - LOOK_BACK)
        recent = self.events[max(0, count - MOST_STORY_EVENTS) : count]
        openings = [it for it in recent if it.kind == "say"][:1]
        openings = openings or [it for it in recent if it.kind == "command"][-1:]
        return min([self.events[first].time if first else 0, *(max(0, it.time - 1) for it in openings)])

    def _caption_after(self, count: int) -> str | None:
        """Return the scenario's latest caption among the first `count` events, or None: then the stage finds
        a caption of its own."""
        spoken = next((it for it in reversed(self.events[:count]) if it.kind == "say"), None)
        return spoken.body[0][self.look.lang] if spoken else None

    def _count(self, time: int) -> int:
        """Return the number of events until then."""
        return bisect_right(self.events, time, key=lambda event: event.time)


def _fit(frames: list[Moment], count: int) -> list[Moment]:
    """Return `count` frames, and the last one. Rests are shortened first, until they are half of the film."""
    moves = [i for i, frame in enumerate(frames) if i == 0 or frame != frames[i - 1]]
    rests = sorted({*range(len(frames))} - {*moves})
    moving = max(min(len(moves), count // 2), count * len(moves) // len(frames))
    shares = ((moves, moving), (rests, count - moving))
    chosen = sorted(kind[i * len(kind) // share] for kind, share in shares for i in range(share))
    return [*(frames[i] for i in chosen), frames[-1]]
