#!/usr/bin/env python3
"""Writes what the docs can take from the program itself: `.venv/bin/python -m scripts.write_docs`.

These are the tables of each protocol, of the HTTP interface and of what can be said in a class, in
docs/reference, and that of the settings.
A test finds what is out of date.
"""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Iterable, Iterator
from pathlib import Path
from typing import Any, get_args

import msgspec
from pydantic import SecretStr
from pydantic.fields import FieldInfo

from app.server.application import create_app
from app.settings import PREFIX, Settings, default_database
from app.sim.describe import choices, options_as_written
from app.teach.classes.events import Place, Said
from app.texts import given_catalogue
from protocols.actor import field_table
from protocols.protocol import Protocol
from protocols.registry import PROTOCOLS, clients_side

DOCS = Path(__file__).parent.parent / "docs"
BLOCK = re.compile(
    r"(<!-- From here on scripts/write_docs\.py writes: (.+?) -->\n).*?(\n<!-- End\. -->)", re.S
)
MARKS = "<!-- From here on scripts/write_docs.py writes: {} -->\n\n<!-- End. -->\n"

Rows = Iterable[tuple[str, ...]]


def table(head: tuple[str, ...], rows: Rows) -> str:
    first, *others = (
        "| " + " | ".join(cell.replace("|", r"\|") for cell in row) + " |" for row in (head, *rows)
    )
    return "\n".join((first, "|---" * len(head) + "|", *others))


def code(*words: str) -> str:
    return ", ".join(f"`{word}`" for word in words)


class Reference:
    """All that can be set, asked for and judged of one protocol, in the words that its pages use."""

    def __init__(self, name: str) -> None:
        self.name = name
        self.protocol = PROTOCOLS[name]
        self.texts = given_catalogue("en")

    def __str__(self) -> str:
        return "\n\n".join(f"## {title}\n\n{text}" for title, text in self.sections() if text)

    def sections(self) -> Iterator[tuple[str, str]]:
        client = self.protocol.client
        yield "Options", self.options(self.protocol, self.name)
        if client:
            yield "Options of a client", self.options(client, f"client-{self.name}")
        yield "Commands", self.commands()
        yield "Fields of a server", self.fields(self.protocol, self.name)
        if client:
            yield "Fields of a client", self.fields(client, f"client-{self.name}")
        yield "Laws", self.laws()
        yield "Mutants", self.mutants()
        yield "Rules", self.rules()

    def options(self, side: Protocol, service: str) -> str:
        offered = choices(side.options)
        return table(
            ("option", "default", "meaning"),
            (
                (code(name), default(value), self.meaning(f"option.{service}.{name}", offered.get(name, [])))
                for name, value in options_as_written(side.options()).items()
            ),
        )

    def meaning(self, key: str, offered: list[str]) -> str:
        values = f" ({code(*offered)})" if offered else ""
        return self.said(key) + values

    def said(self, key: str) -> str:
        """ZooKeeper has ZAB's options and fields, and ZAB has the words for them."""
        return self.texts.get(key) or self.texts[key.replace(".zookeeper.", ".zab.")]

    def commands(self) -> str:
        sides = (self.protocol, clients_side(self.name))
        messages = dict.fromkeys(m.__name__ for side in sides for m in side.actor.messages)
        rows = [
            ("`request c1 …`", ", ".join(called(self.protocol.actor.operations))),
            ("`tell n1 …`", ", ".join(called(self.protocol.actor.orders))),
            ("`tell c1 …`", ", ".join(called(sides[1].actor.orders))),
            ("`timeout n1 …`", code(*self.protocol.actor.timers)),
            ("`timeout c1 …`", code(*sides[1].actor.timers)),
            ("`hold …`, `drop …`: messages", code(*messages)),
        ]
        return table(("command", "of what"), [row for row in rows if row[1]])

    def fields(self, side: Protocol, service: str) -> str:
        return table(
            ("field", "where", "meaning"),
            (
                (
                    code(field.wire),
                    "page cache, then disk" if field.cached else "disk" if field.durable else "memory",
                    self.said(f"field.{service}.{field.wire}"),
                )
                for field in field_table(side.state)
            ),
        )

    def laws(self) -> str:
        laws = [law for side in (self.protocol, self.protocol.client) if side for law in side.laws]
        return table(
            ("law", "section", "says"),
            ((code(law.id), law.section, self.texts[f"law.{law.id}.text"]) for law in laws),
        )

    def mutants(self) -> str:
        return table(
            ("mutant", "caught by", "what is wrong"),
            (
                (
                    code(name),
                    code(law) if law else "no law",
                    self.texts[f"mutant.{name}.text"],
                )
                for name, (_, law) in self.protocol.mutants.items()
            ),
        )

    def rules(self) -> str:
        """By section, in the order in which the protocol has them."""
        sections: dict[str, list[str]] = {}
        for side in filter(None, (self.protocol, self.protocol.client)):
            for name, rule in side.rules.items():
                sections.setdefault(rule.section, []).append(name)
        return table(
            ("section", "rules, for `rule(…)`"),
            ((section, code(*names)) for section, names in sections.items()),
        )


def called(commands: Any) -> Iterator[str]:
    """Operations or orders with their arguments."""
    return (code(" ".join((name, *(a.upper() for a in arguments)))) for name, arguments in commands.items())


def default(value: Any) -> str:
    if value is None or value in ("", [], (), {}):
        return "none"
    return code(json.dumps(value, ensure_ascii=False))


def settings() -> str:
    return table(
        ("variable", "default", "what it does"),
        (
            (code(PREFIX + name.upper()), usual(field), field.description or "")
            for name, field in Settings.model_fields.items()
        ),
    )


def usual(field: FieldInfo) -> str:
    if field.default_factory is default_database:
        return "[a file](storage.md#where-the-database-is)"
    value = field.get_default(call_default_factory=True)
    if isinstance(value, SecretStr):
        return "a random one"
    if isinstance(value, list):
        value = ",".join(value)
    return code(str(value).lower()) if value not in ("", None) else "none"


class Http:
    """All routes for programs, with what they take and give, as the application itself describes them."""

    def __init__(self) -> None:
        described = create_app(Settings(live=False)).openapi()
        self.paths = described["paths"]
        self.schemas = described["components"]["schemas"]

    def __str__(self) -> str:
        """Writes the table. Routes for the same thing stand together, and those for operators stand last."""
        subjects: dict[str, list[tuple[str, str]]] = {}
        for path, methods in self.paths.items():
            subject = "/".join(path.split("/")[:3])
            subjects.setdefault(subject, []).extend(
                (code(f"{method.upper()} {path}{query(route)}"), self.meaning(route))
                for method, route in methods.items()
            )
        ordered = sorted(subjects, key=lambda subject: not subject.startswith("/api/"))
        return table(("route", "what it does"), (row for subject in ordered for row in subjects[subject]))

    def meaning(self, route: dict[str, Any]) -> str:
        body = route.get("requestBody", {})
        answer = next(answer for status, answer in route["responses"].items() if status.startswith("2"))
        said = (
            linked(" ".join(route["description"].split())),
            *self.fields("Takes", body),
            *self.fields("Gives", answer),
        )
        return " ".join(said)

    def fields(self, verb: str, described: dict[str, Any]) -> Iterator[str]:
        """A sentence with the fields, and one about each field that needs it. Untyped answers have none."""
        schema = described.get("content", {}).get("application/json", {}).get("schema", {})
        if shape := self.shape(schema):
            yield f"{verb} {code(shape)}."
        for name, field in self.resolved(schema).get("properties", {}).items():
            if "description" in field:
                yield f"{code(name)}: {field['description']}"

    def resolved(self, schema: dict[str, Any]) -> dict[str, Any]:
        """What a reference stands for, and of `X | None` the X."""
        schema = next((it for it in schema.get("anyOf", ()) if it.get("type") != "null"), schema)
        return self.schemas[schema["$ref"].rpartition("/")[2]] if "$ref" in schema else schema

    def shape(self, schema: dict[str, Any]) -> str:
        """The names of an object's fields, `{text, at?: {branch, seq}}`; nothing for a plain value."""
        schema = self.resolved(schema)
        if "items" in schema:
            inner = self.shape(schema["items"])
            return f"[{inner}…]" if inner else ""
        needed = schema.get("required", ())
        fields = (
            name + "?" * (name not in needed) + (f": {inner}" if (inner := self.shape(field)) else "")
            for name, field in schema.get("properties", {}).items()
        )
        return f"{{{', '.join(fields)}}}" if "properties" in schema else ""


def query(route: dict[str, Any]) -> str:
    names = [it["name"] for it in route.get("parameters", ()) if it["in"] == "query"]
    return "?" + "&".join(f"{name}=" for name in names) if names else ""


def linked(text: str) -> str:
    """Names of files in docs/ become links to them, from docs/reference."""
    return re.sub(r"docs/([\w-]+\.md)(#[\w-]+)?", r"[\1](../\1\2)", text)


def class_events() -> str:
    """What a page can say in a class: the fields of each event, and its first sentences."""
    kinds = [kind for kind in get_args(Said) if kind is not Place]
    return table(
        ("event", "fields", "what happens"),
        (
            (
                code(str(kind.__struct_config__.tag)),
                ", ".join(code(it.name) + "?" * (not it.required) for it in msgspec.structs.fields(kind)),
                " ".join((kind.__doc__ or "").split()),
            )
            for kind in [*kinds, Place]
        ),
    )


def block(what: str) -> str:
    writers: dict[str, Callable[[], Any]] = {
        "settings": settings,
        "the HTTP interface": Http,
        "what can be said in a class": class_events,
    }
    return str(writers[what]() if what in writers else Reference(what))


def rewritten(text: str) -> str:
    return BLOCK.sub(lambda found: f"{found[1]}\n{block(found[2])}\n{found[3]}", text)


def main() -> None:
    for path in DOCS.rglob("*.md"):
        old = path.read_text(encoding="utf-8")
        if (new := rewritten(old)) != old:
            path.write_text(new, encoding="utf-8")


if __name__ == "__main__":
    main()
