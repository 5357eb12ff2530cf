"""For each transcript, the ways of running in which it is known to differ from its file."""

import pytest

DIFFERS = pytest.mark.xfail(reason="the page races its room", raises=AssertionError)
DIFFERING = {"buttons-2pc": "250ms reload"}
