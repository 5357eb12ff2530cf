"""What the other tests find in the announcer is really spoken by a screen reader."""

import pytest

from tests.browser.engines import WORDS, read_until, step_through_stories, wait_for
from tests.browser.orca import listening
from tests.people.rooms import room_at


def hear_who_leads_after_a_crash_and_what_a_log_holds(orca, served):
    page = orca.browser
    room = room_at(served, 400)  # it has a leader, and stands still
    step_through_stories(page, served)
    page.open(served.address + room.driver.replace("#", "?open=tools#"))
    wait_for(page, "document.querySelector('.ready .node.leads') && document.querySelector('.invitation')")
    orca.focus(".invitation[data-action$=crash-leader]", heard="Crash the leader")
    orca.press("Return")
    read_until(page, f"({WORDS}).includes('is the new leader')")
    orca.press("alt+w", until=r"n\d: leader, term 2.*n1 is down")
    orca.focus(".board-text [tabindex='0']", heard="n1, crashed")
    orca.press("Right", until="no-op, term 1, .*committed")


def type_the_name_of_a_new_znode(orca, served):
    page = orca.browser
    page.open(
        served.address + room_at(served, 700, services=["zookeeper"]).driver.replace("#", "?show=znodes#")
    )
    wait_for(page, "document.querySelector('.ready .zt-create')")
    orca.focus(".zt-create", heard="New znode")
    orca.press("Return")
    wait_for(page, "document.activeElement.matches('dialog input')")
    orca.hear("Focus mode")
    for key in "hbt":  # in browse mode, these go to the next heading, button and table
        orca.press(key)
    wait_for(page, "document.querySelector('dialog input').value.endsWith('hbt')")


@pytest.mark.needs("Firefox", "Orca")
def test_orca_reads_a_room_and_lets_letters_into_a_field(served, tmp_path):
    with listening(tmp_path) as orca:
        type_the_name_of_a_new_znode(orca, served)
        hear_who_leads_after_a_crash_and_what_a_log_holds(orca, served)
