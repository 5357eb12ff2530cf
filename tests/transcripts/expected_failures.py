"""For each transcript, the ways of running in which it differs from its file."""

import pytest

DIFFERS = pytest.mark.xfail(reason="the page races its room", raises=AssertionError)
DIFFERING = {
    "buttons-raft": "250ms 1000ms reload",
    "claim-start-over": "250ms 1000ms reload",
}
