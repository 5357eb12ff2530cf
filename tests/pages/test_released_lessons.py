"""The pages of a teacher's lessons from 1.2.0 show each step, without an error.

tests/released/test_lessons.py checks that the same lessons come out of that release's database.
"""

import gzip
import json

import pytest

from tests.browser.sizes import LAPTOP
from tests.released.stored import HERE
from tests.simulated.expect import expect

UPLOADED = json.loads(gzip.decompress((HERE / "lessons-1.2.0.json.gz").read_bytes()))
pytestmark = pytest.mark.settings(lessons=HERE / "lessons-1.2.0")


def words(text):
    return "".join(part if isinstance(part, str) else part[0] for part in text["en"])


def test_each_step_opens_with_its_sentence(open_page):
    page = open_page("/healthz", LAPTOP, ready=False, motion="reduce")
    for step in UPLOADED["every-key"]["steps"]:
        page.goto(f"/lessons/every-key#{step['id']}")
        said = step["predict"]["question"] if step["predict"] else step["caption"]
        expect(page.locator("main")).to_contain_text(words(said))


def test_the_shop_has_its_task_and_settings(open_page):
    page = open_page("/lessons/every-shop-key", LAPTOP, ready=False, motion="reduce")
    expect(page.locator("main")).to_contain_text("sell it to both Anna and Bob")
    expect(page.get_by_text("Slow post")).to_be_visible()
