"""Tries the general rule of each claim of *Show me…* on a run in which one thing is different."""

import tomllib
from pathlib import Path
from typing import Any

import msgspec
import pytest

from app.sim.expectations import run_scenario, shortcomings
from app.sim.scenario import read_values, shipped_files
from app.sim.show_me import claims
from app.texts import LANGS


class Variation(msgspec.Struct, forbid_unknown_fields=True):
    """The head of claim_variations.toml explains the fields."""

    what: str
    that: str
    until: str = "1s"
    change: dict[str, str] = {}
    keep: int | None = None
    then: list[dict[str, Any]] = []
    summary: tuple[str, ...] = ()
    sentence: tuple[str, ...] = ()


VARIATIONS = msgspec.toml.decode(
    Path(__file__).with_name("claim_variations.toml").read_bytes(), type=dict[str, list[Variation]]
)


def varied(name: str, variation: Variation):
    text = shipped_files()[name].read_text(encoding="utf-8")
    for old, new in variation.change.items():
        assert old in text
        text = text.replace(old, new)
    values = tomllib.loads(text)
    steps = values["step"][: variation.keep] + variation.then
    values |= {"step": steps, "until": variation.until, "expect": [{"that": variation.that}]}
    return read_values(values, name, text).config


def test_every_claim_has_been_varied() -> None:
    assert set(VARIATIONS) == set(claims())


@pytest.mark.parametrize("name", VARIATIONS)
def test_a_claim_names_each_condition_that_a_run_shows_it_to_need(name: str) -> None:
    scenario = claims()[name].scenario
    for variation in VARIATIONS[name]:
        assert shortcomings(run_scenario(varied(name, variation)), "en") == [], variation.what
        for lang, words in zip(LANGS, variation.summary, strict=False):
            assert words in scenario.summary[lang], variation.what
        for lang, words in zip(LANGS, variation.sentence, strict=False):
            assert any(words in it.say[lang] for it in scenario.config.script if it.say), variation.what
