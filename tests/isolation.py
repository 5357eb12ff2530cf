"""Undoes what a test adds to its process: protocols, their texts and their files."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from app import texts
from app.custom_protocols import shelf
from protocols import registry

TABLES: tuple[Any, ...] = (registry.PROTOCOLS, texts._added, texts._always, shelf._files)
TEXT_CACHES = (
    texts._files_at,
    texts._merge_catalogues,
    texts._complete_catalogue,
    texts._full_catalogue_at,
    texts._as_json,
)


@contextmanager
def protocols_restored() -> Iterator[None]:
    before = [dict(table) for table in TABLES]
    try:
        yield
    finally:
        if before != [dict(table) for table in TABLES]:
            _restore(before)


def _restore(before: list[dict[str, Any]]) -> None:
    """No table is empty in between, because a server in another thread may be reading it."""
    for table, earlier in zip(TABLES, before, strict=True):
        for name in table.keys() - earlier.keys():
            del table[name]
        table.update(earlier)
    for forget in registry._caches:
        forget()
    for cached in TEXT_CACHES:
        cached.cache_clear()
