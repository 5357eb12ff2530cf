"""Lenses beside custom protocols: a released one still draws, and a broken one does not stop its room."""

import re
from pathlib import Path

import pytest

from tests.people.controls import said_of
from tests.simulated.expect import expect
from tests.simulated.server import serving
from tests.sweeping import sampled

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


@pytest.fixture
def served(registry, tmp_path):
    """It has a released protocol and that of the manual. A test writes the lens."""
    (tmp_path / "ringb.py").write_bytes((RELEASED / "ringb.py").read_bytes())
    (tmp_path / "ring.py").write_text(
        re.findall(r"```python\n(.*?)```", MANUAL, re.DOTALL)[0], encoding="utf-8"
    )
    for name in ("ring", "ringb"):
        (tmp_path / f"{name}.js").write_text("export default base => base;")
    with serving(protocols=tmp_path) as server:
        yield server


@pytest.fixture
def room_with(served, open_page, tmp_path):
    def room_with(lens, protocol="ringb", **options):
        (tmp_path / f"{protocol}.js").write_text(lens, encoding="utf-8")
        made = served.make(toml=f'protocol = "{protocol}"\nclients = 0')
        return open_page(made["url"] + f"#driver={made['token']}" * (protocol == "ring"), **options)

    return room_with


def test_a_lens_written_for_an_earlier_release_draws_its_room(room_with):
    page = room_with((RELEASED / "ringb.js").read_text(encoding="utf-8"))
    expect(said_of(page, "n1", "ZQ")).to_be_visible()
    expect(page.locator("#invitations")).to_contain_text("Cut the network")
    expect(page.locator(".lens-fault")).to_have_count(0)


def test_the_lens_of_the_guide_has_shelves(room_with):
    page = room_with(re.findall(r"```js\n(.*?)```", GUIDE, re.DOTALL)[-1])
    expect(page.locator("[data-server=n1] .cell")).to_contain_text("last turn")
    expect(page.locator(".lens-fault")).to_have_count(0)


@pytest.mark.parametrize("fault", sampled(BROKEN, ["renamed", "drawing"]))
def test_a_broken_lens_gives_way_to_the_standard_picture_until_it_is_corrected(room_with, tmp_path, fault):
    lens, reason = BROKEN[fault]
    page = room_with(lens)
    notice = page.locator(".lens-fault")
    expect(notice).to_contain_text("The custom view for ringb failed")
    expect(notice).to_contain_text(reason)
    expect(page.get_by_role("button", name="n1, latest")).to_be_visible()
    expect(page.locator(".node[aria-label*=own]")).to_have_count(0)
    notice.get_by_role("button", name="Close").click()
    expect(notice).to_have_count(0)
    page.complaints.clear()  # the console has the lens's error
    (tmp_path / "ringb.js").write_bytes((RELEASED / "ringb.js").read_bytes())
    page.reload()
    expect(said_of(page, "n1", "ZQ")).to_be_visible()


SENTENCES = {"en-GB": r"n\d is done, and passes the token to n\d", "zh-CN": r"n\d 做完了，把令牌交给 n\d"}


@pytest.mark.parametrize("locale", sampled(SENTENCES, 1))
def test_the_story_in_the_manual_is_told(room_with, locale):
    [lens] = re.findall(r"### A story\n.*?```js\n(.*?)```", MANUAL, re.DOTALL)
    assert len(lens.splitlines()) <= 10
    page = room_with(lens, "ring", locale=locale)
    sentence = re.compile(SENTENCES[locale].replace(" ", r"\s"))
    expect(page.locator(".stage-box .caption")).to_contain_text(sentence)
    expect(page.locator(".trail-marks")).to_be_visible()
    expect(page.locator(".lens-fault")).to_have_count(0)
