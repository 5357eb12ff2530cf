"""What can happen in a class: everything that a lead, a student or the server itself may say to it.

A class is the fold (app/teach/classes/reduce.py) of its facts, so they are all that must be stored.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Annotated, Any, Literal

import msgspec

from app.learn.tasks.attempt import Attempt
from app.learn.tasks.skill import Selection
from app.teach.classes.plan import Plan, Texts
from app.teach.classes.wording import (
    LONGEST_TEXT,
    MOST_CHOICES,
    MOST_MESSAGES,
    Choice,
    Kind,
    Name,
    Value,
    Wordings,
)

LEAD, PROJECTOR, SERVER = "lead", "projector", "server"
"""Who speaks, where it is no student; students have names like `p12`."""

LONGEST_NAME = 24
NO_LIMIT = 0


class Base(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """One thing that is said."""


# --- the server -------------------------------------------------------------------------------------------


class Join(Base, frozen=True, tag="join"):
    """Somebody takes a seat. `seat` is the hash of what the browser keeps."""

    person: Name
    name: Name
    lang: Literal["en", "zh"]
    seat: Name


class Relink(Base, frozen=True, tag="relink"):
    """The lead has made a personal link for a student. `seat` is the hash of its token."""

    person: Name
    seat: Name


class Unlink(Base, frozen=True, tag="unlink"):
    """The teacher has ended a student's links and devices in the class's course. `salt` replaces the hashes
    of the seat's tokens, and makes its next token another one."""

    person: Name
    salt: Name


class Erase(Base, frozen=True, tag="erase"):
    """A student has been deleted from the class's course."""

    person: Name


class Came(Base, frozen=True, tag="came"):
    """A page of somebody who has a seat is connected. This is not stored: after a restart everybody comes
    anew."""

    person: Name


class Went(Base, frozen=True, tag="went"):
    """A page is gone. This is stored if it was the last page of a student: the attendance ends there."""

    person: Name


class Planned(Base, frozen=True, tag="plan"):
    """The class follows a plan. This is the first event of such a class."""

    plan: Plan


class Reach(Base, frozen=True, tag="part"):
    """The class comes to a part of its plan. The stage shows what the part number `stage` brings, in that
    room."""

    number: int
    stage: int
    room: Name
    nodes: tuple[Name, ...]


class Begin(Base, frozen=True, tag="begin"):
    """The class begins: the wall shows the cluster, and the time of a plan counts from now on. The first step
    of a lesson begins a class, too."""


# --- the lead ---------------------------------------------------------------------------------------------


class Ask(Base, frozen=True, tag="ask"):
    """The lead asks a question, from a lesson's step or made up on the spot. `messages` has the words for the
    messages that can be chosen, and `words` the question in other languages."""

    kind: Kind
    text: Annotated[str, msgspec.Meta(min_length=1, max_length=LONGEST_TEXT)]
    choices: Annotated[tuple[Choice, ...], msgspec.Meta(max_length=MOST_CHOICES)] = ()
    truth: Value | None = None
    step: Name = ""
    messages: Annotated[dict[Value, Choice], msgspec.Meta(max_length=MOST_MESSAGES)] = {}
    """Of a question for a message: those that may be chosen, in words, for they will be gone."""
    words: Wordings = {}
    """The same question in the languages that it was written in."""
    reason: Texts = {}
    """Makes it a prediction of how the story on the screens ends: why `truth` is right. Until the reveal,
    students can't explore."""


class Close(Base, frozen=True, tag="close"):
    """The lead closes the question: it takes answers only from students with more time."""


class Again(Base, frozen=True, tag="again"):
    """The lead lets the class vote a second time, after people have talked."""


class Reveal(Base, frozen=True, tag="reveal"):
    """The lead shows how the class answered, and what is right if that is known."""

    truth: Value | None = None


class Explain(Base, frozen=True, tag="explain"):
    """The lead shows why the revealed answer is right, or the results again. This is not stored."""

    on: bool


class Reopen(Base, frozen=True, tag="reopen", omit_defaults=True):
    """The lead asks a `question` of this part again, also after its reveal. The answers so far stay.
    Without `votes`, it only comes back to the screens as it was."""

    question: Name
    votes: bool = True


class Group(Base, frozen=True, tag="group"):
    """The lead counts the free answer `value` together with the answer `into`, or by itself again."""

    value: Value
    into: Annotated[str, msgspec.Meta(max_length=64)] = ""


class Cover(Base, frozen=True, tag="cover"):
    """The lead hides a free answer from everybody else, or shows it again."""

    value: Value
    on: bool


class Dismiss(Base, frozen=True, tag="dismiss"):
    """The lead takes the question off the screens, or drops the revealed one that waits for a detour's end.
    The class keeps it."""


class Lock(Base, frozen=True, tag="lock"):
    """The lead closes the class to newcomers, or opens it again."""

    on: bool


class Back(Base, frozen=True, tag="back"):
    """The lead brings everybody back to what the lead shows."""


class HandOver(Base, frozen=True, tag="hand-over"):
    """The lead hands the controls of the room to a student."""

    person: Name


class TakeBack(Base, frozen=True, tag="take-back"):
    """The lead takes the controls of the room back."""


class Rename(Base, frozen=True, tag="rename"):
    """The lead gives a student another name. Without `person`, students rename themselves."""

    name: Name
    person: Name = ""


class Hide(Base, frozen=True, tag="hide"):
    """The lead hides the name of a student on the other screens, or shows it again."""

    person: Name
    on: bool


class Remove(Base, frozen=True, tag="remove"):
    """The lead removes a student from the class."""

    person: Name


class Merge(Base, frozen=True, tag="merge"):
    """The lead joins two seats of one student: the work and the devices of `person` go to the seat `into`."""

    person: Name
    into: Name


class Lower(Base, frozen=True, tag="lower"):
    """The lead lowers the hand of a student, or all hands."""

    person: Name = ""


class Settle(Base, frozen=True, tag="settle"):
    """The lead marks a written question as answered."""

    written: int


class Share(Base, frozen=True, tag="share"):
    """The lead lets everybody read the released questions, without names, and vote for them, or ends that."""

    on: bool


class Release(Base, frozen=True, tag="release"):
    """The lead lets everybody see these `written` questions, free `answers`, and names of `people`."""

    written: tuple[int, ...] = ()
    answers: tuple[Value, ...] = ()
    people: tuple[Name, ...] = ()


class Withhold(Base, frozen=True, tag="withhold"):
    """The lead takes a written question off the other screens again."""

    written: int


class Moderate(Base, frozen=True, tag="moderate"):
    """The lead decides whether what students type from now on waits for its release. At first it does."""

    on: bool


class Devices(Base, frozen=True, tag="devices"):
    """The lead lets students explore on their own devices, or ends that."""

    on: bool


class Play(Base, frozen=True, tag="play"):
    """The lead lets students play the nodes, each alone or in teams that vote, or ends that."""

    on: bool
    teams: bool = False


class End(Base, frozen=True, tag="end"):
    """The lead ends the class. With `alone`, nobody has led it, and everybody goes through its lessons alone
    until the plan's date."""

    alone: bool = False
    """Nobody has led it: everybody goes through its lessons alone, until the plan's date."""


class Homework(Base, frozen=True, tag="homework"):
    """The lead sets for how many `days` after the end of the class homework is open."""

    days: Annotated[int, msgspec.Meta(ge=0, le=90)]


Count = Annotated[int, msgspec.Meta(ge=0, le=2**53)]


class Extend(Base, frozen=True, tag="extend"):
    """The lead sets a student's time: in class 100, 150, 200 or 300 `percent`, or 0 for no limit; for the
    homework a later deadline `due`, or 0 for the common one."""

    person: Name
    percent: Literal[100, 150, 200, 300, 0] | None = None
    due: Count | None = None


class TimeUp(Base, frozen=True, tag="time-up"):
    """The closed vote ends for students with more time, too."""


class Improvise(Base, frozen=True, tag="improvise"):
    """The driver leaves the lesson or the plan at this moment of the run. All screens show the cluster."""

    branch: Name
    seq: Count
    time: Count
    playing: bool = False
    beat: Annotated[int, msgspec.Meta(ge=0, le=100)] | None = None
    """Which sentence of the lesson's step was shown. Several can share one moment."""


class Resume(Base, frozen=True, tag="resume"):
    """The lead ends the improvisation. The screens show the slide or the question again."""


class Place(Base, frozen=True, tag="place"):
    """The page of the driver says what it shows. This is not stored, because that page knows it."""

    branch: Name
    seq: Annotated[int, msgspec.Meta(ge=0, le=2**53)]
    time: Annotated[float, msgspec.Meta(ge=0, le=2**53)]
    live: bool
    playing: bool = False
    speed: Annotated[float, msgspec.Meta(gt=0, le=1)] = 0.02
    direction: Literal[1, -1] = 1
    services: Annotated[tuple[Name, ...], msgspec.Meta(max_length=2)] = ()
    step: Name = ""
    beat: Annotated[int, msgspec.Meta(ge=0, le=100)] | None = None


# --- practice in class ------------------------------------------------------------------------------------


class Variant(msgspec.Struct, frozen=True):
    """A practice question with its key, compressed: see app/teach/classes/practice/sheets.py."""

    sheet: bytes
    seed: int
    fingerprint: str
    generator: int = 1


class Pose(Base, frozen=True, tag="pose"):
    """A practice round begins. Without a `shared` question, each student is dealt a variant. `rules` has the
    names of the skill's wrong rules, and `follows` is the round that this one is compared with."""

    skill: str
    difficulty: Literal[1, 2, 3]
    rule: str
    title: Texts
    rules: dict[str, Texts]
    shared: Variant | None
    follows: str
    planned: bool
    level: str = ""
    """A level of "Change one rule", in place of a skill."""

    @property
    def task(self) -> str:
        return f"level:{self.level}" if self.level else f"skill:{self.skill}"


class Deal(Base, frozen=True, tag="deal"):
    """Students get their variants."""

    question: str
    variants: dict[str, Variant]


class Respond(Base, frozen=True, tag="respond"):
    """A student answers a practice question. `response` has the ids of the selected options, by field."""

    question: Name
    response: Selection


class Attempted(Base, frozen=True, tag="attempted", omit_defaults=True):
    """A student's work, as the server has graded it. `question` is its round, if it has one."""

    attempt: Attempt
    question: str = ""


class Demonstrate(Base, frozen=True, tag="demonstrate"):
    """All screens play a run of the revealed round, or return to its results."""

    run: str


Practice = Pose | Deal | Demonstrate


# --- students ---------------------------------------------------------------------------------------------


class Answer(Base, frozen=True, tag="answer"):
    """A student answers the question."""

    question: Name
    value: Value


class Late(Base, frozen=True, tag="late"):
    """What is stored of an answer that a student with more time gave after the vote had closed."""

    answer: Answer | Attempted | Responded


class Hand(Base, frozen=True, tag="hand"):
    """A student raises a hand, or lowers it."""

    up: bool


class Write(Base, frozen=True, tag="write"):
    """A student writes a question."""

    text: Annotated[str, msgspec.Meta(min_length=1, max_length=LONGEST_TEXT)]


class Vote(Base, frozen=True, tag="vote"):
    """A student wants a written question to be answered, or no longer."""

    written: int
    on: bool


class Try(Base, frozen=True, tag="try"):
    """A student begins the challenge of a step."""

    step: Name


class Follow(Base, frozen=True, tag="follow"):
    """A student follows what the lead shows, or looks around alone."""

    on: bool


class Record(Base, frozen=True, tag="record"):
    """A student reports the longest time on the stopwatch of an `explore` part, in virtual `microseconds`.
    This is not stored, because the student's page reports it again."""

    microseconds: Count


class Claim(Base, frozen=True, tag="claim"):
    """A student wants to play that node, or none any more."""

    node: Name = ""


# --- practice as homework ---------------------------------------------------------------------------------


class Assign(Base, frozen=True, tag="assign", omit_defaults=True):
    """The lead sets practice as homework, until `due`. The `secret` decides every student's questions, so no
    page may see it."""

    skills: tuple[str, ...]
    due: int
    secret: int
    challenges: bool = True
    """Whether the challenges of the class's lessons are part of the homework and of its score."""
    generator: int = 1
    """The version of the generators, which stays when the homework is changed."""
    conventions: tuple[str, ...] = ()
    """Of the teacher's course. A change holds for the questions that have not been answered."""


# --- graded work as it was stored up to database format 8; released.py reads it as `Attempted` ------------


class Responded(Base, frozen=True, tag="responded"):
    question: str
    response: dict[str, list[str]]
    value: str


class Prove(Base, frozen=True, tag="prove"):
    question: str
    moves: int


class Solve(Base, frozen=True, tag="solve"):
    step: Name
    lesson: Name = ""


class Graded(Base, frozen=True, tag="graded"):
    skill: str
    seed: int
    fingerprint: str
    response: dict[str, list[str]]
    right: bool
    diagnosed: tuple[str, ...]
    points: int
    streak: int
    suspected: dict[str, int]
    completes: bool
    generator: int = 1


Former = Responded | Prove | Solve | Graded

# --- nodes that are played --------------------------------------------------------------------------------

Rules = Sequence[tuple[str, Mapping[str, Any]]]
"""What a handler has explained: rules, each with its data."""


class AnswerOutcome(msgspec.Struct, frozen=True):
    """The judgement on an answer for a node: whether it was the protocol's own, what the protocol's rules
    say, and what was done instead (a known bug, or `ignore`)."""

    right: bool
    service: str
    rules: Rules
    done: str


class Cast(Base, frozen=True, tag="cast"):
    """A player, or a member of a team, wants this done with a message that waits for the node; a student
    without a node predicts it. Message 0 means that the node itself crashes or restarts."""

    branch: Name
    node: Name
    message: int
    way: Name


class Decide(Base, frozen=True, tag="decide"):
    """The player or the team of a node has decided about a message."""

    branch: Name
    node: Name
    message: int
    way: Name
    predicted: Name
    """The prediction that it makes come true."""
    outcome: AnswerOutcome | None = None


Said = (
    Ask | Close | Again | Reveal | Group | Cover | Dismiss | Lock | Back | HandOver | TakeBack
    | Rename | Hide | Remove | Lower | Settle | Share | Devices | Play | End | Place | Answer | Hand
    | Write | Vote | Try | Follow | Claim | Begin | Homework | Improvise | Resume | Record | Reopen | Merge
    | Respond | Extend | Explain | Release | Withhold | Moderate
)  # fmt: skip
"""What may come over a socket."""

Event = (
    Said | Practice | Former | Join | Came | Went | Planned | Reach | Begin | Cast | Decide | Relink | Assign
    | Attempted | Late | TimeUp | Erase | Unlink
)  # fmt: skip
