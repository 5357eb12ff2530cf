"""A whole class of 45 minutes (whole_plan.py also holds it with five hundred, and browsers)."""

from __future__ import annotations

import asyncio
from pathlib import Path

import pytest

from tests.teach.classes.whole_plan import whole

COUNT = 12


@pytest.mark.ci
def test_nothing_that_was_acknowledged_in_a_whole_plan_is_lost(tmp_path: Path) -> None:
    """The server is killed while they answer, a phone sleeps, the lead comes back."""
    found = asyncio.run(whole(tmp_path / "db", COUNT))
    assert found["answers"] > 8 * COUNT
    assert found["lost"] == 0
    assert found["students"] == COUNT
    assert found["solved"] == found["solvers"] > 0
    assert found["foreseen"] == found["predicted"] > 0
    assert found["written"] == 1
