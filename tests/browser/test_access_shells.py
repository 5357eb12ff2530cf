"""The shells of lessons and challenges without eyes, and at 400 %."""

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import OpenPage
from tests.browser.test_lessons import lesson, to_the_end
from tests.people.moves import address_of, play
from tests.people.spoken import LISTENING, MAGNIFIED, spoken, wait_to_hear
from tests.serving import Served

pytestmark = pytest.mark.slow

CHALLENGE = "zk-shell/same-again"


@pytest.mark.parametrize(
    ("step", "evidence"),
    [
        ("zk-shell#create", '.z-screen div:text-is("Created /n")'),
        ("zk-drill#once", '.z-typed:text-is("get -w /servers")'),
        ("zk-lock#line", ".zt-owned"),
    ],
)
def test_magnified_a_sentence_has_its_shell_in_sight(open_page: OpenPage, step: str, evidence: str) -> None:
    page = lesson(open_page, f"/lessons/{step}", size=MAGNIFIED)
    to_the_end(page)
    page.locator(".l-caption").evaluate("el => el.scrollIntoView({block: 'end'})")
    expect(page.locator(evidence)).to_be_in_viewport(ratio=0.9)


def test_a_lesson_speaks_the_fields_that_it_shows(open_page: OpenPage) -> None:
    page = lesson(open_page, "/lessons/zk-shell#again", script=LISTENING)
    to_the_end(page)
    assert "dataVersion = 3" in " ".join(spoken(page))
    assert "numChildren" not in " ".join(spoken(page))


def test_a_silent_command_in_a_challenge_is_said_to_be_done(open_page: OpenPage, served: Served) -> None:
    page = open_page(address_of(served, CHALLENGE), script=LISTENING)
    play(page, "'c1: get /n'")
    assert "Done." not in spoken(page)
    play(page, "'c1: set /n 8'")
    wait_to_hear(page, "Done.")
    assert "time is paused" not in " ".join(spoken(page))


def test_a_narrow_shell_has_room_for_a_command_and_its_answer(open_page: OpenPage, served: Served) -> None:
    page = open_page(address_of(served, CHALLENGE), size=MAGNIFIED)
    play(page, "'c1: get -s /n'")
    expect(page.locator(".z-screen div", has_text="dataVersion").last).to_be_in_viewport(ratio=0.5)
    field = page.locator("#z-line")
    field.fill("set -v 4 /n 9")
    assert field.evaluate("el => el.scrollWidth <= el.clientWidth")


def test_magnified_the_page_stays_with_the_shells_answer(open_page: OpenPage, served: Served) -> None:
    page = open_page(address_of(served, "zk-lock-shell/build"), size=MAGNIFIED)
    play(page, "'c1: ls /'")
    expect(page.locator(".z-screen div", has_text="[zookeeper]").last).to_be_in_viewport(ratio=0.9)
