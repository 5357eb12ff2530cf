"""Where in a protocol's source each rule is applied: what the Code tab shows is the code that ran."""

from __future__ import annotations

import ast
import inspect
import linecache
from functools import lru_cache
from pathlib import Path
from typing import Any

from app.sim.errors import find
from app.sim.pieces import KEPT, Piece, pieces_of
from protocols.actor import Actor, parts_of
from protocols.registry import PROTOCOLS, Protocol, clients, protocol_of, until_replaced

HOME = Path(inspect.getfile(Actor)).parent.parent


@until_replaced
@lru_cache
def source_map(service: str) -> dict[str, Any]:
    """Return a protocol's source, and where its rules and handlers are in it: `{file, source, rules: {rule:
    [line, function, first, last]}, handlers: {function: [first, last]}, programs: {name: [first, last]}}`.

    Raises Refused for a service that does not exist.
    """
    find(service, (*PROTOCOLS, *clients()), "unknown-service")
    given = protocol_of(service).source
    if given is not None:
        return dict(given)
    paths = source_files(protocol_of(service))
    source = text_of(paths[0]) if len(paths) == 1 else joined_files(paths)
    pieces = pieces_of(source, str(paths[0]))
    functions = [(f, above, rules) for above, piece in pieces for f, rules in _functions(piece)]
    functions.sort(key=lambda found: found[0].col_offset)  # a method is worth more than what it is given
    programs = {f.__name__: name for name, f in protocol_of(service).actor.programs.items()}
    rules: dict[str, list[Any]] = {}
    for function, above, explained in functions:
        for rule, line in explained:
            rules.setdefault(rule, [line + above, function.name, *_lines(function, above)])
    return {
        "file": place_of(paths[0]) if len(paths) == 1 else f"{place_of(paths[0].parent)}/",
        "source": source,
        "rules": rules,
        "handlers": {f.name: _lines(f, above) for f, above, _ in functions},
        "programs": {
            programs[f.name]: _lines(f, above)
            for above, piece in pieces
            for f in piece.tree.body
            if isinstance(f, ast.AsyncFunctionDef) and f.name in programs
        },
    }


@lru_cache(maxsize=KEPT)
def _functions(piece: Piece) -> list[tuple[ast.FunctionDef, list[tuple[str, int]]]]:
    """Return the functions of a piece, each with the rules that it explains."""
    functions = [node for node in piece.nodes if isinstance(node, ast.FunctionDef)]
    return [
        (f, [(rule, line) for rule, line in explained_in(piece) if f.lineno <= line <= (f.end_lineno or 0)])
        for f in functions
    ]


def _lines(function: ast.FunctionDef | ast.AsyncFunctionDef, above: int) -> list[int]:
    return [function.lineno + above, (function.end_lineno or function.lineno) + above]


def source_files(protocol: Protocol) -> list[Path]:
    """Return the files in which a protocol's actor is written: its own, those of its messages and its state
    if it has a folder, those of the classes and parts that it is made of, and those of the programs that it
    runs."""
    bases = [c for c in protocol.actor.__mro__ if issubclass(c, Actor) and c is not Actor]
    programs = protocol.actor.programs.values()
    own = file_of(protocol.actor)
    modules = {c.__module__: c for c in (*protocol.actor.messages, protocol.state)}
    told = [file_of(c) for c in modules.values()]
    beside = [path for path in told if path.parent == own.parent != HOME / "protocols"]
    made_of = [file_of(part) for part in (*bases, *parts_of(protocol.actor), *programs)]
    return list(dict.fromkeys([own, *beside, *made_of]))


def file_of(made: Any) -> Path:
    try:
        return Path(inspect.getfile(made))
    except OSError:  # a class in a notebook, whose `__main__` has no file
        return Path(f"<{made.__module__}>")


def text_of(path: Path) -> str:
    """Return the text of a file, or the text that it had when it was read: a user's own protocol may have no
    file."""
    return "".join(linecache.getlines(str(path)))


def place_of(path: Path) -> str:
    """Return the path as users see it: within Quorumscope's folder, or only the name of a file from
    elsewhere."""
    return str(path.relative_to(HOME)) if path.is_relative_to(HOME) else path.name


def joined_files(paths: list[Path]) -> str:
    """Return several files as one text, each under its name."""
    return "\n\n".join(f"# ===== {place_of(path)} =====\n\n{text_of(path)}" for path in paths)


@lru_cache(maxsize=KEPT)
def explained_in(piece: Piece) -> list[tuple[str, int]]:
    """Return the rules that are explained in a piece of source text, each with its line. A choice of two
    rules counts as both."""
    return [
        (node.value, call.lineno)
        for call in piece.calls.get("explain", ())
        if call.args
        for node in ast.walk(call.args[0])
        if isinstance(node, ast.Constant) and isinstance(node.value, str)
    ]
