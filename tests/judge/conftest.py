"""Each process serves all files: Node needs longer to load the front end than to judge most runs."""

import pytest

from tests.judge.detours import detour_judge
from tests.predictions.asking import asking
from tests.visitors.visitors import browsing


@pytest.fixture(scope="session")
def judge():
    with detour_judge() as page:
        yield page


@pytest.fixture(scope="session")
def ask():
    with asking() as page:
        yield page


@pytest.fixture(scope="session")
def browser():
    with browsing() as running:
        yield running
