"""The socket over a real connection: what docs/api.md promises."""

import gc
import json
import socket
import time
import zlib
from collections.abc import Iterator
from contextlib import suppress
from typing import Any, cast

import pytest
from websockets.exceptions import ConnectionClosed, InvalidStatus
from websockets.extensions.permessage_deflate import ClientPerMessageDeflateFactory, PerMessageDeflate
from websockets.frames import Frame, Opcode
from websockets.protocol import Protocol, Side
from websockets.sync.client import connect

from app.rooms.wire import id_of
from app.server import socket as web_socket
from app.server.compression import _deflate, _deflate_message
from app.server.socket import LONG, SHARE, rest_after
from app.sim.wellformed import MOST_PARTS
from tests.serving import LIVE_TOKEN, PATIENCE, Member, Served, serving, wait_until


def test_welcome_holds_everything_to_begin_with(served: Served) -> None:
    made = served.make(config={"seed": 5})
    with served.enter(made["id"], token=made["token"], lang="zh") as member:
        welcome = member.hear("welcome")
    assert set(welcome) == {
        *(
            "type",
            "version",
            "room",
            "you",
            "branches",
            "branch",
            "view",
            "recent",
            "oldest",
            "now",
            "transport",
            "people",
        )
    }
    assert welcome["room"]["id"] == made["id"]
    assert welcome["room"]["mine"] is True
    assert set(welcome["room"]) == {"id", "life", "title", "config", "services", "mine"}
    assert set(welcome["room"]["title"]) == {"en", "zh"}
    assert welcome["you"]["role"] == "driver"
    assert welcome["people"] == {"viewers": 1, "driving": True}
    transport = {"playing": True, "speed": 0.02, "max": False, "now": welcome["now"], "story": None}
    assert welcome["transport"] == transport
    assert set(welcome["view"]) >= {"seq", "time", "nodes", "messages", "network", "laws"}
    assert made["token"] not in json.dumps(welcome)


def test_time_goes_by_and_batches_come_without_gaps(served: Served) -> None:
    """tests/rooms/test_hub.py checks their pace."""
    with served.enter(served.make()["id"]) as member:
        expected = member.hear("welcome")["view"]["seq"] + 1
        now = 0
        for _ in range(15):
            batch = member.hear("events")
            assert batch["now"] > now
            now = batch["now"]
            for event in batch["events"]:
                assert event[0] == expected
                assert len(event) == 9
                expected += 1


def test_a_commanded_crash_comes_back_as_events_for_all(served: Served) -> None:
    made = served.make()
    with served.enter(made["id"], token=made["token"]) as driver, served.enter(made["id"]) as watcher:
        watcher.hear("welcome")
        answer = driver.ask("command", text="crash n1")
        assert answer["type"] == "ok"
        assert answer["branch"] == "b1"
        while not any(event[2] == "crash" for event in watcher.hear("events")["events"]):
            pass


def test_a_will_is_done_when_its_viewer_goes_however_it_goes(served: Served) -> None:
    """As far as it makes sense by then; and only whoever drives may leave one."""
    made = served.make(config={"services": ["quorum"], "nodes": 3})
    machines = served.hub.rooms[made["id"]].tree.current.timeline.sim.cluster.machines
    with served.enter(made["id"], token=made["token"]) as watcher:
        with served.enter(made["id"]) as guest:
            assert guest.ask("will", commands=["crash n1"])["code"] == "not-driver"
        with served.enter(made["id"], token=made["token"]) as driver:
            driver.ask("command", text="join q1 on quorum")
            assert driver.ask("will", commands=["crash"])["code"] == "command-form"
            will = ["restart n3", "leave q1", "crash n2"]
            assert driver.ask("will", commands=will)["type"] == "ok"
            assert "q1" in machines
        given: list[str] = []
        while "crash n2" not in given:
            given += [e[6][0] for e in watcher.hear("events")["events"] if e[2] == "command"]
    assert given == ["join q1 on quorum", "leave q1", "crash n2"]
    assert "q1" not in machines


def test_a_will_waits_and_is_void_while_somebody_here_has_the_same(served: Served) -> None:
    """So a page that is loaded again keeps what is its own, even if its will has grown since."""
    made = served.make(config={"services": ["quorum"], "nodes": 3})
    machines = served.hub.rooms[made["id"]].tree.current.timeline.sim.cluster.machines
    with served.enter(made["id"], token=made["token"]) as watcher:

        def commands_until(last: str) -> list[str]:
            given: list[str] = []
            while last not in given:
                given += [e[6][0] for e in watcher.hear("events")["events"] if e[2] == "command"]
            return given

        with served.enter(made["id"], token=made["token"]) as again:
            with served.enter(made["id"], token=made["token"]) as page:
                page.ask("command", text="join q1 on quorum")
                for each, will in ((page, ["leave q1"]), (again, ["leave q1", "leave q2"])):
                    assert each.ask("will", commands=will, after=0.05)["type"] == "ok"
            with served.enter(made["id"], token=made["token"]) as other:
                other.ask("will", commands=["crash n3"], after=0.1)
            assert commands_until("crash n3") == ["join q1 on quorum", "crash n3"]
            assert "q1" in machines
        assert commands_until("leave q1") == ["leave q1"]
    assert "q1" not in machines


def test_a_connection_that_was_lost_goes_on_where_it_was(served: Served) -> None:
    made = served.make()
    with served.enter(made["id"], token=made["token"]) as stays:
        with served.enter(made["id"]) as goes:
            seen = goes.hear("welcome")["view"]["seq"]
        for node in ("n1", "n2"):
            stays.ask("command", text=f"crash {node}")
        with served.enter(made["id"], resume={"branch": "b1", "seq": seen}) as back:
            assert back.hear("welcome")["view"] is None
            missed = back.hear("events")
            assert missed["events"][0][0] == seen + 1
            assert {"crash n1", "crash n2"} <= {e[6][0] for e in missed["events"] if e[2] == "command"}


def test_every_viewer_gets_the_very_same_bytes(served: Served) -> None:
    made = served.make()
    with served.enter(made["id"], token=made["token"]) as one, served.enter(made["id"]) as two:
        one.hear("welcome")
        two.hear("welcome")

        def batches(member: Member) -> list[str]:
            texts: list[str] = []
            while '"crash n5"' not in "".join(texts):
                texts.append(str(member.socket.recv(PATIENCE)))
            return [text for text in texts if '"events"' in text]

        one.say({"type": "command", "id": 1, "text": "crash n5"})
        first, second = batches(one), batches(two)
        together = min(len(first), len(second))
        assert together
        assert first[-together:] == second[-together:]


def test_no_compression_is_agreed_on(served: Served) -> None:
    with Member(served.address, "live") as member:
        assert member.socket.response is not None
        assert "Sec-WebSocket-Extensions" not in member.socket.response.headers


# -- who drives ----------------------------------------------------------------------------------


def test_somebody_at_this_machine_drives_the_live_room(served: Served) -> None:
    with served.enter("live") as member:
        assert member.hear("welcome")["you"]["role"] == "driver"


@pytest.mark.parametrize(
    "headers",
    [
        {"X-Forwarded-For": "203.0.113.9"},
        {"Forwarded": "for=203.0.113.9"},
        {"Via": "1.1 proxy"},
        {"X-Real-IP": "127.0.0.1"},
        {"X-Forwarded-For": "127.0.0.1"},
    ],
)
def test_who_comes_through_a_proxy_needs_the_link(served: Served, headers: dict[str, str]) -> None:
    with served.enter("live", headers=headers) as member:
        assert member.hear("welcome")["you"]["role"] == "viewer"
    with served.enter("live", headers=headers, token=LIVE_TOKEN) as member:
        assert member.hear("welcome")["you"]["role"] == "driver"


def test_a_foreign_name_that_leads_here_does_not_drive() -> None:
    """A page elsewhere may point a name of its own at 127.0.0.1: Host gives it away."""
    with (
        serving(allowed_hosts="evil.example") as served,
        _by_hand(served, "live", "Host: evil.example", "Origin: http://evil.example") as raw,
    ):
        welcome = json.loads(next(_texts(raw)))
    assert welcome["you"]["role"] == "viewer"


def test_in_other_rooms_the_token_alone_counts(served: Served) -> None:
    with served.enter(served.make()["id"]) as member:
        assert member.hear("welcome")["you"]["role"] == "viewer"
        refused = member.ask("command", text="crash n1")
    assert refused["code"] == "not-driver"


def test_loopback_can_be_told_not_to_drive() -> None:
    with serving(live_loopback_drives=False) as served, served.enter("live") as member:
        assert member.hear("welcome")["you"]["role"] == "viewer"


# -- what is wrong is said -----------------------------------------------------------------------


@pytest.mark.parametrize(
    ("lang", "sentence"),
    [("en", "Only the room’s driver"), ("zh", "只有房间的主持人"), ("zh-TW", "只有"), ("fr", "Only")],
)
def test_refusals_are_in_the_viewers_language(served: Served, lang: str, sentence: str) -> None:
    with served.enter(served.make()["id"], lang=lang) as member:
        refused = member.ask("transport", action="pause")
    assert refused["message"].startswith(sentence)
    assert set(refused) == {"type", "id", "code", "params", "message"}


ERRORS = [
    ("nowhere", {}, "unknown-room", "Room nowhere was not found"),
    ("live", {"token": "not-this"}, "bad-token", "This driver link is for a different room"),
    ("live", {"version": 2}, "bad-version", "This page uses version 2"),
    ("live", {"colour": "red"}, "bad-message", "This message cannot be read: Object contains unknown field"),
    ("live", {"token": 5}, "bad-message", "This message cannot be read"),
    ("live", {"resume": {"branch": "b1"}}, "bad-message", "This message cannot be read"),
]


@pytest.mark.parametrize(("room", "hello", "code", "sentence"), ERRORS)
def test_a_wrong_hello(served: Served, room: str, hello: dict[str, object], code: str, sentence: str) -> None:
    with served.enter(room, **hello) as member:
        error, closed = member.ended()
    assert error["code"] == code
    assert error["message"].startswith(sentence)
    assert closed == 1008


@pytest.mark.parametrize(
    ("said", "code"),
    [
        ({"type": "command", "id": 1, "text": "crash n1"}, "hello-first"),
        ("not json", "bad-message"),
        ('{"type":"hello","version":1', "bad-message"),
        ("[1, 2]", "bad-message"),
        ('{"type":"dance"}', "bad-message"),
        ("null", "bad-message"),
        ("[" * 5000, "bad-message"),
        (b"\x00\x01", "bad-message"),
    ],
)
def test_a_wrong_beginning(served: Served, said: dict[str, object] | str | bytes, code: str) -> None:
    with served.enter("live", hello=False) as member:
        member.say(said)
        error, closed = member.ended()
    assert (error["code"], closed) == (code, 1008)


def test_silence_ends() -> None:
    with serving(hello_seconds=0.1) as served, served.enter("live", hello=False) as member:
        error, closed = member.ended()
    assert (error["code"], closed) == ("no-hello", 1008)
    assert error["message"] == "No hello message was received within 0.1 seconds."


@pytest.mark.parametrize(
    "message",
    [
        {"type": "command"},
        {"type": "command", "text": 5},
        {"type": "command", "text": "crash n1", "extra": 1},
        {"type": "command", "text": "crash n1", "at": {"branch": "b1", "seq": -1, "time": 0}},
        {"type": "transport", "action": "dance"},
        {"type": "transport"},
        {"type": "transport", "action": "play", "speed": 1},
        {"type": "dance"},
        {"type": "hello", "version": 1},
    ],
)
def test_a_wrong_request_is_refused_by_name_and_the_connection_stays(
    served: Served, message: dict[str, object]
) -> None:
    made = served.make()
    with served.enter(made["id"], token=made["token"]) as member:
        refused = member.ask(str(message.pop("type")), **message)
        assert refused["type"] == "refused"
        assert refused["code"] in ("bad-message", "hello-again")
        assert member.ask("command", text="crash n1")["type"] == "ok"


@pytest.mark.parametrize(
    ("fields", "why"),
    [
        (r'"text": "crash n\udce9", "id": 7', r"\udce9 is not a valid character"),
        (f'"text": {"[" * 7000}{"]" * 7000}, "id": 7', "it is nested more than 100 levels deep"),
        ('"id": 7, "at": ' + '{"id":' * 150 + "1" + "}" * 150, "it is nested more than 100 levels deep"),
        (f'"id": 7, "at": [{"[]," * MOST_PARTS}1]', "it has more than 200000 lists and objects"),
    ],
)
@pytest.mark.parametrize(("at", "type"), [("rooms", "command"), ("classes", "say")])
def test_what_no_parser_should_be_given_costs_that_message_alone(
    served: Served, at: str, type: str, fields: str, why: str
) -> None:
    made = served.make()
    name, hello = made["id"], {"token": made["token"]}
    if at == "classes":
        told = {"Authorization": f"Bearer {made['token']}"}
        name = served.http.post("/api/classes", json={"room": made["id"]}, headers=told).json()["id"]
        hello = {"role": "projector"}
    with served.enter(name, at=at, **hello) as member:
        member.say(f'{{"type": "{type}", {fields}}}')
        refused = member.hear("refused")
        assert (refused["id"], refused["code"]) == (7, "bad-message")
        assert why in refused["message"]
        member.say({"type": type, "id": 8})
        assert member.hear("refused")["id"] == 8, "the connection stays"


def test_the_name_of_a_wrong_request_is_looked_for_near_its_beginning_only() -> None:
    for many in (30_000, 3):
        assert id_of('{"x": [' + "1, " * many + '1], "id": 7}') == (7 if many == 3 else None)


def test_a_wrong_request_without_a_name_ends_the_connection(served: Served) -> None:
    with served.enter("live") as member:
        member.hear("welcome")
        member.say("{}")
        assert member.ended()[0]["code"] == "bad-message"


@pytest.mark.parametrize(
    "text",
    [
        "",
        "crash",
        "crash n99",
        "crash n1 n2",
        "sing",
        "restart n1",
        "\x00",
        "crash <b>n1</b>",
        "deliver #999999",
    ],
)
def test_a_command_that_makes_no_sense(served: Served, text: str) -> None:
    made = served.make()
    with served.enter(made["id"], token=made["token"]) as member:
        refused = member.ask("command", text=text)
    assert refused["type"] == "refused"
    assert refused["message"]
    assert not refused["message"].startswith("errors."), "a sentence, not a key"
    assert "{" not in refused["message"], "with everything filled in"


def test_a_message_too_large() -> None:
    with serving(max_message_bytes=16_384) as served, served.enter("live") as member:
        member.hear("welcome")
        member.say({"type": "command", "id": 1, "text": "x" * 20_000})
        error, closed = member.ended()
    assert (error["code"], closed) == ("too-large", 1009)
    assert error["message"] == "This exceeds the size limit of 16384 bytes."


def test_a_message_beyond_all_measure_is_not_even_read(served: Served) -> None:
    """Of one with more than two megabytes the length is enough."""
    for length in (2_097_153, 2**40):
        with served.enter("live") as member:
            member.hear("welcome")
            member.socket.socket.sendall(b"\x81\xff" + length.to_bytes(8, "big") + b"mask")
            with pytest.raises(ConnectionClosed) as closed:  # noqa: PT012
                while True:
                    assert '"error"' not in member.socket.recv(PATIENCE), "nobody has read it"
        assert closed.value.rcvd is not None
        assert closed.value.rcvd.code == 1009


@pytest.mark.usefixtures("no_refill")
def test_too_many_messages_are_refused_and_a_flood_ends_the_connection() -> None:
    with serving(message_rate=1, message_burst=5) as served, served.enter("live") as member:
        member.hear("welcome")
        answers = [member.ask("transport", action="pause")["type"] for _ in range(5)]
        assert answers == ["ok"] * 5
        refused = member.ask("transport", action="pause")
        assert refused["code"] == "too-fast"
        with suppress(ConnectionClosed):  # perhaps before all have been said
            for n in range(10):
                member.say({"type": "transport", "id": n, "action": "play"})
        assert member.ended()[0]["code"] == "too-fast"


def test_a_viewer_whose_messages_take_long_rests(monkeypatch: pytest.MonkeyPatch) -> None:
    """Twenty long ones a second would leave nothing to other rooms."""
    assert rest_after("", LONG / 2) == 0
    assert rest_after("", 0.1) == pytest.approx(0.1 * (1 - SHARE) / SHARE)
    rests: list[str] = []
    monkeypatch.setattr(web_socket, "rest_after", lambda text, spent: rests.append(text) or 0)
    with serving() as served, served.enter("live") as member:
        member.hear("welcome")
        assert member.ask("transport", action="pause")["type"] == "ok"
        assert member.ask("transport", action="play")["type"] == "ok"
        assert "pause" in rests[0]


def test_full_rooms_and_a_full_server() -> None:
    with serving(max_viewers=1, max_connections=2) as served:
        first, second = served.make()["id"], served.make()["id"]
        with served.enter(first) as one:
            one.hear("welcome")
            with served.enter(first) as member:
                assert member.ended()[0]["code"] == "room-full"
            with served.enter(second) as two:
                two.hear("welcome")
                with served.enter("live") as member:
                    assert member.ended()[0]["code"] == "server-full"


# -- origin --------------------------------------------------------------------------------------


@pytest.mark.parametrize("origin", ["http://evil.example", "null", "https://127.0.0.1:1", "file://"])
def test_a_foreign_page_is_turned_away_before_the_handshake(served: Served, origin: str) -> None:
    with pytest.raises(InvalidStatus) as refused:
        served.enter("live", headers={"Origin": origin})
    assert refused.value.response.status_code == 403
    body = json.loads(refused.value.response.body or b"{}")
    assert body["code"] == "bad-origin"
    assert origin in body["message"]


def test_our_own_pages_and_named_ones_may() -> None:
    with serving(allowed_origins="https://school.example/, https://other.example") as served:
        for origin in (served.address, "https://school.example", "https://other.example"):
            with served.enter("live", headers={"Origin": origin}) as member:
                member.hear("welcome")


# -- those who cannot keep up, over a real network buffer ----------------------------------------


def test_a_stalled_viewer_delays_nobody_and_is_right_after_one_snapshot() -> None:
    with serving(ticks_per_second=50, events_per_tick=400) as served:
        made = served.make(config={"seed": 1, "clients": 3})
        with served.enter(made["id"], token=made["token"]) as driver:
            for client in ("c1", "c2", "c3"):
                driver.ask("command", text=f"load {client} 1ms")
            driver.ask("transport", speed=1)
            stalled = _by_hand(served, made["id"], "Host: 127.0.0.1")
            _shrink_send_buffer(served, stalled)
            room = served.hub.rooms[made["id"]]
            deadline = time.monotonic() + PATIENCE
            while not any(viewer.is_behind for viewer in room.audience.viewers.values()):
                driver.hear("events")  # nobody waits for the one that stalls
                assert time.monotonic() < deadline, "its buffer never filled"
            expected = driver.hear("events")["events"][-1][0] + 1
            for _ in range(20):
                for event in driver.hear("events")["events"]:
                    assert event[0] == expected, "nobody else lost anything"
                    expected += 1
            driver.ask("transport", action="pause")
            with stalled:
                texts = _texts(stalled)
                heard = [next(texts)]
                while json.loads(heard[-1])["type"] != "snapshot":
                    heard.append(next(texts))
                last = json.loads(heard[-1])
                _send(stalled, {"type": "command", "id": 1, "text": "crash n1"})
                while json.loads(heard[-1])["type"] != "refused":  # the answer comes after all that waited
                    heard.append(next(texts))
            kinds = [json.loads(text)["type"] for text in heard]
            assert kinds.count("snapshot") == 1
            line = room.tree.current.timeline
            assert last["view"] == served.inside(line.view)


def _shrink_send_buffer(served: Served, client: socket.socket) -> None:
    """Or the system would take megabytes before the server notices anything."""

    def ends() -> list[Any]:
        peer = client.getsockname()
        return [it.transport for it in served.sockets if it.transport.get_extra_info("peername") == peer]

    wait_until(lambda: served.inside(ends))
    (end,) = served.inside(ends)
    end.get_extra_info("socket").setsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF, 32_768)


def _by_hand(served: Served, room: str, *headers: str) -> socket.socket:
    """Says hello through a bare socket with the smallest of receive buffers, and reads nothing more."""
    raw = socket.socket()
    raw.settimeout(PATIENCE)
    raw.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 4096)
    raw.connect(("127.0.0.1", int(served.address.rpartition(":")[2])))
    asked = [
        *(f"GET /ws/rooms/{room} HTTP/1.1", "Upgrade: websocket", "Connection: Upgrade", *headers),
        *("Sec-WebSocket-Version: 13", "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==", "", ""),
    ]
    raw.sendall("\r\n".join(asked).encode())
    answer = b""
    while not answer.endswith(b"\r\n\r\n"):
        byte = raw.recv(1)
        assert byte, answer
        answer += byte
    _send(raw, {"type": "hello", "version": 1})
    return raw


def _send(raw: socket.socket, message: dict[str, Any]) -> None:
    raw.sendall(Frame(Opcode.TEXT, json.dumps(message).encode()).serialize(mask=True))


def _texts(raw: socket.socket) -> Iterator[str]:
    """Yield each text frame as soon as it is complete."""
    protocol = Protocol(Side.CLIENT, max_size=None)
    while data := raw.recv(1 << 20):
        protocol.receive_data(data)
        for frame in protocol.events_received():
            if isinstance(frame, Frame) and frame.opcode is Opcode.TEXT:
                yield bytes(frame.data).decode()


def test_who_has_gone_need_not_be_told_to_come_again(
    served: Served, caplog: pytest.LogCaptureFixture
) -> None:
    made = served.make()

    def cut() -> None:
        """The line breaks, and before anybody hears of it the server ends."""
        (viewer,) = served.hub.rooms[made["id"]].audience.viewers.values()
        page = viewer.hang_up.args[0]
        page._send = gone
        viewer.hang_up()

    async def gone(_: object) -> None:
        raise OSError

    with served.enter(made["id"]) as member:
        member.hear("welcome")
        served.inside(cut)
        served.inside(gc.collect)
    assert not caplog.records


@pytest.mark.parametrize("bits", [9, 15])
def test_a_viewer_may_name_the_window_for_compression(served: Served, bits: int) -> None:
    offer = ClientPerMessageDeflateFactory(server_max_window_bits=bits)
    with connect(
        served.address.replace("http", "ws") + "/ws/rooms/live", extensions=[offer], open_timeout=PATIENCE
    ) as client:
        client.send('{"type": "hello", "version": 1}')
        assert json.loads(client.recv(PATIENCE))["type"] == "welcome"


def test_a_room_s_first_message_is_compressed_and_what_follows_is_not(served: Served) -> None:
    with connect(
        served.address.replace("http", "ws") + "/ws/rooms/live", compression="deflate", open_timeout=PATIENCE
    ) as client:
        frames: list[Frame] = []
        [deflate] = client.protocol.extensions

        def seen(frame: Frame, **limits: Any) -> Frame:
            frames.append(frame)
            return PerMessageDeflate.decode(cast(PerMessageDeflate, deflate), frame, **limits)

        deflate.decode = seen  # type: ignore[method-assign]
        client.send('{"type": "hello", "version": 1}')
        welcome, after = client.recv(PATIENCE), client.recv(PATIENCE)
        assert json.loads(welcome)["type"] == "welcome"
        assert frames[0].rsv1
        assert 4 * len(frames[0].data) < len(welcome)
        assert not frames[1].rsv1
        assert bytes(frames[1].data).decode() == after


@pytest.mark.parametrize("size", [1_001, 2_047, 2_048, 2_049, 50_000])
def test_messages_that_differ_at_their_ends_share_their_compression(size):
    shared = json.dumps(list(range(size))).encode()[: size - 1]
    packed = [_deflate_message(shared + bytes([last])) for last in b"ab"]
    assert [zlib.decompressobj(-15).decompress(it + b"\0\0\xff\xff") for it in packed] == [
        shared + b"a",
        shared + b"b",
    ]
    if size >= 2_048:
        assert packed[0].startswith(_deflate(shared[: (size // 1_024 - 1) * 1_024]))
