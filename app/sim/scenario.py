"""Scenarios: a run, a script and what is expected of it, as a TOML file. The format is in
`docs/scenarios.md`.
"""

from __future__ import annotations

import pickle
import re
from collections.abc import Mapping
from dataclasses import dataclass, replace
from difflib import get_close_matches
from functools import cache, lru_cache
from pathlib import Path
from threading import Lock
from typing import Any

from app.resources import SCENARIOS
from app.sim.conditions import compile_condition
from app.sim.config import ADDRESS, ClusterConfig, read_config
from app.sim.errors import Refused, find
from app.sim.expectations import end_of
from app.sim.files import PIPE, parse_toml, read_text
from app.sim.possible import check_possible, types_of
from app.sim.units import fraction
from protocols.registry import PROTOCOLS, client_of, words_of

MUSEUM = "museum"
"""The folder of scenarios that each show one known bug."""
PRODUCTION = "production"
"""The folder of incidents that were reported, each with its cure beside it."""
SHOW_ME = "show-me"
"""The folder of the scenarios that the tabs' *Show me…* menus list."""
ELSEWHERE = (MUSEUM, PRODUCTION, SHOW_ME, "foundations", "cap")
"""The folders whose scenarios have a page of their own; the others are shown with their protocol."""
LONGEST_SHOWN = 300_000_000
"""Microseconds on the screen: so long may a run take, unless its file says how fast it is."""
LARGEST = 200_000
"""No scenario file is longer than this, in characters."""

AS_WRITTEN = ("nodes", "clients", "seed", "edition", "network", "disk", "until", "interruptible")
"""Keys that mean the same in a file and in a configuration."""
KEYS = (
    *("title", "summary", "source", "protocol", "protocols", *AS_WRITTEN, "speed"),
    *("options", "mutant", "client", "initial", "step", "expect"),
)


@dataclass(frozen=True)
class Scenario:
    """A scenario that has been read and found well formed."""

    name: str
    title: Mapping[str, str]
    summary: Mapping[str, str]
    protocol: str
    config: ClusterConfig
    text: str
    folder: str = ""
    """Where it is shipped: with its protocol's famous moments, or in the museum."""
    source: str = ""
    """The address of the report that it follows."""


def load_scenario(text: str, name: str) -> Scenario:
    """Read a scenario. Raises Refused, saying the line or key that is wrong and what would be right."""
    try:
        return read_values(_parse(text), name, text)
    except Refused as refused:
        raise Refused("scenario", name=name, what=refused, why=refused.code) from None


def _parse(text: str) -> dict[str, Any]:
    if len(text) > LARGEST:
        raise Refused("scenario-too-long", most=LARGEST)
    return parse_toml(text)


def read_values(values: dict[str, Any], name: str, text: str) -> Scenario:
    for key in values:
        find(key, KEYS, "unknown-option", where=key)
    services = _services(values)
    several = "protocols" in values
    config: dict[str, Any] = {key: values[key] for key in AS_WRITTEN if key in values}
    config["services"] = services
    config["scenario"] = name
    options = _table(values, "options") if several else {services[0]: values.get("options", {})}
    client = words_of(client_of(services[0], services)) if not several else "client"
    if "client" in values and client in options:
        raise Refused("config-value", where=f"options.{client}", what="[client]")
    config["options"] = {client: values.get("client", {})} | options
    if "mutant" in values:
        config["mutants"] = values["mutant"] if several else {services[0]: values["mutant"]}
    if "speed" in values:
        config["speed"] = _speed(values["speed"])
    initial = _table(values, "initial")
    config["initial"] = (
        initial if several else {node: {services[0]: durable} for node, durable in initial.items()}
    )
    config["script"] = _steps(values)
    config["expect"] = values.get("expect", [])
    summary, source = _words(values, "summary", ""), _source(values)
    config |= {"summary": summary if any(summary.values()) else {}, "source": source}
    read = read_config(config)
    if "speed" not in values:
        read = read.model_copy(update={"speed": max(read.speed, 1 / max(1, LONGEST_SHOWN // end_of(read)))})
    _check_conditions(read)
    return Scenario(name, _words(values, "title", name), summary, services[0], read, text, source=source)


def _check_conditions(config: ClusterConfig) -> None:
    """Raise Refused for a condition that can never hold, because that is a mistake of its author. Only files
    are checked for this; a stored run with such a condition goes on."""
    types = types_of(config)
    parts = [
        ("in-step", [step.when for step in config.script]),
        ("in-expectation", [e.that for e in config.expect]),
    ]
    for code, conditions in parts:
        for number, condition in enumerate(conditions, start=1):
            try:
                if condition is not None:
                    check_possible(condition, types)
            except Refused as refused:
                raise Refused(code, number=number, what=refused) from None


def _services(values: dict[str, Any]) -> list[str]:
    """Return the services: one `protocol`, or `protocols` that share the nodes."""
    one, several = values.get("protocol"), values.get("protocols")
    if several is not None and one is None and isinstance(several, list) and several:
        services = several
    elif one is not None and several is None:
        services = [str(one)]
    else:
        if one is not None and several is not None:
            raise Refused("protocol-twice")
        raise Refused("missing", where="protocol", known=", ".join(PROTOCOLS))
    for service in services:
        find(service, PROTOCOLS, "unknown-service")
    return services


def _steps(values: dict[str, Any]) -> list[Any]:
    steps = values.get("step", [])
    if not isinstance(steps, list):
        raise Refused("config-value", where="step", what="[[step]]")
    return [_step(step, n) for n, step in enumerate(steps, start=1)]


def _step(given: Any, number: int) -> dict[str, Any]:
    """Return a step in its full form. Each list may be one string, and so may `say`, or be one language."""
    if not isinstance(given, dict):
        raise Refused("config-value", where=f"step.{number}", what="[[step]]")
    step: dict[str, Any] = dict(given)
    for key in ("do", "point", "topics"):
        if isinstance(step.get(key), str):
            step[key] = [step[key]]
    if "say" in step:
        step["say"] = dict(_words(step, "say", ""))
    return step


def _words(values: dict[str, Any], key: str, default: str) -> dict[str, str]:
    """Return a text in both languages, from a table of `en` and `zh` or from one string for both."""
    value = values.get(key, default)
    if isinstance(value, str):
        return {"en": value, "zh": value}
    if not isinstance(value, dict) or not value or not all(isinstance(v, str) for v in value.values()):
        raise Refused("words", where=key)
    for lang in value:
        find(lang, ("en", "zh"), "unknown-option", where=f"{key}.{lang}")
    some = next(iter(value.values()))
    return {lang: value.get(lang, some) for lang in ("en", "zh")}


def _source(values: dict[str, Any]) -> str:
    """Return the address of the scenario's source, which may be empty. Raises Refused for anything but a web
    address, because it becomes a link."""
    source = values.get("source", "")
    if not isinstance(source, str) or not re.fullmatch(ADDRESS, source):
        raise Refused("config-value", where="source", what="https://…")
    return source


def _table(values: dict[str, Any], key: str) -> dict[str, Any]:
    value = values.get(key, {})
    if not isinstance(value, dict) or not all(isinstance(v, dict) for v in value.values()):
        raise Refused("config-value", where=key, what=f"[{key}.n1]")
    return value


def _speed(value: Any) -> float:
    try:
        return fraction(str(value))
    except ValueError:
        raise Refused("config-value", where="speed", what="1/50") from None


def read_file(path: Path) -> Scenario:
    """Read the scenario in a file. Raises Refused if it cannot be read or is not valid."""
    return replace(load_scenario(read_text(path), path.stem), folder=path.parent.name)


@lru_cache
def shipped_files() -> dict[str, Path]:
    """Return the files of the scenarios that come with the program, by the scenarios' names."""
    return {path.stem: path for path in sorted(SCENARIOS.glob("*/*.toml"))}


def open_scenario(called: str) -> Scenario:
    """Read the scenario in the file `called`, or else the shipped scenario of that name. Raises Refused if
    there is neither, or if the scenario is not valid."""
    path, files = Path(called), shipped_files()
    if path == PIPE or path.suffix or len(path.parts) != 1 or path.exists():
        return read_file(path)
    if called not in files:
        near = get_close_matches(called, files, 3) or [*list(files)[:3], "…"]
        raise Refused("no-such-scenario", name=called, known=", ".join(near))
    return read_file(files[called])


def with_seed(config: ClusterConfig, seed: int) -> ClusterConfig:
    """Return the configuration of the same run with another seed. Raises Refused if the seed is not valid."""
    return read_config({**config.model_dump(by_alias=True, exclude_none=True), "seed": seed})


def catalogue() -> tuple[Scenario, ...]:
    """Return the scenarios that come with the program, in the order in which they are shown. Reading them
    takes a while, but happens only once; other callers wait meanwhile."""
    with _READING:
        return _catalogue()


_READING = Lock()


@lru_cache
def _catalogue() -> tuple[Scenario, ...]:
    return tuple(map(_read_scenario, shipped_files().values()))


@cache
def _read_scenario(path: Path) -> Scenario:
    known = _KNOWN.get(path)
    return pickle.loads(known) if known else read_file(path)


_KNOWN: dict[Path, bytes] = {}


def learn() -> None:
    """Read all shipped scenarios and keep them in a form that takes little memory. Reading takes long where
    Python is slow, so this is done once, for a snapshot from which other interpreters start
    (app/site/worker.py)."""
    for scenario in catalogue():
        scenario.config.text  # noqa: B018 (it is part of what is kept)
        _KNOWN[shipped_files()[scenario.name]] = pickle.dumps(scenario)
    for used in (_catalogue, _read_scenario, compile_condition):
        used.cache_clear()


def famous() -> list[Scenario]:
    """Return the scenarios that are shown with their protocol."""
    return [scenario for scenario in catalogue() if scenario.folder not in ELSEWHERE]


def incidents() -> list[tuple[Scenario, Scenario]]:
    """Return each scenario that was reported from production, with its cure."""
    named = {scenario.name: scenario for scenario in catalogue() if scenario.folder == PRODUCTION}
    return [(scenario, named[cure]) for name, scenario in named.items() if (cure := f"{name}-cured") in named]


def shipped_scenario(name: str) -> Scenario:
    """Return the shipped scenario of that name, but read no other. Raises Refused if there is none."""
    path = shipped_files().get(name)
    if path is None:
        raise Refused("unknown-scenario", name=name)
    return _read_scenario(path)
