"""Files and links of earlier releases that a page reads."""

import json

import pytest

from app.learn.invent.cards import designs
from tests.people.controls import show, text_of
from tests.people.rooms import room_at
from tests.people.znodes import confirm_import, open_import
from tests.released.stored import HERE
from tests.released.test_files import FILES
from tests.released.test_programs import lost

FOLLOW = """async arg => {
  const {designNamed, idOf, playablePath, turnAt} = await import('/static/js/learn/invent/path.js');
  const game = await (await fetch('/api/lessons/build-it/game')).json();
  const paths = Object.keys(arg.paths).map(path => playablePath(game, path.split(',')));
  return {
    paths: Object.fromEntries(paths.map(path => [path.join(), idOf(turnAt(game, path).design)])),
    designs: arg.designs.map(id => idOf(designNamed(game, id))),
  };
}"""


@pytest.mark.parametrize("release", ["2aa89f96", "1.2.0"])
def test_every_path_of_build_it_is_played_to_its_end_and_every_design_is_known(open_page, release):
    links = json.loads((HERE / f"build-it-{release}.json").read_text(encoding="utf-8"))
    assert open_page("/healthz", ready=False).evaluate(FOLLOW, links) == links
    assert set(links["designs"]) <= set(designs())


def test_a_plans_file_opens_with_its_image(open_page, served):
    page = open_page("/plans", ready=False)
    page.locator("input[type=file]").set_input_files(FILES / "plan.json")
    page.wait_for_url("**/plan#*")
    file = json.loads((FILES / "plan.json").read_text(encoding="utf-8"))
    (image,) = file.pop("images")
    key = {"Authorization": f"Bearer {page.url.partition('#')[2]}"}
    assert list(lost(file, served.http.get("/api/plan", headers=key).json())) == []
    assert served.http.get(f"/api/images/{image}").is_success


def test_an_export_of_znodes_is_imported(open_page, served):
    """On request, an ephemeral znode is the importing session's afterwards."""
    calm = {
        "zookeeper": {"maxSessionTimeout": "1h", "tick": "500ms"},
        "client-zookeeper": {"sessionTimeout": "1h"},
    }
    room = room_at(
        served, 2500, playing=True, speed=1, services=["zookeeper"], nodes=3, clients=1, options=calm
    )
    page = open_page(room.driver, motion="reduce")
    show(page, "znodes")
    page.get_by_role("button", name=text_of("zk.tools")).click()
    page.get_by_role("tree").press("Home")
    show(page, "znodes")  # a press outside the tree lets it follow the run again
    open_import(page, (FILES / "znodes.json").read_bytes())
    page.get_by_label("Also create ephemeral znodes").check()
    confirm_import(page)
    rows = json.loads((FILES / "znodes.json").read_text(encoding="utf-8"))["znodes"]
    exported = served.http.get(f"/api/rooms/{room.id}/branches/b1/znodes/export?path=/app").json()["znodes"]
    assert list(lost(rows, exported)) == []
