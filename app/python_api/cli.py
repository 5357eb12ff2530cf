"""`quorumscope picture SCENARIO MOMENT`: a run as a picture, without a browser."""

from __future__ import annotations

import argparse
import sys
from pathlib import Path
from typing import Any

from app.python_api.runs import run
from app.sim.errors import Refused
from app.texts import LANGS

KINDS = (".svg", ".png", ".gif")


def add_picture(subparsers: Any) -> None:
    """Add the command to the program's."""
    parser = subparsers.add_parser(
        "picture",
        description="Draws how a scenario's run stands at a moment, with its caption; the name of the file "
        "says which kind of picture it is. Exit status: 0, or 2 when something is wrong.",
    )
    parser.add_argument("scenario", help="a TOML file, or the name of a scenario that comes with the program")
    parser.add_argument("moment", help="a virtual time, e.g. 1.2s; for a GIF, where it begins")
    parser.add_argument("end", nargs="?", help="where a GIF ends (else with the run)")
    parser.add_argument(
        "--output",
        dest="instead_of_stdout",
        type=Path,
        metavar="FILE",
        help="write it to this file: .svg, .png or .gif (without it, SVG is printed)",
    )
    parser.add_argument("--seed", type=int, help="use this seed instead of the file's")
    parser.add_argument(
        "--length", default="12s", help="how long a GIF takes, or `reading` for reading pace (default: 12s)"
    )
    parser.add_argument("--lang", choices=LANGS, default="en", help="language of the words")
    parser.add_argument("--theme", choices=("light", "dark"), default="light")
    parser.add_argument("--size", type=_size, default=(800, 500), metavar="WIDTHxHEIGHT")
    parser.add_argument("--no-caption", dest="caption", action="store_false", help="the picture alone")
    parser.add_argument("--service", metavar="PROTOCOL", help="which one is shown, where several run")
    parser.set_defaults(run=run_picture)


def _size(text: str) -> tuple[int, int]:
    width, _, height = text.lower().replace("×", "x").partition("x")
    try:
        return int(width), int(height)
    except ValueError:
        raise argparse.ArgumentTypeError(f"{text} is not a size such as 800x500") from None


def run_picture(args: argparse.Namespace) -> int:
    """Run the command; gives the exit status."""
    try:
        picture = _draw(args)
    except Refused as refused:
        print(f"quorumscope: {refused.message(args.lang)}", file=sys.stderr)
        return 2
    sys.stdout.flush()
    sys.stdout.buffer.write(picture)
    sys.stdout.buffer.flush()
    return 0


def _draw(args: argparse.Namespace) -> bytes:
    file: Path | None = args.instead_of_stdout
    kind = file.suffix.lower() if file else ".svg"
    if kind not in KINDS:
        raise Refused("picture-name", name=file)
    if args.end and kind != ".gif":
        raise Refused("picture-moments")
    look = {name: getattr(args, name) for name in ("lang", "theme", "size", "caption", "service")}
    made = run(_file_or_name(args.scenario), seed=args.seed)
    if kind == ".gif":
        return made.gif(args.moment, args.end, length=args.length, **look)
    return made.png(args.moment, **look) if kind == ".png" else made.svg(args.moment, **look).encode()


def _file_or_name(text: str) -> str | Path:
    """Return the path of the file of that name, if there is one, else the text itself. A path may contain the
    sign (`=`) by which the text of a scenario is recognized."""
    return Path(text) if Path(text).is_file() else text
