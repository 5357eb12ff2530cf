"""What a page must know of the services of a room: how their state is grouped, their rules, laws and bugs."""

from __future__ import annotations

from typing import Any

import msgspec

from app.sim.config import ClusterConfig
from app.sim.units import spoken_span
from protocols.actor import Span, field_table
from protocols.law import Law
from protocols.registry import Protocol, client_of, protocol_of, words_of

LIST = msgspec.inspect.ListType | msgspec.inspect.VarTupleType


def describe_services(config: ClusterConfig) -> dict[str, Any]:
    """Describe each service of the room, and its clients: see `services` in `docs/reference/socket.md`."""
    told, laws = {}, config.laws()
    for service in config.services:
        mutant, client = config.mutants.get(service, ""), client_of(service, config.services)
        options = config.options_of(service)
        told[service] = describe(protocol_of(service), options, mutant, laws[service], config.edition)
        told[service] |= {"words": service, "client": client}
        options = config.options_of(client)
        told[client] = describe(protocol_of(client), options, "", laws[client], config.edition)
        told[client] |= {"words": words_of(client), "server": service}
    return told


def describe(
    protocol: Protocol, options: Any, mutant: str, laws: list[Law[Any]], edition: int
) -> dict[str, Any]:
    groups: dict[str, list[str]] = {}
    fields = field_table(protocol.state, edition)
    for field in fields:
        groups.setdefault(field.group, []).append(field.wire)
    return {
        "groups": [[group, fields] for group, fields in groups.items()],
        "durable": [f.wire for f in fields if f.durable],
        **({"cached": cached} if (cached := [f.wire for f in fields if f.cached]) else {}),
        "messages": [m.__name__ for m in protocol.actor.messages],
        "families": protocol.families,
        "operations": {op: list(args) for op, args in protocol.actor.operations.items()},
        "orders": {order: list(args) for order, args in protocol.actor.orders.items()},
        "lies": list(protocol.lies),
        "timers": list(protocol.actor.timers),
        "crashes": protocol.actor.crashes,
        "laws": [law.id for law in laws],
        "sections": {law.id: law.section for law in laws},
        "rules": {name: rule.section for name, rule in protocol.rules.items()},
        "landmarks": {name: rule.mark for name, rule in protocol.rules.items() if rule.mark},
        "mutants": {name: law for name, (_, law) in protocol.mutants.items()},
        "mutant": mutant,
        "options": options_as_written(options),
        "windows": {law.id: [*window, law.has_fixed_windows] for law in laws if (window := law.lookback())},
    }


def options_as_written(options: msgspec.Struct) -> dict[str, Any]:
    """Return options as a configuration writes them."""
    values = map(readable_value, msgspec.structs.astuple(options))
    return dict(zip(options.__struct_encode_fields__, values, strict=True))


def choices(options: type[msgspec.Struct]) -> dict[str, list[str]]:
    """Return the possible values of each option that has only a few."""
    info = msgspec.inspect.type_info(options)
    assert isinstance(info, msgspec.inspect.StructType)
    return {
        f.encode_name: [str(value) for value in f.type.values]
        for f in info.fields
        if isinstance(f.type, msgspec.inspect.LiteralType)
    }


def list_options(options: type[msgspec.Struct]) -> list[str]:
    """Return the names of the options that are lists, including those that are None by default."""
    info = msgspec.inspect.type_info(options)
    assert isinstance(info, msgspec.inspect.StructType)
    return [f.encode_name for f in info.fields if any(isinstance(t, LIST) for t in kinds(f.type))]


def kinds(kind: msgspec.inspect.Type) -> tuple[msgspec.inspect.Type, ...]:
    """Return all types that a value of this type may have: the members of a union, or the type itself."""
    return kind.types if isinstance(kind, msgspec.inspect.UnionType) else (kind,)


def readable_value(value: Any) -> Any:
    return spoken_span(value) if isinstance(value, Span) else value
