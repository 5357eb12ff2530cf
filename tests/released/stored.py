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
CLASSES = json.loads((HERE / "classes-e7eb4c04.json").read_text(encoding="utf-8"))
"""Classes that were held in a browser, by what they stood in when their server stopped."""


@contextmanager
def serving_sample(name, folder, day, **settings):
    """Classes and rooms are deleted by age, so the wall clock runs on from a fixed day."""
    file = folder / "q.db"
    file.write_bytes(gzip.decompress((HERE / f"{name}.db.gz").read_bytes()))
    now = time.time
    ahead = now() - day.timestamp()
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(time, "time", lambda: now() - ahead)
        with serving(database=str(file), **settings) as served:
            yield served


def serving_classes(folder):
    return serving_sample("classes-e7eb4c04", folder, datetime(2026, 12, 31, 19, 46, tzinfo=UTC), live=False)
