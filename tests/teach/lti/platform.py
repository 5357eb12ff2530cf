"""A small learning platform on this machine: it launches links, gives access tokens and takes scores, as the
LTI 1.3 and Assignment and Grade Services specifications say."""

from __future__ import annotations

import json
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import cached_property
from html import escape
from http.server import BaseHTTPRequestHandler
from pathlib import Path
from typing import Any
from unittest.mock import patch
from urllib.parse import parse_qsl, urlsplit

import httpx
from joserfc import jwt
from joserfc.jwk import KeySet, RSAKey

from app.teach.lti.scores import Scores
from tests.serving import PATIENCE, PlainServer

CLAIM = "https://purl.imsglobal.org/spec/lti/claim/"
AGS = "https://purl.imsglobal.org/spec/lti-ags/"
NRPS = "https://purl.imsglobal.org/spec/lti-nrps/"
NRPS_TYPE = "application/vnd.ims.lti-nrps.v2.membershipcontainer+json"
DEEP = "https://purl.imsglobal.org/spec/lti-dl/claim/"
ROLE = "http://purl.imsglobal.org/vocab/lis/v2/membership#"
CLIENT = "quorumscope-1"
UNKNOWN_KEYS = (
    {"kty": "AKP", "kid": "x", "alg": "ML-DSA-44", "pub": "AAAA"},
    {"kty": "EC", "kid": "x", "crv": "BP-256", "x": "AA", "y": "AA"},
    {"kty": "RSA", "kid": "x"},
    {},
)
"""Of kinds that nobody here knows, and without what they need: they are no reason to refuse the others."""


class Platform:
    def __init__(self, address: str) -> None:
        self.address = address
        self.tool = ""
        """Where the tool is that it launches."""
        self.scores: list[dict[str, Any]] = []
        self.tools: list[dict[str, Any]] = []
        """What servers said of themselves that have registered."""
        self.choices: list[list[dict[str, Any]]] = []
        """What was chosen for links, as it was told."""
        self.away = ""
        """What the paths begin with that do not work now."""
        self.refuses = 0
        """The status with which it refuses scores."""
        self.asked: list[str] = []
        """Each path that was asked for."""
        self.people = {"7": ("Learner", "Ada Lovelace"), "8": ("Learner", "Bo"), "1": ("Instructor", "Prof")}

    @cached_property
    def key(self) -> RSAKey:
        return RSAKey.generate_key(2048, {"use": "sig", "alg": "RS256"}, auto_kid=True)

    def settings(self, file: Path) -> Path:
        """The file by which an operator names it."""
        a = self.address
        fields = {
            "issuer": a, "client_id": CLIENT, "deployments": ["d1"], "login": f"{a}/auth",
            "keys": f"{a}/keys", "token": f"{a}/token", "scores": f"{a}/grades",
        }  # fmt: skip
        lines = [f"{name} = {json.dumps(value)}" for name, value in fields.items()]
        file.write_text("\n".join([f'register = ["{a}"]', "[[platform]]", *lines]), encoding="utf-8")
        return file

    def configuration(self) -> dict[str, Any]:
        """What it says of itself to a server that wants to register."""
        paths = {"authorization": "auth", "registration": "register", "token": "token"}
        told = {f"{name}_endpoint": f"{self.address}/{path}" for name, path in paths.items()}
        return told | {"issuer": self.address, "jwks_uri": f"{self.address}/keys"}

    def claims(self, asked: dict[str, str]) -> dict[str, Any]:
        """What it says of a person who has opened a link, `PERSON LINK` in the hint."""
        person, link = asked["login_hint"].split()
        role, name = self.people[person]
        now = int(time.time())
        return {
            "iss": self.address,
            "aud": asked["client_id"],
            "sub": person,
            "name": name,
            "iat": now,
            "exp": now + 60,
            "nonce": asked["nonce"],
            f"{CLAIM}message_type": "LtiResourceLinkRequest",
            f"{CLAIM}version": "1.3.0",
            f"{CLAIM}deployment_id": "d1",
            f"{CLAIM}target_link_uri": f"{self.tool}/lti/launch",
            f"{CLAIM}resource_link": {"id": link},
            f"{CLAIM}roles": [ROLE + role],
            f"{CLAIM}custom": {"lesson": "raft-election"},
            f"{NRPS}claim/namesroleservice": {
                "context_memberships_url": f"{self.address}/members",
                "service_versions": ["2.0"],
            },
            f"{AGS}claim/endpoint": {
                "scope": [f"{AGS}scope/score"],
                "lineitem": f"{self.address}/grades/{link}?type=lti",
            },
        }

    def claims_for(self, asked: dict[str, str]) -> dict[str, Any]:
        return self.choosing(asked) if asked["redirect_uri"].endswith("/choose") else self.claims(asked)

    def course(self, asked: dict[str, str]) -> str:
        """A page that has the tool in a frame."""
        hints = {"iss": self.address, "client_id": CLIENT, "login_hint": asked["as"]}
        hints["target_link_uri"] = f"{self.tool}{asked.get('to', '/lti/launch')}"
        form = escape(posts(f"{self.tool}/embed/lti/login", hints))
        return f"<!doctype html><link rel=icon href=data:,><iframe srcdoc='{form}'></iframe>"

    def choosing(self, asked: dict[str, str]) -> dict[str, Any]:
        """What it says of a teacher who adds a link."""
        claims = self.claims(asked) | {
            f"{CLAIM}message_type": "LtiDeepLinkingRequest",
            f"{CLAIM}target_link_uri": f"{self.tool}/embed/lti/choose",
            f"{DEEP}deep_linking_settings": {
                "deep_link_return_url": f"{self.address}/chosen?course=2",
                "accept_types": ["ltiResourceLink"],
                "accept_presentation_document_targets": ["frame", "window"],
                "data": "4711",
            },
        }
        del claims[f"{CLAIM}resource_link"]
        return claims

    def sign(self, claims: dict[str, Any], key: Any = None) -> str:
        header = {"alg": "RS256", "kid": self.key.kid}
        return jwt.encode(header, claims, key or self.key, ["RS256"])

    def take_tool(self, body: str) -> tuple[int, Any]:
        self.tools.append(json.loads(body))
        return 200, {"client_id": f"given-{len(self.tools)}"}

    def take_choice(self, body: str) -> tuple[int, str, str]:
        keys = KeySet.import_key_set(httpx.get(f"{self.tool}/lti/keys", timeout=PATIENCE).json())
        claims = jwt.decode(dict(parse_qsl(body))["JWT"], keys, ["RS256"]).claims
        assert (claims["iss"], claims["aud"]) == (CLIENT, self.address)
        assert claims["iat"] < time.time() < claims["exp"]
        assert claims[f"{CLAIM}message_type"] == "LtiDeepLinkingResponse"
        assert (claims[f"{CLAIM}version"], claims[f"{CLAIM}deployment_id"]) == ("1.3.0", "d1")
        assert claims[f"{DEEP}data"] == "4711"
        self.choices.append(claims[f"{DEEP}content_items"])
        return 200, "<!doctype html><p>Added", "text/html"

    def give_token(self, body: str) -> tuple[int, Any]:
        """The tool proves who it is with its own key, and for this platform alone."""
        form = dict(parse_qsl(body))
        keys = KeySet.import_key_set(httpx.get(f"{self.tool}/lti/keys", timeout=PATIENCE).json())
        claims = jwt.decode(form["client_assertion"], keys, ["RS256"]).claims
        assert claims["aud"] == f"{self.address}/token"
        assert claims["iss"] == claims["sub"] == CLIENT
        opens = {f"{AGS}scope/score": "open", f"{NRPS}scope/contextmembership.readonly": "read"}
        return 200, {"access_token": opens[form["scope"]], "expires_in": 3600}

    def members(self, page: int) -> dict[str, Any]:
        """Two to a page."""
        people = [
            {"user_id": id, "name": name, "roles": [ROLE + role], "status": "Active"}
            for id, (role, name) in [*self.people.items(), ("9", ("Learner", "Chen"))]
        ]
        people.append({"user_id": "10", "name": "Left", "roles": ["Learner"], "status": "Inactive"})
        return {"id": "list", "members": people[2 * page : 2 * page + 2]}

    def given(self, path: str, asked: dict[str, str], leave: str | None) -> tuple[Any, ...]:
        """The answer to a GET: status, body, type and further headers."""
        if path == "/keys":
            return 200, {"keys": [*UNKNOWN_KEYS, self.key.as_dict(private=False)]}
        if path == "/openid" and leave == "Bearer may":
            return 200, self.configuration() | asked
        if path == "/auth":
            fields = {"id_token": self.sign(self.claims_for(asked)), "state": asked["state"]}
            return 200, posts(asked["redirect_uri"], fields), "text/html"
        if path == "/course":
            return 200, self.course(asked), "text/html"
        if path == "/members" and leave == "Bearer read":
            page = int(asked.get("page", 0))
            more = {"Link": f'<{self.address}/members?page={page + 1}>; rel="next"'} if page < 2 else {}
            return 200, self.members(page), NRPS_TYPE, more
        return 404, {}


def handler(platform: Platform) -> type[BaseHTTPRequestHandler]:
    takes: dict[str, Callable[[str], Any]] = {
        "/chosen?course=2": platform.take_choice,
        "/register": platform.take_tool,
        "/token": platform.give_token,
    }

    class Handler(BaseHTTPRequestHandler):
        def log_message(self, *_: object) -> None: ...

        def answer(
            self, status: int, body: Any, kind: str = "application/json", more: dict[str, str] | None = None
        ) -> None:
            data = (body if isinstance(body, str) else json.dumps(body)).encode()
            self.send_response(status)
            for name, value in ({"Content-Type": kind} | (more or {})).items():
                self.send_header(name, value)
            self.send_header("Content-Length", str(len(data)))
            self.end_headers()
            self.wfile.write(data)

        def do_GET(self) -> None:
            parts = urlsplit(self.path)
            asked = dict(parse_qsl(parts.query))
            self.answer(*platform.given(parts.path, asked, self.headers["Authorization"]))

        def do_POST(self) -> None:
            body = self.rfile.read(int(self.headers["Content-Length"])).decode()
            platform.asked.append(self.path)
            if platform.away and self.path.startswith(platform.away):
                self.answer(503, {})
            elif platform.refuses and self.path.startswith("/grades"):
                self.answer(platform.refuses, {})
            elif self.path in takes:
                self.answer(*takes[self.path](body))
            elif self.headers["Authorization"] == "Bearer open":
                platform.scores.append({"to": self.path} | json.loads(body))
                self.answer(200, {})
            else:
                self.answer(401, {})

    return Handler


def posts(to: str, fields: dict[str, str]) -> str:
    """A page that posts a form as soon as it is there."""
    inputs = "".join(f'<input type=hidden name="{name}" value="{value}">' for name, value in fields.items())
    form = f'<form method=post action="{to}">{inputs}</form>'
    return f"<!doctype html><link rel=icon href=data:,>{form}<script>document.forms[0].submit()</script>"


@contextmanager
def running() -> Iterator[Platform]:
    platform = Platform("")
    server = PlainServer(("127.0.0.1", 0), handler(platform))
    platform.address = f"http://localhost:{server.server_port}"
    thread = threading.Thread(target=server.serve_forever, args=(0.02,), daemon=True)
    thread.start()
    try:
        yield platform
    finally:
        server.shutdown()
        server.server_close()
        thread.join()


@contextmanager
def sending_every(seconds: float) -> Iterator[None]:
    """Let servers that start meanwhile look for owed scores so often."""
    run = Scores.run

    async def run_often(scores: Scores) -> None:
        scores.every = seconds
        await run(scores)

    with patch.object(Scores, "run", run_often):
        yield
