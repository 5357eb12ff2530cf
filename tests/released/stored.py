"""Serves a database of an earlier release."""

import gzip
import json
import time
from contextlib import contextmanager
from datetime import UTC, datetime
from pathlib import Path

import pytest

from tests.serving import serving

HERE = Path(__file__).parent
DAYS = {
    "e7eb4c04": datetime(2026, 12, 31, 19, 46, tzinfo=UTC),
    "1.2.0": datetime(2027, 1, 3, 9, 37, tzinfo=UTC),
    "1.3.0": datetime(2027, 1, 4, 21, 0, tzinfo=UTC),
    "1.4.0": datetime(2027, 1, 5, 9, 40, tzinfo=UTC),
    "1.5.0": datetime(2027, 1, 8, 17, 3, tzinfo=UTC),
}
"""When the server of each release stopped."""
CLASSES = {
    name: was | {"release": release}
    for release in DAYS
    for name, was in json.loads((HERE / f"classes-{release}.json").read_text(encoding="utf-8")).items()
}
"""Classes that were held in a browser, by what they stood in when their server stopped."""
EXPERIMENTS = {
    name: was
    for release in ("1.3.0", "1.4.0", "1.5.0")
    for name, was in json.loads((HERE / f"experiments-{release}.json").read_text(encoding="utf-8")).items()
}
"""Links of every tab, shared before and after *Go on*. Each of the `actions` is an event and its commands."""


@contextmanager
def serving_sample(name, folder, day, **settings):
    """Classes end and deadlines pass, so the wall clock runs on from a fixed day."""
    file = folder / "q.db"
    file.write_bytes(gzip.decompress((HERE / f"{name}.db.gz").read_bytes()))
    now = time.time
    ahead = now() - day.timestamp()
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(time, "time", lambda: now() - ahead)
        with serving(database=str(file), **settings) as served:
            yield served


def serving_classes(release, folder):
    return serving_sample(f"classes-{release}", folder, DAYS[release], live=False)
