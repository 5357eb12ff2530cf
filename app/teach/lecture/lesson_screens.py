"""The screens of a lesson: for each step its vote, its sentences, the explanation, the challenge and the
solution."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress
from typing import Any
from urllib.parse import urlencode

from msgspec.structs import replace

from app.learn.lessons import exam
from app.learn.lessons.compiled import picture_of, planned_in
from app.learn.lessons.lesson import Lesson
from app.learn.lessons.runner import Moment, Run, Span
from app.learn.lessons.words import parts, spoken_text
from app.learn.tasks.choices import Choices
from app.sim.commands import Partition
from app.sim.errors import Refused
from app.sim.grammar import parse
from app.teach.classes.events import Ask
from app.teach.classes.plan import LessonPart
from app.teach.classes.screen import Clip, Kind, Screen
from app.teach.classes.state import Question
from app.teach.classes.wording import LONGEST_CHOICE, LONGEST_TEXT, MOST_CHOICES, Wording
from app.teach.lecture.lesson_rooms import steps_between
from app.teach.lecture.lesson_steps import step_of
from app.teach.lecture.solutions import solved_run
from app.texts import LANGS

MAX_STEP_SECONDS = 10
"""A step that would take longer at its own speed is played faster, as in static/js/figure/beats.js."""
DIRECTION = (
    "id", "start", "show", "focus", "hide", "panel", "concealed", "topics", "fields", "plain", "letters",
    "breaks", "lanes",
)  # fmt: skip
"""The fields of a step that say how its figure is drawn. They give no sentence away."""


def hideable_in(lesson: Lesson) -> set[str]:
    """Return all that a part's `hide` can name."""
    steps = lesson.about.step
    votes = {f"{step.id}/vote" for step in steps if step.predict}
    return {step.id for step in steps} | votes | {f"{step.id}/challenge" for step in steps if step.challenge}


def lesson_screens(number: int, part: LessonPart, run: Run, asked: Sequence[Question] = ()) -> list[Screen]:
    """Return the screens of a part. The first is the lesson's title."""
    held = steps_between(run.lesson, part)
    by_step = {it.step: it for it in asked if it.part == number}
    spans = (span for span in run.spans if span.step.id in held)
    steps = [_Step(number, part, run, span, by_step.get(span.step.id)) for span in spans]
    return [steps[0].title(), *(screen for step in steps for screen in step.screens())]


def _plain(said: dict[str, Any]) -> dict[str, str]:
    return {lang: "".join(it if isinstance(it, str) else it[0] for it in said[lang]) for lang in said}


def _partitions(lesson: Lesson) -> list[list[list[str]]]:
    """Return the groups of each partition that the lesson makes. The stage seats the clients by them."""
    commands = [parse(text) for step in lesson.about.step for text in step.do if text.startswith("partition")]
    return [[list(group) for group in it.groups] for it in commands if isinstance(it, Partition)]


class _Step:
    def __init__(self, number: int, part: LessonPart, run: Run, span: Span, asked: Question | None) -> None:
        self._asked = asked
        self._number, self._part, self._run, self._span = number, part, run, span
        self._id = span.step.id
        self._partitions = _partitions(run.lesson)
        self._step = step_of(run, span)
        self._speed = max(self._step["speed"], (span.end.time - span.start.time) / 1e6 / MAX_STEP_SECONDS)

    def title(self) -> Screen:
        title: dict[str, str] = {lang: it.title for lang, it in self._run.lesson.texts.items()}
        caption = {lang: [[text, "strong", []]] for lang, text in title.items()}
        screen = self._screen("", "title", self._beginning, {"caption": caption, "focus": [], "panel": None})
        picture = self._picture("title")
        return replace(screen, name="title", step="", author_notes={}, is_hidden=False, picture=picture)

    def screens(self) -> list[Screen]:
        screens = list(self._sentences())
        last, predict = screens[-1], self._step["predict"]
        has_vote = predict and len(predict["choices"]) <= MOST_CHOICES
        if has_vote:
            screens = self._with_vote(screens)
        if not self._step["challenge"]:
            return screens
        if has_vote:
            screens.append(self._challenge(self._following(last, "challenge", "challenge")))
        elif not self._hides("challenge"):
            screens[-1] = self._challenge(last)
        if self._run.lesson.name not in exam.tasks():
            with suppress(Refused):  # an author's solution that does not work
                screens.append(self._solution())
        return screens

    def _hides(self, what: str) -> bool:
        return f"{self._id}/{what}" in self._part.hide

    def _switched(self, screen: Screen, what: str) -> Screen:
        return replace(screen, switch=f"{self._id}/{what}", is_hidden=screen.is_hidden or self._hides(what))

    def _picture(self, name: str) -> str:
        lesson = self._run.lesson.name
        return f"/api/plans/still.svg?{urlencode({'lesson': lesson, 'step': self._id, 'screen': name})}"

    def _screen(self, name: str, kind: Kind, clip: Clip, shown: dict[str, Any]) -> Screen:
        step = {key: self._step[key] for key in DIRECTION}
        step |= {"picture": picture_of(self._step), **shown}
        step["partitions"] = self._partitions
        return Screen(
            self._number, f"{self._id}/{name}", kind, _plain(step["caption"]), self._id, clip,
            content={"step": step}, picture=self._picture(name), author_notes=self._step["notes"],
            is_hidden=self._id in self._part.hide,
        )  # fmt: skip

    def _following(self, last: Screen, name: str, kind: Kind) -> Screen:
        """Return a screen that keeps the picture of the step's last sentence."""
        return replace(last, name=f"{self._id}/{name}", kind=kind, clip=last.clip and last.clip.at_rest)

    @staticmethod
    def _adding(screen: Screen, **fields: Any) -> Screen:
        return replace(screen, content={"step": screen.content["step"] | fields})

    # -- sentences -------------------------------------------------------------------------------------------

    @property
    def _beginning(self) -> Clip:
        return self._clip(self._span.start, self._span.start)

    def _clip(self, start: Moment, end: Moment) -> Clip:
        return Clip(start.time, end.time, self._speed, start.seq, end.seq)

    def _sentences(self) -> Iterator[Screen]:
        """Yield the beats that `beatsOfStep` in static/js/figure/beats.js gives a reader of the lesson."""
        step, span = self._step, self._span
        passages = [step, *step["beats"]]
        if step["after"]["en"]:
            stress = {"caption": step["stress"].get("after", [])}
            passages.append(passages[-1] | {"caption": step["after"], "stress": stress})
        sentences = [*zip(passages, span.stretches, strict=True)]
        if span.start.time == span.end.time:
            sentences = sentences[-1:]
        for index, (passage, stretch) in enumerate(sentences):
            shown = {key: passage[key] for key in ("caption", "focus", "hide")}
            shown["stress"] = {"caption": passage["stress"].get("caption", [])}
            yield self._screen(str(index), "sentence", self._clip(stretch.start, stretch.rest), shown)

    # -- the vote --------------------------------------------------------------------------------------------

    def _with_vote(self, sentences: list[Screen]) -> list[Screen]:
        predict, ask = self._step["predict"], self._ask()
        shown: dict[str, Any] = {
            "caption": {lang: [text] for lang, text in predict["question"].items()},
            "stress": {"question": self._step["stress"].get("question", [])},
            "predict": {},
            "planned": planned_in(self._run, self._span),
        }
        if ask.kind == "message":  # which is tapped on the ring
            shown["picture"] = ""
        vote = replace(self._screen("vote", "vote", self._beginning, shown), question=ask)
        order = self._order_as_asked(ask)
        outcome = {
            "outcome": next((str(i) for i, id in enumerate(order) if id == predict.get("outcome")), None)
        }
        why_not = {str(index): it for index, it in enumerate(predict["why"])}
        reasons = outcome | {"reveal": predict["reveal"], "why": [why_not.get(id, {}) for id in order]}
        why = self._adding(self._following(sentences[-1], "why", "explanation"), predict=reasons)
        why = replace(why, words=predict["reveal"], question=ask)
        if self._hides("vote"):
            why = self._without_question(why)
        else:
            *earlier, last = (replace(self._adding(it, predict={}), question=ask) for it in sentences)
            earlier = [replace(it, content=it.content | {"runGoesOn": True}) for it in earlier]
            sentences = [*earlier, self._adding(last, predict=outcome)]
        explanations = [why] if any(why.words.values()) else []
        return [self._switched(vote, "vote"), *sentences, *explanations]

    def _order_as_asked(self, ask: Ask) -> list[str]:
        """Return the lesson's index of each choice that the class has voted on. They differ if the lesson was
        replaced after the vote began."""
        choices, asked = Choices.first(ask.words["en"].choices), self._asked
        if asked is None or asked.kind != "choices" or "en" not in asked.words:
            return choices.ids
        words = asked.words["en"].choices
        key, asked_key = (None if it.truth is None else int(it.truth) for it in (ask, asked))
        return choices.edited(words, choices.guess_hints(words, key, asked_key)).ids

    def _without_question(self, why: Screen) -> Screen:
        """Return an explanation as one more sentence under the picture, for a step whose vote is skipped."""
        lesson = self._run.lesson
        reasons = {lang: it.reveal for lang in LANGS if (it := lesson.texts[lang].step[self._id].predict)}
        caption = {lang: parts(text, lesson.config) for lang, text in reasons.items()}
        stress = {"caption": self._step["stress"].get("reveal", [])}
        return replace(self._adding(why, caption=caption, stress=stress), question=None)

    def _ask(self) -> Ask:
        predict = self._step["predict"]
        words = {
            lang: Wording(text[:LONGEST_TEXT], tuple(it[lang][:LONGEST_CHOICE] for it in predict["choices"]))
            for lang, text in predict["question"].items()
        }
        first = next(iter(words.values()))
        return Ask("choices", first.text, first.choices, predict.get("truth"), self._id, words=words)

    # -- the challenge ---------------------------------------------------------------------------------------

    def _challenge(self, screen: Screen) -> Screen:
        challenge = self._step["challenge"]
        screen = self._adding(screen, challenge=challenge, end=self._step["end"])
        return self._switched(replace(screen, kind="challenge", words=_plain(challenge["task"])), "challenge")

    def _solution(self) -> Screen:
        """Return the screen that plays the solution. The last hint says what is done, and its sentence why
        that works."""
        start, line = self._span.end, solved_run(self._run, self._id).line
        speed = max(self._step["speed"], (line.time - start.time) / 1e6 / MAX_STEP_SECONDS)
        texts = {lang: it for lang in LANGS if (it := self._run.lesson.texts[lang].step[self._id].challenge)}
        caption = {lang: parts(it.done, self._run.lesson.config) for lang, it in texts.items()}
        shown = {"caption": caption, "focus": [], "hide": [self._step, *self._step["beats"]][-1]["hide"]}
        screen = self._screen(
            "solution", "solution", Clip(start.time, line.time, speed, start.seq, line.head), shown
        )
        moves: dict[str, str] = {lang: spoken_text(it.hints[-1]) for lang, it in texts.items()}
        return self._switched(
            replace(screen, words=moves, content=screen.content | {"text": moves}), "challenge"
        )
