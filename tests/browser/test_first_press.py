"""The first press in a room waits for no download."""

import pytest

from tests.browser.sizes import PHONE
from tests.people.held import PLAYHEAD

NO_LONG_TIMERS = """;{
  const later = setTimeout;
  window.setTimeout = (run, ms) => (ms >= 5000 ? 0 : later(run, ms));
}"""


@pytest.mark.slow
def test_the_player_comes_with_the_buttons(open_page, make_room, served):
    room = make_room()
    served.inside(lambda: served.hub.rooms[room.id].tree.current.timeline.advance(2_000_000))
    page = open_page(room.driver, PHONE, script=NO_LONG_TIMERS)
    page.wait_for_function(f"() => Boolean({PLAYHEAD}.roomPlayer)")
