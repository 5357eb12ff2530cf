"""Firefox and WebKit as Debian has them, each with one page that scripts drive.

Firefox speaks WebDriver BiDi by itself, WebKit by `WebKitWebDriver`, on a screen that `Xvfb` imitates.
"""

from __future__ import annotations

import itertools
import json
import os
import re
import shutil
import socket
import subprocess
import tempfile
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import httpx
from websockets.sync.client import ClientConnection, connect

from tests.browser.pages import patience_now
from tests.needs import mini_browser
from tests.people.hands import STEP_PACE
from tests.people.held import CONTEXT
from tests.people.readers import READ_ON
from tests.serving import Served

START = 200.0
"""Seconds that a browser may take to start on a busy machine."""
QUIET = {
    "app.normandy.enabled": False,
    "app.update.disabledForTesting": True,
    "browser.aboutwelcome.enabled": False,
    "browser.preonboarding.enabled": False,
    "browser.safebrowsing.malware.enabled": False,
    "browser.safebrowsing.phishing.enabled": False,
    "datareporting.policy.dataSubmissionEnabled": False,
    "extensions.systemAddon.update.enabled": False,
    "focusmanager.testmode": True,
    "layout.frame_rate": 10,
    "network.captive-portal-service.enabled": False,
    "network.connectivity-service.enabled": False,
    "network.dns.disablePrefetch": True,
    "services.settings.server": "data:,",
    "termsofuse.bypassNotification": True,
    "toolkit.telemetry.server": "",
}
"""Firefox asks nobody but the test's own server, and draws as seldom as a weak phone."""


RIGHT = "\ue014"
"""The arrow, as WebDriver has it."""


class Hands:
    """A mouse and a keyboard."""

    def click(self, x: int, y: int) -> None:
        move = {"type": "pointerMove", "x": x, "y": y, "duration": 0}
        self._act("pointer", move, {"type": "pointerDown", "button": 0}, {"type": "pointerUp", "button": 0})

    def press(self, key: str) -> None:
        self._act("key", {"type": "keyDown", "value": key}, {"type": "keyUp", "value": key})

    def _act(self, type: str, *actions: dict[str, Any]) -> None:
        self._perform([{"type": type, "id": type, "actions": actions}])

    def _perform(self, actions: list[dict[str, Any]]) -> None:
        raise NotImplementedError


class Firefox(Hands):
    def __init__(self, socket: ClientConnection) -> None:
        self._socket = socket
        self._numbers = itertools.count(1)
        self._ask("session.new", capabilities={})
        self._page = self._ask("browsingContext.getTree")["contexts"][0]["context"]

    def open(self, url: str) -> None:
        self._ask("browsingContext.navigate", context=self._page, url=url, wait="complete")

    def run(self, expression: str) -> Any:
        told = self._ask(
            "script.evaluate",
            expression=f"(async () => JSON.stringify(await ({expression}) ?? null))()",
            target={"context": self._page},
            awaitPromise=True,
        )
        assert told["type"] == "success", told["exceptionDetails"]["text"]
        return json.loads(told["result"]["value"])

    def _perform(self, actions: list[dict[str, Any]]) -> None:
        self._ask("input.performActions", context=self._page, actions=actions)

    def _ask(self, method: str, **params: Any) -> Any:
        number = next(self._numbers)
        self._socket.send(json.dumps({"id": number, "method": method, "params": params}))
        while (answer := json.loads(self._socket.recv(timeout=START))).get("id") != number:
            pass  # events
        assert answer["type"] == "success", answer
        return answer["result"]


class WebKit(Hands):
    def __init__(self, driver: httpx.Client) -> None:
        self._driver = driver
        options = {"webkitgtk:browserOptions": {"binary": str(mini_browser()), "args": ["--automation"]}}
        made = self._ask("/session", capabilities={"alwaysMatch": options})
        self._session = f"/session/{made['sessionId']}"

    def open(self, url: str) -> None:
        """By script: the driver would wait for ever for a page that changes its address while it loads."""
        self._ask(f"{self._session}/url", url="about:blank")
        self._ask(f"{self._session}/execute/sync", script="location.href = arguments[0]", args=[url])

    def run(self, expression: str) -> Any:
        script = f"const done = arguments[0]; (async () => ({expression}))().then(done, e => done(String(e)))"
        return self._ask(f"{self._session}/execute/async", script=script, args=[])

    def _perform(self, actions: list[dict[str, Any]]) -> None:
        self._ask(f"{self._session}/actions", actions=actions)

    def end(self) -> None:
        self._driver.delete(self._session)

    def _ask(self, path: str, **body: Any) -> Any:
        answer = self._driver.post(path, json=body)
        told = answer.json()["value"]
        assert answer.is_success, told
        return told


Engine = Firefox | WebKit


WORDS = "document.querySelector('.caption-words')?.textContent ?? ''"


def wait_for(page: Engine, expression: str) -> None:
    end = time.monotonic() + max(START, patience_now())
    while time.monotonic() < end:
        if page.run(f"(() => {{ try {{ return Boolean({expression}); }} catch {{ return false; }} }})()"):
            return
        time.sleep(0.25)
    raise AssertionError(
        f"never came true: {expression}; the page says: {page.run('document.body.innerText')}"
    )


def press(page: Engine, selector: str) -> None:
    wait_for(page, f"document.querySelector({selector!r})?.disabled === false")
    page.run(f"document.querySelector({selector!r}).click()")


def step_through_stories(page: Engine, served: Served) -> None:
    """From now on, each sentence waits for a press."""
    page.open(f"{served.address}/lessons/raft-election/text")
    wait_for(page, "document.querySelector('h1')")
    page.run(f"(() => {{ {STEP_PACE} }})()")


def read_until(page: Engine, condition: str) -> None:
    wait_for(page, f"(ctx => {condition} || {READ_ON})({CONTEXT})")


@contextmanager
def started(engine: str) -> Iterator[Engine]:
    with profile_folder() as folder, (firefox if engine == "Firefox" else _webkit)(folder) as page:
        yield page


@contextmanager
def profile_folder() -> Iterator[Path]:
    """A Firefox that is a snap, as on Ubuntu, cannot see /tmp, but a visible folder in the user's home."""
    parent = Path.home() if Path("/snap/bin/firefox").exists() else None
    with tempfile.TemporaryDirectory(prefix="quorumscope-", dir=parent, ignore_cleanup_errors=True) as folder:
        yield Path(folder)


@contextmanager
def firefox(folder: Path, screen: dict[str, str] | None = None) -> Iterator[Firefox]:
    """It has a window only if it is given the environment of a screen."""
    lines = [f"user_pref({json.dumps(name)}, {json.dumps(value)});" for name, value in QUIET.items()]
    (folder / "user.js").write_text("\n".join(lines), encoding="utf-8")
    program = shutil.which("firefox-esr") or "firefox"
    headless = [] if screen else ["--headless"]
    command = [program, *headless, "--remote-debugging-port=0", "--profile", str(folder), "about:blank"]
    with _process(command, {"HOME": str(folder)} | (screen or {})) as child:
        address = _said(child, r"BiDi listening on (\S+)")
        with connect(f"{address}/session", max_size=None, open_timeout=START) as line:
            yield Firefox(line)


@contextmanager
def _webkit(folder: Path) -> Iterator[WebKit]:
    with _process(["Xvfb", "-displayfd", "2", "-screen", "0", "1440x900x24"], {}) as screen:
        number = _said(screen, r"^(\d+)$")
        display = {"DISPLAY": f":{number}", "HOME": str(folder)}
        port = _free_port()
        quick = {"WEBKIT_DISABLE_DMABUF_RENDERER": "1"}
        with (
            _process(["WebKitWebDriver", f"--port={port}"], display | quick),
            httpx.Client(base_url=f"http://127.0.0.1:{port}", timeout=START, trust_env=False) as driver,
        ):
            _until_up(driver)
            page = WebKit(driver)
            yield page
            page.end()


@contextmanager
def _process(command: list[str], more: dict[str, str]) -> Iterator[subprocess.Popen[str]]:
    env = os.environ | more
    with subprocess.Popen(
        command, stderr=subprocess.PIPE, stdout=subprocess.DEVNULL, text=True, env=env
    ) as child:
        try:
            yield child
        finally:
            child.terminate()


def _said(child: subprocess.Popen[str], pattern: str) -> str:
    assert child.stderr is not None
    for line in child.stderr:
        if found := re.search(pattern, line.strip()):
            return found[1]
    raise AssertionError(f"{child.args} ended without a word of it")


def _free_port() -> int:
    with socket.socket() as sock:
        sock.bind(("127.0.0.1", 0))
        port: int = sock.getsockname()[1]
        return port


def _until_up(driver: httpx.Client) -> None:
    end = time.monotonic() + START
    while time.monotonic() < end:
        try:
            driver.get("/status")
            return
        except httpx.TransportError:
            time.sleep(0.1)
    raise AssertionError("WebKitWebDriver does not answer")
