"""The picture belongs to the question: it has its own run or none, and the run ends as the answer says."""

from __future__ import annotations

from typing import Any

import msgspec
import pytest

from app.rooms.branch import Branch
from app.sim.evaluation import Counts, holds
from app.sim.expectations import run_scenario
from app.teach.classes.plan import QuestionPart, ready_plans
from app.teach.classes.views import view_for_all
from app.teach.lecture.part_rooms import question_runs
from tests.serving import Served, serving
from tests.sweeping import for_each
from tests.teach.classes.held import Browser
from tests.teach.classes.test_plan import PARTS, a_plan

QUESTIONS = {
    part.scenario: part
    for plan in ready_plans().values()
    for part in plan.parts
    if isinstance(part, QuestionPart)
}
LEADERS = "count(n for n in nodes if n.role == 'leader')"
DECIDED = "count(n for n in nodes if n.states.t1 != 'w')"
ANSWERS: dict[str, dict[str | None, str]] = {
    "one-machine": {None: "n1.status == 'crashed' and c1.pending is not none"},
    "five-machines": {n: f"len(nodes) == 5 - {n} and c1.answered == 1" for n in "123"},
    "interrupted-transfer": {None: "n2.accounts.A == 4000 and n3.accounts.B == 6000"},
    "coordinator-crashed": {
        "0": f"{DECIDED} == 1",
        "1": f"{DECIDED} > 1",
        "2": f"{DECIDED} == 0 and all(n.blocked for n in nodes)",
    },
    "leader-cut-off": {
        "0": f"{LEADERS} == 1 and n3.currentTerm == 2",
        "1": f"{LEADERS} == 2 and n1.role == 'leader' and n1.currentTerm < leader.currentTerm",
        "2": f"{LEADERS} == 2 and n1.currentTerm == leader.currentTerm",
    },
    "entry-on-three": {
        "0": "leader is not none and 'x' not in leader.data",
        "1": "leader != 'n1' and leader.data.x == '7'",
    },
    "five-replicas": {
        "2": "c2.answers[0].result == '5'",
        "3": "c2.answers[0].result != '5' and c2.answers[1].result == '5'",
    },
    "split-cart": {
        "0": "any(a.outcome != 'ok' for a in c1.answers) or any(a.outcome != 'ok' for a in c2.answers)",
        "1": "c1.answers[1].result != c2.answers[1].result",
    },
    "newest-history": {"0": "leader == 'n1'", "1": "leader == 'n5'"},
    "lock-queue": {n: f"sent('WatchedEvent') == {n}" for n in "123"},
}
"""What each answer claims of the end of the run. A question without a right answer has one claim."""


def true_answers(branch: Branch, claims: dict[str | None, str]) -> list[str | None]:
    counts = Counts()
    counts.add(branch.timeline.events(1, branch.timeline.head))
    return [answer for answer, claim in claims.items() if holds(claim, branch.cluster, counts)]


def test_every_shipped_question_has_a_run_and_an_explanation() -> None:
    assert QUESTIONS.keys() == ANSWERS.keys() == question_runs().keys()
    assert all(set(part.explanation) == {"en", "zh"} for part in QUESTIONS.values())
    assert [name for name, it in question_runs().items() if run_scenario(it.config).failed] == []


@pytest.mark.parametrize("name", QUESTIONS)
def test_the_run_of_a_shipped_question_ends_as_its_answer_says(served: Served, name: str) -> None:
    lead, part = Browser(served), QUESTIONS[name]
    id = lead.post("classes", plan=a_plan(msgspec.to_builtins(part)))["id"]
    lead.jump(id, 0)
    session = served.classes.get(id)
    assert session.room
    branch = session.room.tree.current
    assert part.truth not in true_answers(branch, ANSWERS[name]), "the picture gives nothing away"
    assert all(event.kind != "say" for event in branch.timeline.events(1, branch.timeline.head))
    lead.jump(id, "0/reveal")
    assert true_answers(branch, ANSWERS[name]) == [part.truth]
    assert not branch.playing
    assert session.state.vote is None, "nobody answers after seeing the run"


OWN = 'protocol = "2pc"\nnodes = 3\nuntil = "1s"\ntitle = "Mine"'


def test_a_questions_run_is_for_that_question_alone(served: Served) -> None:
    lead = Browser(served)
    explained = PARTS[1] | {"explanation": {"en": "Because."}}
    parts = [PARTS[0], explained, PARTS[1] | {"toml": OWN, "at": "5ms"}, {"kind": "explore", "minutes": 1}]
    id = lead.post("classes", plan=a_plan(*parts))["id"]
    session = served.classes.get(id)
    lesson_room = session.state.room

    def go(number: int) -> dict[str, Any]:
        lead.jump(id, number)
        return view_for_all(session.state)

    without_run = go(1)
    assert (without_run["cluster"], "explanation" in without_run["question"]) == (False, False)
    assert go(2)["cluster"]
    assert session.room
    assert (session.room.config.services, session.room.tree.current.timeline.time) == (["2pc"], 5_000)
    assert (go(3)["cluster"], session.state.room) == (True, lesson_room)
    assert go(1)["question"]["id"] == "q1", "a class that goes back finds the question again"
    with lead.talk(id, "lead") as desk:
        desk.does("reveal")
    assert view_for_all(session.state)["question"]["explanation"] == {"en": "Because."}
    assert [q.phase for q in session.state.questions] == ["revealed", "open"]


def test_a_scenario_of_ones_own_is_a_part(served: Served) -> None:
    lead = Browser(served)
    id = lead.post("classes", plan=a_plan({"kind": "scenario", "minutes": 3, "toml": OWN}))["id"]
    assert lead.http.get(f"/api/classes/{id}/plan").json()[0]["title"]["en"] == "Mine"
    assert served.http.get(f"/embed/classes/{id}").status_code == 200


@for_each(
    ("part", "said"),
    [
        ({"kind": "scenario", "minutes": 1, "toml": "protocol = "}, "not valid TOML"),
        (PARTS[1] | {"toml": OWN, "at": "2s"}, "“2s” is not a time within the scenario"),
        (PARTS[1] | {"toml": OWN, "at": "soon"}, "“soon” is not a time"),
        (PARTS[1] | {"scenario": "nowhere"}, "nowhere"),
        (PARTS[1] | {"toml": OWN, "moment": "AAAA"}, "not both"),
    ],
)
def test_a_wrong_run_is_refused_before_the_class(served: Served, part: dict[str, Any], said: str) -> None:
    message = Browser(served).post("classes", 422, plan=a_plan(PARTS[0], part))["message"]
    assert message.startswith("Part 2: ")
    assert said in message


def test_a_scenario_that_is_too_large_for_the_server_is_refused_before_the_class() -> None:
    large = {"kind": "scenario", "minutes": 1, "toml": 'protocol = "raft"\nnodes = 9'}
    with serving(max_nodes=5, live=False) as served:
        assert Browser(served).post("classes", 422, plan=a_plan(PARTS[0], large))["params"]["number"] == 2
