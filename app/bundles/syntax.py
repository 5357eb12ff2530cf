"""Parses JavaScript with tree-sitter, and removes its comments and white space."""

from __future__ import annotations

import re
from collections.abc import Iterator
from functools import cache
from itertools import pairwise
from typing import TYPE_CHECKING

if TYPE_CHECKING:  # loaded with the first script: where the program runs in a page itself, it joins none
    from tree_sitter import Language, Node, Query

LITERALS = frozenset(("string", "template_string", "regex"))
"""Nodes that are copied whole, as one token."""
CONTINUED = frozenset(("{", "(", "[", ";", ",", ":", "?", "=", "=>", "&&", "||", "??"))
"""A line break after one of these tokens never ends a statement."""
CONTINUING = frozenset(("}", ")", "]", ";", ",", ":", "?", ".", "&&", "||", "??"))
"""Nor does one before these."""
NEEDLESS_BEFORE = frozenset(((",", ")"), (",", "}"), (";", "}")))
"""Pairs of tokens whose first can be left out."""
SELF_ENDING = frozenset(
    (
        *("function_declaration", "method_definition", "class_declaration", "try_statement", "catch_clause"),
        *("if_statement", "else_clause", "for_statement", "for_in_statement", "while_statement"),
    )
)
"""Nodes that need no semicolon after their block."""
MERGING = frozenset((b"++", b"--", b"//", b"/*", b"<!"))
"""Characters that together begin another operator, or a comment."""
WORD = re.compile(rb"[\w$\\\x80-\xff]")
LINE_BREAK = re.compile("\n|\r|\u2028|\u2029".encode())
FUNCTIONS = frozenset(
    (
        "arrow_function",
        "function_declaration",
        "function_expression",
        "generator_function",
        "generator_function_declaration",
        "method_definition",
    )
)


@cache
def _language() -> Language:
    import tree_sitter_javascript
    from tree_sitter import Language

    return Language(tree_sitter_javascript.language())


@cache
def _query(text: str) -> Query:
    from tree_sitter import Query

    return Query(_language(), text)


def parse_code(code: bytes) -> Node:
    from tree_sitter import Parser

    return Parser(_language()).parse(code).root_node


def find_nodes(root: Node, query: str) -> list[Node]:
    """Return the nodes that the query captures as `it`, from the first to the last."""
    from tree_sitter import QueryCursor

    nodes = QueryCursor(_query(query)).captures(root).get("it", [])
    return sorted(nodes, key=lambda node: node.start_byte)


def declared_by(pattern: Node) -> Iterator[Node]:
    """Yield the names that a pattern declares, without those that its default values use."""
    if pattern.type in ("identifier", "shorthand_property_identifier_pattern"):
        yield pattern
    elif pattern.type in ("assignment_pattern", "object_assignment_pattern"):
        yield from declared_by(pattern.named_children[0])
    elif pattern.type == "pair_pattern":
        yield from declared_by(pattern.named_children[-1])
    else:
        for part in pattern.named_children:
            yield from declared_by(part)


def minify(code: bytes) -> bytes:
    """Return the same program without comments and needless white space, and with shorter spellings.

    It decides between whole tokens, since characters alone do not tell `.5` from `.name`.
    """
    tokens = [*_tokens(parse_code(code))]
    pieces = list[bytes]()
    for (token, text), (following, following_text) in pairwise(tokens):
        if (token.type, following.type) in NEEDLESS_BEFORE and not _is_empty_statement(token):
            continue
        pieces.append(_shortened(token.type, text))
        gap = code[token.end_byte : following.start_byte]
        if LINE_BREAK.search(gap) and _may_need_semicolon(token, following):
            pieces.append(b"\n")
        elif gap and _would_merge(token.type, text, following_text):
            pieces.append(b" ")
    return b"".join([*pieces, *(text for _, text in tokens[-1:])])


def _tokens(root: Node) -> Iterator[tuple[Node, bytes]]:
    """Yield each token with its text, in order and without comments."""
    waiting = root.children[::-1]
    while waiting:
        node = waiting.pop()
        if node.child_count and node.type not in LITERALS:
            waiting += node.children[::-1]
        elif node.type != "comment" and node.text:
            yield node, node.text


def _shortened(kind: str, text: bytes) -> bytes:
    """Return `let` for `const`, whose misuse the type checker finds, and `.5` for `0.5`."""
    if kind == "const":
        return b"let"
    return text[1:] if kind == "number" and re.match(rb"0\.\d", text) else text


def _may_need_semicolon(token: Node, following: Node) -> bool:
    """Return whether a line break between two tokens may stand for a semicolon."""
    if token.type in CONTINUED or following.type in CONTINUING:
        return False
    if _begins_body(following):
        return False
    block = token.parent
    if token.type != "}" or block is None or block.type not in ("statement_block", "class_body"):
        return True
    return block.parent is None or block.parent.type not in SELF_ENDING


def _begins_body(token: Node) -> bool:
    """Return whether a token is the first of what an `if` or a loop runs."""
    node = token
    while node.parent is not None and node.parent.start_byte == token.start_byte:
        node = node.parent
    bodies = (
        (node.parent.child_by_field_name(name) for name in ("consequence", "body")) if node.parent else ()
    )
    return node in bodies


def _is_empty_statement(token: Node) -> bool:
    """Return whether a semicolon is a statement by itself, as in `while (next());`."""
    return token.parent is not None and token.parent.type == "empty_statement"


def _would_merge(kind: str, text: bytes, following: bytes) -> bool:
    """Return whether two tokens would be read differently without a space between them."""
    if kind == "number" and following.startswith(b"."):
        return True
    if WORD.match(following):
        return kind in ("number", "regex") or WORD.match(text[-1:]) is not None
    return text[-1:] + following[:1] in MERGING
