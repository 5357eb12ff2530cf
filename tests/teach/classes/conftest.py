"""One server for all classes of a file."""

from __future__ import annotations

from collections.abc import Iterator

import pytest

from tests.serving import Served, serving
from tests.teach.classes.held import Class, MakeClass


@pytest.fixture(scope="module")
def served() -> Iterator[Served]:
    with serving(rooms_per_minute=10_000, max_rooms=1_000, max_classes=1_000, class_days=30) as running:
        yield running


@pytest.fixture
def a_class(served: Served) -> MakeClass:
    return lambda **config: Class(served, **config)
