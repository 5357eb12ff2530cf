"""EDN, the notation of Clojure (https://github.com/edn-format/edn), read as the values that JSON has."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence, Set
from decimal import Decimal
from typing import Any

TAG = re.compile(r"#([a-zA-Z][^\s,()\[\]{}\";]*)")
POSITION = re.compile(r"(?:lexpos |^LexToken\(.*,(?=\d+\)$))(\d+)", re.DOTALL)
"""Where edn-format's message has the place of a mistake."""


class NoEdn(ValueError):
    """The text is not EDN."""


def read_edn(text: str) -> list[Any]:
    """Return the values of the text. Keywords become texts without their colon, maps dictionaries, and other
    collections lists; a tagged value loses its tag. Raises NoEdn, which names the line if that is known."""
    import edn_format  # the browser's Python does not have it

    for tag in set(TAG.findall(text)):
        edn_format.add_tag(tag, lambda value: value)
    try:
        return list(map(_plain, edn_format.loads_all(text.replace("\r", " "), write_ply_tables=False)))
    except (
        ValueError,
        TypeError,
        AttributeError,
        ArithmeticError,
        NotImplementedError,
        RecursionError,
    ) as error:
        if found := POSITION.search(str(error)):
            at = int(found[1])
            line = text.count("\n", 0, at) + 1
            raise NoEdn(f"line {line}: {text[at : at + 20]!r}") from None
        raise NoEdn(str(error).replace("EOF Reached", "a closing bracket is missing")) from None


def _plain(value: Any) -> Any:
    if value is None or isinstance(value, str | int | float):
        return value
    if hasattr(value, "name"):  # a keyword or a symbol
        return value.name
    if isinstance(value, Mapping):
        return {str(_plain(key)): _plain(it) for key, it in value.items()}
    if isinstance(value, Sequence | Set):
        return list(map(_plain, value))
    return float(value) if isinstance(value, Decimal) else str(value)
