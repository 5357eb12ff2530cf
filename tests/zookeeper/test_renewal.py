"""What a real client and a script find after the live room has been renewed."""

import pytest

from tests.serving import wait_until
from tests.zookeeper.live import leave, live


@pytest.mark.ci
def test_a_znode_and_a_branchs_name_outlast_a_renewal():
    with live(speed=0.02, max_events=2_000) as it:
        room, served = it.room, it.served
        client = it.client()
        client.create("/kept", b"1")
        leave(it.clients.pop())
        wait_until(lambda: not served.inside(lambda: room.clock.has_clients))
        line = it.timeline
        served.inside(lambda: room.clock.run_to(room.tree.current, line.time + 1_500_000, 15_000))
        with served.enter():
            wait_until(lambda: room.tree.current.id == "b1-2")
        old = "/api/rooms/live/branches/b1"
        assert served.http.get(f"{old}/excerpt?service=2pc").json()["branch"] == "b1-2"
        assert served.http.get(f"{old}/excerpt?service=none").status_code == 422
        for route in ("history", "journal"):
            refusal = served.http.get(f"{old}/{route}?seq={line.head}")
            assert (refusal.status_code, refusal.json()["code"]) == (410, "moment-discarded")
        assert it.client().get("/kept")[0] == b"1"
