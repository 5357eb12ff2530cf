"""An experiment in a plan, and the rhythm of a prediction: the votes, the run, the answer, the reason."""

import json

import pytest

from app.pictures.player import pack
from app.sim.errors import Refused
from app.teach.classes.views import answers_of
from app.teach.lecture.experiments import experiment_of, experiment_screens
from app.teach.web.class_plan import agenda, check_plan
from tests.released.stored import HERE
from tests.serving import serving
from tests.teach.classes.lecture_world import SHELF, plan_of
from tests.teach.classes.test_lecture import POLL, held_on

SAMPLES = json.loads((HERE / "experiment-links.json").read_text(encoding="utf-8"))
TOLD = {"kind": "experiment", "moment": SAMPLES["told"]["packed"]}
OWN = {"text": {"en": "Who leads?"}, "choices": [{"en": "Two"}, {"en": "Four"}], "truth": "0"}
SLIDE = {"kind": "slide", "text": {"en": "The end"}}
LINK = "/open?show=raft#e=4.AAAAz"
PREDICTION = POLL | {"truth": "0", "reason": {"en": "Because."}, "predicts": True, "link": LINK}


def packed(steps, actions, title="", is_reworded=0):
    rest = json.dumps([*zip(*steps, strict=True), actions, None, title, is_reworded])
    data = pack(f'{{"services":["raft"]}}\n{rest}'.encode())
    return f"{len(data)}.{data}z"


def commands_in(world):
    return [text for _, _, text in world.session.room.tree.current.timeline.journal]


def marks_in(world):
    return [text for mark in world.session.room.tree.current.arrangement or () for text in mark.commands]


def test_links_from_before_and_after_go_on_have_the_same_pose():
    told, posed = (experiment_of(SAMPLES[name]["packed"]) for name in ("told", "posed"))
    assert told._replace(title="", is_reworded=False) == posed._replace(title="", is_reworded=False)


def test_a_button_that_asks_and_then_crashes_is_posed_at_its_crash():
    steps = [[50, 500, "request c1 put x 8"], [10, 30, "crash n1"], [40, 900, ""]]
    action = [[50, 500], "raft", "", [], [30, 2000, None], [10, 12, 11, 12, 1, 3], 0]
    experiment = experiment_of(packed(steps, [action]))
    assert experiment.journal.commands == [(50, 500, "request c1 put x 8")]
    assert (experiment.pose.seq, experiment.pose.marks[0].commands) == (60, ("crash n1",))
    assert [it.origin["actions"] for it in experiment.lead_up] == [[[51, 53]]]


def test_a_link_without_actions_is_posed_at_its_last_command():
    steps = [
        [50, 500, "crash n1"],
        [9, 30, "crash n2"],
        [2, 0, "crash n3"],
        [5, 7, "load c1 off"],
        [9, 9, ""],
    ]
    experiment = experiment_of(packed(steps, []))
    assert experiment.journal.commands == [(50, 500, "crash n1")]
    assert experiment.pose.marks[0].commands == ("crash n2", "crash n3")


@pytest.mark.parametrize(
    ("fields", "code"),
    [
        ({"moment": ""}, "plan-experiment"),
        ({"moment": "https://example.org/"}, "plan-experiment"),
        ({"moment": packed([[9, 9, ""]], [])}, "plan-experiment"),
        ({"moment": TOLD["moment"][:-9]}, "link-cut"),
        ({"text": {"en": "Who?"}}, "class-question-form"),
    ],
)
def test_a_plan_says_what_its_experiment_lacks(fields, code):
    with pytest.raises(Refused) as refusal:
        check_plan(plan_of(TOLD | fields), SHELF)
    assert Refused(code).message("en") in refusal.value.message("en")


def test_a_plan_counts_the_actions_of_all_links_before_it_reads_one(monkeypatch):
    monkeypatch.setattr("app.web.experiment_links._read", None)
    links = [packed([[9, 9, "crash n1"], [9, 9, ""]], [[0, "raft", "", []]] * 900, str(n)) for n in range(17)]
    with pytest.raises(Refused) as refusal:
        check_plan(plan_of(*({"kind": "experiment", "moment": it} for it in links)), SHELF)
    assert refusal.value.message("en") == f"Part 3: {Refused('plan-actions', limit=2000).message('en')}"


def test_a_plan_counts_what_follows_a_pose_too():
    link = packed([[9, 9, "crash n1"], [9, 9, ""]], [], title="x" * 1_500_000)
    with pytest.raises(Refused, match="Part 3: The moments"):
        check_plan(plan_of(*[{"kind": "experiment", "moment": link}] * 3), SHELF)


def journal_with(text):
    journal = {"config": {"services": ["raft"]}, "commands": [[50, 0, text]], "seq": 60, "time": 0}
    return pack(json.dumps(journal).encode())


@pytest.mark.parametrize(
    "part",
    [
        {"kind": "experiment", "moment": packed([[50, 0, "crash n9"], [5, 1, "crash n1"], [5, 0, ""]], [])},
        {"kind": "experiment", "moment": packed([[50, 0, "drop #99999"], [5, 0, ""]], [])},
        {"kind": "experiment", "moment": packed([[50, 0, "dance"], [5, 0, ""]], [])},
        {"kind": "explore", "moment": journal_with("crash n9"), "text": {"en": "Look"}},
    ],
    ids=["lead-up", "pose", "no command", "moment"],
)
def test_a_link_whose_commands_cannot_run_is_refused_when_it_is_pasted(part):
    good = {"version": 1, "title": {"en": "Mine"}, "parts": [SLIDE | {"minutes": 1}, TOLD | {"minutes": 1}]}
    bad = good | {"parts": [*good["parts"], part | {"minutes": 1}]}
    with serving(live=False) as served:
        key = served.http.post("/api/plans", json={"plan": good}).json()["key"]
        changed = served.http.post(
            "/api/plan", json={"plan": bad}, headers={"Authorization": f"Bearer {key}"}
        )
        assert changed.json()["part"] == 3
        assert changed.json()["lacks"].startswith("Part 3: This link’s commands cannot run")
        for route in ("/api/plans", "/api/classes"):
            assert served.http.post(route, json={"plan": bad}).json()["params"]["number"] == 3


def test_marks_may_be_in_an_order_that_only_the_page_makes_work():
    marks = [["node", "n1", "crash n1"], ["timer", "n1", "timeout n1 election"]]
    rest = json.dumps([[50], [0], [""], [], [0, "raft", "", marks], "", 0])
    data = pack(f'{{"services":["raft"]}}\n{rest}'.encode())
    part = {"kind": "experiment", "minutes": 1, "moment": f"{len(data)}.{data}z"}
    with serving(live=False) as served:
        plan = {"version": 1, "title": {"en": "Mine"}, "parts": [part]}
        assert served.http.post("/api/plans", json={"plan": plan}).status_code == 201


def test_the_agenda_does_not_tell_the_question():
    assert agenda(plan_of(TOLD), SHELF)[0]["title"] == {}


@held_on(TOLD | OWN | {"explanation": {"en": "Its log is longer."}}, SLIDE)
async def test_the_room_stands_at_the_pose_and_only_the_desk_knows_more(world):
    assert (world.position.screen.kind, marks_in(world)) == ("lead-up", [])
    await world.press()
    await world.restart()
    assert "crash n3" in marks_in(world)
    assert commands_in(world)[-1] == "request c1 put x 8 on raft"
    assert all(it.timeline.head <= experiment_of(TOLD["moment"]).pose.seq for it in world.session.room.tree)
    assert world.desk.lecture["question"]["reason"] == {"en": "Its log is longer."}
    heard = json.dumps([it for device, it, _ in world.sent if device in (world.wall, *world.phones)])
    assert "Who leads?" not in heard
    assert "longer" not in heard


@held_on(TOLD, SLIDE)
async def test_its_run_leads_on_and_back_finds_the_pose_again(world):
    await world.improvise("crash n1")  # in the lead-up, from which Next returns
    await world.press(times=2)
    pose = commands_in(world), marks_in(world)
    assert "crash n1" not in pose[0]
    await world.improvise("crash n3")
    assert world.desk.lecture["label"] == "class.plan.next"
    await world.press()
    assert (world.position.screen.kind, marks_in(world)) == ("slide", [])
    await world.press("back")
    assert (commands_in(world), marks_in(world)) == pose


@held_on(TOLD, SLIDE)
async def test_a_phone_gets_the_answer_only_after_the_run(world):
    def seen():
        question, (record,) = ada.question, answers_of(world.state, ada.seat, world.state.explanation_of)
        assert (record["truth"], record["link"]) == (question.get("truth"), LINK if record["truth"] else "")
        return (
            question["phase"],
            question.get("truth"),
            question.get("explained"),
            world.desk.lecture["label"],
        )

    ada = world.phones[0]
    await world.press()
    await world.improvise("crash n3")
    await world.say(world.desk, "ask", **PREDICTION)
    for phone in world.phones:
        await world.say(phone, "answer", question="q1", value="0")
    assert seen() == ("open", None, None, "class.step.votes")
    await world.press()
    await world.restart()
    votes = ("revealed", None, False, "class.step.explain")
    assert (seen(), ada.question["tallies"]) == (votes, [{"0": 3, "1": 0}])
    await world.press("back")
    assert seen() == ("closed", None, None, "class.step.votes")
    await world.press()
    assert seen() == votes
    assert "Because" not in json.dumps([it for device, it, _ in world.sent if device is ada])

    await world.say(world.desk, "reveal")
    answer = ("revealed", "0", False, "class.step.explain")
    assert seen() == answer
    await world.press()
    reason, ending = ("revealed", "0", True, "class.plan.next"), commands_in(world)
    assert seen() == reason
    await world.press()
    await world.press("back")
    assert (seen(), commands_in(world), marks_in(world)) == (reason, ending, [])
    await world.press("back")
    assert seen() == answer


@held_on(SLIDE)
async def test_a_predictions_link_stays_on_this_server(world):
    answer = await world.say(world.desk, "ask", **PREDICTION | {"link": "//example.org/open#e=1"})
    assert answer["type"] == "refused"
    assert not world.state.questions


TIMER = "timeout n1 election on raft"


async def run_and_explain(world, *commands, **fields):
    for text in commands:
        await world.improvise(text)
    await world.say(world.desk, "ask", **PREDICTION, **fields)
    for phone in world.phones:
        await world.say(phone, "answer", question=world.state.question.id, value="0")
    await world.press()
    assert "outcome" not in world.phones[0].question
    await world.say(world.desk, "reveal")
    await world.press()
    return world.state.explained, commands_in(world)


@held_on(TOLD | OWN, SLIDE)
async def test_a_clicker_reaches_the_other_ending_and_comes_back(world):
    await world.press()
    pose = marks_in(world)
    first = await run_and_explain(world, "crash n3", outcome="1", other=TIMER)
    assert (world.desk.lecture["label"], world.phones[0].question["outcome"]) == (
        "class.experiment.other",
        "1",
    )
    assert TIMER not in json.dumps([it for device, it, _ in world.sent if device in world.phones])
    await world.press()
    assert (marks_in(world), world.state.question) == ([*pose, TIMER], None)
    assert world.desk.lecture["question"] is None  # the teacher's answer was about the first run
    await world.press("back")
    assert (world.state.explained, commands_in(world)) == first
    await world.press()
    second = await run_and_explain(world, "crash n3", TIMER)
    await world.press()
    assert world.position.screen.kind == "slide"
    await world.press("back")
    assert (world.state.explained, commands_in(world)) == second
    while world.state.detour:
        await world.press("back")
    assert marks_in(world) == [*pose, TIMER]
    await world.press("back")
    assert (world.state.explained, commands_in(world)) == first
    await world.press()
    await world.restart()
    assert marks_in(world) == [*pose, TIMER]


@pytest.mark.parametrize(
    ("is_reworded", "title", "untitled"),
    [
        (0, {}, ["en", "zh"]),
        (0, {"en": "What if?"}, ["en", "zh"]),
        (0, {"en": "What if?", "zh": "谁当选？"}, ["en"]),
        (0, {"en": "Mine"}, []),
        (1, {"en": "What if?"}, []),
    ],
)
def test_pages_word_a_title_that_nobody_has_written(is_reworded, title, untitled):
    moment = packed([[50, 500, "crash n1"], [9, 9, ""]], [], "What if?", is_reworded)
    (part,) = plan_of(TOLD | {"moment": moment, "title": title}).parts
    assert [it.content["experiment"]["untitled"] for it in experiment_screens(0, part)] == [untitled]
