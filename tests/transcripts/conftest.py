import pytest

from tests.transcripts.browsers import started_browsers


@pytest.fixture(scope="session")
def browsers():
    with started_browsers() as started:
        yield started
