"""One server for all courses of a file."""

import pytest

from tests.serving import serving


@pytest.fixture(scope="module")
def served():
    with serving(
        live=False, rooms_per_minute=10_000, max_rooms=1_000, max_classes=1_000, class_days=30, course_days=90
    ) as running:
        yield running
