"""Links and their copying, also over plain HTTP, where pages have no clipboard of their own."""

import re

import pytest
import segno

from tests.people.controls import open_layers, room_of, share, show, switch_details, text_of
from tests.people.rooms import room_at
from tests.simulated.expect import expect

PLAIN_HTTP = """navigator.clipboard = undefined;
document.execCommand = () => {
  const unseen = [...document.querySelectorAll('textarea')].findLast(it => it.style.opacity);
  const {value, selectionStart, selectionEnd} = unseen;
  globalThis.copied = value.slice(selectionStart, selectionEnd);
  return true;
};"""
REFUSE = "() => { document.execCommand = () => false; }"


def pasted(page):
    return page.evaluate("copied")


def selected(page):
    """What Ctrl+C would copy."""
    return page.evaluate("""() => [...document.querySelectorAll('input[readonly], textarea[readonly]')]
      .map(it => it.value.slice(it.selectionStart, it.selectionEnd)).join('') + getSelection()""")


WAYS = (("Copied", pasted), ("Press Ctrl C", selected))
"""What is said, and how one gets it: first the page can copy, and then it cannot."""


def test_the_private_link_of_a_class(served, make_room, open_page):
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


def test_a_moment_that_nobody_could_open_has_no_link(open_page, served, make_room):
    room = make_room()
    served.hub.rooms[room.id].tree.current.timeline.origin = 1
    page = open_page(room.viewer)
    share(page)
    expect(page.get_by_role("heading", name=text_of("share.too-long"))).to_be_visible()
    expect(page.get_by_role("button", name=text_of("share.link.copy"))).to_have_count(0)
    assert len(page.refusals()) == 1


@pytest.mark.settings(public_url="https://quorum.example.org", prefix="/lab")
def test_links_for_others_begin_with_the_public_address(open_page, served):
    """The teacher's own page need not have it."""
    made = served.make()
    owned = {"Authorization": f"Bearer {made['token']}"}
    held = served.http.post("/lab/api/classes", json={"room": made["id"]}, headers=owned).json()
    page = open_page(made["url"])
    share(page)
    link = page.locator(".p-export textarea").first
    expect(link).to_have_value(re.compile("^https://quorum.example.org/lab/open"))
    page.goto(f"{held['url']}/lead#lead={held['token']}")
    private = page.locator(".k-link input")
    expect(private).to_have_value(f"https://quorum.example.org{held['url']}/lead#lead={held['token']}")
    assert page.locator("body").get_attribute("data-join") == "quorum.example.org/lab/join"
    drawing = served.http.get(f"/lab/api/classes/{held['id']}/qr.svg", headers=owned).text
    code = segno.make(f"https://quorum.example.org/lab/join?id={held['id']}", error="m")
    wanted = code.svg_inline(border=2, dark="#000", light="#fff", omitsize=True)
    assert drawing.partition("<path")[2] == wanted.partition("<path")[2]


def test_a_seed_that_browsers_would_round_comes_through_a_link(served, make_room, open_page):
    seed = 2**53 + 1
    page = open_page(make_room(seed=seed).viewer)
    share(page)
    link = page.locator(".p-export textarea").input_value()
    other = open_page(link.removeprefix(served.address))
    other.wait_for_url("**/rooms/*")
    assert served.hub.rooms[room_of(other)].config.seed == seed
    switch_details(other)
    expect(other.locator(".facts").first).to_contain_text(str(seed))


def test_a_moment_and_what_the_shell_printed(served, open_page):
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
