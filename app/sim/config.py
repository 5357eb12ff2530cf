"""What a run is made of: nodes, services and their options, network, disks, seed, and a script.

A configuration, a seed and a list of commands with their times is all that must be kept of a run.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from contextlib import suppress
from functools import cached_property, lru_cache
from typing import Any, Literal

import msgspec
from pydantic import (
    Field,
    SerializerFunctionWrapHandler,
    ValidationError,
    field_validator,
    model_serializer,
    model_validator,
)
from pydantic_core import ErrorDetails

from app.sim.commands import Command, Join, Selector, Tell, Timeout
from app.sim.conditions import check_condition
from app.sim.config_parts import (
    DiskConfig,
    Expectation,
    NetworkConfig,
    SpanText,
    Step,
    Strict,
    Whole,
)
from app.sim.errors import Refused, find
from app.sim.frozen import FROZEN
from app.sim.references import TOPICS, kind_of
from app.sim.starts import check_laws
from app.sim.units import span
from protocols import edition
from protocols.actor import Impossible, actor_as_of, field_table
from protocols.law import Law
from protocols.registry import PROTOCOLS, SHIPPED, client_of, laws_of, protocol_of, with_clients, words_of

MAX_NODES = 25
MAX_CLIENTS = 9
NAME = re.compile(r"[a-z][a-z0-9]{0,11}")
ADDRESS = r"^(?:https?://\S{1,500})?$"
"""Of a page, or nothing: it becomes a link."""
TIMES = {"until", "delay", "at", "after", "by", "wait"}
"""Keys whose values are durations: a bare number has no unit."""


class ClusterConfig(Strict):
    """A whole run, but for what people do to it."""

    services: list[str] = Field(default=["raft"], min_length=1, max_length=8)
    nodes: list[str] = Field(default=["n1", "n2", "n3", "n4", "n5"])
    clients: list[str] = Field(default=["c1"])
    seed: Whole = Field(default=1, ge=0, lt=2**63)
    edition: int = Field(default=edition.LATEST, ge=edition.FIRST, le=edition.LATEST)
    options: dict[str, dict[str, Any]] = Field(default_factory=dict)
    mutants: dict[str, str] = Field(default_factory=dict)
    network: NetworkConfig = NetworkConfig()
    disk: DiskConfig = DiskConfig()
    initial: dict[str, dict[str, dict[str, Any]]] = Field(default_factory=dict)
    speed: float = Field(default=0.02, ge=0.001, le=1)
    until: SpanText | None = None
    script: list[Step] = Field(default_factory=list, max_length=1000)
    expect: list[Expectation] = Field(default_factory=list, max_length=1000)
    scenario: str | None = None
    summary: dict[Literal["en", "zh"], str] = Field(default_factory=dict)
    """What the scenario shows, for who looks at its room; and the address of the report that it follows."""
    source: str = Field(default="", pattern=ADDRESS)
    interruptible: bool = False
    """Whether the script stops as soon as a command comes from elsewhere, such as from a user."""

    @model_serializer(mode="wrap")
    def _without_unused_keys(self, serialize: SerializerFunctionWrapHandler):  # type: ignore[no-untyped-def]
        """Leave out `interruptible` when it is false, so that earlier releases can still read the
        configuration. This method has no return type, because pydantic would use that in place of the model's
        schema."""
        return {key: value for key, value in serialize(self).items() if value or key != "interruptible"}

    @field_validator("services")
    @classmethod
    def _add_needed(cls, services: list[str]) -> list[str]:
        needed = (PROTOCOLS[service].needs for service in services if service in PROTOCOLS)
        return [*services, *(name for name in dict.fromkeys(needed) if name and name not in services)]

    @field_validator("nodes", mode="before")
    @classmethod
    def _name_nodes(cls, value: Any) -> Any:
        return names(value, "n", 1, MAX_NODES, "nodes")

    @field_validator("clients", mode="before")
    @classmethod
    def _name_clients(cls, value: Any) -> Any:
        return names(value, "c", 0, MAX_CLIENTS, "clients")

    @model_validator(mode="after")
    def _fits_together(self) -> ClusterConfig:
        both = [*self.nodes, *self.clients]
        if len(set(both)) != len(both):
            raise Refused("names-twice", names=", ".join(both))
        for service in self.services:
            find(service, PROTOCOLS, "unknown-service")
        for section in (self.options, self.mutants):
            for service in section:
                find(service, [*self.services, *self.client_sides], "service-not-here")
        for service, mutant in self.mutants.items():
            if mutant not in protocol_of(service).variants:
                find(mutant, protocol_of(service).mutants, "unknown-mutant")
        if len(set(self.services)) != len(self.services):
            raise Refused("services-twice", names=", ".join(self.services))
        for service in sorted([*self.services, *self.client_sides], key=lambda s: not protocol_of(s).needs):
            self._check_cluster(service)
        self._check_initial()
        for kind in self.network.delays:
            find(kind, self.message_types, "unknown-message-type")
        fields, told = vocabulary(self), names_of_counts(self)
        for n, step in enumerate(self.script, start=1):
            check_step(self, n, step, fields, told)
        for n, expectation in enumerate(self.expect, start=1):
            check_expectation(self, n, expectation, fields, told)
        return self

    @cached_property
    def text(self) -> str:
        """Return the configuration as JSON."""
        return self.model_dump_json(by_alias=True)

    @cached_property
    def steps_that_ask(self) -> int:
        """Return how many steps the script has up to the last one that waits for a condition."""
        return max((n for n, step in enumerate(self.script, start=1) if step.when is not None), default=0)

    def __copy__(self) -> ClusterConfig:
        """Return a copy without what is cached, because `model_copy` makes changes in it."""
        copied = super().__copy__()
        for cached in ("text", "steps_that_ask"):
            copied.__dict__.pop(cached, None)
        return copied

    @property
    def client_sides(self) -> list[str]:
        """The names by which the options and the texts call the client programs of this cluster."""
        sides = [client_of(service, self.services) for service in self.services]
        return list(dict.fromkeys(["client", *map(words_of, sides)]))

    def hosts_of(self, service: str) -> tuple[str, ...]:
        """Return the nodes that run a service; for a client's side, those that it talks to. These are all
        nodes, unless a service has machines apart for another that it needs."""
        server = service.removeprefix("client-") if service != "client" else self.services[0]
        for other in self.services:
            if (needed := PROTOCOLS[other].needs) and other != server:
                apart = PROTOCOLS[other].actor.machines_apart(tuple(self.nodes), self.options_of(other))
                return tuple(node for node in self.nodes if (node in apart) == (server == needed))
        return tuple(self.nodes)

    def services_at(self, node: str) -> list[str]:
        return [service for service in self.services if node in self.hosts_of(service)]

    def _check_cluster(self, service: str) -> None:
        """Raise Refused if a service cannot run on these nodes with these options."""
        try:
            actor_class(self, service).check(self.hosts_of(service), self.options_of(service))
        except Impossible as impossible:
            raise Refused(impossible.code, **impossible.params) from None

    @property
    def message_types(self) -> set[str]:
        return {m.__name__ for s in with_clients(self.services) for m in protocol_of(s).actor.messages}

    @property
    def timers(self) -> set[str]:
        return {timer for s in with_clients(self.services) for timer in protocol_of(s).actor.timers}

    @property
    def orders(self) -> set[str]:
        return {order for s in with_clients(self.services) for order in protocol_of(s).actor.orders}

    def _check_initial(self) -> None:
        for node, services in self.initial.items():
            find(node, self.nodes, "unknown-node")
            for service, durable in services.items():
                find(service, self.services_at(node), "service-not-here")
                initial_state(actor_of(self, service, node), service, durable)
        if self.edition >= edition.STARTS_CHECKED:
            for service in {service for services in self.initial.values() for service in services}:
                self._check_start(service)

    def _check_start(self, service: str) -> None:
        """Raise Refused if the initial contents of the nodes' disks are impossible together."""
        actors = {node: actor_of(self, service, node) for node in self.hosts_of(service)}
        disks = {node: self.initial.get(node, {}).get(service, {}) for node in actors}
        states = {node: initial_state(actor, service, disks[node]) for node, actor in actors.items()}
        try:
            next(iter(actors.values())).check_start(states)
        except Impossible as impossible:
            raise Refused(impossible.code, **impossible.params) from None
        if service in SHIPPED and service not in self.mutants:
            check_laws(states, actors, laws_of(service, self.options_of(service), self.edition))

    def options_of(self, service: str) -> Any:
        """Return the options of a service in the form that its actors take."""
        values = self.options.get(words_of(service), {})
        kind = protocol_of(service).options
        for key, value in values.items():
            find(key, option_names(kind), "unknown-option", where=f"options.{key}")
            read_option(kind, key, value)
        return msgspec.convert(values, kind, dec_hook=read_span)

    def laws(self) -> dict[str, list[Law[Any]]]:
        """Return the laws that judge this run, for each service and for its clients' side. They are new and
        have seen no event yet."""
        found = {}
        for service in self.services:
            options = self.options_of(service)
            for side in (service, client_of(service, self.services)):
                found[side] = laws_of(side, options, self.edition)
            actor_class(self, service).adapt_laws(found[service])
        return found


@lru_cache
def option_names(kind: type[msgspec.Struct]) -> frozenset[str]:
    return frozenset(field.encode_name for field in msgspec.structs.fields(kind))


def initial_state(actor: Any, service: str, durable: dict[str, Any]) -> Any:
    """Return the initial state of a service that starts with `durable` on its disk."""
    known = [f.wire for f in field_table(protocol_of(service).state, actor.edition) if f.durable]
    for key in durable:
        find(key, known, "unknown-field", where=f"initial.{actor.me}.{key}")
    try:
        return actor.initial(durable)
    except (msgspec.ValidationError, ValueError) as error:
        raise Refused("initial-value", node=actor.me, what=str(error)) from None


def actor_class(config: ClusterConfig, service: str) -> Any:
    """Return the class of the actor that runs a service: the correct one, or the mutant that the
    configuration asks for."""
    return protocol_of(service).actor_named(config.mutants.get(service, ""))


def actor_of(config: ClusterConfig, service: str, node: str) -> Any:
    """Create the actor that runs a service on `node`."""
    kind = actor_as_of(actor_class(config, service), config.edition)
    actor = kind(node, config.hosts_of(service), config.options_of(service))
    actor.edition = config.edition
    return actor


def read_option(kind: type[msgspec.Struct], key: str, value: Any) -> None:
    """Refuse an option's value, naming its key."""
    try:
        msgspec.convert({key: value}, kind, dec_hook=read_span)
    except msgspec.ValidationError as error:
        what = str(error).partition(" - at")[0]
        raise Refused("config-value", where=f"options.{key}", what=what) from None
    except Refused as refused:
        raise Refused("in-key", where=f"options.{key}", what=refused) from None


def read_span(kind: type, value: Any) -> Any:
    """Read a duration in an option. Raises Refused for 0: a timer of no length would never let time pass."""
    found = span(value if isinstance(value, str) else str(value))
    if found.low < 1:
        raise Refused("span-zero", text=value)
    return found


def names(value: Any, letter: str, least: int, most: int, what: str) -> Any:
    """Return the names of endpoints. If `value` is their number, names such as `n1` are made; if it is a list
    of names, it is checked."""
    if isinstance(value, int) and not isinstance(value, bool):
        if not least <= value <= most:
            raise Refused("count", what=what, count=value, least=least, most=most)
        return [f"{letter}{i}" for i in range(1, value + 1)]
    if isinstance(value, list):
        if not least <= len(value) <= most:
            raise Refused("count", what=what, count=len(value), least=least, most=most)
        for name in value:
            if not isinstance(name, str) or not NAME.fullmatch(name):
                raise Refused("bad-name", name=str(name)[:40])
        return value
    raise Refused("names-form", what=what, least=least, most=most)


Names = Mapping[str, frozenset[str]]


def check_step(config: ClusterConfig, number: int, step: Step, fields: Names, told: Names) -> None:
    """Raise Refused if a command or the condition of a script's step is malformed or names what does not
    exist. This is checked before anything runs. `fields` and `told` are what conditions may name."""
    try:
        for command in step.commands:
            check_command(config, command)
        if step.when is not None:
            check_condition(step.when, fields, told)
        for name in step.point or ():
            kind_of(name, config)
        for topic in step.topics or ():
            find(topic, TOPICS, "lesson-topic")
    except Refused as refused:
        raise Refused("in-step", number=number, what=refused) from None


def check_command(config: ClusterConfig, command: Command) -> None:
    """Raise Refused if a command names an endpoint, a service, a kind of message, an order or a timer that
    does not exist here."""
    check_endpoints(config, command)
    for service in services_of(command):
        find(service, config.services, "service-not-here")
    for kind in message_types_of(command):
        find(kind, {"*", *config.message_types}, "unknown-message-type")
    if isinstance(command, Tell):
        find(command.order, config.orders, "unknown-order")
    if isinstance(command, Timeout):
        find(command.timer, config.timers, "unknown-timer", timer=command.timer)


def check_endpoints(config: ClusterConfig, command: Command) -> None:
    """Raise Refused if a command names an endpoint that does not exist here and does not join, either."""
    for name in endpoints_of(command):
        if name not in config.nodes and name not in config.clients:
            find(name, (*config.nodes, *config.clients, *joining(config), "*", "leader"), "unknown-node")


def joining(config: ClusterConfig) -> list[str]:
    """Return the clients that join in the course of the script."""
    found = []
    for step in config.script:
        with suppress(Refused):  # a malformed command is reported with its own step
            found += [command.client for command in step.commands if isinstance(command, Join)]
    return found


def check_expectation(config: ClusterConfig, number: int, e: Expectation, fields: Names, told: Names) -> None:
    try:
        if e.law is not None:
            find(e.law, [law.id for laws in config.laws().values() for law in laws], "unknown-law")
        elif e.that is not None:
            check_condition(e.that, fields, told)
    except Refused as refused:
        raise Refused("in-expectation", number=number, what=refused) from None


def endpoints_of(command: Command) -> list[str]:
    """Return the nodes and clients that a command names."""
    has = vars(command)  # asked for an attribute that it lacks, a model searches long
    selector: Selector | None = has.get("selector")
    named = [has.get(name) for name in ("node", "client", "server", "src", "dst")]
    named += (selector.src, selector.dst) if selector else ()
    named += sum(has.get("groups", ()), ())
    named += command.nodes if isinstance(command, Tell) else ()
    return [name for name in named if name]


def message_types_of(command: Command) -> list[str]:
    selector: Selector | None = vars(command).get("selector")
    return [selector.type] if selector else [kind for kind, _ in vars(command).get("delays", ())]


def services_of(command: Command) -> list[str]:
    service = vars(vars(command).get("selector") or command).get("service")
    return [service] if service else []


def vocabulary(config: ClusterConfig) -> dict[str, frozenset[str]]:
    """Return the fields that a condition may ask for, of each endpoint and of `leader`."""
    sides = [client_of(s, config.services) for s in config.services]
    servers, clients = (
        {f.wire for s in services for f in field_table(protocol_of(s).state, config.edition)} | set(services)
        for services in (config.services, sides)
    )
    known = {node: frozenset(servers) for node in (*config.nodes, "leader")}
    return known | {client: frozenset(clients) for client in (*config.clients, *joining(config))}


def names_of_counts(config: ClusterConfig) -> dict[str, frozenset[str]]:
    """Return what each function of a condition may be asked about: messages, rules and laws by name."""
    protocols = [protocol_of(s) for s in with_clients(config.services)]
    messages = frozenset({"*", *(m.__name__ for p in protocols for m in p.actor.messages)})
    rules = frozenset(rule for p in protocols for rule in p.rules)
    laws = frozenset(law.id for p in protocols for law in p.laws)
    return {"sent": messages, "delivered": messages, "dropped": messages, "rule": rules, "broken": laws}


def read_journal_config(values: dict[str, Any]) -> ClusterConfig:
    """Read the configuration that a journal was made with. A journal that names no edition has the
    first one. With the name of a `frozen` one, the other values replace its own. Raises Refused if the values
    are not valid."""
    if "frozen" not in values:
        return read_config({"edition": edition.FIRST} | values)
    name = str(values["frozen"])[:40]
    find(name, FROZEN, "link-newer")
    return read_config(FROZEN[name] | {key: value for key, value in values.items() if key != "frozen"})


def shortest_values(config: ClusterConfig) -> dict[str, Any]:
    """Return the shortest values that `read_journal_config` reads as this configuration: all of its own, or
    the name of a frozen one and what differs from that."""
    values = config.model_dump(mode="json", by_alias=True)
    forms = [values]
    for name in FROZEN:
        frozen = read_journal_config({"frozen": name}).model_dump(mode="json", by_alias=True)
        forms.append(
            {"frozen": name} | {key: value for key, value in values.items() if value != frozen.get(key)}
        )
    return min(forms, key=lambda form: len(msgspec.json.encode(form)))


def read_config(values: dict[str, Any]) -> ClusterConfig:
    """Read a configuration from plain values. Raises Refused with the key that is wrong and what would be
    right."""
    try:
        return ClusterConfig.model_validate(values)
    except ValidationError as error:
        first = error.errors()[0]
        match first["loc"]:
            case ("script" | "expect" as several, int(number), *path) if path:
                code = "in-step" if several == "script" else "in-expectation"
                raise Refused(code, number=number + 1, what=_complaint(first, path)) from None
            case path:
                raise _complaint(first, path) from None


def _complaint(error: ErrorDetails, path: Sequence[int | str]) -> Refused:
    """Return the refusal that says what is wrong with the value at that path."""
    where = ".".join(map(str, path)) or "config"
    if error["type"] == "extra_forbidden":
        return Refused("unknown-key", where=where)
    if error["type"] == "string_type" and path[-1] in TIMES and isinstance(error["input"], int | float):
        return Refused("in-key", where=where, what=Refused("duration", text=error["input"]))
    return Refused("in-key" if error["type"] == "span" else "config-value", where=where, what=error["msg"])
