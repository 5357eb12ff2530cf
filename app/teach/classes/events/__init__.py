"""What can happen in a class: everything that a lead, a student or the server itself may say to it.

A class is the fold (app/teach/classes/reduce.py) of its facts, so they are all that must be stored.
"""

from app.teach.classes.events.base import LEAD, LONGEST_NAME, NO_LIMIT, PROJECTOR, SERVER, Base
from app.teach.classes.events.lecture import (
    Begin,
    GoLive,
    Improvise,
    Move,
    Place,
    Planned,
    Present,
    Reach,
    Resume,
    Revise,
    Warn,
    Withdraw,
)
from app.teach.classes.events.people import (
    Back,
    Came,
    Claim,
    Devices,
    End,
    Erase,
    Extend,
    Follow,
    Hand,
    HandOver,
    Hide,
    Homework,
    Join,
    Lock,
    Lower,
    Merge,
    Moderate,
    Play,
    Record,
    Release,
    Relink,
    Remove,
    Rename,
    Settle,
    Share,
    TakeBack,
    Try,
    Unlink,
    Vote,
    Went,
    Withhold,
    Write,
)
from app.teach.classes.events.playing import AnswerOutcome, Cast, Decide, Rules
from app.teach.classes.events.practice import (
    Assign,
    Attempted,
    Deal,
    Demonstrate,
    Former,
    Graded,
    Pose,
    Practice,
    Prove,
    Respond,
    Responded,
    Solve,
    Variant,
)
from app.teach.classes.events.questions import (
    Again,
    Answer,
    Ask,
    Close,
    Cover,
    Dismiss,
    Group,
    Late,
    Reopen,
    Reveal,
    TimeUp,
    Watched,
)

Said = (
    Ask | Close | Again | Reveal | Group | Cover | Dismiss | Lock | Back | HandOver | TakeBack
    | Rename | Hide | Remove | Lower | Settle | Share | Devices | Play | End | Place | Answer | Hand
    | Write | Vote | Try | Follow | Claim | Homework | Improvise | Record | Reopen | Merge
    | Respond | Extend | Release | Withhold | Moderate | Watched
)  # fmt: skip
"""What may come over a socket."""

Event = (
    Said | Practice | Former | Join | Came | Went | Planned | Reach | Begin | Cast | Decide | Relink | Assign
    | Attempted | Late | TimeUp | Erase | Unlink | Move | Present | Withdraw | Warn | Revise | Resume
    | GoLive
)  # fmt: skip

__all__ = [
    "LEAD", "LONGEST_NAME", "NO_LIMIT", "PROJECTOR", "SERVER", "Again", "Answer", "AnswerOutcome", "Ask",
    "Assign", "Attempted", "Back", "Base", "Begin", "Came", "Cast", "Claim", "Close", "Cover", "Deal",
    "Decide", "Demonstrate", "Devices", "Dismiss", "End", "Erase", "Event", "Extend", "Follow",
    "Former", "GoLive", "Graded", "Group", "Hand", "HandOver", "Hide", "Homework", "Improvise", "Join",
    "Late", "Lock", "Lower", "Merge", "Moderate", "Move", "Place", "Planned", "Play", "Pose", "Practice",
    "Present", "Prove", "Reach", "Record", "Release", "Relink", "Remove", "Rename", "Reopen", "Respond",
    "Responded", "Resume", "Reveal", "Revise", "Rules", "Said", "Settle", "Share", "Solve", "TakeBack",
    "TimeUp", "Try", "Unlink", "Variant", "Vote", "Warn", "Watched", "Went", "Withdraw", "Withhold",
    "Write",
]  # fmt: skip
