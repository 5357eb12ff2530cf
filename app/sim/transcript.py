"""A trace as text for a terminal: a line for each event, and a sentence for each rule that it applied."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from app.sim.commands import spoken_operation
from app.sim.errors import sentence, texts
from app.sim.events import (
    CommandRefused,
    Delivered,
    Dropped,
    Held,
    Rescheduled,
    Said,
    Sent,
    Violated,
    body_of,
)
from app.sim.process import LIED, WITHHELD
from app.sim.trace import Event, as_plain_values, encode
from protocols.key_value import Command
from protocols.registry import PROTOCOLS, clients, protocol_of, words_of


def text_lines(
    events: list[Event], lang: str = "en", printed: Mapping[int, list[str]] | None = None
) -> Iterator[str]:
    """Yield each event as a line, followed by a line for every rule that it applied and for each that its
    handler has printed."""
    cites = has_paper({e.service for e in events})
    for e in events:
        yield f"{e.seq:>7}  {e.time / 1000:>12.3f} ms  {e.node:<4} {event_text(e, lang)}".rstrip()
        for reason in reasons(e, lang, cites):
            yield " " * 29 + reason
        for line in (printed or {}).get(e.seq, ()):
            yield " " * 29 + f"print: {line}"


def event_text(e: Event, lang: str = "en") -> str:
    """Return what happened in an event, in the terms of the trace. What is said to people is in the language
    `lang`."""
    match body_of(e):
        case Said(words):
            return f"say {words.get(lang) or words['en']}"
        case CommandRefused(text, code, params):
            return f"refused {text} ({code}): {sentence(f'errors.{code}', dict(params), lang)}"
        case Sent(dst, type, message, arrives, held):
            when = f"arrives {arrives / 1000:.3f} ms" + (", held" if held else "")
            return f"send #{e.seq} {type} -> {dst} {fields(message)}, {when}"
        case Delivered(id, src, type):
            return f"deliver #{id} {type} from {src}"
        case Dropped(id, reason):
            return f"drop #{id} ({reason})"
        case Held(id):
            return f"hold #{id}"
        case Rescheduled(id, arrives):
            return f"reschedule #{id}, arrives {arrives / 1000:.3f} ms"
        case Violated(law, data):
            return f"VIOLATION {law} {encode(data).decode()}"
    rest = " ".join(str(x) if isinstance(x, str | int | float) else encode(x).decode() for x in e.body)
    return f"{e.kind} {rest}"


def fields(message: Any) -> str:
    """Return the fields of a message in one short line."""
    values: dict[str, Any] = as_plain_values(message)
    return " ".join(f"{k}={short_json(v)}" for k, v in values.items())


def short_json(value: Any) -> str:
    if isinstance(value, list):
        return f"[{len(value)}]" if value else "[]"
    if isinstance(value, dict) and "op" in value:
        return operation_text(value)
    return encode(value).decode()


def operation_text(command: Mapping[str, Any]) -> str:
    """Return an operation as people write it."""
    return spoken_operation(*(str(command.get(part, "")) for part in ("op", "key", "value")))


def reasons(e: Event, lang: str, cites: bool = True) -> Iterator[str]:
    """Yield the rules that an event applied, as sentences, with the paper's section if `cites` is true."""
    for rule, data in e.why:
        key = suited_key(rule_key(e.service, rule), data, lang)
        values = {"node": e.node, **{k: word(v, lang, k, key.split(".")[1]) for k, v in data.items()}}
        text = sentence(key, values, lang)
        if text == key:  # a protocol that has no words yet
            text = " ".join([rule, *(f"{name}={value}" for name, value in values.items() if name != "node")])
        where = section(words_of(e.service), rule) if cites else ""
        yield f"{text} [{where}]" if where else text


def has_paper(services: Iterable[str]) -> bool:
    """Return whether one of these protocols has rules with sections. All clients do as Raft's, but beside a
    protocol without a paper that says nothing."""
    return any(
        rule.section for name in services if name in PROTOCOLS for rule in PROTOCOLS[name].rules.values()
    )


def rule_key(service: str, rule: str) -> str:
    """Return the key of the text that describes a rule. All protocols share the texts on Byzantine nodes."""
    return f"rule.{rule}" if rule in (LIED, WITHHELD) else f"rule.{words_of(service)}.{rule}"


EMPTY = {"theirs": ("0@0", "0x0"), "mine": ("0x0",), "zxid": ("0x0",), "index": (0,), "slot": (0,)}
"""How data says that a log has no entry yet: its last one would be number 0."""


def suited_key(key: str, data: dict[str, Any], lang: str) -> str:
    """Return `KEY.empty` for a log without entries, if there is such a text, else the key."""
    is_empty = any(data.get(name) in nothing for name, nothing in EMPTY.items())
    return f"{key}.empty" if is_empty and f"{key}.empty" in texts(lang) else key


def section(service: str, rule: str) -> str:
    table = protocol_of(service).rules if service in (*PROTOCOLS, *clients()) else {}
    return table[rule].section if rule in table else ""


STATES = {"order", "orders", "outcome", "phase", "result", "role", "row", "status"}
"""Fields whose values a protocol may have words for: `note.PROTOCOL.FIELD.VALUE`."""


def word(value: Any, lang: str, name: str = "", protocol: str = "") -> str:
    """Return a value as it stands inside a sentence. A protocol has its own words for its phases and
    outcomes."""
    if value is None or value in ((), []):
        return texts(lang).get("stage.none", "–")
    if isinstance(value, Command):
        return operation_text(as_plain_values(value))
    if isinstance(value, tuple | list):
        return ("、" if lang == "zh" else ", ").join(word(v, lang, name, protocol) for v in value)
    if protocol and name in STATES and isinstance(value, str):
        return texts(lang).get(f"note.{protocol}.{name}.{value}", value)
    return str(value)
