"""The pages of a teacher's lessons from 1.2.0 show each step, without an error."""

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import Console
from tests.browser.sizes import LAPTOP, viewport
from tests.released.stored import serving_classes
from tests.released.test_lessons import UPLOADED


def words(text):
    return "".join(part if isinstance(part, str) else part[0] for part in text["en"])


@pytest.fixture
def page(browser, tmp_path):
    console = Console()
    with (
        serving_classes("1.2.0", tmp_path) as served,
        browser.new_context(
            base_url=served.address, reduced_motion="reduce", viewport=viewport(LAPTOP)
        ) as profile,
    ):
        page = profile.new_page()
        console.listen(page)
        yield page
        console.leave(page)
    assert not console.complaints


def test_each_step_opens_with_its_sentence(page):
    lesson = UPLOADED["1.2.0"]["every-key"]
    for step in lesson["steps"]:
        page.goto(f"/lessons/{lesson['name']}#{step['id']}")
        said = step["predict"]["question"] if step["predict"] else step["caption"]
        expect(page.locator("main")).to_contain_text(words(said), use_inner_text=True)


def test_the_shop_has_its_task_and_settings(page):
    page.goto(f"/lessons/{UPLOADED['1.2.0']['every-shop-key']['name']}")
    expect(page.locator("main")).to_contain_text("sell it to both Anna and Bob", use_inner_text=True)
    expect(page.get_by_text("Slow post")).to_be_visible()
