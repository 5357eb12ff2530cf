"""Events of a vote, from the question to its explanation."""

from __future__ import annotations

from typing import Annotated

import msgspec

from app.teach.classes.events.base import Base
from app.teach.classes.events.practice import Attempted, Responded
from app.teach.classes.plan import Texts
from app.teach.classes.wording import (
    LONGEST_TEXT,
    MOST_CHOICES,
    MOST_MESSAGES,
    Choice,
    Kind,
    Name,
    Text,
    Value,
    Wordings,
)

MAX_LINK_CHARS = 20_000
Link = Annotated[str, msgspec.Meta(max_length=MAX_LINK_CHARS, pattern=r"^(/open[?#][!-~]+|/show/[\w-]+)?\Z")]
Timeout = Annotated[str, msgspec.Meta(max_length=200, pattern=r"^(timeout [\w-]+ [\w:.-]+( on [\w-]+)?)?\Z")]


class Ask(Base, frozen=True, tag="ask", omit_defaults=True):
    """The lead asks a question, from a lesson's step or made up on the spot. `messages` has the words for the
    messages that can be chosen, and `words` the question in other languages."""

    kind: Kind
    text: Annotated[str, msgspec.Meta(min_length=1, max_length=LONGEST_TEXT)]
    choices: Annotated[tuple[Choice, ...], msgspec.Meta(max_length=MOST_CHOICES)] = ()
    truth: Value | None = None
    step: Name = ""
    messages: Annotated[dict[Value, Choice], msgspec.Meta(max_length=MOST_MESSAGES)] = msgspec.field(
        default_factory=dict
    )
    """Of a question for a message: those that may be chosen, in words, for they will be gone."""
    words: Wordings = msgspec.field(default_factory=dict)
    """The same question in the languages that it was written in."""
    reason: Texts = msgspec.field(default_factory=dict)
    """Makes it a prediction of how the story on the screens ends: why `truth` is right. Until the reveal,
    students can't explore."""
    key: Text = ""
    """Names what the question is about, so that the lead's page finds it again. Only the lead is told."""
    predicts: bool = False
    """Makes it a prediction that the run answers: the first `Reveal` shows only the votes."""
    link: Link = ""
    """The path of the experiment that it is about. Students get it with the right answer."""
    outcome: Value | None = None
    """Where timing decides: the answer that this run shows. Students get it with the right answer."""
    other: Timeout = ""
    """Only from release 1.3.0: the command of a timer that gives a plan's experiment its other ending."""


class Watched(Base, frozen=True, tag="watched", omit_defaults=True):
    """The class has seen a `story` to its end. Students find its `title` and `link` afterwards.
    `is_other` marks the other ending of the one before it."""

    story: Text
    title: Texts
    link: Link
    is_other: bool = False


class Close(Base, frozen=True, tag="close"):
    """The lead closes the question: it takes answers only from students with more time."""


class Again(Base, frozen=True, tag="again"):
    """The lead lets the class vote a second time, after people have talked."""


class Reveal(Base, frozen=True, tag="reveal"):
    """The lead shows how the class answered, and what is right if that is known. If the question `predicts`,
    that takes a second `reveal`."""

    truth: Value | None = None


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


class TimeUp(Base, frozen=True, tag="time-up"):
    """Only in stored classes: the closed vote ends for students with more time, too."""


class Answer(Base, frozen=True, tag="answer"):
    """A student answers the question."""

    question: Name
    value: Value


class Late(Base, frozen=True, tag="late"):
    """What is stored of an answer that a student with more time gave after the vote had closed."""

    answer: Answer | Attempted | Responded
