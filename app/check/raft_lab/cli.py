"""`quorumscope raft-lab FOLDER`: find a mistake in one's own Raft, and see it."""

from __future__ import annotations

import argparse
import sys
import time
from collections.abc import Iterator, Sequence
from contextlib import closing
from dataclasses import replace
from functools import partial
from importlib import import_module
from pathlib import Path
from tempfile import TemporaryDirectory
from threading import Thread
from typing import TYPE_CHECKING, Any

from app.arguments import positive_number, positive_whole
from app.sim.errors import Refused, find, sentence
from app.terminal import written_to
from app.texts import LANGS

if TYPE_CHECKING:
    from app.check.raft_lab.lab import GoTool, Lab
    from app.check.raft_lab.reading import Names
    from app.check.raft_lab.searching import Finding, Search
    from app.check.raft_lab.trying import Outcome

MINUTES = 1.0
SERVERS = 5
EVERY = 0.5
"""Seconds after which a terminal is told again how far it is."""


def add_raft_lab(subparsers: Any) -> None:
    """Add the command to the program's."""
    parser = subparsers.add_parser(
        "raft-lab",
        description="Runs the lab's own tests in virtual time with many seeds, on this machine and with your "
        "rights, and changes none of your files. The first run that fails is shown in the browser, at the "
        "moment before the mistake. Exit status: 0 when the lab's tests pass, 1 when something fails, 2 when "
        "something is missing.",
    )
    parser.add_argument("folder", type=Path, help="the lab, such as 6.5840/src")
    parser.add_argument(
        "--live",
        action="store_true",
        help="no tests: your cluster runs, and you crash, cut and hold what you like",
    )
    parser.add_argument("--test", default="", metavar="NAME", help="only tests with this in their names")
    parser.add_argument("--seed", type=positive_whole, metavar="N", help="only this seed")
    parser.add_argument("--runs", type=positive_whole, metavar="N", help="stop after this many runs")
    parser.add_argument(
        "--minutes",
        type=positive_number,
        metavar="M",
        help=f"minutes to try (default {MINUTES:g}, and then until every test and storm has run)",
    )
    parser.add_argument(
        "--fields",
        default="",
        metavar="LIST",
        help="what your program calls its fields: log=entries,prevLogTerm=PrevTerm",
    )
    parser.add_argument(
        "--ignore",
        action="append",
        default=[],
        metavar="NAME",
        help="a law or a test that is not looked at, such as one-vote",
    )
    parser.add_argument(
        "--go-on", action="store_true", help="search on after a finding, until the time is over, and tell all"
    )
    parser.add_argument(
        "--html",
        type=Path,
        metavar="FILE",
        help="write the run that fails to this file instead of serving it",
    )
    parser.add_argument("--no-browser", action="store_true", help="serve the run, but open no browser")
    parser.add_argument("--lang", choices=LANGS, default="en", help="language of sentences")
    parser.set_defaults(run=run_raft_lab)


def run_raft_lab(args: argparse.Namespace) -> int:
    """Run the command; gives the exit status."""
    from app.check.raft_lab.lab import find_lab
    from app.check.raft_lab.protocol import register
    from app.check.raft_lab.source import source_of

    try:
        lab = find_lab(args.folder)
        if not args.html:  # what takes time to import comes while the go tool works
            Thread(target=import_module, args=["app.check.raft_lab.showing"], daemon=True).start()
        register(source_of(lab))
        with TemporaryDirectory(prefix="quorumscope-") as home:
            return (_run_live if args.live else _run_trials)(args, lab, Path(home))
    except Refused as refused:
        print(f"quorumscope: {refused.message(args.lang)}", file=sys.stderr)
        return 2


def _run_trials(args: argparse.Namespace, lab: Lab, home: Path) -> int:
    from app.check.raft_lab.confirming import Examiner
    from app.check.raft_lab.lab import find_go
    from app.check.raft_lab.reading import Names, with_names
    from app.check.raft_lab.searching import Search
    from app.check.raft_lab.storms import is_storm, with_storms

    known, names = with_storms(lab), with_names(Names(), args.fields)
    ignored = _names(args.ignore, known)
    tests = [test for test in known if args.test.lower() in test.lower() and test not in ignored]
    if not tests:
        raise Refused("lab-test", pattern=args.test, known=", ".join(known))
    go = find_go()
    program, runnable = _build_for(tests, lab, go, home, args.lang)
    search = Search(program, Examiner(lab, go, home), args.fields, ignored)
    found = _findings(args, search, runnable)
    _print_coverage(args, search, names, known, tests, found)
    if not found:
        _say_unwritten(args, "lab.unwritten.passed")
        return 0
    first = min(found, key=lambda finding: (not finding.is_certain, finding.is_of_storm))
    if not args.go_on:
        _print_finding(first, args.lang)
    if first.film:
        _show_run(args, first)
    else:
        _say_unwritten(args, "lab.unwritten.stuck")
    return int(not all(finding.is_of_storm for finding in found) or all(map(is_storm, tests)))


def _build_for(tests: list[str], lab: Lab, go: GoTool, home: Path, lang: str) -> tuple[Path, list[str]]:
    """Return the program and the tests that it can run: no storms, if we cannot start its servers."""
    from app.check.raft_lab.building import build

    try:
        return build(lab, go, "lab", home), tests
    except Refused as refused:
        own = [test for test in tests if test in lab.tests]
        if refused.code != "lab-make" or not own:
            raise
        if own != tests:
            print(refused.message(lang), flush=True)
    return build(replace(lab, has_storms=False), go, "lab", home), own


def _findings(args: argparse.Namespace, search: Search, tests: list[str]) -> list[Finding]:
    """Run the tests until something certain is found, or the time is over."""
    from app.check.raft_lab.filming import run_judged
    from app.check.raft_lab.trying import try_all

    judged = partial(run_judged, search.program, fields=args.fields, ignored=search.ignored)
    seconds = (args.minutes or MINUTES) * 60
    outcomes = try_all(judged, tests, args.seed, args.runs, seconds, is_thorough=args.minutes is None)
    found: list[Finding] = []
    with closing(search.look_at(_report_progress(outcomes, search, args.lang))) as findings:
        for finding in findings:
            found.append(finding)
            if args.go_on:
                _print_finding(finding, args.lang)
            elif finding.is_certain and not finding.is_of_storm:
                break
    return found


def _print_coverage(
    args: argparse.Namespace,
    search: Search,
    names: Names,
    known: Sequence[str],
    tests: list[str],
    found: list[Finding],
) -> None:
    """Print which laws could not be checked. If none of the lab's tests has failed, print what has run."""
    from app.check.raft_lab.storms import is_storm

    gaps = search.coverage.gaps(names)
    for gap in gaps:
        print(gap.sentence(args.lang), flush=True)
    if found and (all(map(is_storm, tests)) or not all(finding.is_of_storm for finding in found)):
        return
    totals = {"runs": f"{search.runs:,}", "hours": _hours(search.virtual_time)}
    said = [
        sentence("lab.tests-pass" if found else "lab.nothing", totals, args.lang),
        *search.coverage.sentences(known, tests, gaps, args.lang),
        sentence("lab.more", {}, args.lang) if found and not args.go_on else "",
    ]
    print(("" if args.lang == "zh" else " ").join(filter(None, said)), flush=True)


def _names(said: list[str], tests: Sequence[str]) -> frozenset[str]:
    """Return the laws and tests that are named. Raises Refused for what is neither."""
    from app.check.raft_lab.laws import LAWS

    known = [*(law.id for law in LAWS), *tests]
    names = frozenset(name for part in said for name in part.replace(",", " ").split())
    for name in names:
        find(name, known, "lab-ignore")
    return names


def _run_live(args: argparse.Namespace, lab: Lab, home: Path) -> int:
    """Run the cluster by itself and show it, until Ctrl+C."""
    from app.check.raft_lab.building import build
    from app.check.raft_lab.lab import find_go
    from app.check.raft_lab.live_cluster import live_timeline, until_led
    from app.check.raft_lab.showing import show
    from app.check.raft_lab.talking import Program

    _say_unwritten(args, "lab.unwritten.live")
    program = Program(build(lab, find_go(), "stage", home), SERVERS, args.seed or 1)
    title: dict[str, str] = {lang: sentence("lab.title.live", {}, lang) for lang in LANGS}
    try:
        timeline = until_led(live_timeline(program, args.fields))
        show(title, timeline, not args.no_browser, partial(_tell_address, args.lang), playing=True)
    finally:
        program.end()
    return 0


def _tell_address(lang: str, address: str) -> None:
    _print_sentence("lab.open", lang, address=address)


def _report_progress(outcomes: Iterator[Outcome], search: Search, lang: str) -> Iterator[Outcome]:
    """Yield the same, and tell a terminal how far it is."""
    told = time.monotonic()
    for outcome in outcomes:
        if sys.stderr.isatty() and time.monotonic() > told + EVERY:
            told = time.monotonic()
            line = sentence(
                "lab.progress", {"runs": f"{search.runs:,}", "hours": _hours(search.virtual_time)}, lang
            )
            print(f"\r{line}\x1b[K", end="", file=sys.stderr, flush=True)
        yield outcome
    if sys.stderr.isatty():
        print("\r\x1b[K", end="", file=sys.stderr, flush=True)


def _print_finding(finding: Finding, lang: str) -> None:
    """Print what was found, and how certain that is."""
    outcome, film, second = finding.outcome, finding.film, finding.second_look
    if film is None:
        _print_sentence(
            "lab.busy" if outcome.busy_place else "lab.stuck",
            lang,
            place=outcome.busy_place,
            test=outcome.trial.test,
        )
        return
    trial = {"test": outcome.trial.test, "seed": outcome.trial.seed}
    seconds = f"{film.events[-1].time / 1e6:.1f}"
    kind = ("lab.storm.ends", "lab.storm") if finding.is_of_storm else ("lab.failed", "lab.passed")
    why = outcome.reason
    if outcome.panic_place:
        why = sentence("lab.panic", {"place": outcome.panic_place, "why": why}, lang)
    _print_sentence(kind[not outcome.reason], lang, **trial, seconds=seconds, why=why)
    if film.violation:
        _print_sentence(
            "lab.law",
            lang,
            said=film.violation.sentence(lang),
            section=film.violation.section,
            law=film.violation.law,
        )
        return
    if second and second.is_confirmed:
        _print_sentence("lab.confirmed.real" if second.fails_in_real_time else "lab.confirmed", lang)
    elif second:
        _print_sentence(
            "lab.suspicion.real" if second.fails_in_real_time is False else "lab.suspicion",
            lang,
            runs=second.runs,
        )
    if film.hint:
        _print_sentence("lab.hint", lang, said=film.hint.sentence(lang), section=film.hint.section)
        _print_sentence("lab.fields", lang, names=film.names)
    elif not outcome.is_panic:
        _print_sentence("lab.law.none", lang)


def _show_run(args: argparse.Namespace, finding: Finding) -> None:
    """Write the run to a file, or serve it."""
    film, trial = finding.film, finding.outcome.trial
    assert film is not None
    names = {"test": trial.test, "seed": trial.seed}
    title: dict[str, str] = {lang: sentence("lab.title", names, lang) for lang in LANGS}
    if args.html:
        with written_to(args.html):
            print(film.page(title[args.lang], args.lang), end="")
        print(sentence("lab.written", {"file": args.html}, args.lang), file=sys.stderr)
        return
    from app.check.raft_lab.showing import show

    show(title, film.timeline(film.event_before), not args.no_browser, partial(_tell_address, args.lang))


def _say_unwritten(args: argparse.Namespace, why: str) -> None:
    """Say why there is no file, if one was asked for. An earlier run's may still be there."""
    if args.html:
        print(sentence(why, {"file": args.html}, args.lang), file=sys.stderr, flush=True)


def _print_sentence(key: str, lang: str, **params: Any) -> None:
    print(sentence(key, params, lang), flush=True)


def _hours(virtual: int) -> str:
    return f"{virtual / 3.6e9:.1f}"
