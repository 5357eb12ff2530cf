"""Where a class is in its list of screens, and what lies on top of that screen."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass

from msgspec.structs import replace

from app.rooms.room import Room
from app.teach.classes.events import Improvise
from app.teach.classes.screen import Screen, Screens, question_of
from app.teach.classes.state import DETOUR, LIVE_CLUSTER, ClassState, Question


@dataclass(frozen=True)
class Position:
    screens: Screens
    state: ClassState
    screen: Screen
    branch: str
    """The branch of the room that has the screen's run."""

    @property
    def later(self) -> Screens:
        return self.screens[self._index + 1 :]

    @property
    def following(self) -> Screen | None:
        return self._first_shown(self.later)

    @property
    def preceding(self) -> Screen | None:
        """The screen before this one. No press returns to the lobby."""
        return self._first_shown(reversed(self.screens[1 : self._index]))

    @property
    def aside(self) -> Question | None:
        """The question on the screens, if the lead has asked it on the spot."""
        question = self.state.question
        is_prepared = not self.state.is_live and question is question_of(self.state, self.screen)
        return None if is_prepared else question

    @property
    def returns_to(self) -> Screen | None:
        """Where the class goes on after the live cluster. That is never the lobby."""
        return self.following if self.screen.kind == "lobby" else self.screen

    @property
    def layer(self) -> str:
        """What a question of the lead's lies on: the live cluster, the detour, or else the screen."""
        if self.state.is_live:
            return LIVE_CLUSTER
        return DETOUR if self.state.detour else self.screen.id

    @property
    def _index(self) -> int:
        return next(i for i, it in enumerate(self.screens) if it is self.screen)

    def _first_shown(self, screens: Iterable[Screen]) -> Screen | None:
        return next((it for it in screens if not it.is_hidden and can_show(self.state, it)), None)


def can_show(state: ClassState, screen: Screen) -> bool:
    """Return whether the class can go there. A practice round has no results before it is dealt, and no
    vote once students have its key."""
    if screen.question != "practice":
        return True
    asked = question_of(state, screen)
    return asked is not None if screen.kind == "reveal" else not (asked and asked.phase == "revealed")


def locate(screens: Screens, state: ClassState, room: Room | None) -> Position:
    """Return the stored position. A class of an earlier release has none, nor has one whose screen was
    removed from its lesson: its position is derived from its question and its room."""
    screens, stored = _with_other_endings(screens, state), state.position
    if stored and (screen := next((it for it in screens if it.id == stored.screen), None)):
        return Position(screens, state, screen, stored.branch)
    moment = state.detour.origin if state.detour else _moment_of(room)
    return Position(screens, state, _derive(screens, state, moment), moment.branch)


def _with_other_endings(screens: Screens, state: ClassState) -> Screens:
    """Add a second pose after each experiment whose prediction has named a timer for the other ending."""
    timers = {it.part: it.other for it in state.questions if it.other}
    if not timers:
        return screens
    found: list[Screen] = []
    for screen in screens:
        found.append(screen)
        if screen.kind == "experiment" and screen.part in timers:
            found.append(_with_timer(screen, timers[screen.part]))
    return tuple(found)


def _with_timer(pose: Screen, timer: str) -> Screen:
    experiment = pose.content["experiment"]
    commands = [*experiment["commands"], timer]
    content = {"experiment": experiment | {"commands": commands, "isOther": True}}
    return replace(pose, name="other", content=content, timer=timer)


def _moment_of(room: Room | None) -> Improvise:
    if room is None:
        return Improvise("", 0, 0)
    branch = room.tree.current
    return Improvise(branch.id, branch.timeline.head, branch.timeline.time)


def _derive(screens: Screens, state: ClassState, moment: Improvise) -> Screen:
    if not state.progress.begun:
        return screens[0]
    of_part = [it for it in screens if it.part == state.progress.at]
    if found := _screen_of_question(of_part, state) or _sentence_at(of_part, moment):
        return found
    return next((it for it in of_part if it.clip or it.kind != "lobby"), of_part[0])


def _screen_of_question(screens: list[Screen], state: ClassState) -> Screen | None:
    """Return the vote of the prepared question on the screens, or the last screen of its reveal."""
    waiting = state.detour.question if state.detour else None
    question = state.question if waiting is None else state.questions[waiting]
    own = [
        it for it in screens if question and question_of(state, it) is question and it.kind != "explanation"
    ]
    return own[-1 if question.phase == "revealed" else 0] if question and own else None


def _sentence_at(screens: list[Screen], moment: Improvise) -> Screen | None:
    """Return the sentence at which a detour began, or else the last one that the room has begun to play."""
    sentences = [it for it in screens if it.kind in ("sentence", "challenge")]
    begun = [it for it in sentences if it.clip and it.clip.start < moment.time]
    if not begun:
        return None
    of_step = [it for it in sentences if it.step == begun[-1].step]
    if moment.beat is not None:
        return of_step[min(moment.beat, len(of_step) - 1)]
    return next(it for it in reversed(of_step) if it.clip and it.clip.start <= moment.time)
