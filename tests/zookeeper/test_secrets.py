"""Real clients' credentials and protected data: nobody but drivers finds them, by any way out of a room."""

import json
import re
import zlib
from base64 import b64decode
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from typing import Any

import pytest
from kazoo.exceptions import NoAuthError, NodeExistsError, NoNodeError
from kazoo.security import OPEN_ACL_UNSAFE, make_acl, make_digest_acl

from app.rooms import persistence
from app.sim import timeline
from app.sim.keyframe import freeze
from app.sim.trace import encode
from app.zookeeper.guard import Guard
from app.zookeeper.sealing import sealed_id, unsealed_id
from app.zookeeper.vault import Vault, new_salt
from protocols.zookeeper import jute
from protocols.zookeeper import operations as ops
from protocols.zookeeper.acl import digest_id
from protocols.zookeeper.errors import ZooKeeperError
from protocols.zookeeper.sealed import data_length
from tests.serving import LIVE_TOKEN
from tests.zookeeper.live import Live, Plain, live, without_idle_time

PASSWORD, DATA = "hunter2hunter2", b"the-crown-jewels"
LOGIN = [("digest", f"alice:{PASSWORD}")]
HERS = [make_digest_acl("alice", PASSWORD, all=True)]
ID = digest_id(f"alice:{PASSWORD}".encode())
SECRETS = (PASSWORD.encode(), DATA, ID.partition(":")[2].encode())
DRIVER = {"Authorization": f"Bearer {LIVE_TOKEN}"}
ROUTES = (
    "trace.json", "journal", "history?seq=1", "spacetime.svg", "znodes/export", "znodes/outline",
    "znodes/sessions", "znodes?path=/s", "znodes/search?text=s",
)  # fmt: skip


@pytest.fixture(autouse=True)
def _without_idle_time() -> Iterator[None]:
    with without_idle_time():
        yield


@pytest.fixture
def room() -> Iterator[Live]:
    with live(live_loopback_drives=False) as running:
        yield running


def settle(room: Live) -> None:
    """Let all servers learn what one of them has acknowledged."""
    end = room.timeline.time + 100_000
    room.run_until(lambda: room.timeline.time >= end)


def readable(text: bytes) -> bytes:
    """Return a text together with all that is in it as base64."""
    found = [text]
    for word in set(re.findall(rb"[A-Za-z0-9+/]{12,}", text)):
        with suppress(ValueError):
            found.append(b64decode(word + b"=="))
    return b"\n".join(found)


def get(room: Live, route: str, branch: str = "b1", **options: Any) -> Any:
    return room.served.http.get(f"/api/rooms/live/branches/{branch}/{route}", **options)


def shown_to_viewers(room: Live, branch: str = "b1") -> bytes:
    routes = [get(room, route, branch).content for route in ROUTES]
    line = room.room.tree.find(branch).timeline  # type: ignore[union-attr]
    first, head = line.oldest_event, line.head
    chunks = [get(room, f"history?seq={seq}", branch).content for seq in range(first, head, 400)]
    with room.served.enter() as viewer:
        welcome = encode(viewer.hear("welcome"))
    states = room.served.inside(
        lambda: [freeze(line.simulation_at(seq)) for seq in (line.oldest_event, head)]
    )
    copied = [zlib.decompress(state[1:]) for state in states]  # all that a visitor's copy could show
    return readable(b"\n".join([*routes, *chunks, *copied, welcome]))


def leaks(room: Live, branch: str = "b1") -> list[bytes]:
    shown = shown_to_viewers(room, branch)
    return [secret for secret in SECRETS if secret in shown]


def output(room: Live, client: str, branch: str = "b1") -> list[str]:
    def lines() -> list[str]:
        machine = room.room.tree.find(branch).cluster.machines[client]  # type: ignore[union-attr]
        return [said.text for said in machine.processes[0].state.output]

    return room.served.inside(lines)  # type: ignore[no-any-return]


def test_only_the_client_and_drivers_read_a_protected_znode(room: Live) -> None:
    with room.served.enter() as watching:
        zk = room.client(auth_data=LOGIN)
        zk.create("/s", DATA, acl=HERS)
        zk.create("/open", b"for-everybody")
        data, stat = zk.get("/s")
        assert (data, stat.dataLength, zk.get_acls("/s")[0]) == (DATA, len(DATA), HERS)
        settle(room)
        while b"for-everybody" not in readable(encode(watching.seen)):
            watching.hear("events")
    assert not any(secret in readable(encode(watching.seen)) for secret in SECRETS)
    assert leaks(room) == []
    seen = get(room, "znodes?path=/s").json()["node"]
    assert (seen["protected"], seen["withheld"], seen["acl"][0]["id"]) == (True, True, "alice:x")
    assert get(room, "znodes/export?path=/open").json()["znodes"][0]["text"] == "for-everybody"
    (row,) = get(room, "znodes/export?path=/s", headers=DRIVER).json()["znodes"]
    assert (row["text"], row["acl"][0]["id"]) == (DATA.decode(), ID)
    assert get(room, "znodes?path=/s", headers={"Authorization": "Bearer x"}).json()["code"] == "bad-token"


def test_a_page_reads_it_only_while_it_drives(room: Live) -> None:
    room.client(auth_data=LOGIN).create("/s", DATA, acl=HERS)
    settle(room)
    for page, token, data in (("a-driver", {"token": LIVE_TOKEN}, DATA), ("a-viewer", {}, b"")):
        with room.served.enter(page=page, **token) as member:
            member.hear("welcome")
            node = get(room, "znodes?path=/s", headers={"Quorumscope-Page": page}).json()["node"]
        assert b64decode(node["data"] or "") == data


def test_every_kind_of_request_is_sealed(room: Live) -> None:
    zk = room.client(auth_data=[*LOGIN, ("digest", f"{PASSWORD}-without-user")])
    with pytest.raises(NoNodeError):
        zk.set("/s", DATA)
    zk.create_async("/s", b"", acl=[make_acl("auth", "", all=True)])
    zk.set_async("/s", DATA + b"1").get()
    with pytest.raises(NodeExistsError):
        zk.create("/s", DATA)
    with zk.transaction() as both:
        both.create("/m", DATA, acl=[make_acl("ip", "127.0.0.1", all=True)])
        both.set_data("/m", DATA + b"2")
    zk.create("/long", DATA * 60_000, acl=HERS)
    assert [zk.get(path)[0] for path in ("/s", "/m", "/long")] == [DATA + b"1", DATA + b"2", DATA * 60_000]
    with Plain(*room.served.zookeeper["n1"]) as plain:
        plain.ask(ops.Sasl(PASSWORD.encode()))
        plain.ask(ops.AddAuth("ip", PASSWORD.encode()))
        plain.say(jute.write_request(9, ops.AddAuth("digest", f"{PASSWORD}!".encode()))[:-1])
        plain.hear()
    assert leaks(room) == []


def test_nothing_from_the_trace_opens_the_znode(room: Live) -> None:
    room.client(auth_data=LOGIN).create("/s", DATA, acl=HERS)
    node = room.timeline.sim.cluster.processes
    held = next(p.state.tree["/s"] for p in node if "/s" in getattr(p.state, "tree", ()))
    for login in (("digest", held.acl[0].id), ("digest", "super:test")):
        with pytest.raises(NoAuthError):
            room.client(auth_data=[login]).get("/s")
    with (
        Plain(*room.served.zookeeper["n1"]) as plain,
        pytest.raises(ZooKeeperError),
    ):
        plain.ask(ops.AddAuth("sealed", held.acl[0].id.encode()))
    with room.served.enter(token=LIVE_TOKEN) as driver:
        driver.ask("command", text="join z1 on zookeeper")
        for line in ("addauth digest super:test", "get /s"):
            driver.ask("command", text=f"tell z1 zk '{line}'", answer=True)
        room.run_until(lambda: any("protected bytes" in line for line in output(room, "z1")))
    thief = room.client()
    for path in ("/copy", "/zookeeper/quota/s/zookeeper_limits"):
        thief.create(path, held.data, makepath=True)
        assert thief.get(path)[0] == held.data
    assert leaks(room) == []


def test_a_visitors_copy_has_no_secret_even_for_its_superuser(room: Live) -> None:
    room.client(auth_data=LOGIN).create("/s", DATA, acl=HERS)
    settle(room)
    with room.served.enter() as visitor:
        view = visitor.hear("welcome")["view"]
        at = {"branch": "b1", "seq": view["seq"], "time": view["time"]}
        copy = visitor.ask("fork", at=at, private=True)["branch"]
        visitor.ask("command", text="join z1 on zookeeper")
        for line in ("addauth digest super:test", "setAcl /s world:anyone:cdrwa", "get /s"):
            assert visitor.ask("command", text=f"tell z1 zk '{line}'", answer=True)["type"] == "ok"
        room.run_until(lambda: any("16 protected bytes" in line for line in output(room, "z1", copy)), copy)
        assert leaks(room, copy) == []


def test_data_that_was_written_before_its_acl_leaves_the_past(room: Live) -> None:
    zk = room.client(auth_data=LOGIN)
    zk.create("/s", DATA)
    zk.create("/open", b"for-everybody")
    settle(room)
    assert leaks(room) == [DATA]
    events = room.served.inside(lambda: room.timeline.events(1, room.timeline.head))
    zk.set_acls("/s", HERS)
    room.run_until(lambda: not leaks(room))
    again = room.served.inside(lambda: room.timeline.events(1, len(events)))
    assert [(e.time, e.kind, e.node) for e in again] == [(e.time, e.kind, e.node) for e in events]
    assert (zk.get("/s")[0], b"for-everybody" in shown_to_viewers(room)) == (DATA, True)
    zk.set_acls("/s", OPEN_ACL_UNSAFE)
    room.run_until(
        lambda: get(room, "znodes/export?path=/s").json()["znodes"][0].get("text") == DATA.decode()
    )


@pytest.mark.parametrize("first", ["client", "driver"])
def test_a_driver_shares_a_password_with_a_real_client(room: Live, first: str) -> None:
    if first == "client":
        room.client(auth_data=LOGIN).create("/real", b"x", acl=HERS)
    with room.served.enter(token=LIVE_TOKEN) as driver:
        driver.ask("command", text="join z1 on zookeeper")
        lines = (f"addauth digest alice:{PASSWORD}", f'create /s "{DATA.decode()} 1" digest:{ID}:cdrwa')
        for line in lines:
            driver.ask("command", text=f"tell z1 zk-typed '{line}'", answer=True)
        room.run_until(lambda: "Created /s" in output(room, "z1"))
        zk = room.client(auth_data=LOGIN)
        zk.sync("/s")
        assert zk.get("/s")[0] == DATA + b" 1"
        edit = json.dumps({"op": "setData", "path": "/s", "data": "dGhlLWNyb3duLWpld2VscyAy"})
        driver.ask("command", text=f"tell z1 ask '{edit}'", answer=True)
        room.run_until(lambda: zk.get("/s")[0] == DATA + b" 2")
    assert leaks(room) == []


def test_a_slip_in_the_shell_shows_no_secret_and_changes_nothing(room: Live) -> None:
    zk = room.client(auth_data=LOGIN)
    zk.create("/s", DATA, acl=HERS)
    login, data = f"alice:{PASSWORD}", DATA.decode()
    lines = [f"addauth digest {login}", f"addauth {login}", f"sett /s {data}", f'set /s "{data}']
    lines += [f"set /s {data} {data}", f"addauth digest {login}x", f"addauth digets {login}"]
    with room.served.enter(token=LIVE_TOKEN) as driver:
        driver.ask("command", text="join z1 on zookeeper")
        for line in lines:
            driver.ask("command", text=f"tell z1 zk-typed '{line}'", answer=True)
        room.run_until(lambda: any("addauth digets ..." in it for it in output(room, "z1")))
    assert leaks(room) == []
    assert zk.get("/s")[0] == DATA


@pytest.mark.parametrize("is_forgotten", [False, True], ids=["journal", "keyframe"])
def test_a_room_stored_without_sealing_opens_whole_and_sealed(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, is_forgotten: bool
) -> None:
    """With `is_forgotten`, the commands are gone, and only keyframes hold the secrets."""
    settings = {"database": str(tmp_path / "kept.db"), "live_loopback_drives": False, "max_events": 2000}
    with monkeypatch.context() as earlier:
        earlier.setattr(Guard, "seal", lambda self, frame: frame)
        if is_forgotten:
            earlier.setattr(timeline, "KEEP_COMMANDS", 3)
            earlier.setattr(persistence, "EVENTS", 300)
            earlier.setattr(persistence, "SHARE", float("inf"))
        with live(**settings) as room:
            zk = room.client(auth_data=LOGIN)
            zk.create("/s", DATA, acl=HERS)
            for _ in range(120 if is_forgotten else 1):
                zk.create("/n-", b"for-everybody", sequence=True)
            assert len(leaks(room)) >= 2
            head = room.timeline.head
    for _ in range(2):
        with live(**settings) as room:
            assert (room.timeline.head >= head, room.timeline.origin > 0) == (True, is_forgotten)
            assert leaks(room) == []
            zk = room.client(auth_data=LOGIN)
            assert (zk.get("/s")[0], zk.get_acls("/s")[0]) == (DATA, HERS)
            room.do("crash n1", "restart n1")
            room.run_until(room.all_serve)
            zk.retry(zk.set, "/s", DATA)
            room.client("n1")
            assert not any(room.timeline.sim.cluster.broken.values())


@pytest.mark.parametrize("length", range(1, 8))
def test_a_sealed_value_tells_its_length_and_opens_only_in_its_room(length: int) -> None:
    vault, value = Vault(), bytes(length)
    sealed = vault.for_room("a").seal(value, new_salt())
    assert (data_length(sealed), vault.for_room("a").unseal(sealed)) == (length, value)
    assert vault.for_room("b").unseal(sealed) == sealed


@pytest.mark.parametrize("id", [ID, "bob", "bob:", "bob:x:y", ":", "", digest_id(b"no colon"), "~sealed~:é"])
def test_a_sealed_id_comes_back_and_is_as_valid_as_before(id: str) -> None:
    vault = Vault()
    sealed = sealed_id(vault, id)
    assert (unsealed_id(vault, sealed), sealed.rstrip(":").count(":")) == (id, id.rstrip(":").count(":"))
