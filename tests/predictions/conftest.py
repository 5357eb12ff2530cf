import pytest

from tests.predictions.asking import asking


@pytest.fixture(scope="session")
def ask():
    with asking() as ask:
        yield ask
