"""A stored class on an uploaded lesson goes on.

The server reads such a lesson in a thread, and the simulated one has none. The other stored classes are in
tests/pages/test_released_classes.py.
"""

from playwright.sync_api import expect

from tests.browser.sizes import LAPTOP, viewport
from tests.people.desk import reveal_unanswered
from tests.released.stored import CLASSES, serving_classes


def test_an_uploaded_lesson_goes_on_from_its_question(browser, tmp_path):
    was = CLASSES["own-lesson"]
    with (
        serving_classes(was["release"], tmp_path) as stored,
        browser.new_context(reduced_motion="reduce", viewport=viewport(LAPTOP)) as profile,
    ):
        lead = profile.new_page()
        lead.goto(f"{stored.address}/class/{was['id']}/lead#lead={was['token']}")
        lead.wait_for_selector(".ready .k-next .primary", state="attached")
        expect(lead.locator(".k-question")).to_have_text("Who will lead?")
        reveal_unanswered(lead)
        expect(lead.locator(".k-caption:visible")).to_contain_text("sends RequestVote")
