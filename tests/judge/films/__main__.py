"""Plays claims, lessons and stories without a browser. Prints their sentences and faults.

claim [NAME …]             names or their beginnings; without any, all that have the ring
lesson [NAME …]            the same
buttons PROTOCOL …         every large button once, with repairs in between
play PROTOCOL STEP …       a step is a button's name, or commands such as "crash n1; crash n2". It follows
                           the story before it, or as "2: crash n1", that story's second sentence
faults PROTOCOL …          random buttons under random faults
"""

from __future__ import annotations

import argparse
import re
import sys
from collections.abc import Iterator
from pathlib import Path
from random import Random

from app.learn.lessons.shelf import Shelf
from app.sim.show_me import claims
from tests.judge.films import films
from tests.judge.films.films import Camera, Film
from tests.judge.films.sheets import write_sheets
from tests.visitors.visitors import Browser, Visitor, browsing
from tests.visitors.walk import walk


def arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("kind", choices=("claim", "lesson", "buttons", "play", "faults"))
    parser.add_argument("names", nargs="*")
    parser.add_argument("--servers", type=int, default=5)
    parser.add_argument("--seed", type=int, help="of the room, and of the random faults")
    parser.add_argument(
        "--later", type=int, default=0, metavar="MS", help="virtual time before the first press"
    )
    parser.add_argument("--step", action="store_true", help="at the pace Step")
    parser.add_argument("--lang", choices=("en", "zh"), default="en")
    parser.add_argument("--quiet", action="store_true", help="print only faults")
    parser.add_argument("--pictures", type=Path, metavar="FOLDER", help="write contact sheets")
    parser.add_argument("--phone", dest="device", action="store_const", const="phone", default="laptop")
    parser.add_argument("--moving", action="store_true", help="also draw where beats begin, and midway")
    parser.add_argument(
        "--only", default="", metavar="REGEX", help="draw only these steps or sentence numbers"
    )
    parser.add_argument(
        "--covered", action="store_true", help="without sentences, in files with neutral names"
    )
    return parser.parse_args()


def films_of(browser: Browser, args: argparse.Namespace) -> Iterator[Film]:
    device = args.device if args.pictures else ""
    beginnings = tuple(args.names) or ("",)
    if args.kind == "claim":
        for claim in (
            it for it in claims().values() if it.name.startswith(beginnings) and films.has_ring(it)
        ):
            yield from films.film_claim(browser, claim, args.lang, device)
    elif args.kind == "lesson":
        for name in (it for it in Shelf().folders() if it.startswith(beginnings)):
            yield from films.film_lesson(browser, name, args.lang, device)
    else:
        for service in args.names[:1] if args.kind == "play" else args.names:
            yield from films_of_room(browser, service, device, args)


def films_of_room(browser: Browser, service: str, device: str, args: argparse.Namespace) -> list[Film]:
    room = films.settled_room(args.servers, args.seed, args.later)
    visitor = Visitor(room, browser, service, lang=args.lang, **({"speed": "wait"} if args.step else {}))
    camera = Camera(browser, device)
    if args.kind == "play":
        films.act(visitor, args.names[1:])
    elif args.kind == "buttons":
        walk(visitor, to_the_end=True)
    else:
        films.press_under_faults(visitor, Random(args.seed or 0))
    return camera.take(service)


def draw(film: Film, number: int, args: argparse.Namespace) -> list[Path]:
    frames = [it for it in film.frames if args.moving or it.phase == "rests"]
    frames = [it for it in frames if re.fullmatch(args.only or ".*", it.place)]
    args.pictures.mkdir(parents=True, exist_ok=True)
    name = f"{number}-{film.name}-{args.device}-{args.lang}"
    if args.covered:
        name = f"story-{len({it.name.split('.')[0] for it in args.pictures.glob('story-*')}) + 1}"
    return write_sheets(film, frames, args.pictures / name, args.device, args.covered)


def main() -> int:
    args, has_faults = arguments(), False
    with browsing() as browser:
        for number, film in enumerate(films_of(browser, args), 1):
            said = dict.fromkeys(f"{it.place}. {it.sentence}" for it in film.frames if it.phase == "rests")
            lines = [*([] if args.quiet else said), *(f"! {it}" for it in film.faults)]
            lines += draw(film, number, args) if args.pictures else []
            if lines:
                print(film.name, *lines, sep="\n  ", flush=True)
            has_faults |= bool(film.faults)
    return int(has_faults)


if __name__ == "__main__":
    sys.exit(main())
