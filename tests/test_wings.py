"""The core runs without its wings, and a wing goes with its line in `WINGS`."""

import subprocess
import sys
from pathlib import Path

import pytest

from app.server import wings
from tests.serving import serving
from tests.sweeping import sampled

pytestmark = pytest.mark.ci

ROOT = Path(__file__).parent.parent
CORE_ALONE = """
import sys
from app.server import wings
sys.modules.update(dict.fromkeys(wings.WINGS))  # importing any of them now fails
wings.WINGS = ()

from tests.serving import LIVE_TOKEN, serving

with serving() as served, served.enter(token=LIVE_TOKEN) as driver:
    for page in ("/", "/live", "/protocols", "/quorum", "/healthz"):
        assert served.http.get(page).status_code == 200, page
    assert 'href="/lessons' not in served.http.get("/").text
    assert served.http.get("/lessons").status_code == 404
    assert driver.ask("command", text="crash n2")["type"] == "ok"
    while not any(event[2] == "crash" for message in driver.seen for event in message.get("events", ())):
        driver.hear("events")
"""


def test_the_core_alone_plays_the_live_room():
    subprocess.run([sys.executable, "-c", CORE_ALONE], cwd=ROOT, check=True, timeout=120)


WITHOUT = """
import sys
from app.server import wings
gone = tuple(sys.argv[1:])
sys.modules.update(dict.fromkeys(gone))
wings.WINGS = [name for name in wings.WINGS if not name.startswith(gone)]

from app.server.application import all_routers
import app.site.folder, quorumscope
assert all_routers(in_browser=False) and quorumscope.run("60-figure-8").ok
"""


@pytest.mark.parametrize("gone", sampled([["app.teach", "app.operate.logs"], ["app.operate"]], 1))
def test_the_wings_that_can_be_deleted_are_imported_by_nothing_else(gone):
    subprocess.run([sys.executable, "-c", WITHOUT, *gone], cwd=ROOT, check=True)


def test_a_wing_takes_its_pages_and_menu_entries_with_it(monkeypatch):
    monkeypatch.setattr(wings, "WINGS", [name for name in wings.WINGS if name != "app.operate.logs"])
    with serving(live=False) as served:
        assert served.http.get("/logs").status_code == 404
        page = served.http.get("/outage").text
    assert 'href="/workbench"' in page
    assert 'href="/logs"' not in page


def test_the_routes_for_a_browser_load_without_what_its_python_lacks():
    code = (
        "import sys; sys.modules.update(dict.fromkeys(['jinja2', 'markupsafe', 'uvicorn', 'xlsxwriter']))\n"
        "from app.server.application import all_routers; all_routers(in_browser=True)"
    )
    subprocess.run([sys.executable, "-c", code], cwd=ROOT, check=True)


def test_the_application_in_a_browser_starts_without_classes_and_practice():
    code = (
        "import sys; sys.modules['app.teach.classes'] = sys.modules['app.learn.practice.registry'] = None\n"
        "from app.server.application import create_app; create_app(routers=(), in_browser=True)"
    )
    subprocess.run([sys.executable, "-c", code], cwd=ROOT, check=True)
