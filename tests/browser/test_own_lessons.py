"""A lesson of one's own, without a shell: from its folder to the lesson that plays, and its next version.

The server checks an upload in another process, which the simulated one cannot wait for.
"""

from playwright.sync_api import expect

from app.learn.lessons.skeleton import FILES
from tests.browser.pages import barriers, dress
from tests.browser.sizes import PHONE, WIDE

PATIENCE = 180_000
"""Milliseconds: whatever is checked gives way to all that the machine does besides."""


def written(place, old, new):
    """A folder as people have it, with things beside the lesson's files."""
    place.mkdir()
    (place / "notes.txt").write_text("not yet")
    for name, text in FILES.items():
        (place / name).write_text(text.replace(old, new), encoding="utf-8")
    return place


def choose(page, folder):
    page.locator("input[webkitdirectory]").set_input_files(folder)


def test_from_a_folder_to_the_lesson_that_plays(pages, served, tmp_path):
    page = pages.take(WIDE, "", "light", "no-preference", locale="en-GB")
    page.goto(f"{served.address}/lessons")
    choose(page, written(tmp_path / "wrong", "title", "titel"))
    expect(page.locator(".le-wrong li")).to_have_count(2, timeout=PATIENCE)
    expect(page.locator(".le-wrong li").first).to_contain_text("wrong/en.toml, titel")
    choose(page, written(tmp_path / "right", "A lesson of my own", "My <b>story</b>"))
    page.wait_for_selector("body.ready .l-caption", timeout=PATIENCE)
    expect(page.locator("#title")).to_have_text("My <b>story</b>")
    link = page.url.partition("#")[0]

    page.goto(f"{served.address}/lessons")
    mine = page.locator(".le-own li")
    expect(mine.get_by_role("link")).to_have_text("My <b>story</b>")
    for size, theme in ((PHONE, "dark"), (WIDE, "")):
        dress(page, size, theme)
        assert page.evaluate("document.documentElement.scrollWidth") <= size[0]
        assert barriers(page, context="#bring") == []
    mine.get_by_role("button", name="New version").click()
    choose(page, written(tmp_path / "newer", "A lesson of my own", "The whole story"))
    page.wait_for_selector("body.ready .l-caption", timeout=PATIENCE)
    expect(page.locator("#title")).to_have_text("The whole story")
    assert page.url.partition("#")[0] == link

    page.goto(f"{served.address}/join")
    page.locator("#choose summary").click()
    expect(page.locator(".j-lessons button").first).to_contain_text("The whole story")
    page.goto(f"{served.address}/lessons")
    for _ in ("asked", "sure"):
        mine.get_by_role("button", name="Delete").click()
    expect(mine).to_have_count(0)
    assert served.http.get(link).status_code == 404
    pages.give_back(page)
