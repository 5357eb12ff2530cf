"""`quorumscope logs FILE…`: what happened to a cluster, from the logs of its servers."""

from __future__ import annotations

import argparse
import re
import sys
from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, suppress
from pathlib import Path
from time import sleep
from typing import Any, BinaryIO

from app.arguments import host_or_nothing, port
from app.operate.logs.again import write_scenario
from app.operate.logs.gathering import Logs
from app.operate.logs.growing_logs import CannotShow, Screen, follow
from app.operate.logs.hiding import hide_names
from app.operate.logs.story import Story
from app.operate.logs.wording import write_story
from app.sim.cli import print_document
from app.sim.errors import Refused
from app.sim.trace import encode
from app.terminal import Complaint
from app.texts import LANGS

PIECE = 1 << 20
LONG = 100 << 20
"""Files of more bytes take so long that people want to see how far it is."""
TOTALS = (
    "logs.seen",
    "logs.warning",
    "logs.flapping",
    "logs.omitted",
    "logs.looking",
    "logs.no-leader",
    "logs.exited.often",
)
"""Sentences whose numbers grow with a log that is followed. They are printed once."""
UNPRINTABLE = re.compile(r"\x1b\[[0-9;]*[A-Za-z]|[\x00-\x08\x0b-\x1f\x7f]")
DESCRIPTION = """Reads the logs of one cluster of etcd, Consul, Nomad, Vault, ZooKeeper or Kafka (KRaft), and
says what is wrong and what to check, who led, how a leader was lost, and how long there was none. Exit
status: 0, or 2 when nothing can be told of the files."""


def add_logs(subparsers: Any) -> None:
    """Add the command to the program's."""
    parser = subparsers.add_parser(
        "logs",
        description=DESCRIPTION,
    )
    parser.add_argument(
        "files",
        nargs="*",
        type=Path,
        metavar="FILE",
        help="the logs, also compressed or in archives, or folders of them; - for standard input",
    )
    parser.add_argument(
        "--follow",
        action="store_true",
        help="tell what is new while standard input goes on, here and on a page that shows the cluster",
    )
    parser.add_argument(
        "--network",
        metavar="ADDRESS",
        nargs="?",
        const="",
        type=_network,
        help="with --follow: let phones and other computers see the page; this computer's address in the "
        "network is found, or given",
    )
    parser.add_argument(
        "--port", metavar="N", type=port, help="with --follow: port of the page; without it, a free one"
    )
    parser.add_argument("--lang", choices=LANGS, default="en", help="language of sentences")
    parser.add_argument("--json", action="store_true", help="the whole story as JSON")
    parser.add_argument("--proof", action="store_true", help="below each sentence the lines that prove it")
    parser.add_argument(
        "--hide-names", action="store_true", help="call servers n1, n2, …, and hide addresses"
    )
    parser.add_argument(
        "--scenario", action="store_true", help="the same faults as a scenario, to play it again"
    )
    parser.add_argument("--html", action="store_true", help="a page that plays the story by itself")
    parser.set_defaults(run=run_logs)


def _network(text: str) -> str:
    """In `--follow --network -`, argparse takes the dash of standard input for the address."""
    return "" if text == "-" else host_or_nothing(text)


def run_logs(args: argparse.Namespace) -> int:
    """Run the command; gives the exit status."""
    if not args.files and not args.follow:
        raise Complaint("Name the files or folders with the logs, or - for standard input.")
    logs = Logs()
    try:
        if args.follow:
            return _follow(logs, args)
        paths = list(_find_files(args.files))
        for path, name in zip(paths, _shorten_paths(paths), strict=True):
            _read_file(logs, path, name)
        story = logs.story()
    except Refused as refused:
        print(f"quorumscope: {refused.message(args.lang)}", file=sys.stderr)
        return 2
    if args.html:
        return _print_page(story, args)
    if args.scenario:
        return _print_scenario(story, args)
    _print_story(story, args, Counter())
    return 0


def _print_page(story: Story, args: argparse.Namespace) -> int:
    from app.operate.logs.replay.recording import record  # these take time to load
    from app.pictures.player import page_of_stretch

    try:
        shown = hide_names(story) if args.hide_names else story
        print_document(page_of_stretch(record(shown).run, shown.product, lang=args.lang))
    except Refused as refused:
        print(f"quorumscope: {refused.message(args.lang)}", file=sys.stderr)
        return 2
    return 0


def _print_scenario(story: Story, args: argparse.Namespace) -> int:
    try:
        print(write_scenario(hide_names(story) if args.hide_names else story))
    except Refused as refused:
        print(f"quorumscope: {refused.message(args.lang)}", file=sys.stderr)
        return 2
    return 0


def _follow(logs: Logs, args: argparse.Namespace) -> int:
    """Print what is new whenever something has come, and show it on a page."""
    if [str(path) for path in args.files] not in (["-"], []):
        raise Refused("logs-follow")
    if args.html or args.scenario:
        print("quorumscope: with --follow, --html and --scenario write nothing.", file=sys.stderr, flush=True)
    said: Counter[str] = Counter()
    with suppress(KeyboardInterrupt), ExitStack() as stack:
        screen = None if args.json else _open_screen(stack, args)
        for story in follow(sys.stdin.buffer, "-", logs):
            _print_story(story, args, said)
            if screen:
                screen.show(hide_names(story) if args.hide_names else story)
        if not said:
            logs.story()  # says why there is none
        if screen:
            screen.end()
            if screen.was_viewed or sys.stderr.isatty():
                print("The logs have ended. The page stays until Ctrl+C.", file=sys.stderr, flush=True)
                while True:
                    sleep(1)  # which Ctrl+C ends on every system
    return 0


def _open_screen(stack: ExitStack, args: argparse.Namespace) -> Screen | None:
    """Serve the page, and say where it is. Without one, the story is told here all the same."""
    from app.operate.logs.followed_logs import serve_followed_logs  # which loads the whole server

    try:
        screen, link = stack.enter_context(serve_followed_logs(args.network, args.port))
    except CannotShow as error:
        print(f"quorumscope: {error}", file=sys.stderr, flush=True)
        return None
    print(f"Watch the cluster: {link}", file=sys.stderr, flush=True)
    return screen


def _print_story(story: Story, args: argparse.Namespace, said: Counter[str]) -> None:
    """Print what has not been said yet. Two outages may have been equally long."""
    if args.hide_names:
        story = hide_names(story)
    if args.json:
        text = encode(story).decode()
        if text not in said:
            said.clear()
            said[text] = 1
            print(text, flush=True)
        return
    again: Counter[str] = Counter()
    for sentence, text in zip(story.sentences, write_story(story, args.lang), strict=True):
        same = sentence.key if sentence.key.startswith(TOTALS) else text
        again[same] += 1
        if again[same] <= said[same]:
            continue
        said[same] += 1
        print(text, flush=True)
        always = 1 if sentence.key.startswith("logs.cause.") else 0
        for place in sentence.lines[: None if args.proof else always]:
            line = story.lines[place]
            print(f"    {line.file}:{line.number}: {UNPRINTABLE.sub('', line.text)}")


def _find_files(paths: Sequence[Path]) -> Iterator[Path]:
    """Yield the files that are named, and all files in the folders that are named."""
    for path in paths:
        if path.is_dir():
            yield from sorted(file for file in path.rglob("*") if file.is_file() and file.name[0] != ".")
        else:
            yield path


def _shorten_paths(paths: Sequence[Path]) -> list[str]:
    """Return the names of files, with as many of their folders as it takes to tell them apart."""
    distinct = len(set(paths))
    for depth in range(1, max((len(path.parts) for path in paths), default=0) + 1):
        names = ["/".join(path.parts[-depth:]) for path in paths]
        if len(set(names)) == distinct:
            return names
    return [str(path) for path in paths]


def _read_file(logs: Logs, path: Path, name: str) -> None:
    if str(path) == "-":
        _read_stream(logs, sys.stdin.buffer, "-", 0)
        return
    try:
        with path.open("rb") as opened:
            _read_stream(logs, opened, name, path.stat().st_size)
    except OSError as error:
        raise Refused("logs-unreadable", file=str(path), reason=error.strerror or str(error)) from error


def _read_stream(logs: Logs, stream: BinaryIO, name: str, size: int) -> None:
    """Read a file to its end. Of a long one, say how far it is."""
    file = logs.open(name, stream if size and stream.seekable() else None)
    shows = size > LONG and sys.stderr.isatty()
    while not file.has_enough and (piece := stream.read(PIECE)):
        file.feed(piece)
        if shows:
            print(f"\r{name}: {file.size * 100 // size} %", end="", file=sys.stderr, flush=True)
    if shows:
        print("\r\033[K", end="", file=sys.stderr, flush=True)
    file.close()
