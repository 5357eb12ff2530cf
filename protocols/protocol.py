"""What the simulator and the pages know of a protocol: the value that each protocol's folder exports."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

import msgspec

from protocols.actor import Actor, Rule, State, snake_case
from protocols.byzantine import SILENT, Lie
from protocols.chart import Chart
from protocols.cost import Costs
from protocols.demo import Demo
from protocols.law import Law
from protocols.model import Model
from protocols.playing import Inbox, PlayerAnswer
from protocols.trial import Trial


@dataclass(frozen=True)
class Protocol:
    """A protocol, or the part of one that its clients run."""

    actor: type[Actor[Any, Any]]
    state: type[State]
    options: type[msgspec.Struct]
    rules: Mapping[str, Rule]
    laws: tuple[type[Law[Any]], ...] = ()
    mutants: Mapping[str, tuple[type[Actor[Any, Any]], str]] = field(default_factory=dict)
    """For each mutant: its actor, and the law that catches it ("" where only progress suffers)."""
    client: Protocol | None = None
    """What a client machine runs for this service, if that is not the plain client."""
    costs: Costs | None = None
    need: str = ""
    """What it is chosen for on the comparison page (`compare.path.NEED` in the catalogues)."""
    answers: Mapping[str, tuple[PlayerAnswer, ...]] = field(default_factory=dict)
    """For each message that waits for a student who plays a node: what can be done with it."""
    inbox: Inbox = field(default_factory=Inbox)
    """Which of these messages wait for no student after all."""
    room: Mapping[str, Any] = field(default_factory=dict)
    """The room that pages open for it, as in a scenario file. Without a script, its demo is played there, or
    a client works steadily."""
    beside: str = ""
    """The service that its clients' side works with on the same machine. What one sends to its own machine
    reaches the other."""
    demo: Demo | None = None
    """What it plays while somebody looks, where nothing else makes it work."""
    trials: tuple[Trial, ...] = (Trial(),)
    """How it is put to the test: where it promises its laws, and what is done to it there."""
    lies: Mapping[str, Lie] = field(default_factory=lambda: SILENT)
    """What a Byzantine node can do, by the names in `protocols/byzantine.py`. Where it can only be silent,
    which is no worse than a link that is cut, the laws go on judging it."""
    forgives: bool = False
    """Whether the laws judge one that is honest again: so where what it said before soon counts no more."""
    model: type[Model] | None = None
    """What its clients may expect; without one, that of a store if they put and get."""
    chart: Chart | None = None
    """What the map of all that can happen shows."""
    source: Mapping[str, Any] | None = None
    """For one whose program is not these classes: its text, and where in it what is handled (see
    `app/sim/source.py`)."""
    variants: Mapping[str, type[Actor[Any, Any]]] = field(default_factory=dict)
    """Actors with one rule changed that are not listed as known bugs, because many of them are safe. A
    configuration names one as it names a mutant."""
    needs: str = ""
    """A service that its servers are clients of. Every cluster gets that service too, on the machines that
    `Actor.machines_apart` names. Any other service runs on the rest."""

    def __post_init__(self) -> None:
        """Name each law that has no id after its class: `OneWorks` is one-works."""
        for law in self.laws:
            if not hasattr(law, "id"):
                law.id = snake_case(law.__name__).replace("_", "-")

    def actor_named(self, name: str) -> type[Actor[Any, Any]]:
        """Return the mutant or variant of that name, or the correct actor for no name."""
        return self.variants.get(name) or (self.mutants[name][0] if name else self.actor)

    @property
    def families(self) -> dict[str, str]:
        """The family of each kind of message, by the kind's name."""
        return {m.__name__: m.family for m in self.actor.messages}
