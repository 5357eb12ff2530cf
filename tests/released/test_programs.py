"""A scenario, a history and a lesson that were written for the first release give what they gave then.

`programs-1.json.gz` has what that release printed for the files in `first`.
"""

import gzip
import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from tests.released.programs import command, digests

FILES = Path(__file__).with_name("first")
FOUND = json.loads(gzip.decompress(Path(__file__).with_name("programs-1.json.gz").read_bytes()))[
    "command line"
]


def lost(then: Any, now: Any, where: str = "") -> Iterator[str]:
    """What is no longer there, or something else. Objects may have more keys."""
    if isinstance(then, dict) and isinstance(now, dict):
        for key, value in then.items():
            yield from lost(value, now[key], f"{where}/{key}") if key in now else [f"{where}/{key} is gone"]
    elif isinstance(then, list) and isinstance(now, list) and len(then) == len(now):
        for number, (old, new) in enumerate(zip(then, now, strict=True)):
            yield from lost(old, new, f"{where}/{number}")
    elif then != now:
        yield f"{where} was {str(then)[:300]}, and is {str(now)[:300]}"


def test_a_scenario_that_names_the_first_edition_runs_as_it_did_then(tmp_path: Path) -> None:
    file = tmp_path / "scenario.toml"
    file.write_text("edition = 1\n" + (FILES / "scenario.toml").read_text(encoding="utf-8"), encoding="utf-8")
    code, printed = command("simulate", str(file), "--text")
    assert (code, digests(printed)) == (FOUND["simulate"]["code"], FOUND["simulate"]["trace"])


def test_without_an_edition_it_meets_its_expectations() -> None:
    assert command("simulate", str(FILES / "scenario.toml"), "--quiet")[0] == FOUND["simulate"]["code"]


def test_a_history_gets_the_same_verdict() -> None:
    code, printed = command("check-history", str(FILES / "history.jsonl"), "--json", "--limit", "1000")
    assert list(lost(FOUND["check-history"], [code, json.loads(printed)])) == []


def test_a_lesson_passes_its_check() -> None:
    code, printed = command("lesson", "check", str(FILES / "my-lesson"), "--steps", "--lang", "zh")
    assert (code, len(digests(printed))) == (FOUND["lesson"][0], len(FOUND["lesson"][1]))
