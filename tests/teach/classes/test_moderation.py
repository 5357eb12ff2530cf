"""What students type waits for the lead."""

import msgspec
import pytest

from app.sim.errors import Refused
from app.teach.classes import events as e
from app.teach.classes.facts import Fact, pack, unpack
from app.teach.classes.moderation import needs_moderation
from app.teach.classes.nicknames import is_made_up, nickname
from app.teach.classes.reduce import fold, reduce
from app.teach.classes.state import ClassState
from app.teach.classes.views import view_for_all, view_for_lead, view_for_person
from tests.teach.classes.held import Browser, Class

EMPTY = ClassState(("n1",), 9)


class Lecture:
    """Two students. After each event, the stored facts give the same class."""

    def __init__(self) -> None:
        self.state = EMPTY
        self.stored: list[bytes] = []
        self.say(e.SERVER, e.Join("p1", "Ada", "en", "a"), e.Join("p2", nickname("en"), "en", "b"))

    def say(self, by: str, *events: e.Event) -> None:
        for event in events:
            fact = Fact(by, 1, event, moderated=needs_moderation(self.state, by, event))
            self.state, _ = reduce(self.state, fact)
            self.stored.append(pack(fact))
        assert fold(EMPTY, map(unpack, self.stored)) == self.state

    @property
    def public(self) -> str:
        """All that the second student is sent."""
        return str([view_for_all(self.state), view_for_person(self.state, self.state.people["p2"])])


def test_typed_words_reach_others_only_when_released(served):
    held = Class(served)

    def on_the_wall():
        with Browser(served).talk(held.id, "projector") as wall:
            assert wall.ask("ping")["type"] == "ok"
            return [it for it in ("rude name", "rude question", "rude answer") if it in str(wall.seen)]

    with held.lead.talk(held.id, "lead") as lead, held.student("rude name").talk(held.id, "student") as phone:
        assert on_the_wall() == []
        lead.does("share", on=True)
        lead.does("play", on=True)
        lead.does("ask", kind="text", text="Why?")
        phone.does("claim", node="n1")
        phone.does("write", text="rude question")
        phone.does("answer", question="q1", value="rude answer")
        lead.does("reveal")
        assert phone.does("release", written=[1])["code"] == "class-not-yours"
        assert phone.does("moderate", on=False)["code"] == "class-not-yours"
        assert on_the_wall() == []
        lead.does("release", written=[1], answers=["rude answer"], people=["p1"])
        assert len(on_the_wall()) == 3


def test_a_question_can_be_taken_back_and_stays_with_the_lead_after_the_class():
    it = Lecture()
    it.say("p1", e.Write("rude"))
    it.say(e.LEAD, e.Share(True))
    with pytest.raises(Refused):
        it.say("p2", e.Vote(1, True))
    it.say(e.LEAD, e.Release(written=(1,)), e.Withhold(1))
    assert "rude" not in it.public
    it.say(e.LEAD, e.End())
    assert view_for_lead(it.state)["written"]
    it.say(e.LEAD, e.Settle(1))
    assert not view_for_lead(it.state)["written"]


def test_a_new_name_waits_again():
    it = Lecture()
    it.say(e.LEAD, e.Play(True), e.Release(people=("p1",)))
    it.say("p1", e.Claim("n1"))
    assert "Ada" in it.public
    it.say("p1", e.Rename("rude"))
    assert "rude" not in it.public
    assert is_made_up(nickname("zh") + " (2)")
    assert not is_made_up(nickname("en") + " is rude")


def test_grouping_releases_no_answer_and_the_right_one_needs_no_release():
    it = Lecture()
    it.say(e.LEAD, e.Ask("text", "Who?", truth="leader"))
    it.say("p1", e.Answer("q1", "rude"))
    it.say("p2", e.Answer("q1", "nobody"))
    it.say(e.LEAD, e.Group("nobody", "rude"))
    it.say("p1", e.Answer("q1", "Leader"))
    it.say(e.LEAD, e.Reveal())
    assert "rude" not in it.public
    assert view_for_all(it.state)["question"]["tallies"] == [{"leader": 1}]


def test_an_answer_in_extra_time_waits_like_any_other():
    it = Lecture()
    it.say(e.LEAD, e.Extend("p1", percent=0), e.Ask("text", "Who?"), e.Close())
    it.say("p1", e.Late(e.Answer("q1", "rude")))
    it.say(e.LEAD, e.Reveal())
    assert "rude" not in it.public
    it.say(e.LEAD, e.Release(answers=("rude",)))
    assert "rude" in it.public


def test_without_moderation_only_new_words_pass():
    it = Lecture()
    it.say("p1", e.Write("rude"))
    it.say(e.LEAD, e.Moderate(False), e.Share(True))
    it.say("p1", e.Write("kind"))
    assert [w["text"] for w in view_for_all(it.state)["shared"]] == ["kind"]
    of_format_10 = [e.LEAD, 1, e.Went(e.LEAD), [], None, False, e.Moderate(False)]
    assert unpack(msgspec.json.encode(of_format_10)).event == e.Moderate(False)


def test_a_class_of_an_earlier_release_shows_what_it_has_shown():
    stored = [
        b'["server",1,{"type":"join","person":"p1","name":"Ada","lang":"en","seat":"a"}]',
        b'["p1",2,{"type":"write","text":"Why?"}]',
        b'["lead",3,{"type":"share","on":true}]',
        b'["p1",4,{"type":"vote","written":1,"on":true}]',
    ]
    state = fold(EMPTY, map(unpack, stored))
    assert view_for_all(state)["shared"] == [{"id": 1, "text": "Why?", "votes": 1}]
    assert (state.people["p1"].held, state.moderates) == (False, True)
