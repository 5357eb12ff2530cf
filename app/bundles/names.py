"""Gives the variables of JavaScript short names, which saves a tenth of the scripts that a page loads.

A variable that also names a property, as in `{store}`, keeps its name. So do a module's imports and exports,
which a stack trace therefore still shows.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, field
from itertools import product
from typing import TYPE_CHECKING

from app.bundles.syntax import FUNCTIONS, declared_by, find_nodes, parse_code

if TYPE_CHECKING:
    from tree_sitter import Node

SCOPES = FUNCTIONS | {"statement_block", "switch_body", "for_statement", "for_in_statement", "catch_clause"}
DECLARATIONS = frozenset(("function_declaration", "generator_function_declaration", "class_declaration"))
SHORTHANDS = frozenset(("shorthand_property_identifier", "shorthand_property_identifier_pattern"))
MODULE_DEPTH = 2
"""The scopes of the function that a module has become: its parameters and its body."""
LETTERS = "etnrisoalcdupfhmgbvywkxjqzETNRISOALCDUPFHMGBVYWKXJQZ"
"""The most frequent ones first, which compresses best."""
KEYWORDS = frozenset((b"do", b"if", b"in", b"of"))
SHORT_NAMES = [name.encode() for name in (*LETTERS, *map("".join, product(LETTERS, repeat=2)))]


@dataclass
class Scope:
    parent: Scope | None = None
    depth: int = 0
    children: list[Scope] = field(default_factory=list)
    variables: dict[bytes | None, list[Node]] = field(default_factory=dict)
    """What it declares, with each place that names it."""

    def inner(self) -> Scope:
        self.children.append(Scope(self, self.depth + 1))
        return self.children[-1]

    def declaring(self, name: bytes | None) -> Scope:
        """Return the scope of that variable. The outermost one has the global names."""
        return self if name in self.variables or self.parent is None else self.parent.declaring(name)

    def renamable(self) -> list[list[Node]]:
        """Return the places of each variable that can be renamed."""
        variables = self.variables.values() if self.parent else ()
        return [places for places in variables if not any(it.type in SHORTHANDS for it in places)]


def shorten_names(code: bytes) -> bytes:
    """Return the same module, given as a function, with short names. One that uses `var` stays as it is."""
    root, outermost = parse_code(code), Scope()
    if root.has_error or find_nodes(root, '"var" @it'):
        return code
    places: list[tuple[Node, Scope]] = []
    _read(root, outermost, places)
    for node, scope in places:
        scope.declaring(node.text).variables.setdefault(node.text, []).append(node)
    taken = KEYWORDS | {*_kept_names(outermost)}
    free = [name for name in SHORT_NAMES if name not in taken]
    pieces, at = list[bytes](), 0
    for start, end, name in sorted(_renamings(outermost, free, 0)):
        pieces += code[at:start], name
        at = end
    return b"".join([*pieces, code[at:]])


def _read(node: Node, outer: Scope, places: list[tuple[Node, Scope]]) -> None:
    """Note what each scope declares, and add each place that names a variable."""
    if node.type == "identifier" or node.type in SHORTHANDS:
        places.append((node, outer))
        return
    scope = outer.inner() if node.type in SCOPES else outer
    name = node.child_by_field_name("name") if node.type in FUNCTIONS or node.type in DECLARATIONS else None
    if name and node.type in DECLARATIONS:
        outer.variables.setdefault(name.text, [])
    if pattern := _pattern_of(node):
        scope.variables |= {it.text: [] for it in declared_by(pattern)}
    for child in node.named_children:
        _read(child, outer if child == name else scope, places)


def _pattern_of(node: Node) -> Node | None:
    """Return the part of a node that declares variables, if it has one."""
    if node.type == "variable_declarator":
        return node.child_by_field_name("name")
    if node.type == "for_in_statement" and node.child_by_field_name("kind"):
        return node.child_by_field_name("left")
    if node.type in FUNCTIONS or node.type == "catch_clause":
        return node.child_by_field_name("parameters") or node.child_by_field_name("parameter")
    return None


def _kept_names(scope: Scope) -> Iterator[bytes | None]:
    renamed = {places[0].text for places in scope.renamable()}
    yield from scope.variables.keys() - renamed
    for child in scope.children:
        yield from _kept_names(child)


def _renamings(scope: Scope, free: list[bytes], used: int) -> Iterator[tuple[int, int, bytes]]:
    """Yield bytes from and to, and their new name. The scopes around have `used` so many of the free ones."""
    variables = scope.renamable()
    for number, places in enumerate(variables, used):
        # A module's own variables leave the shortest names to its functions, which then look alike.
        name = free[-1 - number] if scope.depth == MODULE_DEPTH else free[number]
        yield from ((it.start_byte, it.end_byte, name) for it in places)
    if scope.depth != MODULE_DEPTH:
        used += len(variables)
    for child in scope.children:
        yield from _renamings(child, free, used)
