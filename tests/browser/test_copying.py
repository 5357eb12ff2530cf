"""Links and their copying, on pages that have no clipboard of their own: those served over plain HTTP."""

import re
from collections.abc import Callable

import pytest
import segno
from playwright.sync_api import Browser, Page, expect

from tests.browser.conftest import OpenPage
from tests.people.controls import open_layers, room_of, share, show, switch_details, text_of
from tests.people.rooms import Room, room_at
from tests.serving import Served, serving

PLAIN_HTTP = "delete Navigator.prototype.clipboard;"
REFUSE = "Document.prototype.execCommand = () => false"
"""What a page is told that has copied: from now on its browser does not."""

MakeRoom = Callable[..., Room]


def pasted(page: Page) -> str:
    """What Ctrl+V gives."""
    page.evaluate("""() => {
        const field = document.createElement('textarea');
        field.id = 'paste';
        (document.querySelector('dialog[open]') ?? document.body).append(field);
        field.focus();
    }""")
    page.keyboard.press("ControlOrMeta+V")
    found = page.locator("#paste").input_value()
    page.locator("#paste").evaluate("field => field.remove()")
    return found


def selected(page: Page) -> str:
    """What Ctrl+C would copy."""
    return str(
        page.evaluate("""() => {
        const {activeElement: field} = document;
        return field.value?.slice(field.selectionStart, field.selectionEnd) || getSelection().toString();
    }""")
    )


WAYS = (("Copied", pasted), ("Press Ctrl C", selected))
"""What is said, and how one gets it: first the page can copy, and then it cannot."""


@pytest.mark.slow
def test_the_private_link_of_a_class(served: Served, make_room: MakeRoom, open_page: OpenPage) -> None:
    """It is shown once."""
    room = make_room()
    made = served.http.post(
        "/api/classes", json={"room": room.id}, headers={"Authorization": f"Bearer {room.token}"}
    ).json()
    page = open_page(f"{made['url']}/lead#lead={made['token']}", ready=False, script=PLAIN_HTTP)
    page.locator("details:has(.k-link) > summary").click()
    link = page.locator(".k-link input").input_value()
    for said, copied in WAYS:
        page.locator(".k-link .k-copy").click()
        expect(page.locator(".k-link .k-copy")).to_contain_text(said)
        assert copied(page) == link
        page.evaluate(REFUSE)


@pytest.mark.slow
def test_a_moment_that_nobody_could_open_has_no_link(
    browser: Browser, served: Served, make_room: MakeRoom
) -> None:
    room = make_room()
    served.hub.rooms[room.id].tree.current.timeline.origin = 1
    page = browser.new_page(locale="en-GB")  # Chromium notes in its console that a request was refused
    page.goto(served.address + room.viewer)
    share(page)
    expect(page.get_by_role("heading", name=text_of("share.too-long"))).to_be_visible()
    expect(page.get_by_role("button", name=text_of("share.link.copy"))).to_have_count(0)
    page.close()


@pytest.mark.slow
def test_links_for_others_begin_with_the_public_address(browser: Browser) -> None:
    """Which the teacher's own page need not have."""
    with serving(public_url="https://quorum.example.org", prefix="/lab") as served:
        made = served.make()
        owned = {"Authorization": f"Bearer {made['token']}"}
        held = served.http.post("/lab/api/classes", json={"room": made["id"]}, headers=owned).json()
        page = browser.new_page(locale="en-GB")
        page.goto(served.address + made["url"])
        share(page)
        link = page.locator(".p-export textarea").first
        expect(link).to_have_value(re.compile("^https://quorum.example.org/lab/open"))
        page.goto(f"{served.address}{held['url']}/lead#lead={held['token']}")
        private = page.locator(".k-link input")
        expect(private).to_have_value(f"https://quorum.example.org{held['url']}/lead#lead={held['token']}")
        assert page.locator("body").get_attribute("data-join") == "quorum.example.org/lab/join"
        drawn = served.http.get(f"/lab/api/classes/{held['id']}/qr.svg", headers=owned).text
        code = segno.make(f"https://quorum.example.org/lab/join?id={held['id']}", error="m")
        assert (
            drawn.partition("<path")[2]
            == code.svg_inline(border=2, dark="#000", light="#fff", omitsize=True).partition("<path")[2]
        )
        page.close()


@pytest.mark.slow
def test_a_seed_that_browsers_would_round_comes_through_a_link(
    served: Served, make_room: MakeRoom, open_page: OpenPage
) -> None:
    seed = 2**53 + 1
    page = open_page(make_room(seed=seed).viewer)
    share(page)
    link = page.locator(".p-export textarea").input_value()
    other = open_page(link.removeprefix(served.address))
    other.wait_for_url("**/rooms/*")
    assert served.hub.rooms[room_of(other)].config.seed == seed
    switch_details(other)
    expect(other.locator(".facts").first).to_contain_text(str(seed))


@pytest.mark.slow
def test_a_moment_and_what_the_shell_printed(served: Served, open_page: OpenPage) -> None:
    room = room_at(served, 2000, playing=True, services=["zookeeper"], nodes=3, clients=0, speed=1)
    page = open_page(room.driver, script=PLAIN_HTTP)
    open_layers(page, "tools")
    for said, copied in WAYS:
        page.get_by_role("button", name=text_of("actions.copy-link")).click()
        expect(page.locator(".p-said")).to_contain_text(said)
        link = page.locator(".p-export textarea").first.input_value()
        assert re.search(r"/open\?open=(\w+,)?tools#j=", link)
        assert copied(page) == link
        page.keyboard.press("Escape")
        show(page, "shell")
        page.locator("#z-line").fill("ls /")
        page.keyboard.press("Enter")
        page.get_by_role("button", name=text_of("zk.shell.copy")).click()
        expect(page.locator(".notice")).to_contain_text(said)
        assert "ls /" in copied(page)
        page.evaluate(REFUSE)
