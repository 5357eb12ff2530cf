"""What pages need to know to offer only the practice that lessons have taught."""

from typing import Any

from app.learn.lessons.lesson import Lesson
from app.learn.lessons.shelf import Shelf
from app.learn.practice.taught import TAUGHT, TAUGHT_LATER
from app.texts import LANGS


def teaching_of(shelf: Shelf, skill: str) -> dict[str, Any]:
    """Return the steps that teach a skill, as static/js/learn/progress/taught.js reads them."""
    from app.learn.practice.registry import KINDS

    later = TAUGHT_LATER.get(skill, {})
    return {
        "taught": [_step(shelf, address) for address in TAUGHT[skill]],
        "later": [
            {"rule": it.name, "difficulty": it.difficulty, "step": _step(shelf, later[it.name])}
            for it in KINDS[skill].rules
            if it.name in later
        ],
    }


def _step(shelf: Shelf, address: str) -> dict[str, Any] | None:
    """Return None if this site lacks the lesson, or has an author's own in its place."""
    name, step = address.split("#")
    folder, is_own = shelf.folders().get(name, (None, False))
    if folder is None or is_own:
        return None
    lesson = shelf.lesson(name)
    return {
        "lesson": name,
        "index": [it.id for it in lesson.about.step].index(step),
        "title": {lang: lesson.texts[lang].title for lang in LANGS},
    }


def skills_after(shelf: Shelf, lesson: Lesson) -> list[dict[str, Any]]:
    """Return the skills that a lesson's ending may offer, once they are taught. For an author's own lesson,
    these are the skills of its protocols."""
    from app.learn.practice.registry import KINDS

    if lesson.is_custom:
        names = [kind.name for kind in KINDS.values() if kind.topic in lesson.config.services]
    else:
        teaches = [it for it, steps in TAUGHT.items() if any(s.startswith(f"{lesson.name}#") for s in steps)]
        names = [*teaches, *(kind.name for kind in KINDS.values() if lesson.name in kind.lessons)]
    return [{"name": name, **teaching_of(shelf, name)} for name in dict.fromkeys(names)]
