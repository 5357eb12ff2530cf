"""Regular expressions that each supported Python matches alike: until 3.11.4, one went wrong where what a
possessive repetition repeats has alternatives, looks ahead or may take less."""

import ast
import re
import re._constants as codes
import re._parser as parser
from collections.abc import Iterator
from pathlib import Path
from typing import Any

ROOT = Path(__file__).parents[1]

POSSESSIVE = re.compile(r"(?:[*+?]|\})\+")
RISKY = (codes.BRANCH, codes.MAX_REPEAT, codes.MIN_REPEAT, codes.ASSERT, codes.ASSERT_NOT)


def patterns(file: Path) -> Iterator[str]:
    """Yield the texts of a module that may be regular expressions with possessive repetitions."""
    if not POSSESSIVE.search(file.read_text(encoding="utf-8")):
        return
    for node in ast.walk(ast.parse(file.read_bytes())):
        if isinstance(node, ast.JoinedStr):
            text = "".join(str(it.value) if isinstance(it, ast.Constant) else "1" for it in node.values)
        elif isinstance(node, ast.Constant) and isinstance(node.value, str):
            text = node.value
        else:
            continue
        if POSSESSIVE.search(text):
            yield text


def parts(pattern: Any, is_repeated: bool = False) -> Iterator[tuple[bool, Any]]:
    """Yield each operation, and whether a possessive repetition repeats it."""
    for code, arguments in pattern:
        yield is_repeated, code
        inner = is_repeated or code is codes.POSSESSIVE_REPEAT
        for each in _patterns_in(arguments):
            yield from parts(each, inner)


def _patterns_in(value: Any) -> Iterator[Any]:
    if isinstance(value, parser.SubPattern):
        yield value
    elif isinstance(value, list | tuple):
        for each in value:
            yield from _patterns_in(each)


def goes_wrong(text: str) -> bool:
    try:
        pattern = parser.parse(text, re.DOTALL)
    except re.error:  # no regular expression, but a sentence
        return False
    return any(is_repeated and code in RISKY for is_repeated, code in parts(pattern))


def test_what_is_repeated_for_good_is_matched_in_one_way() -> None:
    assert goes_wrong(r"(?:a|bc)*+")
    files = [*(ROOT / "app").rglob("*.py"), *(ROOT / "protocols").rglob("*.py")]
    assert [(file.name, text) for file in files for text in patterns(file) if goes_wrong(text)] == []
