"""Lenses beside custom protocols: a released one still draws, and a broken one does not stop its room."""

from __future__ import annotations

import re
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.people.controls import said_of
from tests.serving import serving

RELEASED = Path(__file__).parent.parent / "released" / "lens"
MANUAL = (Path(__file__).parents[2] / "docs/your-protocol.md").read_text(encoding="utf-8")
GUIDE = (Path(__file__).parents[2] / "static/js/lenses/README.md").read_text(encoding="utf-8")
BROKEN = {
    "renamed": (
        "import {goneByNow} from './invitations.js';\nexport default base => ({...base, x: goneByNow()});",
        "goneByNow is not a function",
    ),
    "unparsed": ("export default base => ({...base, centre: s => });", "SyntaxError"),
    "lacking": ("import './no-such-file.js';\nexport default base => base;", "Failed to fetch"),
    "drawing": (
        "export default base => ({...base, lines: () => [{label: 'own', value: 1}],\n"
        "  centre(s) { if (!s.latest) throw new Error('<b>no turn</b>'); return 'own'; }});",
        "<b>no turn</b>",
    ),
}
"""Lenses, and what the notice must say."""

pytestmark = pytest.mark.usefixtures("registry")


@contextmanager
def room_with(lens: str, browser: Browser, folder: Path) -> Iterator[Page]:
    (folder / "ringb.py").write_bytes((RELEASED / "ringb.py").read_bytes())
    (folder / "ringb.js").write_text(lens, encoding="utf-8")
    with serving(protocols=folder) as served, browser.new_context(locale="en-GB") as profile:
        page = profile.new_page()
        page.goto(served.address + served.make(toml='protocol = "ringb"\nclients = 0')["url"])
        expect(page.locator(".ready .node").first).to_be_visible()
        yield page


def test_a_lens_written_for_an_earlier_release_draws_its_room(browser: Browser, tmp_path: Path) -> None:
    with room_with((RELEASED / "ringb.js").read_text(encoding="utf-8"), browser, tmp_path) as page:
        expect(said_of(page, "n1", "ZQ")).to_be_visible()
        expect(page.locator("#invitations")).to_contain_text("Cut the network")
        expect(page.locator(".lens-fault")).to_have_count(0)


@pytest.mark.slow
def test_the_lens_of_the_guide_has_shelves(browser: Browser, tmp_path: Path) -> None:
    with room_with(re.findall(r"```js\n(.*?)```", GUIDE, re.DOTALL)[-1], browser, tmp_path) as page:
        expect(page.locator("[data-server=n1] .cell")).to_contain_text("last turn")
        expect(page.locator(".lens-fault")).to_have_count(0)


@pytest.mark.slow
@pytest.mark.parametrize(("lens", "reason"), BROKEN.values(), ids=BROKEN)
def test_a_broken_lens_gives_way_to_the_standard_picture(
    browser: Browser, tmp_path: Path, lens: str, reason: str
) -> None:
    with room_with(lens, browser, tmp_path) as page:
        notice = page.locator(".lens-fault")
        expect(notice).to_contain_text("The custom view for ringb failed")
        expect(notice).to_contain_text(reason)
        expect(page.get_by_role("button", name="n1, latest")).to_be_visible()
        expect(page.locator(".node[aria-label*=own]")).to_have_count(0)
        notice.get_by_role("button", name="Close").click()
        expect(notice).to_have_count(0)


@pytest.mark.slow
def test_a_corrected_lens_draws_after_a_reload(browser: Browser, tmp_path: Path) -> None:
    with room_with(BROKEN["renamed"][0], browser, tmp_path) as page:
        expect(page.locator(".lens-fault")).to_be_visible()
        (tmp_path / "ringb.js").write_bytes((RELEASED / "ringb.js").read_bytes())
        page.reload()
        expect(said_of(page, "n1", "ZQ")).to_be_visible()


@pytest.mark.parametrize(
    ("locale", "sentence"),
    [
        ("en-GB", r"n\d is done, and passes the token to n\d"),
        pytest.param("zh-CN", r"n\d 做完了，把令牌交给 n\d", marks=pytest.mark.slow),
    ],
)
def test_the_story_in_the_manual_is_told(
    browser: Browser, tmp_path: Path, locale: str, sentence: str
) -> None:
    ring = re.findall(r"```python\n(.*?)```", MANUAL, re.DOTALL)[0]
    [lens] = re.findall(r"### A story\n.*?```js\n(.*?)```", MANUAL, re.DOTALL)
    assert len(lens.splitlines()) <= 10
    (tmp_path / "ring.py").write_text(ring, encoding="utf-8")
    (tmp_path / "ring.js").write_text(lens, encoding="utf-8")
    with serving(protocols=tmp_path) as served, browser.new_context(locale=locale) as profile:
        page = profile.new_page()
        made = served.make(toml='protocol = "ring"\nclients = 0')
        page.goto(f"{served.address}{made['url']}#driver={made['token']}")
        expect(page.locator(".stage-box .caption")).to_contain_text(re.compile(sentence.replace(" ", r"\s")))
        expect(page.locator(".trail-marks")).to_be_visible()
        expect(page.locator(".lens-fault")).to_have_count(0)
