"""Servers compute in the process of the tests."""

import pytest


@pytest.fixture(autouse=True)
def _no_worker_process(computing_here):
    """tests/web/test_worker_process.py has the real one."""
