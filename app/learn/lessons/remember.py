"""The line to remember at the end of each lesson of the course: `content/remember.toml`."""

from functools import cache

import tomli
from pydantic import TypeAdapter

from app.learn.lessons.lesson import HOME, Lesson
from app.texts import Lang


@cache
def lines_to_remember() -> dict[str, dict[Lang, str]]:
    table = tomli.loads((HOME / "remember.toml").read_text(encoding="utf-8"))
    return TypeAdapter(dict[str, dict[Lang, str]]).validate_python(table)


def line_to_remember(lesson: Lesson) -> dict[Lang, str] | None:
    """Return None for an author's own lesson, even if it replaces a lesson of the course."""
    return None if lesson.is_custom else lines_to_remember().get(lesson.name)
