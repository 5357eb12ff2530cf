"""The lessons there are: the course and the exam that come with the program, and those of a folder of one's
own. Those that visitors have brought are in no list."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass, field
from functools import cache
from pathlib import Path
from threading import Lock

from app.learn.lessons import exam, rounds
from app.learn.lessons.lesson import FILE, HOME, Lesson, read_lesson, version_of
from app.learn.lessons.runner import Run, run_lesson
from app.learn.lessons.visitors_lessons import NAMED, VisitorsLessons
from app.sim.errors import Refused


@dataclass
class Shelf:
    """A shelf of lessons. It reads one again when one of its files has changed, so that an author sees the
    new one."""

    folder: Path | None = None
    visitors_lessons: VisitorsLessons | None = None
    only: Collection[str] | None = None
    """A selection by name; else there are all."""
    _lessons: dict[Path, Lesson] = field(default_factory=dict)
    _runs: dict[Path, Run] = field(default_factory=dict)
    _running: Lock = field(default_factory=Lock)
    _reading: Lock = field(default_factory=Lock)

    def folders(self) -> dict[str, tuple[Path, bool]]:
        """Return every lesson's folder by name, and whether it is the operator's own. An own lesson replaces
        the program's lesson of the same name."""
        found = {folder.name: (folder, False) for folder in _of_the_program()}
        if self.folder is not None:
            found |= {folder.name: (folder, True) for folder in _lessons_in(self.folder)}
        return {name: it for name, it in found.items() if self.only is None or name in self.only}

    def is_shipped(self, name: str) -> bool:
        """Return whether the lesson of that name comes with the program."""
        _, is_own = self.folders().get(name, (None, True))
        return not is_own

    def lesson(self, name: str, anew: bool = False) -> Lesson:
        """Return the lesson of that name. With `anew`, it is for another class. Raises Refused if there is
        none, or if it has mistakes."""
        if self.visitors_lessons and NAMED.fullmatch(name):
            return self.visitors_lessons.lesson(name, anew)
        folders = self.folders()
        if name not in folders:
            raise Refused("unknown-lesson", name=name[:60])
        return self._read_lesson(*folders[name])

    def _read_lesson(self, folder: Path, own: bool) -> Lesson:
        if not own:
            return _read_shipped(folder)
        known = self._lessons.get(folder)
        if known is None or known.version != version_of(folder):
            known = self._lessons[folder] = read_lesson(folder, own)
        return known

    def run(self, name: str) -> Run:
        """Return the run of the lesson of that name. Raises Refused when `lesson` does, or when a step never
        ends. One lesson runs at a time, but a run that is kept waits for none."""
        if self.visitors_lessons and NAMED.fullmatch(name):
            return self.visitors_lessons.run(name)
        lesson = self.lesson(name)
        if run := self._kept_run(lesson):
            return run
        with self._running:
            run = self._runs[lesson.folder] = self._kept_run(lesson) or run_lesson(lesson)
            return run

    def _kept_run(self, lesson: Lesson) -> Run | None:
        run = self._runs.get(lesson.folder)
        return run if run and run.lesson.version == lesson.version else None

    def course(self) -> list[Lesson]:
        """Return all lessons without mistakes in the order of the course, then the exam, the rounds of
        *Break it*, and own lessons last."""
        lessons = []
        with self._reading:  # a class that comes in at once asks for it at once
            for folder, own in self.folders().values():
                try:
                    lessons.append(self._read_lesson(folder, own))
                except Refused:
                    continue  # its own page says what is wrong
        return sorted(lessons, key=_place)

    def listed(self) -> list[Lesson]:
        """Return the lessons that are offered for choosing: all of `course` but the unlisted rounds."""
        return [it for it in self.course() if it.name not in rounds.UNLISTED_ROUNDS]


def _lessons_in(home: Path) -> list[Path]:
    return [path.parent for path in sorted(home.glob(f"*/{FILE}"))]


@cache
def _of_the_program() -> list[Path]:
    """Return the folders of the lessons that come with the program. They are looked up only once, because a
    page asks for dozens of lessons by name, and these folders stay as they are."""
    return _lessons_in(HOME) + _lessons_in(exam.HOME) + _lessons_in(rounds.HOME)


@cache
def _read_shipped(folder: Path) -> Lesson:
    """Read a lesson that comes with the program, once for all shelves."""
    return read_lesson(folder, False)


def _place(lesson: Lesson) -> tuple[bool, bool, int, int, str]:
    part, place = lesson.about.part, lesson.about.place
    return (part is None, part is None and lesson.is_custom, part or 0, place, lesson.name)
