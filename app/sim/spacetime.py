"""The space-time diagram of a stretch of a run as a picture that stands by itself (SVG).

Time runs to the right, and goes on in the next row where one is not enough; every endpoint has a line; a
message is a slanted line from its sending to its delivery.
"""

from __future__ import annotations

from collections.abc import Iterator
from math import ceil
from typing import Any

from app.sim.errors import sentence
from app.sim.events import Sent, ended_by
from app.sim.trace import Event
from app.sim.transcript import reasons
from app.sim.xml_text import escaped
from protocols.registry import protocol_of

LEFT, TOP, ROW, BOTTOM, RIGHT = 64, 44, 56, 46, 24
WIDE = 900
"""Pixels for the time of one row."""
SCALE = 250
"""Virtual microseconds for a pixel, if the picture then fits a page."""
EDGE = 8
"""Pixels on both sides of a row's time for what is drawn around a moment."""
PAGE = 1.4
"""How many times as high as wide a page is."""
COLOURS = {
    "message": "#5d6976", "client": "#2e8b57", "forward": "#0072b2", "prevote": "#a8487d", "vote": "#008562",
    "append": "#cf5a00", "propose": "#c0302a", "ack": "#7f6900", "commit": "#4c7a00", "abort": "#6d1b1b",
    "discover": "#7350a5", "sync": "#8a5a2b", "snapshot": "#5d4037",
}  # fmt: skip
"""For each family of messages: its colour on paper, as in static/css/tokens.css."""
STYLE = """
text { font: 13px system-ui, "Noto Sans CJK SC", "PingFang SC", "Microsoft YaHei", sans-serif; fill: #1b2530 }
.axis { fill: #5d6976; font-size: 11px } .life { stroke: #aab3bc } .tick { stroke: #e2e5e9 }
.down { stroke: #c3c9d0; stroke-width: 8 } .away { stroke: #c3c9d0; stroke-width: 8; stroke-dasharray: 3 5 }
.lost { stroke-dasharray: 4 3; opacity: .7 } .x { stroke: #b3261e; stroke-width: 2 } .lead { fill: #0b5cad }
"""


def spacetime_svg(events: list[Event], nodes: list[str], start: int, end: int, lang: str = "en") -> str:
    """Draw on one page what happened to `nodes` between `start` and `end` (virtual microseconds)."""
    end = max(end, start + 1_000)
    width, height = LEFT + WIDE + RIGHT, TOP + ROW * (len(nodes) - 1) + BOTTOM
    count = max(1, min(ceil((end - start) / (SCALE * WIDE)), int(PAGE * width / height)))
    length = ceil((end - start) / count)
    rows = [Row(nodes, since, since + length, lang) for since in range(start, end, length)]
    title = escaped(sentence("panels.spacetime.title", {}, lang))
    drawn = [
        f'<svg xmlns="http://www.w3.org/2000/svg" lang="{lang}" role="img" width="{width}" '
        f'height="{height * len(rows)}" viewBox="0 0 {width} {height * len(rows)}">',
        f"<title>{title}</title><style>{STYLE}</style>",
        f'<rect width="{width}" height="{height * len(rows)}" fill="#fafaf7"/>',
    ]
    for number, row in enumerate(rows):
        drawn += [f'<g transform="translate(0 {number * height})">', *row.draw(events), "</g>"]
    return "\n".join([*drawn, "</svg>"]) + "\n"


class Row:
    """A stretch of time, and where everything in it is."""

    def __init__(self, nodes: list[str], start: int, end: int, lang: str) -> None:
        self.start, self.end, self.lang = start, end, lang
        self.row = {name: TOP + ROW * n for n, name in enumerate(nodes)}
        self.height = TOP + ROW * (len(nodes) - 1) + BOTTOM

    def x_of(self, time: int) -> float:
        """Return where that time is, which may be beside the row."""
        return round(LEFT + (time - self.start) / (self.end - self.start) * WIDE, 1)

    def _overlaps(self, start: int, end: int) -> bool:
        """Return whether anything between these times is in the row."""
        return start <= self.end and end >= self.start

    def draw(self, events: list[Event]) -> Iterator[str]:
        """Draw what happened in that time. A message that is on its way when a row ends goes on in the next
        one."""
        yield from self._axis()
        for name, y in self.row.items():
            yield f'<text x="{LEFT - 12}" y="{y + 4}" text-anchor="end">{escaped(name)}</text>'
        yield f'<svg x="{LEFT - EDGE}" width="{WIDE + 2 * EDGE}" height="{self.height}" '
        yield f'viewBox="{LEFT - EDGE} 0 {WIDE + 2 * EDGE} {self.height}">'
        yield from self._life_lines(events)
        yield from self._messages(events)
        yield from self._moments(events)
        yield "</svg>"

    def _axis(self) -> Iterator[str]:
        span = self.end - self.start
        steps = (m * 10**p for p in range(2, 12) for m in (1, 2, 5))
        step = next(s for s in steps if span / s <= WIDE / 120)
        bottom = self.height - BOTTOM + 14
        for time in range(-(-self.start // step) * step, self.end + 1, step):
            x, label = self.x_of(time), f"{time / 1000:g} ms"
            yield f'<line class="tick" x1="{x}" y1="{TOP - 18}" x2="{x}" y2="{bottom}"/>'
            yield f'<text class="axis" x="{x}" y="{bottom + 16}" text-anchor="middle">{label}</text>'

    def _life_lines(self, events: list[Event]) -> Iterator[str]:
        for y in self.row.values():
            yield f'<line class="life" x1="{LEFT}" y1="{y}" x2="{LEFT + WIDE}" y2="{y}"/>'
        since: dict[str, tuple[int, str]] = {}
        for e in events:
            if e.node not in self.row:
                continue
            if e.kind in ("crash", "pause"):
                since.setdefault(e.node, (e.time, "down" if e.kind == "crash" else "away"))
            elif e.kind in ("restart", "resume") and e.node in since:
                yield from self._bar(e.node, *since.pop(e.node), e.time)
        for node, (time, kind) in since.items():
            yield from self._bar(node, time, kind, self.end)

    def _bar(self, node: str, start: int, kind: str, end: int) -> Iterator[str]:
        if self._overlaps(start, end):
            y = self.row[node]
            yield f'<line class="{kind}" x1="{self.x_of(start)}" y1="{y}" x2="{self.x_of(end)}" y2="{y}"/>'

    def _messages(self, events: list[Event]) -> Iterator[str]:
        sent = {e.seq: e for e in events if e.kind == "send"}
        ended = {ended_by(e): e for e in events}
        for seq, e in sent.items():
            body = Sent(*e.body)
            if e.node not in self.row or body.dst not in self.row:
                continue  # a client that is not here: not yet, or no more
            end = ended.get(seq)
            time = end.time if end else min(self.end, body.arrives)
            lost = end is not None and end.kind == "drop"
            if self._overlaps(e.time, time):
                yield from self._message(e, time, lost, end is None)

    def _message(self, e: Event, end: int, lost: bool, open_: bool) -> Iterator[str]:
        dst, kind, _, arrives, *_ = Sent(*e.body)
        y1, y2 = float(self.row[e.node]), float(self.row[dst])
        share = 1.0
        if lost or open_:
            share = min(1.0, (end - e.time) / max(1, arrives - e.time))
        x2, y2 = self.x_of(end), round(y1 + (y2 - y1) * share, 1)
        css = ' class="lost"' if lost else ""
        label = escaped(f"#{e.seq} {kind} {e.node} → {dst}")
        yield (
            f'<line{css} stroke="{colour(e.service, kind)}" x1="{self.x_of(e.time)}" y1="{y1}" '
            f'x2="{x2}" y2="{y2}">'
            f"<title>{label}</title></line>"
        )
        if lost:
            yield f'<path class="x" d="M{x2 - 4} {y2 - 4}l8 8m0 -8l-8 8"/>'

    def _moments(self, events: list[Event]) -> Iterator[str]:
        for e in [e for e in events if e.node in self.row and self._overlaps(e.time, e.time)]:
            told = " ".join(reasons(e, self.lang))
            if any(rule == "become-leader" for rule, _ in e.why):
                yield self._dot(e, "lead", 7, told)
            elif e.kind == "violation":
                x, y = self.x_of(e.time), self.row[e.node]
                yield f'<circle cx="{x}" cy="{y}" r="8" fill="none" class="x"/>'
            elif told and e.kind in ("timeout", "request"):
                yield self._dot(e, "", 3, told)

    def _dot(self, e: Event, css: str, r: int, told: str) -> str:
        return (
            f'<circle class="{css}" cx="{self.x_of(e.time)}" cy="{self.row[e.node]}" r="{r}">'
            f"<title>{escaped(told)}</title></circle>"
        )


def colour(service: str, kind: str) -> str:
    """Return the colour of a kind of message, which shows what the message is about."""
    return COLOURS[protocol_of(service).families.get(kind, "client")]


def endpoints(view: dict[str, Any]) -> list[str]:
    """Return the endpoints that have a line in the diagram of a cluster: its servers, then its clients."""
    return list(view["nodes"])
