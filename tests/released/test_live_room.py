"""A live room that a release has stored comes back with its branches, its own copies and its znodes."""

import json
from base64 import b64decode
from datetime import UTC, datetime
from functools import partial

import pytest

from app.rooms.hub import Hub
from app.server.live_room import make_live
from app.settings import Settings
from app.sim.grammar import parse
from tests.released.stored import HERE, serving_sample
from tests.released.test_programs import lost
from tests.rooms.test_actions import Page
from tests.serving import LIVE_TOKEN, serving
from tests.zookeeper.live import eventually


@pytest.fixture(params=["live-2aa89f96", "live-1.2.0", "live-1.3.0", "live-1.4.0", "live-1.5.0"])
def sample(request):
    return request.param


@pytest.fixture
def stored(sample):
    return json.loads((HERE / f"{sample}.json").read_text(encoding="utf-8"))


@pytest.fixture
def served(sample, tmp_path):
    with serving_sample(sample, tmp_path, datetime(2027, 1, 2, 20, tzinfo=UTC)) as served:
        yield served


def test_every_branch_has_its_run_and_the_znodes_are_there(served, stored):
    tree = served.hub.rooms["live"].tree
    assert tree.current.id == stored["current"]
    for name, was in stored["branches"].items():
        past = served.inside(lambda name=name, was=was: tree.get(name).timeline.fork(was["head"]))
        assert (tree.get(name).private, past.hash()) == (was["private"], was["hash"])
    znode = served.http.get(f"/api/rooms/live/branches/{tree.current.id}/znodes?path=/config/db").json()
    assert b64decode(znode["node"]["data"]) == b"primary"


@pytest.mark.parametrize("sample", ["live-1.3.0"])
def test_a_renewed_branch_answers_to_its_earlier_name(served, stored):
    found = served.http.get(f"/api/rooms/live/branches/{stored['replaced']}/znodes?path=/config/db").json()
    assert b64decode(found["node"]["data"]) == b"primary"
    assert stored["replaced"] not in {it.id for it in served.hub.rooms["live"].tree}


@pytest.mark.parametrize("sample", ["live-1.5.0"])
def test_a_sealed_znode_opens_only_for_a_driver(served, stored):
    path = f"/api/rooms/live/branches/{stored['current']}/znodes?path=/config/secret"
    assert served.http.get(path).json()["node"]["withheld"]
    found = served.http.get(path, headers={"Authorization": f"Bearer {LIVE_TOKEN}"}).json()
    assert b64decode(found["node"]["data"]) == b"the-crown-jewels"


def test_a_visitor_goes_on_in_their_own_copy(served, stored):
    (own,) = (name for name, was in stored["branches"].items() if was["private"])
    with served.enter(resume={"branch": own, "seq": 0}) as visitor:
        assert visitor.ask("command", text="restart n2")["branch"] == own


@pytest.mark.parametrize("sample", ["live-1.4.0"])
@pytest.mark.parametrize(
    ("who", "last_before"),
    [("driver", "tell z1 zk-typed 'create /config/db primary' on zookeeper"), ("visitor", "crash n2")],
)
def test_a_tab_has_its_actions_and_undo_takes_back_exactly_one(served, stored, who, last_before):
    was = stored["tabs"][who]
    page = served.inside(partial(Page, served.hub.rooms["live"], was["tab"], drives=who == "driver"))
    eventually(lambda: page.of("welcome"))
    assert list(lost(was["actions"], page.actions)) == []
    assert page.commands[-1] != last_before
    served.inside(page.undo)
    assert page.commands[-1] == last_before


def test_a_key_gets_another_n_on_the_stored_cluster(served):
    line = served.hub.rooms["live"].tree.current.timeline

    def write():
        copy = line.fork(line.head)
        for text in ("tell c1 policy score 5 strict off", "tell c1 write score 8 4"):
            copy.execute(parse(f"{text} on quorum"))
        copy.advance(copy.time + 1_000_000)
        return [
            data for e in copy.events(line.head, copy.head) for rule, data in e.why if rule == "write-quorum"
        ]

    assert ("score", 5, 4) in [(it["key"], it["of"], it["need"]) for it in served.inside(write)]


@pytest.mark.parametrize("sample", ["live-2aa89f96", "live-1.3.0"])
@pytest.mark.parametrize("who", ["driver", "visitor"])
def test_start_over_gives_todays_room_and_the_old_branches_stay(sample, stored, tmp_path, who):
    today = make_live(Hub(Settings())).config
    with serving_sample(sample, tmp_path, datetime(2027, 1, 2, 20, tzinfo=UTC)) as served:
        resume = {"branch": stored["current"], "seq": 0}  # a newcomer would renew that branch
        with served.enter(token=LIVE_TOKEN if who == "driver" else None, resume=resume) as page:
            fresh = page.ask("start-over", everybody=who == "driver")["branch"]
            page.ask("command", text="crash n1")
            before, after = (it["room"]["services"]["client"]["options"] for it in page.seen if "room" in it)
            assert (bool(before.get("patient")), bool(after.get("patient"))) == (False, True)
        line = served.hub.rooms["live"].tree.get(fresh).timeline
        head, digest = served.inside(lambda: (line.head, line.hash()))
        database = served.hub.settings.database
    with serving(database=database) as again:
        tree = again.hub.rooms["live"].tree
        assert tree.get(fresh).timeline.config.script == today.script
        assert tree.get(fresh).timeline.config.options == today.options
        for name, was in (stored["branches"] | {fresh: {"head": head, "hash": digest}}).items():
            assert again.inside(partial(tree.get(name).timeline.fork, was["head"])).hash() == was["hash"]
