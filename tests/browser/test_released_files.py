"""The files of 1.5.0 that a page reads: a plan with its image, and an export of znodes."""

import json

from playwright.sync_api import expect

from tests.browser.test_zookeeper import act, exported, room, znodes  # noqa: F401
from tests.released.test_files import FILES
from tests.released.test_programs import lost


def test_a_plans_file_opens_with_its_image(open_page, served):
    page = open_page("/plans", ready=False)
    page.locator("input[type=file]").set_input_files(FILES / "plan.json")
    page.wait_for_url("**/plan#*")
    file = json.loads((FILES / "plan.json").read_text(encoding="utf-8"))
    (image,) = file.pop("images")
    key = {"Authorization": f"Bearer {page.url.partition('#')[2]}"}
    assert list(lost(file, served.http.get("/api/plan", headers=key).json())) == []
    assert served.http.get(f"/api/images/{image}").is_success


def test_an_export_of_znodes_is_imported(znodes, room):  # noqa: F811
    """An ephemeral znode is the importing session's afterwards."""
    act(znodes, "Import").click()
    znodes.locator(".z-form input[type=file]").set_input_files(FILES / "znodes.json")
    expect(znodes.locator(".z-form")).to_contain_text("znodes.json")
    znodes.locator(".z-form button.primary").click()
    expect(znodes.locator(".z-status")).to_contain_text("done")
    rows = json.loads((FILES / "znodes.json").read_text(encoding="utf-8"))["znodes"]
    assert list(lost(rows, exported(room, "/app"))) == []
