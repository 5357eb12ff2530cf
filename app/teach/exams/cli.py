"""`quorumscope exam`: variants of an exam and their key, for paper or for a quiz tool."""

from __future__ import annotations

import argparse
import secrets
from pathlib import Path
from typing import Any, get_args

from app.arguments import positive_whole, whole_number
from app.learn.practice.cli import add_convention, add_generator
from app.learn.practice.registry import KINDS
from app.learn.practice.versions import LATEST, flags, version_for
from app.sim.errors import Refused
from app.sim.files import read_text
from app.teach.exams.files import Format, files_of
from app.teach.exams.items import LISTED, MAX_RANDOM_SEED, Options, read_lines, read_points
from app.teach.exams.variants import make_exam
from app.terminal import CannotWrite, Complaint
from app.texts import LANGS

DESCRIPTION = """Writes equally hard variants of an exam, each as one HTML file to print, and a key with
worked solutions. Or it writes the variants as a question bank for Moodle or Canvas. The same options and seed
give the same files."""


def add_exam(commands: Any) -> None:
    """Add the command to the program's."""
    parser = commands.add_parser("exam", description=DESCRIPTION)
    add = parser.add_argument
    add("--output", type=Path, required=True, metavar="FOLDER", help="the folder to write to")
    add("--variants", type=positive_whole, default=4, metavar="N", help="number of variants (default: 4)")
    add("--seed", type=whole_number, metavar="N", help="decides the questions (default: a random one)")
    add_generator(parser)
    add_convention(parser)
    add(
        "--skills",
        action="extend",
        nargs="+",
        default=[],
        metavar="KIND,…",
        help=f"some of {', '.join(KINDS)} (default: all)",
    )
    add(
        "--questions",
        type=positive_whole,
        metavar="N",
        help="in each variant (default: one per skill)",
    )
    add("--points", default="", metavar="N,…", help="of every question, or of each in turn (default: 1)")
    add(
        "--lines",
        default=str(Options.lines),
        metavar="N",
        help=f"for reasoning, under each question (default: {Options.lines})",
    )
    add("--own", type=Path, metavar="FILE", help="your own questions, which follow the generated ones")
    add("--lang", choices=LANGS, default="en", help="language of the questions")
    add("--title", default="", metavar="TEXT", help="the heading of the exam")
    add(
        "--format",
        choices=get_args(Format),
        default="paper",
        help="qti is for Canvas (default: paper)",
    )
    add("--address", default=Options.address, metavar="URL", help="the server that the key links to")
    parser.set_defaults(run=run_exam)


def run_exam(given: argparse.Namespace) -> int:
    if given.output.is_file():
        raise CannotWrite(f"{given.output} is a file, but --output names a folder.")
    try:
        options = Options(
            seed=secrets.randbelow(MAX_RANDOM_SEED) if given.seed is None else given.seed,
            variants=given.variants,
            skills=tuple(LISTED.findall(" ".join(given.skills))),
            questions=given.questions,
            lang=given.lang,
            title=given.title,
            address=given.address.rstrip("/"),
            version=version_for(given.seed, given.generator),
            points=tuple(map(read_points, LISTED.findall(given.points))) or Options.points,
            lines=read_lines(given.lines),
            own=read_text(given.own) if given.own else "",
            conventions=tuple(given.convention),
        )
        exam = make_exam(options)
    except Refused as refused:
        raise Complaint(refused.message(given.lang)) from None
    files = files_of(exam, options, given.format)
    _write(given.output, files)
    print(f"Wrote {', '.join(files)} to {given.output} ({flags(options.seed, options.version)}).")
    if given.generator is None and options.version < LATEST:
        print(
            f"--seed alone uses version {options.version} of the generators, whose variants can share keys. "
            f"For a new exam, add --generator {LATEST}."
        )
    return 0


def _write(folder: Path, files: dict[str, bytes]) -> None:
    """Write the files. Raises CannotWrite, also if a variant of a larger exam would stay beside a key that no
    longer fits it."""
    if "key.html" in files and (left := sorted({it.name for it in folder.glob("variant-*.html")} - {*files})):
        raise CannotWrite(f"{folder} holds {left[0]} of another exam: delete it, or choose another folder.")
    try:
        folder.mkdir(parents=True, exist_ok=True)
        for name, content in files.items():
            (folder / name).write_bytes(content)
    except OSError as error:
        raise CannotWrite(f"{folder} cannot be written: {(error.strerror or str(error)).lower()}.") from None
