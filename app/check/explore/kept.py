"""A find as a test: the same scenario, which fails as long as the same goes wrong."""

from __future__ import annotations

from typing import Any

import tomli

from app.check.explore import toml


def as_test(scenario: str) -> str:
    """Turn the scenario that a hunt has found into a test. The scenario expects that something breaks, and
    the test expects that it does not."""
    values: dict[str, Any] = tomli.loads(scenario)
    if not values.get("expect"):  # a handler raises something, which ends the run
        return scenario
    values["step"] = [step for step in values["step"] if "when" not in step]
    for expected in values["expect"]:
        if "law" in expected:
            expected["is"] = "holds"
        elif "at" in expected:  # a client has its answer by then
            expected["that"] = f"not ({expected['that']})"
        else:
            expected.pop("by", None)
            expected |= {"that": f"not ({expected['that']})", "always": True}
    return toml.document(values)
