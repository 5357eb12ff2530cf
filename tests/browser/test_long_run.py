"""A run that is too long for a link."""

import json
import zlib
from base64 import urlsafe_b64decode

from playwright.sync_api import expect

from tests.browser.sizes import LAPTOP
from tests.people.controls import from_menu, skip_to_result
from tests.serving import serving


def test_share_offers_the_file_and_a_fresh_start(pages):
    with serving(max_replay_events=8_000, live_loopback_drives=False) as served:
        line = served.hub.rooms["live"].tree.current.timeline
        while line.head < 8_000:
            served.inside(lambda: line.advance(line.time + 1_000_000))
        page = pages.take(LAPTOP, "", "light", "reduce", locale="en-GB")
        page.goto(f"{served.address}/live")
        page.locator(".ready .invitation[data-action$=crash-leader]").click()
        expect(page.locator(".node.crashed")).to_have_count(1)
        skip_to_result(page)
        expect(page.locator(".node.leads:not(.crashed)")).to_have_count(1)
        from_menu(page, "Share")
        dialog = page.get_by_role("dialog")
        expect(dialog.get_by_text("too long for a link")).to_be_visible()
        with page.expect_download() as saving:
            dialog.get_by_role("button", name="Download the file").click()
        file = saving.value.path().read_text(encoding="utf-8")
        packed = file.partition('id="tape">')[2].partition("<")[0]
        tape = json.loads(zlib.decompress(urlsafe_b64decode(packed + "=="), -15))
        assert tape["title"]["en"] == "What if n3 crashes?"

        dialog.get_by_role("button", name="Start over").click()
        expect(page.locator(".node.crashed")).to_have_count(0)
        from_menu(page, "Share")
        expect(dialog.get_by_role("button", name="Copy the link")).to_be_enabled()
        pages.give_back(page)
