"""A lesson of one's own: uploaded from its folder, or written in the server's."""

import pytest

from app.learn.lessons.lesson import HOME
from app.learn.lessons.skeleton import FILES
from tests.people.learner import expect_step, lesson
from tests.simulated.expect import expect
from tests.simulated.server import serving


@pytest.fixture
def served(tmp_path):
    """It has the lessons in `tmp_path`."""
    (HOME / "raft-election").copy(tmp_path / "mine")
    with serving(lessons=tmp_path) as server:
        yield server


def upload(page, folder, old, new):
    """Choose a folder as people have it, with things beside the lesson's files."""
    texts = {"notes.txt": "not yet"} | {name: text.replace(old, new) for name, text in FILES.items()}
    files = [
        {"name": f"{folder}/{name}", "mimeType": "", "buffer": it.encode()} for name, it in texts.items()
    ]
    page.locator("input[webkitdirectory]").set_input_files(files)


def test_from_a_folder_to_the_lesson_that_plays(open_page, served):
    page = open_page("/lessons", ready=False)
    upload(page, "wrong", "title", "titel")
    expect(page.locator(".le-wrong li")).to_have_count(2)
    expect(page.locator(".le-wrong li").first).to_contain_text("wrong/en.toml, titel")
    upload(page, "right", "A lesson of my own", "My <b>story</b>")
    page.wait_for_selector("body.ready .l-caption")
    expect(page.locator("#title")).to_have_text("My <b>story</b>")
    link = page.url.partition("#")[0]

    page.goto("/lessons")
    mine = page.locator(".le-own li")
    expect(mine.get_by_role("link")).to_have_text("My <b>story</b>")
    mine.get_by_role("button", name="New version").click()
    upload(page, "newer", "A lesson of my own", "The whole story")
    page.wait_for_selector("body.ready .l-caption")
    expect(page.locator("#title")).to_have_text("The whole story")
    assert page.url.partition("#")[0] == link

    page.goto("/join")
    page.locator("#choose summary").click()
    expect(page.locator(".j-lessons button").first).to_contain_text("The whole story")
    page.goto("/lessons")
    for _ in ("asked", "sure"):
        mine.get_by_role("button", name="Delete").click()
    expect(mine).to_have_count(0)
    assert served.http.get(link).status_code == 404


def test_a_saved_lesson_is_shown_at_once(open_page, tmp_path):
    file = tmp_path / "mine" / "en.toml"

    def change(old, new):
        file.write_text(file.read_text(encoding="utf-8").replace(old, new), encoding="utf-8")

    page = lesson(open_page, "/lessons/mine#heartbeats")
    change("even when there's nothing new", "also when all is said")
    expect(page.locator(".l-caption")).to_contain_text("also when all is said")
    expect_step(page, 4)
    change("title =", "titel =")
    expect(page.locator(".l-problem")).to_contain_text("mine/en.toml, titel")
    change("titel =", "title =")
    expect(page.locator(".l-problem")).to_have_count(0)
    assert all("/api/lessons/mine" in it for it in page.refusals())
