"""Everything that can be wrong with a lesson, found without a browser."""

from __future__ import annotations

from collections.abc import Container, Iterator
from pathlib import Path

from app.learn.lessons.lesson import FILE, Challenge, Lesson, read_lesson
from app.learn.lessons.moves import unoffered_command
from app.learn.lessons.reading import each_of, refusal_at
from app.learn.lessons.runner import Run, Span, UndisturbedRun, Watch, run_lesson, try_solution
from app.learn.lessons.shown import check_shows
from app.learn.lessons.words import (
    LATIN,
    ChallengeTexts,
    greatest_width,
    parts,
    references,
    spoken_text,
    width,
)
from app.sim.errors import Refused
from app.texts import LANGS, Lang

READ = 5.0
"""Characters, as wide as Chinese ones, that are read in a second."""
WATCH, THINK, TRY = 5.0, 12, 60
"""Seconds to watch a step, beside reading; for a prediction; for a challenge."""
ONE_RENAMED = 2
"""Steps that differ between two files when one has another name in one of them."""
MAY_BE_EMPTY = ("after", "notes", "challenge.dare", "challenge.missed")
ASIDE = (
    "notes", "predict.why", "challenge.hints", "challenge.dare", "challenge.moves", "challenge.remarks",
    "challenge.missed", "challenge.shop",
)  # fmt: skip


def check(folder: Path) -> tuple[Run | None, list[Refused]]:
    """Return the lesson's run, if there is one, and what is wrong, in the order in which an author would mend
    it."""
    try:
        lesson = read_lesson(folder)
    except Refused as refused:
        return None, each_of(refused)
    problems = list(check_texts(lesson))
    try:
        run = run_lesson(lesson)
    except Refused as refused:
        return None, [*problems, refused]
    return run, [*problems, *check_run(run)]


# --- words --------------------------------------------------------------------------------------------------


def check_texts(lesson: Lesson) -> Iterator[Refused]:
    """Yield a complaint for each text that is missing, that only one language has, or that is too long for a
    projector."""
    ids = [step.id for step in lesson.about.step]
    left = [lang for lang in lesson.languages if lesson.texts[lang].step.keys() != set(ids)]
    other = set(lesson.texts[left[0]].step) ^ set(ids) if len(left) == 1 < len(lesson.languages) else set()
    if len(other) > ONE_RENAMED:
        refused = Refused("lesson-words-other", ids=", ".join(sorted(other)))
        yield refusal_at(lesson.folder / f"{left[0]}.toml", "step", refused)
        return
    for lang in lesson.languages:
        file = lesson.folder / f"{lang}.toml"
        texts = lesson.texts[lang]
        for key, text in (("title", texts.title), ("summary", texts.summary)):
            yield from _text(lesson, file, "", key, text)
        for id in ids:
            if id not in texts.step:
                yield refusal_at(file, "step", Refused("lesson-words-missing", id=id))
        for id in texts.step:
            if id not in ids:
                yield refusal_at(file, "step", Refused("lesson-words-extra", id=id))
        for step in lesson.about.step:
            if step.id in texts.step:
                yield from _step_texts(lesson, lang, step.id)
    yield from _same_objects(lesson)
    yield from _quoted_by_rules(lesson)


def _step_texts(lesson: Lesson, lang: Lang, id: str) -> Iterator[Refused]:
    file, step, texts = lesson.folder / f"{lang}.toml", lesson.step(id), lesson.texts[lang].step[id]
    for key, text in texts.by_key().items():
        yield from _text(lesson, file, id, key, text, may_be_empty=key in MAY_BE_EMPTY)
    for name in ("predict", "challenge"):
        if bool(getattr(step, name)) != bool(getattr(texts, name)):
            code = "lesson-no-words" if getattr(step, name) else "lesson-no-such"
            yield refusal_at(file, name, Refused(code, name=name), id)
    if len(texts.beats) != len(step.beat):
        what = Refused("lesson-beats", count=len(texts.beats), wanted=len(step.beat))
        yield refusal_at(file, "beats", what, id)
    if step.predict and texts.predict:
        endpoints = [*lesson.config.nodes, *lesson.config.clients]
        for choice in step.predict.choices:
            if choice not in texts.predict.choices and choice not in endpoints:
                yield refusal_at(file, f"predict.choices.{choice}", Refused("lesson-no-choice"), id)
        for choice in {**texts.predict.choices, **texts.predict.why}:
            if choice not in step.predict.choices:
                yield refusal_at(file, f"predict.choices.{choice}", Refused("lesson-key"), id)
    first = lesson.texts[lesson.languages[0]].step.get(id)
    if step.challenge and texts.challenge and first and first.challenge:
        count, wanted = len(texts.challenge.hints), step.challenge.hints or len(first.challenge.hints)
        if count != wanted:
            yield refusal_at(file, "challenge.hints", Refused("lesson-hints", count=count, wanted=wanted), id)
        yield from _move_texts(file, id, step.challenge, texts.challenge)


def _move_texts(file: Path, step: str, challenge: Challenge, texts: ChallengeTexts) -> Iterator[Refused]:
    tables = {name: (getattr(challenge, name), getattr(texts, name)) for name in ("moves", "remarks")}
    for name in ("settings", "solved", "struck"):
        tables[f"shop.{name}"] = getattr(challenge.shop, name, {}), getattr(texts.shop, name)
    for table, (declared, worded) in tables.items():
        for name in sorted(declared.keys() ^ worded.keys()):
            code = "lesson-no-words" if name in declared else "lesson-no-such"
            yield refusal_at(file, f"challenge.{table}.{name}", Refused(code, name=name), step)


def _text(
    lesson: Lesson, file: Path, step: str, key: str, text: str, may_be_empty: bool = False
) -> Iterator[Refused]:
    if not text.strip():
        if not may_be_empty:
            yield refusal_at(file, key, Refused("lesson-empty"), step)
        return
    if width(text) > greatest_width(key):
        most = Refused(
            "lesson-long",
            width=round(width(text)),
            most=greatest_width(key),
            latin=int(greatest_width(key) / LATIN),
        )
        yield refusal_at(file, key, most, step)
    try:
        parts(text, lesson.config)
    except Refused as refused:
        yield refusal_at(file, key, refused, step)


def _same_objects(lesson: Lesson) -> Iterator[Refused]:
    """Yield a problem for each text that points at other things in one language than in another."""
    first, *others = lesson.languages
    for id, texts in lesson.texts[first].step.items():
        for lang in others:
            other = lesson.texts[lang].step.get(id)
            theirs = other.by_key() if other else {}
            for key, text in texts.by_key().items():
                apart = references(text) ^ references(theirs.get(key, ""))
                if key in theirs and key != "notes" and apart:
                    names = ", ".join(sorted(apart))
                    yield refusal_at(
                        lesson.folder / f"{lang}.toml", key, Refused("lesson-apart", names=names), id
                    )


def _quoted_by_rules(lesson: Lesson) -> Iterator[Refused]:
    """Yield a problem for each rule whose words are in no text of its step, nor in the summary."""
    for step in lesson.about.step:
        said = [texts.summary for texts in lesson.texts.values()]
        for texts in lesson.texts.values():
            said += texts.step[step.id].by_key().values() if step.id in texts.step else ()
        for rule in step.rule:
            if not any(rule.says in spoken_text(text) for text in said):
                what = Refused("lesson-rule-unsaid", says=rule.says)
                yield refusal_at(lesson.folder / FILE, "rule.says", what, step.id)


# --- the run ------------------------------------------------------------------------------------------------


def check_run(run: Run) -> Iterator[Refused]:
    file = run.lesson.folder / FILE
    for span in run.spans:
        yield from _prediction(file, span)
        yield from _still(run, span)
        yield from _pace(run, span)
        yield from _beats(file, span)
        yield from check_shows(run, span)
        yield from _challenge(file, run, span)
    if set(run.broken_laws) != set(run.lesson.about.breaks):
        broken = ", ".join(run.broken_laws) or "–"
        said = ", ".join(run.lesson.about.breaks) or "–"
        yield refusal_at(file, "breaks", Refused("lesson-breaks", broken=broken, said=said))


def _prediction(file: Path, span: Span) -> Iterator[Refused]:
    true = [choice for choice, is_true in span.truths.items() if is_true]
    if span.truths and len(true) != 1:
        what = Refused("lesson-truth", true=", ".join(true) or "–", choices=", ".join(span.truths))
        yield refusal_at(file, "predict.choices", what, span.step.id)


def _beats(file: Path, span: Span) -> Iterator[Refused]:
    if len(span.beats) < len(span.step.beat):
        yield refusal_at(file, f"beat.{len(span.beats) + 1}.when", Refused("lesson-beat-never"), span.step.id)


def _still(run: Run, span: Span) -> Iterator[Refused]:
    """Complain about a step that has a text to read while it runs, but takes no time: it would be over at
    once."""
    if span.end.time > span.start.time:
        return
    for lang in LANGS:
        texts = run.lesson.texts[lang].step.get(span.step.id)
        if texts and texts.after.strip():
            yield refusal_at(
                run.lesson.folder / f"{lang}.toml", "after", Refused("lesson-still"), span.step.id
            )


def _pace(run: Run, span: Span) -> Iterator[Refused]:
    """Yield a problem for each language in which the step's caption takes longer to read than the step plays.
    A step that stands still at its end leaves time enough."""
    if span.step.freeze:
        return
    played = seconds_played(run, span)
    for lang in LANGS:
        texts = run.lesson.texts[lang].step.get(span.step.id)
        needs = width(texts.caption) / READ if texts else 0
        if played < needs:
            what = Refused("lesson-hurry", played=f"{played:.1f}", needs=f"{needs:.1f}", lang=lang)
            yield refusal_at(run.lesson.folder / FILE, "freeze", what, span.step.id)


def _challenge(file: Path, run: Run, span: Span) -> Iterator[Refused]:
    if span.step.challenge is None:
        return
    try:
        tried = try_solution(run, span)
    except Refused as refused:
        yield refusal_at(file, "challenge.solution", refused, span.step.id)
        return
    if tried.was_met_before:
        yield refusal_at(file, "challenge.goal", Refused("lesson-goal-true"), span.step.id)
    elif UndisturbedRun(Watch(run, span.step)).reaches_goal():
        yield refusal_at(file, "challenge.goal", Refused("lesson-goal-alone"), span.step.id)
    if text := unoffered_command(run, span):
        yield refusal_at(file, "challenge.solution", Refused("lesson-no-move", text=text), span.step.id)
    if tried.was_lost:
        yield refusal_at(file, "challenge.lost", Refused("lesson-lost"), span.step.id)
    for problem in tried.refused:
        yield refusal_at(file, "challenge.solution", problem, span.step.id)
    if tried.unfinished:
        what = Refused("lesson-unfinished", count=tried.unfinished)
        yield refusal_at(file, "challenge.solution", what, span.step.id)
    elif not tried.is_met:
        what = Refused("lesson-goal-false", within=span.step.challenge.within, seen=tried.values_seen)
        yield refusal_at(file, "challenge.solution", what, span.step.id)
    elif not tried.is_shown:
        what = Refused("lesson-shows-won", within=span.step.challenge.within)
        yield refusal_at(file, "challenge.shows", what, span.step.id)


def seconds_played(run: Run, span: Span) -> float:
    return (span.end.time - span.start.time) / 1e6 / run.lesson.speed_of(span.step)


def minutes(lesson: Lesson, lang: Lang = "zh", without: Container[str] = ()) -> float:
    """Estimate how many minutes a lesson takes: watching and reading, thinking and trying."""
    seconds = 0.0
    for step in (it for it in lesson.about.step if it.id not in without):
        texts = lesson.texts[lang].step.get(step.id)
        said = texts.by_key() if texts else {}
        seconds += sum(width(text) for key, text in said.items() if not key.startswith(ASIDE)) / READ
        seconds += WATCH if step.until else 1.5
        seconds += (THINK if step.predict else 0) + (TRY if step.challenge else 0)
    return seconds / 60


def title(lesson: Lesson, lang: Lang) -> str:
    return spoken_text(lesson.texts[lang].title)
