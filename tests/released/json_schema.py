"""Validates a value against the part of JSON Schema that our description uses, and knows no other part."""

import operator
import re
from collections.abc import Callable, Iterator
from typing import Any

Json = dict[str, Any]

TYPES: dict[str, tuple[type, ...]] = {
    "object": (dict,),
    "array": (list,),
    "string": (str,),
    "integer": (int,),
    "number": (int, float),
    "boolean": (bool,),
    "null": (type(None),),
}
CHECKS: dict[str, Callable[[Any, Any], Any]] = {
    "enum": lambda value, options: value in options,
    "const": operator.eq,
    "required": lambda value, names: value.keys() >= set(names),
    "minimum": operator.ge,
    "maximum": operator.le,
    "minItems": lambda value, least: len(value) >= least,
    "maxItems": lambda value, most: len(value) <= most,
    "minLength": lambda value, least: len(value) >= least,
    "maxLength": lambda value, most: len(value) <= most,
    "pattern": lambda value, pattern: re.search(pattern, value),
}
STRUCTURE = {"$ref", "anyOf", "type", "properties", "additionalProperties", "items", "prefixItems"}
ANNOTATIONS = {"title", "description", "default", "examples"}


def mismatches(value: Any, schema: Json | bool, named: Json, where: str = "") -> Iterator[str]:
    """Yield where `value` does not fit `schema`. `named` has the schemas that references lead to."""
    if isinstance(schema, bool):
        yield from [] if schema else [f"{where} is not described"]
        return
    assert not schema.keys() - CHECKS.keys() - STRUCTURE - ANNOTATIONS, f"unknown keyword in {schema}"
    if "type" in schema and type(value) not in TYPES[schema["type"]]:
        yield f"{where} is {value!r:.60}, and no {schema['type']}"
        return
    if "$ref" in schema:
        yield from mismatches(value, named[schema["$ref"].rpartition("/")[2]], named, where)
    options = [list(mismatches(value, option, named, where)) for option in schema.get("anyOf", ())]
    if options and all(options):
        yield f"{where} fits no option: {options}"
    for keyword in CHECKS.keys() & schema.keys():
        if not CHECKS[keyword](value, schema[keyword]):
            yield f"{where} is {value!r:.60}, against {keyword} {schema[keyword]}"
    for key, part, its_schema in _parts(value, schema):
        yield from mismatches(part, its_schema, named, f"{where}/{key}")


def _parts(value: Any, schema: Json) -> Iterator[tuple[str | int, Any, Json | bool]]:
    """Yield the fields or items of a value, each with its key and its schema."""
    if isinstance(value, dict):
        fields, others = schema.get("properties", {}), schema.get("additionalProperties", True)
        yield from ((name, it, fields.get(name, others)) for name, it in value.items())
    elif isinstance(value, list):
        first, others = schema.get("prefixItems", ()), schema.get("items", True)
        yield from ((n, it, first[n] if n < len(first) else others) for n, it in enumerate(value))
