"""Files in the encodings that people save them in: read right, or refused with the likely encoding."""

from __future__ import annotations

import pytest

from app.sim.encoding import decode_text
from app.sim.errors import Refused
from tests.encodings import READ, REFUSED, text_of
from tests.sweeping import for_each


@for_each("name", READ)
def test_a_text_is_read_in_its_encoding(name: str) -> None:
    assert decode_text(READ[name], "a.toml") == text_of(name)


@for_each("name", REFUSED)
def test_what_cannot_be_read_for_certain_is_refused_by_name(name: str) -> None:
    data, code, named = REFUSED[name]
    with pytest.raises(Refused) as refused:
        decode_text(data, "a.toml")
    assert refused.value.code == code
    params = refused.value.params
    assert params.get("encoding", params.get("line")) == named
    assert "a.toml" in refused.value.message("zh")
