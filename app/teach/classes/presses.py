"""What a press does, as a pure function of the position.

A position has up to three layers: a question of the lead's own, on a detour or the live cluster, on a screen.
A press goes to the top one.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import Literal

from app.sim.errors import Refused
from app.teach.classes.events import NO_LIMIT, Close, Demonstrate, Present, Reveal, Warn
from app.teach.classes.more_time import may_answer_late
from app.teach.classes.plan import ExplorePart
from app.teach.classes.position import Position, can_show
from app.teach.classes.screen import Screen
from app.teach.classes.state import ClassState, Person

Way = Literal["next", "back", "jump", "next-part", "reveal", "ask-again", "dismiss", "return", "live"]
"""`next` and `back` are a clicker's keys. The others are buttons of the desk."""
USUAL_PERCENT = 100
MINUTE_MS = 60_000


@dataclass(frozen=True)
class Show:
    """Go to a screen. That removes the layers above the present one."""

    screen: Screen
    is_back: bool = False
    reopens: bool = False
    """Whether its vote takes answers again."""


@dataclass(frozen=True)
class Remove:
    """Take the lead's own question off the screens."""

    comes_back: bool = False


@dataclass(frozen=True)
class ShowLive:
    """The effect that moves the class to a tab of a live cluster. See `GoLive` for the fields."""

    tab: str
    cluster: str = ""


Effect = Show | ShowLive | Remove | Reveal | Close | Warn | Present | Demonstrate | None


def effect_of(way: Way, at: Position, now: int, target: str = "") -> Effect:
    """Return the effect of a teacher's button press. For `jump`, `target` is the screen to go to. For `live`
    it is a tab, a tab with a number of servers such as `raft@3`, or a *Show me…* demonstration such as
    `@2pc-blocking`. Raises Refused if there is no such screen."""
    match way:
        case "next":
            return _unless_waiting(forward(at), at, now)
        case "back":
            return backward(at)
        case "jump":
            return Show(_screen_named(at, target))
        case "next-part":
            later = next_part(at)
            return _unless_waiting(Show(later), at, now) if later else None
        case "reveal":
            return Close() if at.state.vote and _is_anybody_working(at, now) else _reveal(at)
        case "ask-again":
            vote = _vote_of(at)
            return Show(vote, reopens=True) if vote else None
        case "dismiss":
            return Remove() if at.aside else None
        case "return":
            return _return(at)
        case "live":
            return _live(at, target)


def _live(at: Position, target: str) -> Effect:
    """Return the effect that moves the class to the live cluster in `target`. Return None if the class is
    already in that cluster and only the tab changes, because browsers switch tabs without the server."""
    tab, _, cluster = target.partition("@")
    return None if tab and at.state.live_rooms.get(cluster) == at.state.room else ShowLive(tab, cluster)


def _return(at: Position) -> Effect:
    screen = at.returns_to if at.state.is_live else at.screen
    return Show(screen, is_back=screen is at.screen) if screen and at.layer != at.screen.id else None


def forward(at: Position) -> Effect:
    """Return where Next leads, once nobody has to be waited for."""
    state, question = at.state, at.state.question
    if at.layer in state.withdrawn and not at.aside:
        return Present(state.withdrawn[at.layer])
    if question and question.phase != "revealed":
        return _reveal(at)
    if question and question.practice and question.practice.playing:
        return Demonstrate("")
    if at.aside and at.aside.reason and state.explained != at.aside.id:
        return Present(at.aside.id, explained=True)
    if at.aside and at.aside.awaits_run:
        return Reveal()
    if at.aside and not (state.detour and at.aside.predicts):  # a prediction ends with its detour
        return Remove()
    if state.is_live or (state.detour and at.screen.kind != "experiment"):  # whose run is its detour
        return _return(at)
    if at.screen.kind == "vote" and question is None:
        return Show(at.screen, is_back=True)
    return Show(at.following) if at.following else None


def backward(at: Position) -> Effect:
    """Return where Back leads. A prediction need not be kept: its story offers it again."""
    aside = at.aside
    if aside and aside.predicts and aside.phase == "revealed":
        return Present(aside.id, before_reveal=at.state.explained != aside.id)
    if aside and not (aside.predicts and aside.was_revealed and at.state.detour):
        return Remove(comes_back=not aside.reason or aside.was_revealed)
    return _return(at) or (Show(at.preceding, is_back=True) if at.preceding else None)


def next_part(at: Position) -> Screen | None:
    later = (it for it in at.screens if it.part > at.screen.part and not it.is_hidden)
    return next((it for it in later if can_show(at.state, it)), None)


def reveals(effect: Effect, at: Position) -> bool:
    """Return whether an effect shows the answer to the question on the screens."""
    question = at.state.question
    if question is None or question.phase == "revealed":
        return False
    is_of_question = isinstance(effect, Show) and effect.screen.question and effect.screen.kind != "vote"
    return isinstance(effect, Reveal) or bool(is_of_question)


def lacks_answers(state: ClassState) -> bool:
    """Return whether most students have yet to answer. If all have lost their connection, one is awaited.
    So is one in an empty class's practice round, which cannot be reopened."""
    question = state.question
    if question is None or question.phase != "open" or question.was_revealed:
        return False
    awaited = len(state.present_people) or any(not it.removed for it in state.people.values())
    return 2 * len(question.answers) < (awaited or bool(question.practice))


def _reveal(at: Position) -> Effect:
    question = at.state.question
    if question is None or question.phase == "revealed":
        return None
    return Show(at.following) if at.screen.kind == "vote" and at.following and not at.aside else Reveal()


def _vote_of(at: Position) -> Screen | None:
    """Return the screen that asks the present screen's question."""
    votes = (it for it in at.screens if it.kind == "vote" and it.part == at.screen.part)
    return next((it for it in votes if it.question == at.screen.question and can_show(at.state, it)), None)


def _screen_named(at: Position, id: str) -> Screen:
    named = next((it for it in at.screens[1:] if it.id == id), None)
    if named is None:
        raise Refused("class-no-screen", name=id)
    return next(it for it in (named, *at.screens[1:]) if it.part == named.part and can_show(at.state, it))


def _unless_waiting(effect: Effect, at: Position, now: int) -> Effect:
    """Return a warning in place of the first press that would cut students short, or that leads nowhere."""
    state = at.state
    if effect is None:
        return Warn("last") if state.parts and not state.warning else None
    if reveals(effect, at):
        if lacks_answers(state) and not state.warning:
            return Warn("unanswered")
        return Close() if state.vote and _is_anybody_working(at, now) else effect
    interrupts = isinstance(effect, Show) and not state.warning and _is_anybody_working(at, now)
    return Warn("working") if interrupts else effect


def _is_anybody_working(at: Position, now: int) -> bool:
    return bool(time_left(at, now))


def time_left(at: Position, now: int) -> list[int | None]:
    """Return until when each student with more time may still work; None stands for no limit."""
    slower = (it for it in at.state.present_people if it.time_percent != USUAL_PERCENT)
    return [until for it in slower if (until := _works_until(at, it, now)) is None or until > now]


def _works_until(at: Position, person: Person, now: int) -> int | None:
    state, question, percent = at.state, at.state.question, person.time_percent
    if question and question.phase != "revealed":
        if person.id in question.answers or not (state.vote or may_answer_late(state, person.id, now)):
            return 0
        extra = question.lasted * (percent - USUAL_PERCENT) // USUAL_PERCENT
        return None if state.vote or percent == NO_LIMIT else question.closed + extra
    if person.follows:
        return 0
    if isinstance(state.part, ExplorePart):
        length = state.part.minutes * MINUTE_MS * percent // USUAL_PERCENT
        return None if percent == NO_LIMIT else state.progress.since + length
    is_trying = at.screen.kind == "challenge" and not state.is_live and person.solved != at.screen.step
    return None if is_trying else 0
