"""A pytest plugin for `--suite` and `--shard`. tests/README.md describes the suites."""

from __future__ import annotations

import re
from argparse import ArgumentTypeError
from zlib import crc32

import pytest

SUITES = ("basic", "ci", "long")
"""Each test is in exactly one."""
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
WHOLE_IN_CI = re.compile(r"^tests/released/|/test_released_")
"""These guard what users have stored, so all their inputs run for every change."""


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
    if "long" in marks:
        return "ci" if WHOLE_IN_CI.search(item.nodeid) else "long"
    is_costly = "ci" in marks or item.nodeid.startswith(LEFT_TO_CI)
    return "ci" if "needs" in marks or (is_costly and "basic" not in marks) else "basic"


def _function_of(item: pytest.Item) -> str:
    return item.nodeid.partition("[")[0]


def _refuse_functions_outside_ci(items: list[pytest.Item]) -> None:
    in_ci = {_function_of(item) for item in items if suite_of(item) != "long"}
    if outside := sorted(set(map(_function_of, items)) - in_ci):
        raise pytest.UsageError(f"Every test function needs an input in CI, and these have none: {outside}")


@pytest.hookimpl(tryfirst=True)  # before -k, which could hide a function's sample
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """A shard has whole files, so that their fixtures are made once."""
    suite, (shard, shards) = config.getoption("suite"), config.getoption("shard")
    if suite:
        _refuse_functions_outside_ci(items)

    def is_chosen(item: pytest.Item) -> bool:
        file = item.nodeid.partition("::")[0]
        return suite in (None, suite_of(item)) and crc32(file.encode()) % shards == shard - 1

    config.hook.pytest_deselected(items=[item for item in items if not is_chosen(item)])
    items[:] = filter(is_chosen, items)
