"""What docs/security.md promises and no other test proves: who may do what, from where, how often."""

import json
import re
import socket
from base64 import b64encode
from collections.abc import Iterator
from hashlib import sha256
from pathlib import Path
from typing import Any

import httpx
import pytest
from websockets.exceptions import InvalidStatus

from app.sim.config import ClusterConfig
from tests.serving import PATIENCE, Served, read_answer, serving
from tests.sweeping import for_each

ROOT = Path(__file__).parent.parent.parent
PROMISES = (ROOT / "docs" / "security.md").read_text(encoding="utf-8")

NOTHING = ["default-src 'none'", "frame-ancestors 'none'"]
"""What is only a part of pages may load nothing by itself."""
POLICY = [
    "default-src 'none'", "script-src 'self'", "style-src 'self'", "img-src 'self' data: blob:",
    "font-src 'self'", "connect-src 'self'", "worker-src 'self'", "frame-src 'self'", "manifest-src 'self'",
    "base-uri 'none'", "form-action 'self'", "frame-ancestors 'none'",
]  # fmt: skip

WATCHING: list[tuple[str, dict[str, Any]]] = [
    ("command", {"text": "crash n1"}),
    ("command", {"text": "set speed 1"}),
    ("command", {"text": "crash n1", "at": {"branch": "b1", "seq": 1, "time": 0}}),
    ("transport", {"action": "pause"}),
    ("transport", {"action": "step"}),
    ("transport", {"speed": 0.5}),
    ("switch", {"branch": "b1"}),
]


@pytest.mark.parametrize(("type", "fields"), WATCHING)
def test_whoever_only_watches_changes_nothing(served: Served, type: str, fields: dict[str, Any]) -> None:
    made = served.make()
    room = served.hub.rooms[made["id"]]
    with served.enter(made["id"]) as member:
        member.hear("welcome")
        refused = member.ask(type, **fields)
        assert (refused["type"], refused["code"]) == ("refused", "not-driver")
        assert member.ask("fork")["type"] == "ok", "a branch of one's own is everybody's"
        assert member.ask("command", text="crash n1")["type"] == "ok"
    branch = room.tree.get("b1")
    assert branch is not None
    assert not branch.timeline.journal
    assert (branch.playing, branch.speed) == (True, 0.02)


@pytest.mark.usefixtures("no_refill")
def test_wrong_tokens_are_slowed_down_and_who_drives_already_is_not_locked_out() -> None:
    with serving() as served:
        mine, other = served.make(), served.make()
        theirs = served.inside(
            lambda: served.hub.add(
                {"en": "x", "zh": "x"}, served.hub.timeline(ClusterConfig()), token="theirs"
            )
        )

        def say(room: str, token: str) -> httpx.Response:
            headers = {"Authorization": f"Bearer {token}"}
            return served.http.post(f"/api/rooms/{room}/commands", json={"text": "crash n1"}, headers=headers)

        codes = [say(other["id"], "wrong").json()["code"] for _ in range(64)]
        assert codes[:60] == ["bad-token"] * 60
        assert "too-many-tokens" in codes
        for _ in range(3):
            say(other["id"], "wrong")
        assert say(theirs.id, "theirs").status_code == 429, "nobody finds out which of many is the right one"
        assert say(mine["id"], mine["token"]).status_code == 200, "its maker is known here"
        with served.enter(mine["id"], token=mine["token"]) as member:
            assert member.hear("welcome")["you"]["role"] == "driver"
        with served.enter(mine["id"]) as member:
            assert member.hear("welcome")["you"]["role"] == "viewer", "and everybody may watch"
        with served.enter(theirs.id, token="wrong") as member:
            assert member.ended()[0]["code"] == "too-many-tokens"


def test_a_server_on_loopback_answers_only_to_this_machines_names():
    def statuses(served, *hosts):
        return {served.http.get("/healthz", headers={"Host": it}).status_code for it in hosts}

    with serving(live=False) as served:
        assert statuses(served, "localhost:1", "a.localhost", "127.0.0.2", "[::1]:8000") == {200}
        assert statuses(served, "school.example", "localhost.example", "127.0.0.1.example") == {421}
        assert served.http.get("/readyz", headers={"Host": ""}).status_code == 200  # a proxy's health check
        refusal = served.http.post("/api/classes", json={"fresh": True}, headers={"Host": "school.example"})
        assert "QUORUMSCOPE_ALLOWED_HOSTS" in refusal.json()["message"]
    with serving(live=False, public_url="https://School.example") as served:
        assert statuses(served, "school.example") == {200}
        assert statuses(served, "other.example") == {421}


def test_a_name_that_is_not_ours_is_not_answered() -> None:
    with serving(allowed_hosts="quorum.example") as served:

        def ask(host: str) -> int:
            return served.http.get("/live", headers={"Host": host}).status_code

        assert [ask(h) for h in ("quorum.example", "quorum.example:8443", "localhost:80")] == [200] * 3
        foreign = ("evil.example", "quorum.example.evil", "evil-quorum.example", "a.quorum.example", "")
        assert [ask(h) for h in foreign] == [421] * 5
        opening = {"Connection": "Upgrade", "Upgrade": "websocket", "Sec-WebSocket-Version": "13"}
        opening |= {"Sec-WebSocket-Key": "AAAAAAAAAAAAAAAAAAAAAA==", "Host": "evil.example"}
        assert served.http.get("/ws/rooms/live", headers=opening).status_code == 421


def test_probes_may_use_an_address_that_pages_may_not():
    with serving(live=False, allowed_hosts="quorum.example:8000, *.school.example", metrics=True) as served:

        def statuses(paths, hosts):
            return {served.http.get(path, headers={"Host": it}).status_code for path in paths for it in hosts}

        probed, pods = ("/healthz", "/readyz", "/metrics"), ("10.244.1.7:8000", "[fd00::7]:8000", "")
        assert statuses(probed, pods) == {200}
        assert statuses(probed, ["evil.example"]) == statuses(["/api/protocols"], pods) == {421}
        assert statuses(probed, ["quorum.example", "Quorum.example.:80", "a.school.example"]) == {200}
        assert statuses(probed, ["school.example", "evilschool.example", "a.school.example.evil"]) == {421}
    with serving(live=False, allowed_hosts="*") as served:
        assert statuses(["/api/protocols"], ["any.example"]) == {200}


def test_a_page_that_may_post_is_named_in_whole() -> None:
    with serving(allowed_origins="https://school.example") as served:

        def post(origin: str) -> int:
            return served.http.post("/api/rooms", json={"config": {}}, headers={"Origin": origin}).status_code

        assert post("https://school.example") == 201
        for origin in (
            "https://evil-school.example",
            "https://a.school.example",
            "https://school.example.evil",
            "https://school.example:8443",
            "http://school.example",
        ):
            assert post(origin) == 403, origin


@for_each("method", ["GET", "POST"])
@for_each("path", ["/live", "/api/rooms", "/sse/rooms/live", "/ws/rooms/live"])
@for_each(
    ("header", "value", "code"),
    [
        ("Host", "[", "bad-host"),
        ("Origin", "http://[", "bad-origin"),
        ("Origin", "caf\xe9", "bad-origin"),
        ("Cookie", 'a="\\777; ;;=\xff', ""),
        ("Accept-Language", "zh;q=nan, \xff;q=-1e999;;,", ""),
        ("Forwarded", "for=[;;", ""),
        ("X-Forwarded-For", "[::, \xff,", ""),
        ("X-Forwarded-Host", "[", ""),
        ("Authorization", "Bearer \xff", ""),
    ],
)
def test_no_header_is_too_wrong_for_a_sentence(
    served: Served, method: str, path: str, header: str, value: str, code: str
) -> None:
    with served.http.stream(method, path, headers={header: value.encode("latin-1")}) as answer:
        assert answer.status_code < 500
        if code == "bad-host" or (code and (method == "POST" or path.startswith("/sse"))):
            assert json.loads(answer.read())["code"] == code


@pytest.mark.parametrize(
    ("head", "status"),
    [
        (b"X-One: " + b"x" * 65_000 + b"\r\n\r\n", 200),
        (b"X-One: " + b"x" * 66_000 + b"\r\n\r\n", 431),
        (b"X-Many: xxxxxxxxxxxxxxxxxxxxxxxx\r\n" * 2_200, 431),
        (b"X-Endless: " + b"x" * 1_000_000, 431),
    ],
)
def test_a_head_has_64_kilobytes_and_no_more(
    served: Served, head: bytes, status: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    """One that goes on and on is answered before its end, so nobody keeps it."""
    monkeypatch.setattr("app.server.http_parser.LINGER_SECONDS", PATIENCE)
    host, port = served.address.removeprefix("http://").split(":")
    with socket.create_connection((host, int(port)), timeout=PATIENCE) as line:
        line.sendall(b"GET /healthz HTTP/1.1\r\nHost: localhost\r\n" + head)
        answered, body = read_answer(line)
        assert answered == status
        if status == 431:
            for _ in range(20):
                line.sendall(b"x" * 1_000_000)  # it is not listened to any more
            assert b"the size limit of 65536 bytes." in body


def test_the_head_of_a_socket_has_the_same_limit(served: Served) -> None:
    with pytest.raises(InvalidStatus) as refused:
        served.enter(headers=[(f"X-{n}", "x" * 7_000) for n in range(10)])
    assert refused.value.response.status_code == 431


def test_cookies_are_secure_behind_tls_alone(served: Served) -> None:
    for scheme, secure in (("https", True), ("http", False)):
        made = served.make()
        headers = {"Authorization": f"Bearer {made['token']}", "X-Forwarded-Proto": scheme}
        cookie = served.http.post("/api/classes", json={"room": made["id"]}, headers=headers).headers[
            "set-cookie"
        ]
        assert ("Secure" in cookie) is secure
        assert "HttpOnly" in cookie
        assert "SameSite=strict" in cookie


@pytest.mark.parametrize(
    ("path", "policy"),
    [
        ("/join", POLICY),
        ("/healthz", NOTHING),
        ("/static/js/pages/theme.js", NOTHING),
        ("/static/js/room/quorum/worker.js", POLICY),
        ("/static/css/base.css", NOTHING),
        ("/api/scenarios", NOTHING),
        ("/api/rooms/nowhere", NOTHING),
    ],
)
def test_every_answer_has_the_headers(served: Served, path: str, policy: list[str]) -> None:
    headers = served.http.get(path).headers
    assert headers["content-security-policy"].split("; ") == policy
    assert headers["x-content-type-options"] == "nosniff"
    assert headers["referrer-policy"] == "no-referrer"
    assert "server" not in headers


@pytest.mark.ci
def test_an_svg_may_hold_only_the_rule_of_its_font(served: Served) -> None:
    answer = served.http.get("/embed/picture.svg?protocol=raft")
    (rule,) = re.findall("<style>(.*?)</style>", answer.text)
    digest = b64encode(sha256(rule.encode()).digest()).decode()
    assert rule.startswith("@font-face")
    assert {f"style-src 'sha256-{digest}'", "font-src data:"} < {
        *answer.headers["content-security-policy"].split("; ")
    }


def test_server_sent_events_are_no_way_around(served: Served) -> None:
    foreign = {"Origin": "http://evil.example"}
    assert served.http.get("/sse/rooms/live", headers=foreign).status_code == 403
    assert served.http.post("/sse/guessed", content="{}").status_code == 404
    assert served.http.post("/sse/guessed", content="{}", headers=foreign).status_code == 403

    def endless() -> Iterator[bytes]:
        for _ in range(3_000):
            yield b"x" * 1024

    with served.http.stream("GET", "/sse/rooms/live") as stream:
        lines = stream.iter_lines()
        name = (
            next(line for line in lines if line.startswith("data:") and len(line) > 10)
            .partition(":")[2]
            .strip()
        )
        assert served.http.post(f"/sse/{name}", content=endless()).status_code == 413
        hello = json.dumps({"type": "hello", "version": 1, "token": "wrong-token"})
        assert served.http.post(f"/sse/{name}", content=hello).status_code == 204
        assert any('"code":"bad-token"' in line for line in lines), "it is the same socket"


def test_what_people_write_is_text_in_pictures_too(served: Served) -> None:
    made = served.make()
    evil = "<script>alert(1)</script>"
    with served.enter(made["id"], token=made["token"]) as member:
        assert member.ask("command", text=f"request c1 put x '{evil}'")["type"] == "ok"
    for path in ("spacetime.svg", "journal", "trace.json"):
        answer = served.http.get(f"/api/rooms/{made['id']}/branches/b1/{path}")
        kind = answer.headers["content-type"]
        assert kind.startswith(("image/svg+xml", "application/json"))
        if kind.startswith("image"):
            assert "<script" not in answer.text
            assert "sandbox" in answer.headers["content-security-policy"]


def test_every_promise_has_a_test() -> None:
    tests = {
        (file.relative_to(ROOT).as_posix(), name)
        for file in (ROOT / "tests").rglob("test_*.py")
        for name in re.findall(r"^(?:async )?def (\w+)\(", file.read_text(encoding="utf-8"), re.MULTILINE)
    }
    assert {*re.findall(r"`(tests/[\w/]+\.py)::(\w+)`", PROMISES)} - tests == set()


def test_every_row_of_promises_names_its_test() -> None:
    rows = [
        line
        for line in PROMISES.partition("| addresses |")[0].splitlines()
        if line.startswith("| ") and not line.startswith("| promise")
    ]
    assert len(rows) > 20
    for row in rows:
        assert "`tests/" in row, row
