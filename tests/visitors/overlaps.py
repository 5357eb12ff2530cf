"""Looks at every beat of every button, at three widths and in both languages, as a ring and lined up. It
reports text that leaves its shape or the picture, is covered, is shortened, or has no place.

    python -m tests.visitors.overlaps [PROTOCOL …] [--servers 3 7] [--faults SEED] [--pictures FOLDER]
"""

from __future__ import annotations

import argparse
import re
import sys
from collections import defaultdict
from dataclasses import dataclass, field
from itertools import product
from pathlib import Path
from random import Random
from typing import Any

from app.pictures.painted import png
from app.pictures.picture import Size, standalone
from app.resources import STATIC
from tests.judge.films.films import press_under_faults, settled_room
from tests.visitors.visitors import Browser, Control, Visitor, browsing
from tests.visitors.walk import PATIENCE_SECONDS, possible, press, walk

SERVICES = ("2pc", "3pc", "paxos", "multi-paxos", "raft", "zookeeper")


@dataclass
class Frame:
    caption: str
    lang: str
    picture: str
    width: int
    height: int
    faults: list[dict[str, str]]
    markup: str = ""
    texts: list[dict[str, Any]] = field(default_factory=list)
    """Each with its words, the middle of its box, and half its size."""

    @property
    def svg(self) -> str:
        return f'<svg class="ring-picture" width="{self.width}" height="{self.height}">{self.markup}</svg>'


class Reader(Visitor):
    """A visitor who keeps every new frame. Only those with faults have markup, unless all are asked for."""

    def __init__(self, browser: Browser, service: str, servers: int = 5, with_markup: bool = False) -> None:
        self.frames: list[Frame] = []
        self._with_markup = with_markup
        super().__init__(settled_room(servers), browser, service)

    def look(self, press: str = "", control: Control | None = None, **how) -> None:
        super().look(press, control, **how)
        if self.page.shown:
            drawn = self._browser.draw(ask="frames", withMarkup=self._with_markup)
            self.frames += [Frame(self.page.caption, **frame) for frame in drawn]


def sweep(browser: Browser, service: str, servers: int, seed: int | None = None) -> list[Frame]:
    """Return the frames of all buttons; or with a seed, those of random buttons under random faults."""
    reader = Reader(browser, service, servers)
    if seed is None:
        walk(reader, to_the_end=True)
    else:
        press_under_faults(reader, Random(seed))
    reader.leave()
    return reader.frames


def first_story(browser: Browser, service: str, with_markup: bool = False) -> list[Frame]:
    """Return the frames of the first button that the tab offers."""
    reader = Reader(browser, service, with_markup=with_markup)
    press(reader, next(iter(possible(reader))))
    reader.look_until(lambda: reader.page.is_over, PATIENCE_SECONDS)
    reader.leave()
    return reader.frames


def by_fault(frames: list[Frame]) -> dict[str, list[tuple[Frame, str]]]:
    """Return the frames and the words of each kind of fault."""
    found = defaultdict(list)
    for frame in frames:
        for it in frame.faults:
            found[f"{frame.picture} {frame.width}: {it['fault']}"].append((frame, it["words"]))
    return found


def describe(fault: str, cases: list[tuple[Frame, str]]) -> str:
    return f"{fault}, {len(cases)} times: {' | '.join(sorted({words for _, words in cases})[:5])}"


def _paint(frame: Frame, file: Path) -> None:
    file.parent.mkdir(parents=True, exist_ok=True)
    size = Size(frame.width, frame.height)
    file.write_bytes(png(standalone(frame.svg, "light", size, STATIC / "css/ring.css")))


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("protocols", nargs="*", default=SERVICES)
    parser.add_argument("--servers", nargs="+", type=int, default=[5])
    parser.add_argument("--faults", type=int, metavar="SEED", help="press at random, under random faults")
    parser.add_argument("--pictures", type=Path, metavar="FOLDER", help="write a PNG of each kind of fault")
    args = parser.parse_args()
    count = 0
    with browsing() as browser:
        for service, servers in product(args.protocols, args.servers):
            frames = sweep(browser, service, servers, args.faults)
            print(f"{service} on {servers} servers: {len(frames)} frames", flush=True)
            for fault, cases in sorted(by_fault(frames).items()):
                count += 1
                print(f"  {describe(fault, cases)}")
                if args.pictures:
                    name = re.sub(r"\W+", "-", f"{service} {servers} {fault}")
                    _paint(cases[0][0], args.pictures / f"{name}.png")
    return int(count > 0)


if __name__ == "__main__":
    sys.exit(main())
