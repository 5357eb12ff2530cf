"""A lesson that somebody has sent: checked, and written down so that its run is there again without looking
for anything. What strangers have written is checked apart from the server (app/jobs/queue.py).
"""

from __future__ import annotations

from dataclasses import astuple, replace
from pathlib import Path
from tempfile import TemporaryDirectory
from time import process_time
from typing import Any

import msgspec

from app.learn.lessons.check import check
from app.learn.lessons.compiled import recording
from app.learn.lessons.lesson import Lesson, Step, read_lesson
from app.learn.lessons.rests import find_rests
from app.learn.lessons.runner import Moment, Run, Span
from app.learn.lessons.zipped import unzip_lesson
from app.sim.config import read_journal_config
from app.sim.encoding import decode_text
from app.sim.errors import Refused
from app.sim.files import read_text
from app.sim.timeline import Timeline

MOST_SECONDS = 1.0
"""Of a processor, in which the run must be there again: the server does that when somebody comes."""
MOST_BYTES = 6_000_000
"""Of the run as a browser is given it."""


class KeptSpan(msgspec.Struct, array_like=True):
    """The span of a step: where it begins and ends, which choices came true, where its beats begin, and where
    its sentences rest. Moments are (seq, time)."""

    start: tuple[int, int]
    end: tuple[int, int]
    truths: dict[str, bool]
    beats: list[tuple[int, int]] = msgspec.field(default_factory=list)
    rests: list[tuple[int, int]] = msgspec.field(default_factory=list)


class StoredLesson(msgspec.Struct):
    """The lesson's files, and its run as a journal."""

    files: dict[str, str]
    config: dict[str, Any]
    journal: list[tuple[int, int, str]]
    spans: list[KeptSpan]


def examine(packed: bytes, code_page: str = "") -> tuple[str, list[Refused]]:
    """Check a .zip as `lesson check` does, and return the lesson as it is kept, or everything that is wrong
    with it."""
    with TemporaryDirectory(prefix="quorumscope-") as place:
        try:
            name, files = unzip_lesson(packed)
        except Refused as refused:
            return "", [refused]
        run, problems = check(_write(Path(place) / name, files, code_page))
        if run is None or problems:
            return "", problems
        return _encode_lesson(run), []


def _write(folder: Path, files: dict[str, bytes], code_page: str) -> Path:
    folder.mkdir()
    for name, data in files.items():
        (folder / name).write_bytes(_in_utf8(data, code_page))
    return folder


def _in_utf8(data: bytes, code_page: str) -> bytes:
    """Return a file in UTF-8. One that is no text stays as it is, and the check names it."""
    try:
        return decode_text(data, "", code_page).encode()
    except Refused:
        return data


def _encode_lesson(run: Run) -> str:
    """Return the lesson and its run as they are kept. Raises Refused when whoever opens the lesson would wait
    too long."""
    lesson, line = run.lesson, run.line
    kept = StoredLesson(
        files={path.name: read_text(path) for path in lesson.folder.iterdir()},
        config=lesson.config.model_dump(mode="json", by_alias=True),
        journal=line.journal,
        spans=[*map(_kept, run.spans)],
    )
    begun = process_time()
    assert _replayed(kept, lesson).line.hash() == line.hash()
    if process_time() - begun > MOST_SECONDS or len(recording(run)) > MOST_BYTES:
        raise Refused("too-much-work")
    return msgspec.json.encode(kept).decode()


def _kept(span: Span) -> KeptSpan:
    beats, rests = [*map(astuple, span.beats)], [*map(astuple, span.rests)]
    return KeptSpan(astuple(span.start), astuple(span.end), span.truths, beats, rests)


def lesson_of(name: str, text: str) -> Lesson:
    """Return the lesson that was kept as `text`, now called `name`."""
    kept = msgspec.json.decode(text, type=StoredLesson)
    with TemporaryDirectory(prefix="quorumscope-") as place:
        files = {file: words.encode() for file, words in kept.files.items()}
        lesson = read_lesson(_write(Path(place) / name, files, ""), own=True)
    return replace(lesson, config=read_journal_config(kept.config))


def run_of(lesson: Lesson, text: str) -> Run:
    return _replayed(msgspec.json.decode(text, type=StoredLesson), lesson)


def _replayed(kept: StoredLesson, lesson: Lesson) -> Run:
    line = Timeline.replay(lesson.config, kept.journal, *kept.spans[-1].end)
    spans = [_restored(lesson, line, *pair) for pair in zip(lesson.about.step, kept.spans, strict=True)]
    return Run(lesson, line, spans)


def _restored(lesson: Lesson, line: Timeline, step: Step, kept: KeptSpan) -> Span:
    """Return the step's span. Up to release 1.3, no rests were stored, so they are found in the trace."""
    start, end = Moment(*kept.start), Moment(*kept.end)
    beats, rests = [Moment(*it) for it in kept.beats], [Moment(*it) for it in kept.rests]
    if not rests:
        events = line.events(start.seq + 1, end.seq) if start.seq < end.seq else []
        last_by_time = {start.time: start} | {it.time: Moment(it.seq, it.time) for it in events}
        rests = find_rests(sorted({*last_by_time.values(), *beats, end}), beats, lesson.has_after(step), {})
    return Span(step, start, end, kept.truths, beats, rests)
