"""What the other tests find in the announcer is really spoken by a screen reader."""

import pytest

from tests.browser.lasting import room_at
from tests.browser.orca import listening
from tests.browser.test_engines import wait_for

pytestmark = [pytest.mark.browser, pytest.mark.slow, pytest.mark.needs("Firefox", "Orca")]


def test_orca_tells_a_crash_and_the_election_that_follows(served, tmp_path):
    with listening(tmp_path) as orca:
        orca.open(served.address + room_at(served, 400).driver)  # it has a leader, and stands still
        wait_for(orca.browser, "document.querySelector('.ready .node.leads') && document.querySelector('.invitation')")
        orca.browser.run("document.querySelector('.invitation').focus()")
        orca.wait_to_hear("Crash the leader")
        orca.press("Return")
        orca.wait_to_hear(r"n\d won term 2")
