"""Files that people bring: text as their editor saved it, and the TOML in it."""

from __future__ import annotations

import re
import sys
from pathlib import Path
from typing import Any

import tomli

from app.sim.encoding import decode_text
from app.sim.errors import Refused
from app.sim.wellformed import DEEPEST, check_nesting, check_toml

PIPE = Path("-")


def read_text(path: Path, name: str = "") -> str:
    """Read the text of a file, in any encoding that `decode_text` reads and with any kind of line ends. The
    path `-` means standard input.

    Raises Refused, which calls the file `name` if that is given.
    """
    try:
        data = sys.stdin.buffer.read() if path == PIPE else path.read_bytes()
    except OSError as error:
        raise Refused("file", path=name or str(path), what=error.strerror or "") from None
    text = decode_text(data, name or str(path))
    return text.replace("\r\n", "\n").replace("\r", "\n")


def parse_toml(text: str) -> dict[str, Any]:
    """Parse a TOML document. Raises Refused, naming the line."""
    try:
        check_toml(text)
        values = tomli.loads(text)
        check_nesting(values)
    except RecursionError:
        raise Refused("toml", what=Refused("too-deep", most=DEEPEST)) from None
    except (tomli.TOMLDecodeError, Refused) as error:
        raise Refused(
            "toml", what=error if isinstance(error, Refused) else _cause(text, str(error))
        ) from None
    return values


def _cause(text: str, said: str) -> Refused | str:
    """Return the cause of the most common mistakes in the reader's language, and else what tomli said."""
    if place := re.search(r"at line (\d+), column (\d+)\)$", said):
        line, column = map(int, place.groups())
        if said.startswith(("Cannot overwrite", "Cannot declare", "Duplicate inline")):
            return Refused("toml-twice", line=line)
        if said.startswith(r"Illegal character '\n'"):
            return Refused("toml-unclosed", line=line)
        if re.match("[“”‘’，＝［］【】]", found := text.split("\n")[line - 1][column - 1 : column]):
            return Refused("toml-wide", line=line, found=found)
        if found in ("\xa0", "\u3000"):
            return Refused("toml-space", line=line, column=column)
    return said
