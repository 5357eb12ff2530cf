"""Files in the encodings that people save them in: read right, or refused by name."""

from __future__ import annotations

import pytest

from app.resources import SCENARIOS
from app.sim.encoding import decode_text
from app.sim.errors import Refused
from tests.encodings import READ, REFUSED, text_of
from tests.sweeping import for_each


@for_each("name", READ)
def test_a_text_is_read_in_its_encoding(name: str) -> None:
    assert decode_text(READ[name], "a.toml") == text_of(name)


@for_each("name", REFUSED)
def test_what_cannot_be_read_is_refused_by_name(name: str) -> None:
    data, code = REFUSED[name]
    with pytest.raises(Refused) as refused:
        decode_text(data, "a.toml")
    assert refused.value.code == code
    assert "a.toml" in refused.value.message("zh")


def test_the_shipped_files_are_read_as_utf_8() -> None:
    """The browser's Python takes them for UTF-8 without asking."""
    files = [*SCENARIOS.rglob("*.toml"), *(SCENARIOS.parent / "app").rglob("*.toml")]
    assert files
    assert [it for it in files if decode_text(it.read_bytes(), "") != it.read_bytes().decode()] == []
