"""Measures in how many frames a stage says something false, and which of a plan's leave too early:
`python -m tests.judge [PROTOCOL ...]`. With `--lessons`, `--detours` or `--plans`, names are theirs."""

from __future__ import annotations

import argparse
from collections.abc import Iterable, Iterator
from itertools import chain, islice
from typing import Any

from app.teach.classes.plan import ready_plans
from protocols.registry import PROTOCOLS
from tests.judge.detours import detour_judge, detours_from
from tests.judge.plans import plan_runs, watch_wall
from tests.judge.runs import LIVE, lesson_runs, live_run, room_run, watch
from tests.walk.lessons import LESSONS


def runs(chosen: argparse.Namespace) -> Iterator[tuple[str, Any]]:
    if chosen.lessons:
        for name in chosen.names or LESSONS:
            yield from lesson_runs(name)
        return
    if chosen.plans:
        for name in chosen.names or ready_plans():
            yield from ((f"{name} {part}", run) for part, run in plan_runs(ready_plans()[name]))
        return
    play = live_run if chosen.live else room_run
    for service in chosen.names or (LIVE if chosen.live else sorted(PROTOCOLS)):
        yield service, play(service, chosen.seconds, acts=True)


def sweep(lessons: Iterable[str], stride: int) -> None:
    """Print the detours whose story is untrue, and how many there are."""
    tried = wrong = 0
    with detour_judge() as judge:
        for detour in islice(chain.from_iterable(map(detours_from, lessons)), None, None, stride):
            verdict = judge.judge(detour)
            tried += 1
            if verdict["untrue"]:
                wrong += 1
                story = " / ".join(sentence["words"] for sentence in verdict["told"])
                print(detour, story, *verdict["untrue"], sep="\n    ", flush=True)
    print(f"{wrong} of {tried} detours are told wrongly")


def main() -> None:
    parser = argparse.ArgumentParser(prog="python -m tests.judge", description=__doc__)
    parser.add_argument("names", nargs="*")
    parser.add_argument("--lang", choices=("en", "zh"), default="en")
    parser.add_argument("--seconds", type=float, default=90)
    parser.add_argument("--live", action="store_true", help="in the room that is always there")
    parser.add_argument("--lessons", action="store_true", help="in all lessons and their challenges")
    parser.add_argument("--plans", action="store_true", help="on the wall, in the runs of the shipped plans")
    parser.add_argument("--quiet", action="store_true", help="only the figures")
    parser.add_argument("--detours", action="store_true", help="after a fault at each step of the lessons")
    parser.add_argument("--stride", type=int, default=1, help="take only every so many detours")
    chosen = parser.parse_args()
    if chosen.detours:
        sweep(chosen.names or LESSONS, chosen.stride)
        return
    for name, run in runs(chosen):
        seen = (watch_wall if chosen.plans else watch)(run, chosen.lang)
        share = 100 * seen["wrong"] / max(1, seen["frames"])
        early = (
            f"; {len(seen['early'])} of {seen['read']} left before they could be read" if chosen.plans else ""
        )
        print(f"{name:22} {share:5.1f} % of {seen['frames']} frames{early}", flush=True)
        for error in [] if chosen.quiet else seen["errors"]:
            where = f"{error['frames']:5} from {error['wall'] / 1000:.1f} s"
            print(f"    {where}  {error['error']}\n          {error['sentence']}")
        for left in [] if chosen.quiet else seen.get("early", []):
            stood, needed = left["stood"] / 1000, left["needed"] / 1000
            print(f"    after {stood:.1f} of {needed:.1f} s  {left['sentence']}")


if __name__ == "__main__":
    main()
