"""A class at a moment. Everything in it is a value and is replaced, never changed."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from typing import Literal

import msgspec
from msgspec.structs import replace

from app.learn.tasks.attempt import Attempt, is_complete
from app.teach.classes.events import AnswerOutcome, Assign, Improvise, Move, Place, Pose, Variant, Watched
from app.teach.classes.events.lecture import RunState
from app.teach.classes.plan import AnyPart, ExplorePart, LessonPart, Plan, QuestionPart, shows_cluster
from app.teach.classes.wording import Kind, Wordings
from app.texts import Lang

DAY = 24 * 3_600_000
DETOUR, LIVE_CLUSTER = "detour", "live"
"""The layers that can lie on a screen."""


class Person(msgspec.Struct, frozen=True):
    """A seat, and whoever has it."""

    id: str
    name: str
    lang: str
    seat: str
    joined: int
    links: int = 0
    """Connections that are open."""
    follows: bool = True
    hand: int = 0
    """When it went up; 0 while it is down."""
    node: str = ""
    solved: str = ""
    """For the screens: the step of the current lesson whose challenge it met last."""
    tries: str = ""
    """The step whose challenge it has begun,"""
    tried: int = 0
    """and when."""
    predicted: int = 0
    """How often it has said what a node would do that others play,"""
    foresaw: int = 0
    """and how often that came true."""
    hidden: bool = False
    removed: bool = False
    last: int = 0
    """When it was last here, as far as that is known: of somebody who is here, when that was noted last."""
    absent: bool = False
    """The student joined after the end of the class."""
    linked_seat: str = ""
    """The hash of the token in the personal link that the lead made last."""
    merged_into: str = ""
    """The seat that has taken over the work and the devices of this one, which is removed."""
    attempts: dict[str, tuple[Attempt, ...]] = {}
    """The student's homework and challenges, by task."""
    time_percent: int = 100
    """The student's time in class, in percent of the others'; 0 is no limit."""
    due: int = 0
    """The student's own deadline. It counts where it is later than that of the class."""
    held: bool = False
    """The student has typed the name, and the lead has neither released nor hidden it."""

    @property
    def is_connected(self) -> bool:
        return self.links > 0

    @property
    def number(self) -> int:
        return int(self.id[1:])

    def has_completed(self, task: str) -> bool:
        return is_complete(self.attempts.get(task, ()))


class Round(msgspec.Struct, frozen=True):
    """What a practice question has beyond the other questions of a class."""

    pose: Pose
    variants: dict[str, Variant] = {}
    answers: dict[str, Attempt] = {}
    """Both by student. The question's `votes` only tally the answers."""
    playing: str = ""
    """The run that the screens show."""
    proofs: dict[str, Attempt] = {}
    """Of a level: each student's shortest proof."""

    def variant_of(self, person: str) -> Variant | None:
        return self.pose.shared or self.variants.get(person)


class Question(msgspec.Struct, frozen=True):
    id: str
    kind: Kind | Literal["practice"]
    text: str
    choices: tuple[str, ...]
    truth: str | None
    step: str
    asked: int
    phase: Literal["open", "closed", "revealed"] = "open"
    votes: tuple[dict[str, str], ...] = ({},)
    """For each round: who answered what,"""
    times: tuple[dict[str, int], ...] = ({},)
    """and when."""
    messages: dict[str, str] = {}
    """Those that may be chosen, in words."""
    words: Wordings = {}
    """The question in the languages that it was written in."""
    part: int = 0
    """Of the plan."""

    grouped: dict[str, str] = {}
    """Free answers that are counted with another,"""
    covered: frozenset[str] = frozenset()
    """and those that only the lead sees."""
    planned: bool = False
    """It is the question of its part of the plan, and not one that the lead asked on the spot."""
    practice: Round | None = None
    reopened: int = 0
    """When the lead last opened it again,"""
    lasted: int = 0
    """for how many milliseconds its last vote was open before it closed,"""
    closed: int = 0
    """and when that was; 0 once it is closed for students with more time, too."""
    reason: dict[Lang, str] = {}
    """Of a prediction: why its answer is right."""
    held: frozenset[str] = frozenset()
    """Free answers that the lead has neither released nor covered."""
    key: str = ""
    was_revealed: bool = False
    """Whether Back has hidden its results again."""
    predicts: bool = False
    """Whether it asks how the story on the screens ends."""
    awaits_run: bool = False
    """Whether its `truth` and `reason` are still secret, because that story has yet to show them."""
    run: RunState = ""
    """Of a prepared question: how far the screens have played the run that answers it."""
    spellings: dict[str, str] = {}
    """Free answers as they were typed, by `VOTE PERSON`, where they are counted in other words."""
    link: str = ""
    outcome: str | None = None
    """Where timing decides: the answer that its run shows,"""
    other: str = ""
    """and the command of a timer that leads to the opposite one."""

    @property
    def answers(self) -> dict[str, str]:
        return self.votes[-1]

    def counted_as(self, value: str) -> str:
        return self.grouped.get(value, value)

    def is_right(self, value: str) -> bool:
        return self.truth is not None and self.counted_as(value) == self.counted_as(self.truth)

    def is_held(self, value: str) -> bool:
        """Return whether an answer waits for the lead. The right one does not: the lead has chosen it."""
        return value in self.held and not self.is_right(value)

    def is_public(self, value: str) -> bool:
        return value not in self.covered and not self.is_held(value)

    def last_answer(self, person: str) -> str | None:
        return next((vote[person] for vote in reversed(self.votes) if person in vote), None)

    def own_words(self, person: str, vote: int = -1) -> str | None:
        """Return an answer as it was typed. A right one is stored as the key is spelled, which tells."""
        vote %= len(self.votes)
        return self.spellings.get(f"{vote} {person}", self.votes[vote].get(person))

    def mark_of(self, person: str) -> str:
        """Return `right` or `wrong` for a student's last answer, `said` if the question has no right answer,
        and "" if the student gave none."""
        answer = self.last_answer(person)
        return "" if answer is None else self._mark(answer)

    def marks(self) -> dict[str, str]:
        """Return `mark_of` for each student who has answered."""
        last = {person: value for vote in self.votes for person, value in vote.items()}
        by_value = {value: self._mark(value) for value in set(last.values())}
        return {person: by_value[value] for person, value in last.items()}

    def _mark(self, value: str) -> str:
        return "said" if self.truth is None else "right" if self.is_right(value) else "wrong"

    def tally(self, vote: int = -1) -> dict[str, int]:
        """Return how many people gave each answer: in the order of the choices, or else the most frequent
        first."""
        counts = Counter(map(self.counted_as, self.votes[vote].values()))
        if self.kind == "choices":
            return {str(i): counts[str(i)] for i in range(len(self.choices))}
        return dict(sorted(counts.items(), key=lambda item: (-item[1], item[0])))

    @property
    def split(self) -> bool:
        """Whether the class is divided: no answer of the first vote had seven tenths, so it is worth talking
        about."""
        counts = self.tally(0)
        total = sum(counts.values())
        return total > 1 and max(counts.values()) < 0.7 * total


class WrittenQuestion(msgspec.Struct, frozen=True):
    id: int
    person: str
    text: str
    at: int
    done: bool = False
    votes: frozenset[str] = frozenset()
    """Who wants it answered."""
    released: bool | None = None
    """Whether others may read it; None until that is decided."""


class Ballot(msgspec.Struct, frozen=True):
    """The vote of a node's player or team on a message that waits for the node, and its outcome."""

    branch: str
    node: str
    message: int
    """0: the node itself crashes or restarts."""
    votes: dict[str, str] = {}
    """Who of the team wants what."""
    predictions: dict[str, str] = {}
    """Who else has predicted what."""
    way: str = ""
    """What was done,"""
    predicted: str = ""
    """the prediction that came true,"""
    outcome: AnswerOutcome | None = None
    """and what the protocol says of that."""


class Progress(msgspec.Struct, frozen=True):
    """The position of a class in its plan."""

    plan: Plan
    at: int = 0
    """The part that it is in."""
    stage: int = 0
    """The part whose lesson, scenario or moment is on the stage: this one, or one before it."""
    since: int = 0
    """When it came to that part, less the time that it had spent there before,"""
    begun: int = 0
    """and since when the plan's time counts; 0: the class has not begun."""
    rooms: dict[int, str] = {}
    """Where each stage is."""
    record_microseconds: int = 0
    """The longest time that a student's stopwatch has shown in this part."""
    visited: dict[int, tuple[int, int]] = {}
    """The milliseconds spent and the record of each part that it has left. They go on if it returns."""

    @property
    def part(self) -> AnyPart | None:
        """None if the plan is empty."""
        return self.plan.parts[self.at] if self.plan.parts else None

    @property
    def is_timed(self) -> bool:
        """Whether the plan has minutes. One without has no clock of its own, and begins with its class."""
        return any(part.minutes for part in self.plan.parts)

    @property
    def lesson(self) -> LessonPart | None:
        shown = self.plan.parts[self.stage] if self.plan.parts else None
        return shown if isinstance(shown, LessonPart) else None


class Detour(msgspec.Struct, frozen=True):
    """An improvisation, and what the class returns to after it."""

    origin: Improvise
    question: int | None = None
    """The index of the prepared question that was on the screens."""


class ClassState(msgspec.Struct, frozen=True):
    nodes: tuple[str, ...]
    """The machines of the room, which a question may be about and a student may play."""
    seats: int
    """How many it has."""
    room: str = ""
    """Where it is held now."""
    lesson: str = ""
    """The lesson whose cluster is on the stage, if any."""
    progress: Progress = msgspec.field(default_factory=lambda: Progress(Plan(1, {}, (), home=0)))
    was_planned: bool = False
    """Whether it was opened on a plan. Otherwise exports name a challenge without its lesson."""
    live_rooms: dict[str, str] = {}
    """The room id of each live cluster that the class has visited. The keys are values of
    `GoLive.cluster`."""
    live_tab: str = ""
    """The tab that was opened when the class last went to a live cluster."""
    people: dict[str, Person] = {}
    questions: tuple[Question, ...] = ()
    showing: bool = False
    """A question is on the screens."""
    written: tuple[WrittenQuestion, ...] = ()
    driver: str = ""
    """The student who has the controls; "" is the lead."""
    begun: int = 0
    """When it began; before that, people join."""
    leads: int = 0
    """Pages of the lead that are open."""
    place: Place | None = None
    """Where whoever drives was last."""
    locked: bool = False
    devices: bool = False
    """Whoever explores does so on its own device, not on the server."""
    plays: bool = False
    teams: bool = False
    """Each node is played by as many as like."""
    ballots: tuple[Ballot, ...] = ()
    shares: bool = False
    """Everybody may read the written questions and vote for them."""
    ended: bool = False
    alone: bool = False
    """It was over before it began: its lessons are for everybody alone."""
    over: int = 0
    """When it ended."""
    current: int = -1
    """The index of the question that is on the screens, or was there last."""
    detour: Detour | None = None
    homework_days: int | None = None
    """What the lead has set in place of the plan's `home`."""
    assignment: Assign | None = None
    due: int = 0
    """The deadline of all homework, if the lead has last set it as a time and not in days."""
    attempt_count: int = 0
    explained: str = ""
    """The id of the question whose explanation the screens show."""
    moderates: bool = True
    """What students type waits for the lead before others see it."""
    position: Move | None = None
    """The screen that the class is at. Without one, app/teach/classes/position.py derives it."""
    steps_seen: frozenset[tuple[int, str]] = frozenset()
    """The steps of lessons that the screens have shown, each with its part."""
    visit: int = 0
    """Counts the moves to a screen, so that pages notice a return to the same one."""
    turn: int = 0
    """Counts all changes that decide what a press does. A press names the turn that its sender saw."""
    withdrawn: dict[str, str] = {}
    """The lead's own questions that Back has taken away, by the id of their screen, or by their layer."""
    warning: str = ""
    """Why the last press has not moved the class."""
    watched: tuple[Watched, ...] = ()
    """The experiments that the class has seen to their ends."""

    @property
    def parts(self) -> tuple[AnyPart, ...]:
        return self.progress.plan.parts

    @property
    def is_live(self) -> bool:
        """Whether the class is now in a live cluster of any size, or in a *Show me…* demonstration."""
        return self.room in self.live_rooms.values()

    @property
    def part(self) -> AnyPart | None:
        """The part on the screens. There is none on the live cluster, or if the plan is empty."""
        return None if self.is_live else self.progress.part

    @property
    def skills(self) -> tuple[str, ...]:
        """The kinds of practice question that are set as homework."""
        return self.assignment.skills if self.assignment else ()

    @property
    def lessons(self) -> list[str]:
        """The lessons that the class is held on, each once."""
        return list(dict.fromkeys(it.lesson for it in self.parts if isinstance(it, LessonPart)))

    @property
    def counts_challenges(self) -> bool:
        """Whether the challenges of the lessons are part of the homework and of its score."""
        return self.assignment is None or self.assignment.challenges

    @property
    def is_only_homework(self) -> bool:
        """Whether it was opened as homework, without a class before it."""
        return self.alone and bool(self.skills) and not (self.begun or self.parts)

    @property
    def home_days(self) -> int:
        """The number of days after the class in which a challenge that is met at home counts."""
        if self.due:
            return -((self.over - self.due) // DAY)
        if self.homework_days is not None:
            return self.homework_days
        return self.progress.plan.home

    @property
    def home_until(self) -> int:
        if self.due:
            return self.due
        return self.over + self.home_days * DAY if self.home_days else 0

    def deadline_of(self, person: str) -> int:
        return max(self.home_until, self.people[person].due if person in self.people else 0)

    @property
    def last_deadline(self) -> int:
        return max([self.home_until, *(p.due for p in self.people.values() if not p.removed)])

    def is_open(self, at: int, person: str = "") -> bool:
        """Return whether students can join at that time, or that one can work: during the class, or for its
        homework."""
        return not self.ended or at <= self.deadline_of(person)

    @property
    def shows_cluster(self) -> bool:
        """Whether the screens show the cluster, and not only a slide, a question or a break."""
        if self.question and self.question.practice and not self.ended:
            return False
        if self.part is None or self.ended or self.detour or self.plays or self.driver:
            return True
        asks_about_it = self.question is not None and self.question.kind in ("node", "message")
        return asks_about_it or shows_cluster(self.part)

    def planned_question(self, part: int) -> int | None:
        """Return the index of the plan's question in that part, or None if it has not been asked."""
        return next((i for i, q in enumerate(self.questions) if q.planned and q.part == part), None)

    def explanation_of(self, question: Question) -> dict[Lang, str]:
        part = self.parts[question.part] if question.planned else None
        return part.explanation if isinstance(part, QuestionPart) else question.reason

    @property
    def is_predicting(self) -> bool:
        """Whether a copy of the run would give away the answer to the question on the screens, so that
        students must not explore."""
        question = self.question
        if question is None or question.phase == "revealed" or question.practice or self.ended:
            return False
        part = self.part
        has_run = question.planned and isinstance(part, QuestionPart) and (part.moment or part.has_scenario)
        if question.predicts or question.step or has_run:
            return True
        is_about_cluster = question.kind in ("node", "message") and not isinstance(part, ExplorePart)
        return is_about_cluster and question.phase == "open"

    def in_room(self, room: str, nodes: tuple[str, ...]) -> ClassState:
        """Return the class in that room, with all students following the lead. If it is another room, nobody
        drives or plays a node, and the place shown in the last one is forgotten."""
        if room == self.room:
            return replace(self, people={id: replace(p, follows=True) for id, p in self.people.items()})
        people = {id: replace(p, follows=True, node="") for id, p in self.people.items()}
        state = replace(self, room=room, nodes=nodes, people=people, place=None)
        return replace(state, driver="", plays=False, teams=False, ballots=())

    def with_question(self, index: int | None) -> ClassState:
        """Return the class with that question on the screens, or with none."""
        return replace(self, showing=False) if index is None else replace(self, showing=True, current=index)

    @property
    def waits(self) -> bool:
        """Whether people join, and nothing has happened yet."""
        return not self.begun and not self.ended

    @property
    def question(self) -> Question | None:
        return self.questions[self.current] if self.questions and self.showing else None

    @property
    def vote(self) -> tuple[str, int] | None:
        """The vote that is open now, as the question's id and the number of earlier votes; None if none is
        open."""
        asked = self.question
        return (asked.id, len(asked.votes)) if asked and asked.phase == "open" else None

    @property
    def students(self) -> list[Person]:
        """Everybody who has had a seat, each once."""
        return [p for p in self.people.values() if not p.merged_into]

    def seats_of(self, person: str) -> set[str]:
        """Return that seat, and all that have been merged with it."""
        holder = self.people[person].merged_into or person
        return {id for id, it in self.people.items() if holder in (id, it.merged_into)}

    @property
    def present_people(self) -> list[Person]:
        return [p for p in self.people.values() if p.is_connected and not p.removed]

    def with_attendance(self, present: Iterable[str], at: int) -> ClassState:
        """Return the class with these students marked as present until that time."""
        return replace(self, people=self.people | {id: replace(self.people[id], last=at) for id in present})

    @property
    def played_nodes(self) -> set[str]:
        """The nodes that students play."""
        return {p.node for p in self.people.values() if p.node}

    def player(self, node: str) -> Person | None:
        return next((p for p in self.people.values() if p.node == node and node), None)
