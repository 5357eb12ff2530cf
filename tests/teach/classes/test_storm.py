"""Many students at once: benchmarks/classes.py has five hundred."""

from __future__ import annotations

import asyncio
from pathlib import Path

import pytest

from tests.teach.classes.crowd import a_server, held, open_class

COUNT = 60


@pytest.mark.ci
def test_a_storm_loses_nothing(tmp_path: Path) -> None:
    """All join and answer, half come back at once, the lead disappears."""
    with a_server(tmp_path / "db") as (_, port):
        made, cookie = open_class(port)
        found = asyncio.run(held(port, made["id"], made["code"], cookie, COUNT, clicks=3))
    assert found["lost"] == 0
    assert found["without"] == 0
