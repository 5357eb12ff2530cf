"""Runs the command line as an installed program does."""

import io
import re
from contextlib import redirect_stderr, redirect_stdout
from importlib.metadata import entry_points


def command(*arguments: str) -> tuple[int, str]:
    """How it ends, and what it prints."""
    (script,) = entry_points(group="console_scripts", name="quorumscope")
    out, err = (io.TextIOWrapper(io.BytesIO(), "utf-8", write_through=True) for _ in "oe")
    with redirect_stdout(out), redirect_stderr(err):
        code = script.load()(list(arguments))
    return code, out.buffer.getvalue().decode()  # type: ignore[attr-defined]


def digests(text: str) -> list[str]:
    return re.findall(r"trace sha256 ([0-9a-f]+)", text)
