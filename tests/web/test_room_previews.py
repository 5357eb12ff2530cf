"""What a chat shows where somebody pastes a room's address."""

import re

import pytest


@pytest.mark.parametrize(
    ("query", "protocol"), [("", "raft"), ("?show=2pc", "2pc"), ("?show=%3Cb%3E", "raft")]
)
def test_the_live_room_has_a_preview_of_the_tab_that_it_opens(served, query, protocol):
    page = served.http.get(f"/live{query}", headers={"accept": "text/html"}).text
    card = dict(re.findall(r'property="og:(\w+)" content="([^"]*)"', page))
    assert card["title"] == "The live cluster"
    assert re.search(rf"picture\.png\?protocol={protocol}&.*caption=false$", card["image"])
