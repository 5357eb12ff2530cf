"""A lesson that its author edits in the server's folder."""

import pytest

from app.learn.lessons.lesson import HOME
from tests.people.learner import expect_step, lesson
from tests.simulated.expect import expect
from tests.simulated.server import serving


@pytest.fixture
def served(tmp_path):
    """It has the lessons in `tmp_path`."""
    (HOME / "raft-election").copy(tmp_path / "mine")
    with serving(lessons=tmp_path) as server:
        yield server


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
