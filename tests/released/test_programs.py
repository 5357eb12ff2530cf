"""Programs that people wrote for the first release find what they found then, and perhaps more.

A run that names no edition has the latest, and may differ where a protocol was corrected since.
"""

import gzip
import json
from collections.abc import Iterator
from copy import deepcopy
from pathlib import Path
from typing import Any

import pytest

from tests.released.programs import FILES, command, digests, findings

FOUND = json.loads(gzip.decompress((Path(__file__).parent / "programs-1.json.gz").read_bytes()))


def lost(then: Any, now: Any, where: str = "") -> Iterator[str]:
    """What is no longer there, or something else. Objects may have more keys, protocols more timers."""
    if where.endswith("/timers") and isinstance(then, list):
        now = now[: len(then)]
    if isinstance(then, dict) and isinstance(now, dict):
        for key, value in then.items():
            yield from lost(value, now[key], f"{where}/{key}") if key in now else [f"{where}/{key} is gone"]
    elif isinstance(then, list) and isinstance(now, list) and len(then) == len(now):
        for number, (old, new) in enumerate(zip(then, now, strict=True)):
            yield from lost(old, new, f"{where}/{number}")
    elif then != now:
        yield f"{where} was {str(then)[:300]}, and is {str(now)[:300]}"


def without_new_runs(found: dict[str, Any]) -> dict[str, Any]:
    """All but how the runs of today's edition went, event by event, and what a few random trials gave
    (tests/quorum compares many with the published figures)."""
    printed = found["command line"]
    for name in ("simulate", "simulate quietly"):
        printed[name] = {"code": printed[name]["code"]}
    printed["lesson"][1] = len(printed["lesson"][1])
    figures = printed["quorum"][1]
    figures |= {name: type(figures[name]) for name in ("trials", "stale", "fresh_within")}
    figures["latency"] |= {name: len(figures["latency"][name]) for name in ("reads", "writes")}
    return found


@pytest.mark.slow
def test_they_go_on_working() -> None:
    now = json.loads(json.dumps(findings()))
    assert list(lost(without_new_runs(deepcopy(FOUND)), without_new_runs(now))) == []


def test_a_scenario_that_names_the_first_edition_runs_as_it_did_then(tmp_path: Path) -> None:
    file = tmp_path / "scenario.toml"
    file.write_text("edition = 1\n" + (FILES / "scenario.toml").read_text(encoding="utf-8"), encoding="utf-8")
    then = FOUND["command line"]["simulate"]
    code, printed = command("simulate", str(file), "--text")
    assert (code, digests(printed)) == (then["code"], then["trace"])
