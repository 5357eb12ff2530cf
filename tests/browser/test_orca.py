"""What the other tests find in the announcer is really spoken by a screen reader."""

import pytest

from tests.browser.lasting import room_at
from tests.browser.orca import listening
from tests.browser.test_engines import WORDS, wait_for

pytestmark = [pytest.mark.slow, pytest.mark.needs("Firefox", "Orca")]


def test_orca_reads_who_leads_after_a_crash_and_what_a_log_holds(served, tmp_path):
    with listening(tmp_path) as orca:
        page = orca.browser
        room = room_at(served, 400)  # it has a leader, and stands still
        page.open(served.address + room.driver.replace("#", "?open=tools#"))
        wait_for(
            page, "document.querySelector('.ready .node.leads') && document.querySelector('.invitation')"
        )
        orca.focus(".invitation:nth-child(3)", heard="Crash the leader")
        orca.press("Return")
        wait_for(page, f"({WORDS}).includes('is the new leader')")
        page.run("""document.querySelector('[data-action="time.toggle"]').click()""")
        orca.press("alt+w", until=r"n\d: leader, term 2.*n1 is down")
        orca.focus(".board-text [tabindex='0']", heard="n1, crashed")
        orca.press("Right", until="no-op, term 1, .*committed")
