"""What the other tests find in the announcer is really spoken by a screen reader."""

import pytest

from tests.browser.orca import listening
from tests.browser.test_engines import WORDS, wait_for
from tests.people.rooms import room_at

pytestmark = [pytest.mark.slow, pytest.mark.needs("Firefox", "Orca")]


def test_orca_reads_who_leads_after_a_crash_and_what_a_log_holds(served, tmp_path):
    with listening(tmp_path) as orca:
        page = orca.browser
        room = room_at(served, 400)  # it has a leader, and stands still
        page.open(served.address + room.driver.replace("#", "?open=tools#"))
        wait_for(
            page, "document.querySelector('.ready .node.leads') && document.querySelector('.invitation')"
        )
        orca.focus(".invitation[data-action$=crash-leader]", heard="Crash the leader")
        orca.press("Return")
        wait_for(page, f"({WORDS}).includes('is the new leader')")
        page.run("""document.querySelector('[data-action="time.toggle"]').click()""")
        orca.press("alt+w", until=r"n\d: leader, term 2.*n1 is down")
        orca.focus(".board-text [tabindex='0']", heard="n1, crashed")
        orca.press("Right", until="no-op, term 1, .*committed")


def test_with_orca_typing_fills_the_name_of_a_new_znode(served, tmp_path):
    with listening(tmp_path) as orca:
        page = orca.browser
        page.open(f"{served.address}/live?show=znodes")
        wait_for(page, "document.querySelector('.ready .zt-create')")
        orca.focus(".zt-create", heard="New znode")
        orca.press("Return")
        wait_for(page, "document.activeElement.matches('dialog input')")
        orca.hear("Focus mode")
        for key in "hbt":  # in browse mode, these go to the next heading, button and table
            orca.press(key)
        wait_for(page, "document.querySelector('dialog input').value.endsWith('hbt')")
