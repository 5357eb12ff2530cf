"""Builds the runs that prove keys and refute wrong rules. They are scenarios (docs/scenarios.md)."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from app.learn.practice.text import Text
from app.sim.config import ClusterConfig
from app.sim.scenario import read_values, shipped_scenario
from app.sim.simulation import Simulation
from app.sim.units import micros

MAX_RUN_TIME = "30s"
LINGER_US = 20_000
"""Virtual time that a run goes on after its last step."""


class Script:
    """A scenario that is written step by step. `keys` are those of a scenario file. State with `expect` what
    the run proves: the tests check it for every kind."""

    def __init__(self, protocol: str, **keys: Any) -> None:
        self._keys = {"protocol": protocol, "network": {"delay": "10ms"}, "speed": "1/50", **keys}
        self._steps: list[dict[str, Any]] = []
        self._expectations: list[dict[str, Any]] = []

    def after(self, delay: str, *commands: str, say: Text | None = None) -> None:
        self._step({"after": delay}, commands, say)

    def when(self, condition: str, *commands: str, say: Text | None = None) -> None:
        self._step({"when": condition}, commands, say)

    def _step(self, moment: dict[str, str], commands: tuple[str, ...], say: Text | None) -> None:
        caption = {"say": {"en": say.en, "zh": say.zh}} if say else {}
        self._steps.append({**moment, "do": list(commands), **caption})

    @property
    def length(self) -> int:
        return len(self._steps)

    def expect(self, condition: str) -> None:
        """State what holds at the end."""
        self._expectations.append({"that": condition})

    def expect_broken(self, law: str) -> None:
        self._expectations.append({"law": law, "is": "broken"})

    def config(self) -> ClusterConfig:
        """Return the run. Without the key `until`, it ends shortly after its last step."""
        values = {"until": MAX_RUN_TIME, **self._keys, "step": self._steps, "expect": self._expectations}
        config = read_values(values, "practice", "").config
        if "until" in self._keys:
            return config
        return config.model_copy(update={"until": f"{_time_of_last_step(config) + LINGER_US}us"})


def _time_of_last_step(config: ClusterConfig) -> int:
    simulation, end = Simulation(config), micros(MAX_RUN_TIME)
    while simulation.next_step < len(config.script) and simulation.step(end):
        pass
    return simulation.now


def shipped(name: str) -> Callable[[Any], ClusterConfig]:
    """Return a wrong rule's `run` that plays a shipped scenario, whatever the question."""
    return lambda _given: shipped_scenario(name).config
