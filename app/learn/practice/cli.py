"""`quorumscope practice`."""

from __future__ import annotations

import argparse
import json
import secrets
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from app.learn.practice import drafts
from app.learn.practice.exercises import CONVENTION_SEEDS, Exercise, generate, seed_under, solve_reading
from app.learn.practice.instructions import instructions
from app.learn.practice.kind import DIFFICULTIES, Kind
from app.learn.practice.mastery import VARIANTS
from app.learn.practice.records import is_json, solved_records
from app.learn.practice.registry import CONVENTIONS, KINDS, conventions_named, kind_named
from app.learn.practice.terminal import question_text, reading_text, solution_text
from app.learn.practice.text import say
from app.learn.practice.typed.transcripts import transcripts_in
from app.learn.practice.versions import FIRST, LATEST, flags, version_for
from app.sim.errors import Refused
from app.sim.files import read_text
from app.texts import LANGS


def add_practice(subparsers: Any) -> None:
    """Add the command to the program's."""
    parser = subparsers.add_parser(
        "practice",
        description="Prints generated questions, or solves your own. Without arguments, it lists the kinds. "
        "Exit status: 0, or 2 for bad input.",
    )
    parser.add_argument("kind", nargs="?", metavar="KIND", help="the kind of question")
    parser.add_argument("--seed", type=int, metavar="N", help="of the first question (default: random)")
    add_generator(parser)
    add_convention(parser)
    parser.add_argument("--count", type=int, default=1, metavar="K", help="questions, with consecutive seeds")
    parser.add_argument("--difficulty", type=int, choices=DIFFICULTIES, help="use only seeds that have it")
    parser.add_argument(
        "--solve",
        type=Path,
        metavar="FILE",
        help="answer the questions in FILE (- is stdin): JSON or JSON lines, an assistant's reply, "
        "or with KIND one typed question",
    )
    parser.add_argument(
        "--instructions",
        action="store_true",
        help="print a prompt with which an AI assistant transcribes a question for --solve",
    )
    parser.add_argument("--key", action="store_true", help="also print the answer and the worked solution")
    parser.add_argument("--json", action="store_true", help="print one JSON object per line, with the answer")
    parser.add_argument("--lang", choices=LANGS, default="en", help="language of sentences")
    parser.set_defaults(run=run_practice)


def add_generator(parser: argparse.ArgumentParser) -> None:
    parser.add_argument(
        "--generator",
        type=int,
        metavar="V",
        help=f"the version of the generators (default: {FIRST} with --seed, otherwise the latest, {LATEST})",
    )


def add_convention(parser: argparse.ArgumentParser) -> None:
    parser.add_argument(
        "--convention",
        action="append",
        default=[],
        metavar="NAME",
        help=f"of your course, for the kinds that have it: {', '.join(CONVENTIONS)} (can be repeated)",
    )


def run_practice(args: argparse.Namespace) -> int:
    if args.instructions:
        print(instructions().in_language(args.lang))
        return 0
    if not args.kind and not args.solve:
        for name in KINDS:
            title = say(f"{name}.title").in_language(args.lang)
            print(json.dumps({"kind": name, "title": title}) if args.json else f"{name:20}{title}")
        return 0
    try:
        # A file is solved as a whole first, so that a bad line leaves no partial output.
        for record, exercise in list(_solved(args)) if args.solve else _generated(args):
            print(json.dumps(record, ensure_ascii=False) if args.json else _text(exercise, args))
    except Refused as refused:
        print(f"quorumscope: {refused.message(args.lang)}", file=sys.stderr)
        return 2
    return 0


def _text(exercise: Exercise, args: argparse.Namespace) -> str:
    seed = "" if exercise.seed is None else f" {flags(exercise.seed, exercise.version)}"
    key = [solution_text(exercise, args.lang)] if args.key or args.solve else []
    return (
        "\n\n".join([f"# {exercise.kind.name}{seed}", question_text(exercise.question, args.lang), *key])
        + "\n"
    )


def _generated(args: argparse.Namespace) -> Iterator[tuple[dict[str, Any], Exercise]]:
    if args.count < 1:
        raise Refused("practice-count")
    first = secrets.randbelow(VARIANTS) if args.seed is None else args.seed
    step = len(DIFFICULTIES) if args.difficulty else 1
    version = version_for(args.seed, args.generator)
    if conventions := conventions_named(args.convention):
        first = seed_under(kind_named(args.kind), first % CONVENTION_SEEDS, conventions, version)
    for number in range(args.count):
        exercise = generate(args.kind, first + number * step, args.difficulty, version)
        yield exercise.record(), exercise


def _solved(args: argparse.Namespace) -> Iterator[tuple[dict[str, Any], Exercise]]:
    text = read_text(args.solve)
    if transcripts := transcripts_in(text):
        for it in transcripts:
            kind = kind_named(args.kind or it.kind)
            yield _solved_reading(kind, drafts.read_transcript(kind, text, it), args)
    elif args.kind and not is_json(text):
        kind = kind_named(args.kind)
        yield _solved_reading(kind, drafts.read_text(kind, text), args)
    else:
        yield from solved_records(text, args.kind)


def _solved_reading(
    kind: Kind[Any], reading: drafts.Reading, args: argparse.Namespace
) -> tuple[dict[str, Any], Exercise]:
    # Also before a refusal, which it explains. With --json, stdout has only JSON.
    print(reading_text(kind.form.layout(), reading, args.lang), file=sys.stderr if args.json else sys.stdout)
    exercise = solve_reading(kind.name, reading)
    typed = {
        it
        for rows in reading.draft.tables.values()
        for row in rows
        for it in (row.name, *row.values.values())
    }
    names = {node: name for node, name in exercise.names.items() if name in typed}
    return exercise.record() | ({"names": names} if names else {}), exercise
