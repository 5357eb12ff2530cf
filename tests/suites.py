"""A pytest plugin for `--suite` and `--shard`. tests/README.md describes the suites."""

from __future__ import annotations

import re
from argparse import ArgumentTypeError
from collections import defaultdict
from zlib import crc32

import pytest

SUITES = ("basic", "ci", "long", "slow")
"""Each test is in exactly one of the first three. `slow` is a part of `long`."""
LEFT_TO_CI = (
    "tests/browser/",
    "tests/pages/",
    "tests/visitors/",
    "tests/transcripts/",
    "tests/predictions/",
    "tests/check/raft_lab/",
    "tests/operate/logs/",
    "tests/teach/courses/",
    "tests/teach/lti/",
)
"""The costliest folders. `make test` has only their tests that are marked `basic`."""
WHOLE_IN_CI = ("tests/released/", "tests/browser/test_released_storage.py")
"""They guard what users have stored, so even their slow tests run for every change."""


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--suite", choices=SUITES, help="run only the tests of this suite")
    parser.addoption("--shard", type=_shard, default="1/1", metavar="K/N", help="run part K of N parts")


def _shard(text: str) -> tuple[int, int]:
    found = re.fullmatch(r"(\d+)/(\d+)", text)
    if not found or not 1 <= int(found[1]) <= int(found[2]):
        raise ArgumentTypeError(f"a shard is K/N with K from 1 to N, such as 2/4, and not {text!r}")
    return int(found[1]), int(found[2])


def pytest_itemcollected(item: pytest.Function) -> None:
    if item.nodeid.startswith("tests/browser/"):
        item.add_marker("browser")
    parameters = item.callspec.params.values() if hasattr(item, "callspec") else ()
    if "postgresql" in (*item.fixturenames, *parameters):
        item.add_marker(pytest.mark.needs("PostgreSQL"))


def suite_of(item: pytest.Item) -> str:
    marks = {mark.name for mark in item.iter_markers()}
    if "slow" in marks:
        return "ci" if item.nodeid.startswith(WHOLE_IN_CI) else "long"
    is_costly = "ci" in marks or item.nodeid.startswith(LEFT_TO_CI)
    return "ci" if "needs" in marks or (is_costly and "basic" not in marks) else "basic"


def slow_suite(items: list[pytest.Item]) -> set[pytest.Item]:
    """Return a sample of each function that CI leaves out: its own sample if it has one, and otherwise its
    first and last input. In a product of parameters, these two differ in all."""
    functions = defaultdict(list)
    for item in items:
        functions[item.nodeid.partition("[")[0]].append(item)
    chosen = set()
    for inputs in functions.values():
        if all(suite_of(item) == "long" for item in inputs):
            sample = [item for item in inputs if not _is_slow_input(item)]
            chosen.update(sample if 0 < len(sample) < len(inputs) else (inputs[0], inputs[-1]))
    return chosen


def _is_slow_input(item: pytest.Item) -> bool:
    return hasattr(item, "callspec") and any(mark.name == "slow" for mark in item.callspec.marks)


@pytest.hookimpl(tryfirst=True)  # before -k and --shuffle, which must not change a sample
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """A shard has whole files, so that their fixtures are made once."""
    suite, (shard, shards) = config.getoption("suite"), config.getoption("shard")
    slow = slow_suite(items) if suite == "slow" else set()

    def is_chosen(item: pytest.Item) -> bool:
        file = item.nodeid.partition("::")[0]
        return (item in slow or suite in (None, suite_of(item))) and crc32(
            file.encode()
        ) % shards == shard - 1

    config.hook.pytest_deselected(items=[item for item in items if not is_chosen(item)])
    items[:] = filter(is_chosen, items)
