"""Carries out a press: fetches what its screen needs, then stores the events and moves the room at once."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass

from msgspec.structs import replace

from app.learn.lessons.runner import Moment, Run
from app.learn.lessons.shelf import Shelf
from app.rooms.hub import Hub
from app.rooms.room import Room
from app.sim.errors import Refused
from app.sim.show_me import claims
from app.teach.classes.events import (
    LEAD,
    PROJECTOR,
    Ask,
    Back,
    Begin,
    GoLive,
    Improvise,
    Move,
    Pose,
    Present,
    Reopen,
    Resume,
    Reveal,
    Revise,
    TakeBack,
    Withdraw,
)
from app.teach.classes.plan import (
    MAX_PART_MINUTES,
    AnyPart,
    BuildPart,
    ExperimentPart,
    LessonPart,
    Plan,
    PracticePart,
    ScenarioPart,
)
from app.teach.classes.position import Position, locate
from app.teach.classes.presses import Effect, Remove, Show, ShowLive, Way, effect_of
from app.teach.classes.questions import MOST_QUESTIONS
from app.teach.classes.registry import Classes
from app.teach.classes.rooms import live_config
from app.teach.classes.screen import Ending, Lecture, Screen, question_of
from app.teach.classes.session import Session, wall_milliseconds
from app.teach.lecture.lesson_rooms import go_on
from app.teach.lecture.live_rooms import begin_claim, is_like_live, live_room, resolve
from app.teach.lecture.minutes import minutes_of
from app.teach.lecture.part_rooms import (
    enter_part,
    finish_run,
    return_to,
    room_for_part,
    services_of,
    stand_at_pose,
)
from app.teach.lecture.scenario_screens import note_if_watched, play_scenario
from app.teach.lecture.screens import screens_of, unfold
from app.teach.lecture.solutions import solved_run
from app.texts import Lang


@dataclass
class Supplies:
    """What a screen needs that takes time to make."""

    room: Room | None = None
    """Only if the class enters a part, or its live cluster."""
    run: Run | None = None
    pose: Pose | None = None


@dataclass(frozen=True)
class Conductor:
    """It has no state of its own. `lang` is the lead's, in which exports word a question."""

    session: Session
    classes: Classes
    hub: Hub
    shelf: Shelf
    lang: Lang
    drives_live_room: bool = False
    """Whether the lead may drive the server's live room, so that the class can adopt it."""

    async def lecture(self) -> Lecture:
        """Return the class's lecture, which is unfolded when it is first needed."""
        session = self.session
        if session.lecture is None:
            async with session.moving:
                if session.lecture is None:
                    session.lecture = await self._unfold(session.state.parts)
                    self._restore_marks(session.lecture)
        return session.lecture

    async def position(self) -> Position:
        return locate((await self.lecture()).screens, self.session.state, self.session.room)

    async def press(self, way: Way, turn: int, target: str = "") -> bool:
        """Carry out a press, and return True, unless the class has moved since that turn. Raises Refused."""
        session = self.session
        await self.lecture()
        async with session.moving:
            if not self._is_at(turn):
                return False
            at = await self.position()
            effect = effect_of(way, at, wall_milliseconds(), target)
            if isinstance(effect, ShowLive):
                effect = await self._resolved(effect, at)
            supplies = await self._supplies_for(effect)
            if not self._is_at(turn):
                return False
            with session.batch():
                self._carry_out(effect, at, supplies)
        return True

    async def plan(self) -> Plan:
        """Return the class's plan, with minutes for a lesson that has none. Raises Refused if it is empty."""
        progress = self.session.state.progress
        if not progress.plan.parts:
            raise Refused("plan-no-part", number=1)
        if progress.is_timed:
            return progress.plan
        (part,) = progress.plan.parts
        minutes = await asyncio.to_thread(minutes_of, replace(part, hidden=False), self.shelf)
        return progress.plan.with_part(0, replace(part, minutes=max(1, min(minutes, MAX_PART_MINUTES))))

    async def revise(self, number: int, edit: Callable[[Plan], Plan]) -> None:
        """Change a part of the plan. The class stays at its screen, also if that is hidden now."""
        session = self.session
        async with session.moving:
            parts = (await asyncio.to_thread(edit, await self.plan())).parts
            lecture = await self._unfold(parts)
            with session.batch():
                session.say(LEAD, Revise(number, parts[number]))
                session.lecture = lecture

    def _restore_marks(self, lecture: Lecture) -> None:
        """Put up an experiment's marks after a restart, because a room does not store its arrangement."""
        state, room = self.session.state, self.session.room
        screen = locate(lecture.screens, state, room).screen
        part = state.parts[screen.part] if screen.kind == "experiment" else None
        if room and isinstance(part, ExperimentPart) and not (state.detour or state.is_live or state.ended):
            stand_at_pose(room, part, screen)

    def _is_at(self, turn: int) -> bool:
        if self.session.state.ended:
            raise Refused("class-over")
        return turn == self.session.state.turn

    async def _unfold(self, parts: Sequence[AnyPart]) -> Lecture:
        return await asyncio.to_thread(
            lambda: Lecture(
                unfold(parts, self.shelf, self.session.state.questions), _services(parts, self.shelf)
            )
        )

    async def _supplies_for(self, effect: Effect) -> Supplies:
        match effect:
            case Show(screen):
                return await self._fetch(screen)
            case ShowLive(_, cluster):
                known = self.session.state.live_rooms.get(cluster, "")
                return Supplies(await live_room(self.hub, cluster, known, self.drives_live_room))
        return Supplies()

    async def _resolved(self, show: ShowLive, at: Position) -> Show | ShowLive:
        """Validate a request to go to a live cluster, and return its effect. If a class has no plan and its
        own room is already like the default live cluster, it returns to that room instead of getting a new
        one."""
        show, state = resolve(show), at.state
        if state.is_live and not (show.cluster or state.parts or "" in state.live_rooms):
            with suppress(Refused):  # its room has been deleted
                if is_like_live(await self.hub.find(state.progress.rooms.get(0, ""))):
                    return Show(at.returns_to or at.screen, is_back=True)
        return show

    async def _fetch(self, screen: Screen) -> Supplies:
        state, supplies = self.session.state, Supplies()
        part, progress = state.parts[screen.part] if state.parts else None, state.progress
        is_new_question = screen.question is not None and question_of(state, screen) is None
        if is_new_question and len(state.questions) >= MOST_QUESTIONS:
            raise Refused("class-questions", limit=MOST_QUESTIONS)
        if isinstance(part, PracticePart) and is_new_question:
            supplies.pose = await self.classes.dealer_of(self.session).prepare(part, planned=True)
        if isinstance(part, LessonPart):
            supplies.run = await asyncio.to_thread(self.shelf.run, part.lesson)
            if screen.kind == "solution":
                supplies.run = await asyncio.to_thread(solved_run, supplies.run, screen.step)
        enters_part = part and screen.kind != "lobby" and (screen.part != progress.at or not progress.begun)
        if enters_part or state.is_live:
            supplies.room = await room_for_part(self.hub, self.shelf, progress, screen.part)
        return supplies

    def _carry_out(self, effect: Effect, at: Position, supplies: Supplies) -> None:
        session = self.session
        match effect:
            case Show():
                if ending := _ending_at(at, session.room):
                    session.endings[at.screen.id] = ending
                self._leave(at, effect.screen)
                self._show(effect, supplies)
                left = session.endings.get(effect.screen.id)
                if left and effect.is_back and effect.screen is not at.screen:
                    self._show_ending(left)
                if at.state.is_live and (own := session.state.withdrawn.get(effect.screen.id)):
                    session.say(LEAD, Present(own))
                self._follow_votes(effect.screen)
            case ShowLive() if supplies.room:
                self._go_live(at, effect, supplies.room)
            case Remove(comes_back):
                session.say(LEAD, Withdraw(at.layer) if comes_back else Present())
                if at.layer == at.screen.id:
                    self._present(at.screen)
            case None | ShowLive():
                pass
            case _:
                session.say(LEAD, effect)

    def _go_live(self, at: Position, show: ShowLive, live: Room) -> None:
        """End a detour, and store the screen and the lead's own question, to which the class will return."""
        session = self.session
        if at.aside and not at.aside.predicts and not at.state.is_live:
            session.say(LEAD, Withdraw(at.screen.id))
        if session.state.detour:
            self._leave(at, at.screen)
        for seat in (LEAD, PROJECTOR):
            session.watch("", seat)
        session.say(LEAD, Move(at.screen.id, at.branch, True))
        if show.cluster in claims() and live.id in at.state.live_rooms.values():
            begin_claim(live, show.cluster)
        session.move(live, GoLive(live.id, tuple(live.config.nodes), show.tab, show.cluster))

    def _show(self, show: Show, supplies: Supplies) -> None:
        session, screen = self.session, show.screen
        if supplies.room:
            enter_part(session, session.state.progress, screen.part, supplies.room)
        if not session.state.begun and screen.kind != "lobby":
            session.say(LEAD, Begin())
        if supplies.pose:
            session.say(LEAD, supplies.pose)
        self._present(screen)
        if show.reopens and session.state.question:
            session.say(LEAD, Reopen(session.state.question.id))
        room, part = session.room, session.state.parts[screen.part] if session.state.parts else None
        if isinstance(part, ScenarioPart):
            note_if_watched(session, part, screen)
        if room and isinstance(part, ExperimentPart):
            stand_at_pose(room, part, screen)
        elif room and screen.clip and isinstance(part, ScenarioPart):
            play_scenario(room, screen.clip)
        elif room and screen.clip:
            _run_to(room, screen, supplies.run)
        move = Move(screen.id, room.tree.current.id if room else "", show.is_back)
        if asked := question_of(session.state, screen):
            move = replace(move, question=asked.id, run=screen.run_state(show.is_back))
        session.say(LEAD, move)

    def _show_ending(self, ending: Ending) -> None:
        """Go from an experiment's pose to the end of its run, unless the room has deleted that branch."""
        session, room = self.session, self.session.room
        if room and room.id == ending.room and (branch := room.tree.get(ending.branch)):
            room.tree.current.arrange(None)
            branch.playing = False
            branch.tell(None)
            room.show_branch(branch)
            session.say(LEAD, ending.origin)
            session.say(LEAD, ending.question)

    def _leave(self, at: Position, screen: Screen) -> None:
        """End the detour, and whatever else would keep a page from showing the screen."""
        session, state = self.session, self.session.state
        if state.is_live:  # that cluster stays as it is
            return
        if state.driver and (state.detour or screen.clip or screen.kind == "experiment"):
            session.say(LEAD, TakeBack())
        if state.detour:
            if session.room:
                return_to(session.room, state.detour.origin)
            session.say(LEAD, Resume())
        if (
            at.screen.kind == "solution" and (clip := at.screen.clip) and session.room
        ):  # later parts use the room
            return_to(session.room, Improvise(at.branch, clip.first_seq or 0, clip.start))
        if at.screen.kind == "experiment" and session.room:  # later parts use the room
            session.room.tree.current.arrange(None)
        if screen.kind == "solution":
            session.say(LEAD, Back())
        for seat in (LEAD, PROJECTOR):
            session.watch("", seat)

    def _present(self, screen: Screen) -> None:
        """Show the screen's question, in the phase that belongs to the screen, or no question."""
        session = self.session
        if isinstance(screen.question, Ask) and question_of(session.state, screen) is None:
            session.say(LEAD, self._as_asked(screen.question))
        state, question = session.state, question_of(session.state, screen)
        if question is None:
            if state.question:
                session.say(LEAD, Present())
            return
        is_vote, is_revealed = screen.kind == "vote", question.phase == "revealed"
        wanted = Present(
            question.id, is_vote and is_revealed and not question.practice, screen.kind == "explanation"
        )
        if question is not state.question or wanted != Present(
            question.id, False, state.explained == question.id
        ):
            session.say(LEAD, wanted)
        if not is_vote and not is_revealed:
            session.say(LEAD, Reveal())

    def _follow_votes(self, screen: Screen) -> None:
        """Unfold a game again at each of its decisions, because the screens after it follow from the vote."""
        lecture, state, number = self.session.lecture, self.session.state, screen.part
        if lecture and screen.question and isinstance(state.parts[number], BuildPart):
            lobby, *screens = lecture.screens
            others = [it for it in screens if it.part != number]
            own = screens_of(number, state.parts[number], self.shelf, state.questions)
            self.session.lecture = replace(
                lecture, screens=(lobby, *sorted([*others, *own], key=lambda it: it.part))
            )

    def _as_asked(self, ask: Ask) -> Ask:
        """Word a question in the lead's language. A node that this cluster lacks is no right answer."""
        words = ask.words.get(self.lang, ask)
        truth = None if ask.kind == "node" and ask.truth not in self.session.state.nodes else ask.truth
        return replace(ask, text=words.text, choices=words.choices, truth=truth)


def _ending_at(at: Position, room: Room | None) -> Ending | None:
    """Return the position if it is in an experiment whose run has answered a prediction."""
    state, question = at.state, at.aside
    if not (room and state.detour and question and at.screen.kind == "experiment"):
        return None
    if question.phase != "revealed" or question.awaits_run:
        return None
    shown = Present(question.id, explained=state.explained == question.id)
    return Ending(room.id, state.detour.origin, room.tree.current.id, shown)


def _run_to(room: Room, screen: Screen, run: Run | None) -> None:
    """Advance the room to the end of the screen and no further, because students receive all its events."""
    if run and screen.clip:
        go_on(room, run, Moment(screen.clip.last_seq or 0, screen.clip.end))
    elif screen.kind != "vote":
        finish_run(room)


def _services(parts: Sequence[AnyPart], shelf: Shelf) -> tuple[str, ...]:
    found: list[str] = []
    for part in parts:
        with suppress(Refused):  # its lesson has been deleted
            found += services_of(part, shelf)
    return tuple(dict.fromkeys([*found, *live_config().services]))
