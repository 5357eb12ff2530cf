"""Walks through lessons, labs and plans: all, or those that are named.

`python -m tests.walk --lang zh --size 390x844 1440x900 silence`

Each is taken in one of the windows, and every screen is looked at in all of them. Says what was wrong on the
way, each thing once, and ends with 1 if anything was.

`python -m tests.walk --sentences --pictures build/sheets silence` only steps through a lesson's sentences.
"""

from __future__ import annotations

import argparse
import sys
import time
from itertools import product
from pathlib import Path
from statistics import median
from typing import Any

from playwright.sync_api import sync_playwright

from tests.browser.conftest import launch
from tests.serving import serving
from tests.walk.classes import PLANS, ClassWalk
from tests.walk.labs import LABS, LabWalk
from tests.walk.lessons import LESSONS, LessonWalk
from tests.walk.people import LOCALES, People
from tests.walk.screen import Notebook, Size
from tests.walk.sentences import step_through, write_sheet

SERVER: dict[str, Any] = {"rooms_per_minute": 100_000, "max_rooms": 1_000, "sources": True}
"""Settings. The judge needs each module as it is written."""
WINDOWS = ["390x664", "1366x640"]
"""Where sentences are checked."""


def walk(people: People, name: str, lang: str, notes: Notebook) -> Notebook:
    """A lesson or a lab in the first of the windows, or a class on a plan."""
    notes.driven = name not in LABS
    try:
        if name in PLANS:
            ClassWalk(people, notes, name, lang).take()
        else:
            page = people.enter(notes, name, lang, notes.sizes[0], driven=notes.driven)
            if name in LABS:
                LabWalk(page, people.served, notes, LABS[name]).take()
            else:
                LessonWalk(page, people.served, notes, name).take()
            page.close()
    except Exception as stopped:
        notes.note(name, f"stopped: {stopped}")
    return notes


def check_sentences(people: People, name: str, lang: str, size: Size, sheets: Path | None) -> int:
    """Print the faults of a lesson's screens, and return their number."""
    notes = Notebook()
    page = people.enter(notes, name, lang, size)
    screens = step_through(page, people.served, notes, name, takes_pictures=bool(sheets))
    page.close()
    title = f"{name}-{lang}-{size[0]}x{size[1]}"
    words = [screen.words for screen in screens if screen.has_board]
    print(
        f"{title}: {len(screens)} screens, {sum(screen.scrolls for screen in screens)} scroll"
        + (f", median {median(words):g} words with a board" if words else "")
    )
    for what in notes.found:
        print(f"  {what}", flush=True)
    if sheets:
        write_sheet(screens, sheets / f"{title}.png")
    return len(notes.found)


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m tests.walk", description=__doc__)
    parser.add_argument("names", nargs="*", metavar="NAME")
    parser.add_argument("--lang", nargs="+", default=["en"], choices=LOCALES)
    parser.add_argument("--size", nargs="+", metavar="WIDTHxHEIGHT")
    parser.add_argument(
        "--sentences",
        action="store_true",
        help="check lessons' sentences only; --pictures gets contact sheets",
    )
    parser.add_argument("--both", action="store_true", help="look at each screen in both languages")
    parser.add_argument("--pictures", type=Path, metavar="FOLDER", help="a picture of every screen")
    parser.add_argument(
        "--done", type=Path, metavar="FILE", help="what it lists is left out, and the rest is added"
    )
    asked = parser.parse_args()
    names = asked.names or (LESSONS if asked.sentences else (*LESSONS, *LABS, *PLANS))
    windows = asked.size or (WINDOWS if asked.sentences else ["1440x900"])
    sizes = [(int(width), int(height)) for width, height in (size.split("x") for size in windows)]
    done = asked.done.read_text(encoding="utf-8").splitlines() if asked.done and asked.done.exists() else []
    wrong = 0
    with sync_playwright() as playwright, serving(**SERVER) as served:
        people = People(launch(playwright), served)
        for name, lang in product(names, asked.lang):
            if f"{name} {lang}" in done:
                continue
            if name in LESSONS:
                wrong += sum(check_sentences(people, name, lang, size, asked.pictures) for size in sizes)
            if asked.sentences:
                continue
            begun = time.monotonic()
            notes = walk(people, name, lang, Notebook(tuple(sizes), asked.pictures, asked.both))
            print(f"{name} {lang}: {notes.looks} looks in {time.monotonic() - begun:.0f} s", flush=True)
            for what, where in notes.found.items():
                print(f"  {where}: {what}", flush=True)
            wrong += len(notes.found)
            if asked.done:
                with asked.done.open("a", encoding="utf-8") as file:
                    file.write(f"{name} {lang}\n")
            sizes.append(sizes.pop(0))
    return 1 if wrong else 0


if __name__ == "__main__":
    sys.exit(main())
