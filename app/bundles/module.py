"""Writes a module of static/js as a function that returns its exports: many of them are one script.

Modules do not import each other in circles, and export no variable that changes later:
`tests/test_bundles.py` holds static/js to that.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from functools import cached_property, lru_cache
from pathlib import Path
from typing import TYPE_CHECKING

from app.bundles.names import shorten_names
from app.bundles.syntax import FUNCTIONS, declared_by, find_nodes, minify, parse_code
from app.resources import STATIC

if TYPE_CHECKING:
    from tree_sitter import Node

Find = Callable[[str], Path]
"""Where a module lies, by its path in static/."""
LOADER = "js/core/modules.js"
SHORT = "vendor/"
"""What is in this folder is short already."""


IMPORTS = re.compile(r"""(?:^|;)(?:import|export)\b(?:[^'"`;=()]*\bfrom)?\s*['"]([^'"]+)['"]""", re.MULTILINE)
"""The address in `import … from './a.js'`, `import './a.js'` and `export … from './a.js'`."""


class CannotJoin(Exception):
    """A module has something that is another thing in a function. The message names both."""


def in_static(name: str) -> Path:
    return STATIC / name


def without_server(name: str) -> Path:
    """Find a module for a script that has no server to ask: a picture's, or that of a file by itself."""
    asks_server = name in ("js/core/base.js", "js/core/server.js")
    return STATIC / ("js/figure/player/nowhere.js" if asks_server else name)


@dataclass(frozen=True)
class Module:
    name: str
    """Its path in static/, as `js/core/store.js`."""
    imports: tuple[str, ...]
    fetches: tuple[str, ...]
    """What it imports only once it is needed; `${…}` stands for any name."""
    waits: bool
    """Whether it awaits something before others may use it."""
    function_text: str
    """The function, as it was written. It asks `modules` (static/js/core/modules.js) for what it imports."""

    @cached_property
    def function(self) -> str:
        """`function_text` with short names, and without comments and needless white space."""
        if self.name.startswith(SHORT):
            return self.function_text
        return minify(shorten_names(self.function_text.encode())).decode()


def module(name: str, find: Find = in_static) -> Module:
    file = find(name)
    return _read_module(name, str(file), file.stat().st_mtime_ns)


def closure(names: Iterable[str], find: Find = in_static) -> dict[str, Module]:
    """Return these modules and all that they import, each after the modules that it needs."""
    found: dict[str, Module] = {}

    def add(name: str) -> None:
        if name not in found:
            it = module(name, find)
            for other in it.imports:
                add(other)
            found[name] = it

    for name in names:
        add(name)
    return found


def names_with_imports(names: Iterable[str], find: Find = in_static) -> set[str]:
    """Return the names of these modules and of all that they import. They are found in the text, which takes
    a tenth of the time of `closure`."""
    found, waiting = set[str](), [*names]
    while waiting:
        name = waiting.pop()
        if name not in found:
            found.add(name)
            text = find(name).read_text(encoding="utf-8")
            waiting += (resolve_address(name, address) for address in IMPORTS.findall(text))
    return found


def functions(modules: Iterable[Module], plain: bool = False) -> str:
    """Return the JavaScript that adds these modules' functions to `modules`; what is known there already
    stays."""
    return "".join(
        f"modules.functions['{it.name}']??={it.function_text if plain else it.function};\n" for it in modules
    )


def loader(root: str = "''", parts: str = "") -> str:
    """Return the JavaScript that creates `modules`. `root` is an expression for the address of static/."""
    return f"const{{Modules}}=({module(LOADER).function})(),modules=new Modules({root},'{parts}');\n"


@lru_cache(maxsize=1024)
def _read_module(name: str, path: str, _changed: int) -> Module:
    return _Writer(name, Path(path).read_bytes()).module()


class _Writer:
    def __init__(self, name: str, code: bytes) -> None:
        self._name = name
        self._code = code
        self._imports: dict[str, None] = {}
        self._fetches: dict[str, None] = {}
        self._exports: dict[str, str] = {}
        """What is exported, and the expression that gives it."""
        self._re_exported: list[str] = []
        """Expressions for modules of which everything is exported but the default."""
        self._changes: list[tuple[int, int, str]] = []
        """Bytes from and to, and what stands there instead."""

    def module(self) -> Module:
        root = parse_code(self._code)
        for node in root.named_children:
            if node.type == "import_statement":
                self._import(node)
            elif node.type == "export_statement":
                self._export(node)
        for node in find_nodes(root, "(call_expression function: (import)) @it"):
            self._fetch(node)
        for node in find_nodes(root, "(meta_property) @it"):
            self._replace(node, f"modules.meta('{self._name}')")
        waits = any(map(_at_top, find_nodes(root, "(await_expression) @it")))
        return Module(self._name, tuple(self._imports), tuple(self._fetches), waits, self._function(waits))

    def _function(self, waits: bool) -> str:
        code, at = b"", 0
        for start, end, text in sorted(self._changes):
            code += self._code[at:start] + text.encode()
            at = end
        others = (f"...(({{default:_,...all}})=>all)({other})" for other in self._re_exported)
        result = ",".join([*others, *(_property(its, own) for its, own in self._exports.items())])
        begin = "async()=>{" if waits else "()=>{"
        return f"{begin}{(code + self._code[at:]).decode()}\nreturn{{{result}}}}}"

    def _replace(self, node: Node, text: str) -> None:
        self._changes.append((node.start_byte, node.end_byte, text))

    def _import(self, node: Node) -> None:
        """Replace an import: `import {a as b} from './c.js'` takes `b` from what c's function gives."""
        taken = f"modules.get('{self._add_import(node)}')"
        pairs: list[str] = []
        for it in (part for clause in node.named_children for part in clause.named_children):
            if it.type == "identifier":
                pairs.append(f"default:{_text(it)}")
            elif it.type == "namespace_import":
                taken = f"{_text(it.named_children[0])}={taken}"
            else:
                pairs += [_property(its, own) for its, own in _pairs(it)]
        begin = f"const{{{','.join(pairs)}}}=" if pairs else "const " if "=" in taken else ""
        self._replace(node, f"{begin}{taken};")

    def _export(self, node: Node) -> None:
        if declared := node.child_by_field_name("declaration"):
            # Libraries that are compiled for old browsers declare their constants with `var`.
            is_own_var = declared.type == "variable_declaration" and not self._name.startswith(SHORT)
            if is_own_var or _text(declared).startswith("let"):
                raise CannotJoin(f"{self._name} exports a variable that may change: {_text(node)[:60]}")
            is_default = any(child.type == "default" for child in node.children)
            names = _declared_names(declared)
            self._exports |= {"default": names[0]} if is_default else {name: name for name in names}
            self._changes.append((node.start_byte, declared.start_byte, ""))
        elif value := node.child_by_field_name("value"):
            self._exports["default"] = "$default"
            self._changes.append((node.start_byte, value.start_byte, "const $default="))
        elif node.children[1].type == "*":
            self._re_exported.append(f"modules.get('{self._add_import(node)}')")
            self._replace(node, "")
        elif node.children[1].type == "namespace_export":
            name = _text(node.children[1].named_children[0])
            self._exports[name] = f"modules.get('{self._add_import(node)}')"
            self._replace(node, "")
        else:  # export {a as b}, perhaps from elsewhere
            there = f"modules.get('{self._add_import(node)}')." if node.child_by_field_name("source") else ""
            self._exports |= {its: there + own for own, its in _pairs(node.named_children[0])}
            self._replace(node, "")

    def _add_import(self, node: Node) -> str:
        source = node.child_by_field_name("source")
        assert source is not None
        if any(child.type == "import_attribute" for child in node.children):
            raise CannotJoin(f"{self._name} imports what is no module: {_text(node)[:60]}")
        other = resolve_address(self._name, _text(source)[1:-1])
        self._imports[other] = None
        return other

    def _fetch(self, node: Node) -> None:
        """Replace a dynamic import such as `import('./a.js')`; what is not beside static/js stays as it
        is."""
        arguments = node.child_by_field_name("arguments")
        address = _text(arguments.named_children[0]) if arguments else ""
        if address[1:2] == ".":
            other = resolve_address(self._name, address[1:-1])
            self._fetches[other] = None
            self._replace(node, f"modules.later({address[0]}{other}{address[-1]})")


def resolve_address(name: str, address: str) -> str:
    """Return the path in static/ to which an address leads from the module of that name."""
    parts = name.split("/")[:-1]
    for part in address.split("/"):
        if part == "..":
            parts.pop()
        elif part != ".":
            parts.append(part)
    return "/".join(parts)


def _text(node: Node) -> str:
    return (node.text or b"").decode()


def _pairs(names: Node) -> Iterator[tuple[str, str]]:
    """Yield the name and the alias of each import or export: (a, a) and (b, c) for `{a, b as c}`."""
    for it in names.named_children:
        name, alias = (it.child_by_field_name(field) for field in ("name", "alias"))
        name = name or it.children[0]  # `default`
        yield _text(name), _text(alias or name)


def _property(name: str, value: str) -> str:
    return name if name == value else f"{name}:{value}"


def _declared_names(node: Node) -> list[str]:
    """Return the names that a declaration introduces."""
    name = node.child_by_field_name("name")
    if name is not None:
        return [_text(name)]
    patterns = (it.named_children[0] for it in node.named_children if it.type == "variable_declarator")
    return [_text(name) for pattern in patterns for name in declared_by(pattern)]


def _at_top(node: Node) -> bool:
    """Return whether a node of the syntax tree is in no function."""
    while node.parent is not None:
        node = node.parent
        if node.type in FUNCTIONS:
            return False
    return True
