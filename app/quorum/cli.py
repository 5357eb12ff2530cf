"""`quorumscope quorum`: what N, W and R promise and cost, computed and tried out without a browser."""

from __future__ import annotations

import argparse
import json
import sys
from math import ceil, log10
from typing import Any

from app.quorum.estimates import Estimates
from app.quorum.formulas import available, check, overlap, probability_of_missing, unavailable
from app.quorum.published import FITS, PUBLISHED, Fit, N
from app.quorum.wars import Trials
from app.sim.errors import Refused
from app.texts import LANGS

PERCENTS = (50.0, 95.0, 99.0, 99.9)


def add_quorum(subparsers: Any) -> None:
    """Add the command to the program's."""
    parser = subparsers.add_parser(
        "quorum",
        description="Closed forms and trials (WARS) for N replicas, of which W must store a write and R must "
        "answer a read. Exit status: 0, or 2 when the numbers are impossible.",
    )
    parser.add_argument("--n", type=int, default=3, help="replicas of a key")
    parser.add_argument("--w", type=int, default=2, help="replicas that must store a write")
    parser.add_argument("--r", type=int, default=2, help="replicas that must answer a read")
    parser.add_argument("--p", type=float, default=0.01, help="probability that a node is down")
    parser.add_argument("--k", type=int, default=1, help="writes in a row that a read may miss")
    parser.add_argument(
        "--fit", choices=FITS, default="lnkd-disk", help="published delays (default: lnkd-disk)"
    )
    parser.add_argument(
        "--write", metavar="DELAY", help="delay of a write instead: 60%%5ms..9ms+40%%exp(0.05)"
    )
    parser.add_argument(
        "--rest", metavar="DELAY", help="delay of acknowledgements, reads and answers instead"
    )
    parser.add_argument(
        "--trials",
        type=int,
        help="run this many plain trials, which is slow (default: integrate the latencies, and estimate "
        "staleness from conditional trials)",
    )
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--lang", choices=LANGS, default="en", help="language of refusals")
    parser.add_argument("--json", action="store_true", help="one JSON object")
    parser.add_argument("--table", action="store_true", help="the published table beside our figures")
    parser.set_defaults(run=run_quorum)


MOST_TRIALS = 100_000_000
CONDITIONAL_DRAWS = 75_000
"""Replicas in all conditional trials together. More replicas get fewer trials, so the time stays the same."""
TABLE_TRIALS = 3_000
"""Conditional trials for each fit. The table has only tails, for which few are enough."""


def run_quorum(args: argparse.Namespace) -> int:
    """Run the command; gives the exit status."""
    try:
        for value in (args.k, args.trials):
            if value is not None and not 1 <= value <= MOST_TRIALS:
                raise Refused("nwr-positive", value=value, most=MOST_TRIALS)
        if args.table:
            print("\n".join(table(args.trials, args.seed)))
            return 0
        found = figures(args)
    except Refused as refused:
        print(f"quorumscope: {refused.message(args.lang)}", file=sys.stderr)
        return 2
    print(json.dumps(found) if args.json else "\n".join(verdict_lines(found)))
    return 0


def figures(args: argparse.Namespace) -> dict[str, Any]:
    """Return everything that there is to say about these numbers."""
    n, w, r = args.n, args.w, args.r
    check(n, w, r)
    if not 0 <= args.p <= 1:
        raise Refused("nwr-probability", value=args.p)
    trials = args.trials or CONDITIONAL_DRAWS // n
    found = (Trials if args.trials else Estimates)(_fit(args), n, trials, args.seed).outcomes(w, r)
    reads, writes = found.percentiles(PERCENTS)
    return {
        "n": n, "w": w, "r": r, "p": args.p, "k": args.k, "trials": trials,
        "overlap": overlap(n, w, r),
        "availability": {"reads": available(n, r, args.p), "writes": available(n, w, args.p)},
        "unavailability": {"reads": unavailable(n, r, args.p), "writes": unavailable(n, w, args.p)},
        "may_fail": {"reads": n - r, "writes": n - w, "data": w - 1},
        "missed": probability_of_missing(n, w, r, args.k),
        "latency": {"percentiles": PERCENTS, "reads": reads, "writes": writes},
        "stale": found.stale_read_probability(),
        "fresh_within": found.time_until_fresh(),
        "conditional": not args.trials,
    }  # fmt: skip


def _fit(args: argparse.Namespace) -> Fit:
    named = FITS[args.fit]
    if args.write is None and args.rest is None:
        return named
    rest = args.rest or named.a
    return Fit(args.write or named.w, rest, rest, rest, named.far)


def verdict_lines(f: dict[str, Any]) -> list[str]:
    n, w, r, over = f["n"], f["w"], f["r"], f["overlap"]
    verdict = (
        f"every read shares {over} or more replicas with every completed write"
        if over > 0
        else "a read can miss every replica that has the newest write"
    )
    times = [
        f"{name:<6} "
        + "  ".join(f"{p:g} %: {_milliseconds(ms)} ms" for p, ms in zip(PERCENTS, values, strict=True))
        for name, values in (("reads", f["latency"]["reads"]), ("writes", f["latency"]["writes"]))
    ]
    is_in_doubt = over <= 0 and f["stale"] in (0, 1)
    stale = f"in {'every' if f['stale'] else 'no'} trial" if is_in_doubt else _percent(f["stale"], digits=4)
    kind = "conditional trials" if f["conditional"] else "trials"
    return [
        f"N = {n}, W = {w}, R = {r}: R + W = {r + w} {'>' if over > 0 else '<='} {n}: {verdict}",
        f"available, each node down with probability {f['p']:g}: "
        f"reads {_percent(f['availability']['reads'])}, writes {_percent(f['availability']['writes'])}",
        "may fail without losing: " + ", ".join(f"{what} {count}" for what, count in f["may_fail"].items()),
        f"misses the last {f['k']} writes when nothing spreads: {_percent(f['missed'])}",
        *times,
        f"stale right after the write: {stale}; "
        f"99.9 % fresh within {_milliseconds(f['fresh_within'])} ms ({f['trials']:,} {kind})",
    ]


def _percent(probability: float, digits: int = 6) -> str:
    """Return a percentage with `digits` digits, or more near 100 %. Only a certainty is 0 % or 100 %."""
    if probability in (0, 1):
        return f"{100 * probability:g} %"
    if probability < 1e-300:
        return "< 1e-298 %"
    if probability > 1 - 1e-10:
        return "> 99.99999999 %"
    return f"{100 * probability:.{max(digits, 1 + ceil(-log10(1 - probability)))}g} %"


def _milliseconds(ms: float) -> str:
    """Return a time with two decimals, or with more if those would make it 0."""
    return f"{ms:.2g}" if 0 < ms < 0.01 else f"{ms:.2f}"


def table(trials: int | None, seed: int) -> list[str]:
    """Return the lines of a table of our figures, each with the published figure and the error."""
    lines = ["99.9th percentiles and time to 99.9 % fresh, ms: ours (published, error)"]
    for name, rows in PUBLISHED.items():
        drawn = (Trials if trials else Estimates)(FITS[name], N, trials or TABLE_TRIALS, seed)
        for (r, w), published in rows.items():
            found = drawn.outcomes(w, r)
            (read,), (write,) = found.percentiles((99.9,))
            cells = [
                _cell(*pair) for pair in zip((read, write, found.time_until_fresh()), published, strict=True)
            ]
            lines.append(f"{name:<10} R={r} W={w}  " + "  ".join(cells))
    return lines


def _cell(ours: float, published: float) -> str:
    error = f"{ours / published - 1:+.1%}" if published else "exactly" if ours == 0 else "not 0"
    return f"{ours:9.2f} ({published:g}, {error})"
