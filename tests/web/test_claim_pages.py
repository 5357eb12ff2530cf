"""A claim's page brings its title, and the ways on from its end."""

import json
import re

import pytest

from app.sim.show_me import claims
from tests.serving import Served, serving


def ways_on(served: Served, name: str) -> dict:
    recording = re.search(r'id="claim">(.*?)</script>', served.http.get(f"/show/{name}").text)
    assert recording
    return json.loads(recording[1])["waysOn"]


def test_the_header_has_the_title_before_any_script_runs(served: Served) -> None:
    title = claims()["2pc-veto"].scenario.title["en"]
    assert f'id="where">{title}</div>' in served.http.get("/show/2pc-veto").text


@pytest.mark.parametrize(("tab", "query"), [("2pc", "show=2pc"), ("znodes", "show=zookeeper&picture=tree")])
def test_the_next_claim_is_of_the_same_tab(served: Served, tab: str, query: str) -> None:
    *_, before, last = (it for it in claims().values() if it.tab == tab)
    following = {"title": dict(last.scenario.title), "path": last.address}
    assert ways_on(served, before.name) == {"next": following, "live": f"/live?{query}"}
    assert ways_on(served, last.name) == {"live": f"/live?{query}"}


def test_without_a_live_room_the_way_back_opens_the_protocol() -> None:
    with serving(live=False) as served:
        assert ways_on(served, "2pc-veto")["live"] == "/open?protocol=2pc"
