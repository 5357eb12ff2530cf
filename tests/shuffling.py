"""A pytest plugin for `--shuffle SEED`, which finds tests that depend on what ran before them."""

from __future__ import annotations

from hashlib import sha256

import pytest


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--shuffle", type=int, metavar="SEED", help="run the tests in the order of this seed")


def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """Folders and files stay together, so that their fixtures are made once. A test's place depends only on
    its name, so a selection of tests has the order that they had in the whole run."""
    if (seed := config.getoption("shuffle")) is not None:
        items.sort(key=lambda item: [_place(seed, node.nodeid) for node in item.listchain()])


def _place(seed: int, name: str) -> bytes:
    return sha256(f"{seed} {name}".encode()).digest()
