"""Where each press leads, from positions that are made by hand."""

import pytest
from msgspec.structs import replace

from app.sim.errors import Refused
from app.teach.classes import events as e
from app.teach.classes.plan import BreakPart, ExplorePart, Plan
from app.teach.classes.position import Position, locate
from app.teach.classes.presses import Remove, Show, ShowLive, effect_of, lacks_answers, time_left
from app.teach.classes.screen import Clip, Screen
from app.teach.classes.state import ClassState, Detour, Person, Progress, Question, Round
from tests.sweeping import for_each

ASK, OTHER_ASK = (e.Ask("text", "?", step=it) for it in "st")
SCREENS = (
    LOBBY := Screen(0, "lobby", "lobby"),
    SLIDE := Screen(0, "slide", "slide"),
    Screen(1, "hidden", "title", is_hidden=True),
    EARLIER_VOTE := Screen(1, "earlier", "vote", question=OTHER_ASK),
    VOTE := Screen(1, "vote", "vote", question=ASK),
    REVEAL := Screen(1, "reveal", "reveal", question=ASK),
    CHALLENGE := Screen(1, "challenge", "challenge", step="s"),
    ROUND := Screen(2, "vote", "vote", question="practice"),
    RESULTS := Screen(2, "reveal", "reveal", question="practice"),
    EXPERIMENT := Screen(3, "pose", "experiment", content={"experiment": {"commands": ["crash n1"]}}),
    LAST := Screen(4, "last", "slide"),
)
PLAN = Plan(1, {}, (BreakPart(minutes=1), ExplorePart(minutes=2)))
PRACTICE = Round(e.Pose("skill", 1, "", {}, {}, None, "", False))
PREPARED = Question("q", "text", "?", (), "a", "s", 1, part=1)
OWN = replace(PREPARED, id="own", step="", phase="revealed")
DEALT = replace(PREPARED, kind="practice", step="", part=2, practice=PRACTICE)
PLAYED = replace(DEALT, phase="revealed")
PREDICTION = replace(OWN, predicts=True, reason={"en": "So"})
LIVE = {"room": "live", "live_rooms": {"": "live", "5": "five"}}
DETOUR = {"detour": Detour(e.Improvise("b1", 0, 0))}
NOW = 1000


def people(*fields):
    return {f"p{n}": replace(Person(f"p{n}", "", "en", "", 1, 1), **it) for n, it in enumerate(fields, 1)}


def at(screen, question=None, **fields):
    state = ClassState(
        (), 9, progress=Progress(PLAN), questions=(question,) if question else (), showing=True
    )
    return Position(SCREENS, replace(state, **fields), screen, "b1")


def voted(*who, question=PREPARED, **fields):
    return replace(question, votes=(dict.fromkeys(who, "a"),), **fields)


SLOW = people({}, {"time_percent": 150, "follows": False})
PRESSES = [
    ("next", at(SLIDE), Show(EARLIER_VOTE)),
    ("next", at(VOTE), Show(VOTE, is_back=True)),
    ("next", at(VOTE, PREPARED), Show(REVEAL)),
    ("next", at(VOTE, PREPARED, people=SLOW), e.Warn("unanswered")),
    ("next", at(VOTE, PREPARED, people=SLOW, warning="unanswered"), e.Close()),
    ("next", at(VOTE, voted("p1"), people=SLOW), e.Close()),
    ("next", at(VOTE, voted("p2"), people=SLOW), Show(REVEAL)),
    ("next", at(VOTE, replace(OWN, phase="open")), e.Reveal()),
    ("next", at(CHALLENGE, people=SLOW), e.Warn("working")),
    ("next", at(CHALLENGE, people=SLOW, warning="working"), Show(ROUND)),
    ("next", at(CHALLENGE, PLAYED, showing=False), Show(RESULTS)),
    ("next", at(RESULTS, replace(PLAYED, practice=replace(PRACTICE, playing="run"))), e.Demonstrate("")),
    ("next", at(SLIDE, withdrawn={"0/slide": "own"}), e.Present("own")),
    ("next", at(SLIDE, withdrawn={"0/slide": "a", "detour": "b"}, **DETOUR), e.Present("b")),
    ("next", at(SLIDE, withdrawn={"detour": "b", "live": "c"}, **DETOUR, **LIVE), e.Present("c")),
    ("next", at(SLIDE, OWN, withdrawn={"0/slide": "older"}), Remove()),
    ("next", at(SLIDE, PREDICTION), e.Present("own", explained=True)),
    ("next", at(SLIDE, PREDICTION, explained="own"), Remove()),
    ("next", at(SLIDE, replace(OWN, awaits_run=True)), e.Reveal()),
    ("next", at(SLIDE, OWN, **DETOUR), Remove()),
    ("next", at(SLIDE, PREDICTION, explained="own", **DETOUR), Show(SLIDE, is_back=True)),
    ("next", at(EXPERIMENT, **DETOUR), Show(LAST)),
    ("next", at(SLIDE, **LIVE), Show(SLIDE, is_back=True)),
    ("next", at(LOBBY, **LIVE), Show(SLIDE)),
    ("next", at(LAST), e.Warn("last")),
    ("next", at(LAST, warning="last"), None),
    ("next", at(LAST, progress=Progress(Plan(1, {}, ()))), None),
    ("back", at(SLIDE), None),
    ("back", at(EARLIER_VOTE), Show(SLIDE, is_back=True)),
    ("back", at(EXPERIMENT), Show(ROUND, is_back=True)),
    ("back", at(RESULTS, PLAYED), Show(CHALLENGE, is_back=True)),
    ("back", at(LAST, **DETOUR), Show(LAST, is_back=True)),
    ("back", at(LAST, OWN), Remove(comes_back=True)),
    ("back", at(LAST, PREDICTION), e.Present("own", before_reveal=True)),
    ("back", at(LAST, PREDICTION, explained="own"), e.Present("own")),
    ("back", at(LAST, replace(PREDICTION, phase="open"), **DETOUR), Remove()),
    ("back", at(LAST, replace(PREDICTION, phase="closed", was_revealed=True)), Remove(comes_back=True)),
    ("back", at(LAST, replace(PREDICTION, phase="closed", was_revealed=True), **DETOUR), Show(LAST, True)),
    ("next-part", at(SLIDE), Show(EARLIER_VOTE)),
    ("next-part", at(VOTE), Show(ROUND)),
    ("next-part", at(VOTE, PLAYED, showing=False), Show(RESULTS)),
    ("next-part", at(CHALLENGE, people=SLOW), e.Warn("working")),
    ("next-part", at(LAST), None),
    ("reveal", at(VOTE, PREPARED, people=people({})), Show(REVEAL)),
    ("reveal", at(VOTE, PREPARED, people=SLOW), e.Close()),
    ("reveal", at(VOTE, replace(PREPARED, phase="closed", closed=NOW, lasted=9), people=SLOW), Show(REVEAL)),
    ("reveal", at(VOTE, PREPARED, **LIVE), e.Reveal()),
    ("reveal", at(SLIDE, OWN), None),
    ("ask-again", at(REVEAL), Show(VOTE, reopens=True)),
    ("ask-again", at(RESULTS, PLAYED), None),
    ("dismiss", at(VOTE, PREPARED), None),
    ("dismiss", at(VOTE, OWN), Remove()),
    ("return", at(SLIDE), None),
    ("jump 1/hidden", at(SLIDE), Show(SCREENS[2])),
    ("jump 2/reveal", at(SLIDE), Show(ROUND)),
    ("jump 2/vote", at(RESULTS, PLAYED), Show(RESULTS)),
    ("live raft", at(SLIDE), ShowLive("raft")),
    ("live raft", at(SLIDE, **LIVE), None),
    ("live raft@5", at(SLIDE, **LIVE), ShowLive("raft", "5")),
    ("live @5", at(SLIDE, **LIVE | {"room": "five"}), ShowLive("", "5")),
]


@for_each("row", range(len(PRESSES)))
def test_a_press_goes_to_the_top_layer_and_cuts_nobody_short_unwarned(row):
    press, position, effect = PRESSES[row]
    way, _, target = press.partition(" ")
    assert effect_of(way, position, NOW, target) == effect


def test_no_jump_leads_to_the_lobby():
    with pytest.raises(Refused):
        effect_of("jump", at(SLIDE), NOW, LOBBY.id)


@for_each(
    ("question", "students", "lacks"),
    [
        (voted("p1"), [{}] * 2, False),
        (voted("p1"), [{}] * 3, True),
        (voted("p1"), [{}, {}, {"links": 0}, {"removed": True}], False),
        (voted(phase="closed"), [{}], False),
        (voted(was_revealed=True), [{}], False),
        (voted(), [{"links": 0}], True),
        (voted("p1"), [{"links": 0}] * 3, False),
        (voted(), [{"removed": True}], False),
        (DEALT, [], True),
    ],
)
def test_answers_are_lacking_below_half_of_those_present(question, students, lacks):
    assert lacks_answers(at(VOTE, question, people=people(*students)).state) == lacks


CLOSED = replace(PREPARED, phase="closed", closed=900, lasted=400)
EXPLORING = {"progress": Progress(PLAN, at=1, since=7)}


@for_each(
    ("screen", "fields", "student", "now", "left"),
    [
        (VOTE, {"question": PREPARED}, {}, NOW, [None]),
        (VOTE, {"question": PREPARED}, {"time_percent": 100}, NOW, []),
        (VOTE, {"question": PREPARED}, {"links": 0}, NOW, []),
        (VOTE, {"question": CLOSED}, {}, 1099, [1100]),
        (VOTE, {"question": CLOSED}, {}, 1100, []),
        (VOTE, {"question": CLOSED}, {"time_percent": 0}, 9999, [None]),
        (VOTE, {"question": replace(CLOSED, closed=0)}, {"time_percent": 0}, NOW, []),
        (SLIDE, EXPLORING, {}, 180_006, [180_007]),
        (SLIDE, EXPLORING, {}, 180_007, []),
        (SLIDE, EXPLORING, {"time_percent": 0}, NOW, [None]),
        (SLIDE, EXPLORING, {"follows": True}, NOW, []),
        (SLIDE, {}, {}, NOW, []),
        (CHALLENGE, {}, {"solved": "t"}, NOW, [None]),
        (CHALLENGE, {}, {"solved": "s"}, NOW, []),
        (CHALLENGE, LIVE, {}, NOW, []),
    ],
)
def test_a_student_with_more_time_works_until_it_is_over(screen, fields, student, now, left):
    slower = people({"time_percent": 150, "follows": False} | student)
    assert time_left(at(screen, people=slower, **fields), now) == left


def test_a_prediction_with_another_ending_adds_a_pose_with_its_timer():
    state = at(LAST, replace(OWN, part=3, other="timeout n2"), position=e.Move("3/other", "b7")).state
    found = locate(SCREENS, state, None)
    assert (found.preceding, found.following, found.branch) == (EXPERIMENT, LAST, "b7")
    assert found.screen.content == {"experiment": {"commands": ["crash n1", "timeout n2"], "isOther": True}}


@for_each(
    ("question", "time", "beat", "name"),
    [
        (None, 10, None, "s/0"),
        (None, 19, None, "s/0"),
        (None, 20, None, "s/1"),
        (None, 30, None, "s/1"),
        (None, 31, None, "t/0"),
        (None, 25, 0, "s/0"),
        (None, 15, 9, "s/1"),
        (PREPARED, 31, None, "vote"),
        (replace(PREPARED, phase="revealed"), 31, None, "reveal"),
    ],
)
def test_a_lost_position_is_derived_from_the_question_or_the_moment(question, time, beat, name):
    starts = {"s/0": 10, "s/1": 20, "t/0": 30}
    sentences = [Screen(1, it, "sentence", step=it[0], clip=Clip(t, t + 10, 1)) for it, t in starts.items()]
    screens = (LOBBY, SLIDE, *sentences, VOTE, REVEAL, replace(REVEAL, name="why", kind="explanation"))
    detour = Detour(e.Improvise("b2", 0, time, beat=beat), 0 if question else None)
    fields = {"progress": Progress(PLAN, at=1, begun=1), "position": e.Move("1/removed", "b1")}
    found = locate(screens, at(LAST, question, showing=False, detour=detour, **fields).state, None)
    assert (found.screen.name, found.branch) == (name, "b2")
