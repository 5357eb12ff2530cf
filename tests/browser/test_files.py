"""Files that people pick in the browser: every form reads them by the same rule as the command line."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import OpenPage
from tests.encodings import FRENCH
from tests.serving import Served


@pytest.mark.slow
def test_a_scenario_from_a_file(open_page: OpenPage, tmp_path: Path) -> None:
    file = tmp_path / "mine.toml"
    page = open_page("/protocols", ready=False)
    box = page.get_by_label("Scenario (TOML)")
    file.write_bytes('title = "选主"\n'.encode("gbk"))
    page.locator("#own input[type=file]").set_input_files(file)
    expect(box).to_have_value('title = "选主"\n')
    file.write_bytes(FRENCH.encode("cp1252"))
    page.locator("#own input[type=file]").set_input_files(file)
    expect(page.locator("#own .h-problem")).to_contain_text(
        "mine.toml is neither UTF-8 nor UTF-16; it is probably"
    )
    expect(box).to_have_value('title = "选主"\n')


def test_an_exported_run_opens_as_the_same_run(served: Served, open_page: OpenPage, tmp_path: Path) -> None:
    made = served.make(config={"seed": 5, "nodes": 3, "clients": 1})
    line = served.hub.rooms[made["id"]].tree.current.timeline
    served.inside(lambda: line.execute("load c1 50ms"))
    served.inside(lambda: line.advance(2_000_000))
    url = f"/api/rooms/{made['id']}/branches/b1/trace.json"
    file = tmp_path / "trace.json"
    file.write_bytes(served.http.get(url).content)
    page = open_page("/protocols", ready=False)
    page.locator("#own input[type=file]").set_input_files(file)
    page.wait_for_url("**/rooms/*")
    page.wait_for_selector(".ready .node")
    again = served.http.get(f"/api/rooms/{page.url.rsplit('/', 1)[1]}/branches/b1/trace.json").json()
    assert again["hash"] == json.loads(file.read_bytes())["hash"]
