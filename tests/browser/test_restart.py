"""Pages beyond one server's life and one server's root: below a proxy's path, and over a restart."""

import json
import os
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import httpx
import pytest
from playwright.sync_api import Browser, Page, Response, expect

from tests.browser.conftest import PATIENCE_MS
from tests.browser.sizes import PHONE, viewport
from tests.serving import PATIENCE, Served, serving
from tests.teach.classes.held import Class
from tests.web.proxy import PREFIX, proxied

ROOT = Path(__file__).parent.parent.parent


@pytest.mark.slow
def test_below_a_path_a_visitor_comes_to_a_room_of_her_own(browser: Browser) -> None:
    with serving(prefix=PREFIX) as served, proxied(served.address, strips=True) as (address, proxy):
        context = browser.new_context(viewport={"width": 1280, "height": 800}, locale="en")
        page = context.new_page()
        failed: list[str] = []
        page.on("pageerror", lambda error: failed.append(str(error)))
        page.on("response", lambda answer: note(failed, answer))
        page.goto(address + "/museum")
        page.locator("[data-open]:visible").first.click()
        page.wait_for_selector(".ready .node")
        assert f"{PREFIX}/rooms/" in page.url
        page.keyboard.press("?")
        page.wait_for_selector(".p-help-more a")
        links = page.eval_on_selector_all("a[href]", "all => all.map(a => new URL(a.href).pathname)")
        assert all(link.startswith(PREFIX + "/") for link in links), links
        context.close()
        assert not failed
        assert not proxy.strays


def note(failed: list[str], answer: Response) -> None:
    if answer.status >= 400:
        failed.append(f"{answer.status} {answer.url}")


@contextmanager
def program(database: Path, port: str = "0") -> Iterator[str]:
    """A server that ends by SIGKILL; its address."""
    settings = {"PORT": port, "ZOOKEEPER": "false", "DATABASE": str(database)}
    child = subprocess.Popen(
        [sys.executable, "-m", "app", "serve"],
        cwd=ROOT,
        env=os.environ | {f"QUORUMSCOPE_{name}": value for name, value in settings.items()},
        stdout=subprocess.PIPE,
    )
    assert child.stdout is not None
    try:
        said = child.stdout.readline().decode()
        assert said.startswith("Quorumscope is at")
        yield said.split()[-1]
    finally:
        child.kill()
        child.wait(PATIENCE)
        child.stdout.close()


@pytest.mark.slow
def test_a_page_goes_on_at_the_same_moment_after_its_server_was_killed(
    browser: Browser, tmp_path: Path
) -> None:
    page = browser.new_page()
    heard: list[dict[str, Any]] = []
    page.on("websocket", lambda ws: ws.on("framereceived", lambda text: heard.append(json.loads(text))))
    with program(tmp_path / "q.db") as address:
        made = httpx.post(address + "/api/rooms", json={"config": {"seed": 3}}, timeout=PATIENCE).json()
        page.goto(f"{address}{made['url']}#driver={made['token']}")
        page.wait_for_selector(".ready .node")
        page.evaluate("() => { window.stays = true; }")
        say(address, made, "crash n2")
        wait(page, lambda: "crash" in kinds(heard))
    with program(tmp_path / "q.db", port=address.rpartition(":")[2]):
        wait(page, lambda: len([m for m in heard if m["type"] == "welcome"]) == 2)
        say(address, made, "restart n2")
        wait(page, lambda: "restart" in kinds(heard))
        assert page.evaluate("() => window.stays"), "it was not loaded anew"
        page.close()
    _, again = [message for message in heard if message["type"] == "welcome"]
    assert (again["view"], again["you"]["role"]) == (None, "driver")
    assert "snapshot" not in [message["type"] for message in heard]
    happened = [message for message in heard if message["type"] != "ok"]  # a look ahead has events, too
    seen = [event[0] for message in happened for event in message.get("events", ())]
    assert seen == list(range(seen[0], seen[0] + len(seen))), "no event twice, and none left out"


@pytest.mark.slow
def test_a_driver_is_told_while_the_servers_disk_refuses(browser: Browser, tmp_path: Path) -> None:
    with serving(database=str(tmp_path / "q.db")) as served:
        made = served.make()
        page = browser.new_page(viewport={"width": 1440, "height": 900}, locale="en")
        page.goto(f"{served.address}{made['url']}#driver={made['token']}")
        page.wait_for_selector(".ready .node")
        database = served.database
        served.work(database._db.execute_fetchall("PRAGMA query_only = ON"))
        page.keyboard.press("Space")
        chip = page.locator(".chip.state")
        chip.wait_for(state="visible")
        assert chip.inner_text().startswith("The server cannot write to its disk")
        served.work(database._db.execute_fetchall("PRAGMA query_only = OFF"))
        wait(page, lambda: not database.trouble)
        page.keyboard.press("Space")
        chip.wait_for(state="hidden")
        page.close()


@pytest.mark.slow
def test_a_student_is_told_while_the_class_is_not_stored(browser: Browser, tmp_path: Path) -> None:
    with serving(database=str(tmp_path / "q.db"), live=False) as served:
        held = Class(served)
        page = browser.new_page(viewport=viewport(PHONE), locale="en")
        page.request.post(f"{served.address}/api/join", data={"id": held.id, "name": "Ada"})
        with held.lead.talk(held.id, "lead") as desk:
            desk.does("ask", kind="choices", text="Who?", choices=["Alpha", "Beta"])
        page.goto(f"{served.address}/class/{held.id}")
        note = page.get_by_text("The server can’t save this class right now")
        for choice, refuses, state in (("Alpha", 1, "visible"), ("Beta", 0, "hidden")):
            served.work(served.database._fetch(f"PRAGMA query_only = {refuses}"))
            wait(page, lambda refuses=refuses: refuses or not served.database.trouble)
            page.get_by_text(choice).click()
            note.wait_for(state=state)
        page.close()


def kinds(heard: list[dict[str, Any]]) -> set[str]:
    return {event[2] for message in heard for event in message.get("events", ())}


def wait(page: Page, until: Callable[[], bool]) -> None:
    for _ in range(int(PATIENCE_MS) // 50):
        if until():
            return
        page.wait_for_timeout(50)
    raise AssertionError("it did not happen")


def say(address: str, room: dict[str, str], text: str) -> None:
    answer = httpx.post(
        f"{address}/api/rooms/{room['id']}/commands",
        json={"text": text},
        headers={"Authorization": f"Bearer {room['token']}"},
        timeout=PATIENCE,
    )
    assert answer.status_code == 200, answer.text


@pytest.mark.parametrize("has_texts", [True, False])
def test_a_page_says_when_the_server_can_be_reached_again(
    browser: Browser, served: Served, has_texts: bool
) -> None:
    page = browser.new_page(locale="en")
    held = []
    if not has_texts:
        page.route("**/i18n/en.json*", lambda route: held.append(route), times=1)
    with page.expect_request("**/i18n/en.json*"):
        page.goto(served.address + "/museum")
    expect(page.locator("#language")).to_be_enabled(enabled=has_texts)
    page.context.set_offline(True)
    for route in held:
        route.abort("internetdisconnected")
    with page.expect_event("requestfailed", lambda request: request.url.endswith("/healthz")):
        page.locator("[data-open]:visible").first.click()
    expect(page.locator("#problem")).to_have_text("The server cannot be reached.")
    page.context.set_offline(False)
    expect(page.locator("#problem")).to_contain_text("The server is back")
    expect(page.locator("#language")).to_be_enabled()
    page.close()
