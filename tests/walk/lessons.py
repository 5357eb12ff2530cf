"""Takes a lesson as a person does: reads, answers, lets each step play, and solves its challenges."""

from __future__ import annotations

import re
from dataclasses import dataclass

from playwright.sync_api import Page

from app.learn.lessons.lesson import HOME, read_lesson
from app.learn.lessons.runner import Run, Span, Watch, run_lesson
from app.rooms.room import Room
from app.sim.evaluation import holds
from app.sim.units import micros
from tests.people.controls import room_of
from tests.people.moves import to_screen, to_whole_room
from tests.serving import Served
from tests.walk import judging
from tests.walk.screen import Notebook

LESSONS = tuple(sorted(folder.name for folder in HOME.iterdir() if folder.is_dir()))
NOTICE_SECONDS, WORDS, CHARACTERS = 0.4, 4, 6.5
"""The time to notice a sentence, and the words and Chinese characters that are read in a second."""
LONGEST = 20.0
"""Seconds that words stand while nobody is waited for."""
TICK = 0.05
"""Wall seconds of a room between two looks at it, where the next command waits for a moment; else more."""
LONG_TICK = 1.0
ASKED_MS = 1100
"""So often a page asks whether its challenge is met."""

WATCHED = """() => {
  if (window.stood) return;
  window.stood = [];
  const look = () => {
    const phase = document.getElementById('card')?.dataset.phase;
    const text = document.querySelector('.l-caption')?.textContent.trim() ?? '';
    const last = window.stood.at(-1);
    const now = performance.now();
    if (text !== last?.text) window.stood.push({text, since: now});
    Object.assign(window.stood.at(-1), {phase, until: now});
  };
  look();
  setInterval(look, 100);
}"""


CONCLUSIONS = (
    "#stage :is(.phase, .board-line, .board-note:not(.took-part), .board-remark text, .label-verdict, "
    ".label-majority, .label-committed), .p-law-mark:visible"
)
SIZE = "['clientWidth', 'clientHeight'].map(it => document.querySelector('.l-world')[it]).join('×')"


def seconds_to_read(text: str) -> float:
    rest, characters = re.subn(r"[\u4e00-\u9fff]", " ", text)
    return NOTICE_SECONDS + len(re.findall(r"\S*\w\S*", rest)) / WORDS + characters / CHARACTERS


@dataclass
class LessonWalk:
    """One lesson in one window."""

    page: Page
    served: Served
    notes: Notebook
    name: str
    wrongly: bool = True
    """Each challenge is tried by letting its moment pass, first."""

    def take(self) -> None:
        self.run = run_lesson(read_lesson(HOME / self.name))
        self.page.goto(f"{self.served.address}/lessons/{self.name}")
        self._begin()
        self.size = self.page.evaluate(SIZE)
        for span in self.run.spans:
            self._step(span)
            self._sequels(span)
            if span is not self.run.spans[-1]:
                self.page.locator("#next").click()
            elif not judging.has_looked(self.page) and not span.step.challenge:
                self.notes.note(self.name, "the judge has seen no picture")

    def _begin(self) -> None:
        self.page.wait_for_selector("body.ready .l-caption")
        self.page.evaluate(WATCHED)
        judging.begin(self.page)

    @property
    def _phase(self) -> str:
        return self.page.locator("#card").get_attribute("data-phase") or ""

    def _step(self, span: Span) -> None:
        where = f"{self.name}#{span.step.id}"
        self.page.wait_for_function("id => location.hash === `#${id}`", arg=span.step.id)
        phase = self._phase
        way = ".l-choice" if phase == "ask" else "" if phase == "playing" else "#next"
        self.notes.look(self.page, where, runs=phase == "playing", on=way)
        self.page.clock.run_for(100)  # it may begin by itself
        if self._phase == "ask":
            choices = self.page.locator(".l-choice")
            self._gives_away(where, choices.all_inner_texts())
            choices.first.click()
        elif self._phase == "ready":
            self.page.locator("#next").click()
        for _ in range(30 + 15 * len(span.step.beat)):
            if self._phase == "done":
                break
            self.page.clock.run_for(1000)
        else:
            self.notes.note(where, "a step does not end")
            self.page.keyboard.press("ArrowRight")
        self._reading(where)
        if (size := self.page.evaluate(SIZE)) != self.size:
            self.notes.note(where, f"the figure's room changes from {self.size} to {size}")
        self._judge(where)
        self.notes.look(self.page, f"{where}, played", on="#next")

    def _sequels(self, span: Span) -> None:
        """The screens after a step's last sentence. The last one stays."""
        is_last = span is self.run.spans[-1] and not self.name.startswith("exam-")
        due = {"explanation": span.step.predict, "challenge": span.step.challenge, "ending": is_last}
        for screen in (screen for screen, is_due in due.items() if is_due):
            to_screen(self.page, screen)
            way = ".l-challenge .l-button" if screen == "challenge" else "#next"
            self.notes.look(self.page, f"{self.name}#{span.step.id}, {screen}", on=way)
            if screen == "challenge":
                self._challenge(span)

    def _judge(self, where: str) -> None:
        """All that stood on the stage was true of the picture."""
        for error in judging.errors(self.page):
            self.notes.note(where, f"untrue: {error}")

    def _gives_away(self, where: str, choices: list[str]) -> None:
        """The board draws no conclusion, and what else is on the screen says no number that is an answer."""
        if self.page.locator(CONCLUSIONS).count():
            said = self.page.locator(CONCLUSIONS).all_text_contents()
            self.notes.note(where, f"the board concludes beside a question: {said}")
        facts = self.page.evaluate("[...document.querySelectorAll('.facts')].map(e => e.innerText).join(' ')")
        for choice in choices:
            answer = choice.split(maxsplit=1)[-1]
            if answer.isdigit() and answer in facts.split():
                self.notes.note(where, f"the corner says an answer: {facts}")

    def _reading(self, where: str) -> None:
        """Words that left by themselves had been read, and none stood for ever."""
        stood = self.page.evaluate("window.stood.splice(0, window.stood.length - 1)")
        for words in stood:
            if words["phase"] != "playing":
                continue
            seconds = (words["until"] - words["since"]) / 1000
            if seconds < seconds_to_read(words["text"]):
                self.notes.note(where, f"gone after {seconds:.1f} s: {words['text']}")
            if seconds > LONGEST:
                self.notes.note(where, f"stood for {seconds:.1f} s: {words['text']}")

    # -- challenges ------------------------------------------------------------------------------------------

    def _challenge(self, span: Span) -> None:
        where = f"{self.name}#{span.step.id}, challenge"
        page = self.page
        page.locator(".l-challenge .l-button").click()
        if span.step.challenge and span.step.challenge.has_moves:
            page.wait_for_selector('.lm[data-state="open"]')
            self.notes.look(page, where)
            to_whole_room(page)  # tests/pages/test_lesson_moves.py presses its buttons
        page.wait_for_selector("body.ready .la .la-given")
        judging.begin(page)
        room = self.served.hub.rooms[room_of(page)]
        self.notes.look(page, where)
        solver = Solver(self.served, room, self.run, span)
        if self.wrongly:
            solver.wait(3)
            page.clock.run_for(ASKED_MS)
            if solver.is_lost():
                page.locator(".la-return").click()
                page.wait_for_selector(".la-return", state="detached")
        before = solver.given
        solver.solve()
        page.clock.run_for(ASKED_MS)
        if solver.given != before + sum(len(part.do) for part in solver.challenge.solution):
            self.notes.note(where, f"commands that nobody gave: {solver.journal}")
        try:
            page.wait_for_selector(".la.met")
        except Exception:
            self.notes.note(where, f"not solved: {page.locator('.la').inner_text()[:200]}")
        self._judge(where)
        self.notes.look(page, f"{where}, solved", on=".la-back")
        page.locator(".la-back").click()
        self._begin()
        if not page.locator(".l-challenge.solved").count():
            self.notes.note(where, "the lesson does not know that it was solved")


class Solver:
    """Does in a room what a challenge's solution says, without waiting for the clock on the wall."""

    def __init__(self, served: Served, room: Room, run: Run, span: Span) -> None:
        assert span.step.challenge is not None
        self.served, self.room, self.run, self.span = served, room, run, span
        self.challenge = span.step.challenge
        self.begun = Watch(run, span.step)

    @property
    def journal(self) -> list[str]:
        journal = self.room.tree.current.timeline.journal
        return [text for _, _, text in journal[len(self.begun.journal) :]]

    @property
    def given(self) -> int:
        return len(self.journal)

    def wait(self, virtual_seconds: float) -> None:
        self._run(lambda watch: False, virtual_seconds)

    def is_lost(self) -> bool:
        return self._watch().way_back(self.room.tree.current.timeline.journal) is not None

    def solve(self) -> None:
        for part in self.challenge.solution:
            if part.when is not None:
                condition = part.when
                self._run(lambda watch, c=condition: holds(c, watch.sim.cluster, watch.counts), 60, TICK)
            elif part.after is not None:
                self.wait(micros(part.after) / 1e6)
            for text in part.do:
                self.served.inside(lambda text=text: self.room.command(text, None))
        self._run(lambda watch: watch.reached is not None, micros(self.challenge.within) / 1e6)

    def _watch(self) -> Watch:
        watch = Watch(self.run, self.span.step)
        line = self.room.tree.current.timeline
        watch.follow(line.journal, line.head)
        watch.wait(line.time)
        return watch

    def _run(self, enough: object, virtual_seconds: float, tick: float = LONG_TICK) -> None:
        """The room plays, as after a press on its button, until that is enough."""

        def play() -> None:
            watch, branch = self._watch(), self.room.tree.current
            line = branch.timeline
            until = line.time + virtual_seconds * 1e6
            branch.playing = True
            while line.time < until and not enough(watch):  # type: ignore[operator]
                self.room.tick(tick)
                watch.follow(line.journal, line.head)
                if watch.sim.seq == line.head:
                    watch.wait(line.time)
            branch.playing = False
            branch.show_transport()

        self.served.inside(play)
