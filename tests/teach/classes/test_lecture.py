"""What single presses do, and the screens that they go through."""

import asyncio
import json
import subprocess
from unittest.mock import patch

import pytest

from app.learn.lessons import exam
from app.learn.lessons.compiled import lesson_as_json
from app.learn.lessons.runner import Watch
from app.resources import STATIC
from app.teach.classes.plan import LessonPart
from app.teach.lecture.screens import unfold
from app.teach.lecture.solutions import solved_run
from app.teach.lecture.storyboard import with_hidden
from tests.teach.classes.crowd import until
from tests.teach.classes.lecture_world import SHELF, World, plan_of

RAFT = {"kind": "lesson", "lesson": "raft-election", "from": "votes"}
POLL = {"kind": "choices", "text": "Too fast?", "choices": ["Yes", "No"]}


def held_on(*parts):
    """Runs a test in a class that has just begun."""

    def decorate(test):
        async def hold(folder):
            async with World(folder, plan_of(*parts)) as world:
                await world.press()
                await test(world)

        def run(tmp_path):
            asyncio.run(hold(tmp_path))

        return run

    return decorate


async def all_answer(world, value="0"):
    for phone in world.phones:
        await world.say(phone, "answer", question=phone.question["id"], value=value)


def where(world):
    question = world.wall.question
    return world.wall.knows["screen"]["id"], question and question["phase"]


@held_on(RAFT)
async def test_five_back_and_five_forward_return_to_the_open_vote(world):
    await all_answer(world)
    while where(world)[0] != "0/crash/vote":
        await world.press()
    await world.say(world.phones[0], "answer", question="q2", value="1")
    await world.press("back", times=5)
    await world.press("next", times=5)
    assert where(world) == ("0/crash/vote", "open")
    assert world.phones[0].knows["you"]["answer"]["value"] == "1"


@held_on(RAFT)
async def test_a_withdrawn_poll_survives_a_restart_and_gives_the_vote_back(world):
    await world.say(world.desk, "ask", **POLL)
    await all_answer(world)
    await world.press("back")
    assert world.wall.question["step"] == "votes"
    await world.restart()
    await world.press()
    assert (world.wall.question["text"], world.wall.question["count"]) == ("Too fast?", 3)
    await world.press(times=2)
    assert (world.wall.question["step"], where(world)) == ("votes", ("0/votes/vote", "open"))


@held_on(RAFT)
async def test_a_reveal_warns_once_and_back_lets_nobody_copy_the_key(world):
    await world.say(world.phones[0], "answer", question="q1", value="0")
    await world.press()
    assert (where(world)[1], world.wall.knows["class"]["warning"]) == ("open", "class.ask.few")
    await world.press()
    await world.press("back")
    assert where(world) == ("0/votes/vote", "closed")
    await world.press("ask-again")
    assert (where(world)[1], world.wall.question["count"]) == ("open", 1)


@held_on(RAFT)
async def test_the_reveal_waits_for_a_student_with_more_time(world):
    await world.say(world.desk, "extend", person="p3", percent=0)
    for phone in world.phones[:2]:
        await world.say(phone, "answer", question="q1", value="0")
    await world.press()
    assert (where(world)[1], world.desk.lecture["working"]) == ("closed", [None])
    assert (await world.say(world.phones[2], "answer", question="q1", value="1"))["type"] == "ok"
    assert world.desk.lecture["label"] == "class.step.votes"


@held_on(RAFT | {"from": "heartbeats"})
async def test_two_devices_that_press_at_once_move_by_one_screen(world):
    for lead in (world.desk, world.tablet):
        lead.press("next")
    answers = await asyncio.gather(world.desk.deliver(), world.tablet.deliver())
    assert [it["stale"] for it in answers] == [False, True]
    assert world.position.screen.id == "0/heartbeats/1"


@held_on(RAFT)
async def test_only_the_lead_presses_and_only_to_a_screen_that_exists(world):
    for device in (world.wall, world.phones[0]):
        device.outbox.append({"type": "press", "way": "reveal", "turn": world.state.turn})
        assert (await device.deliver())["code"] == "class-not-yours"
    assert (await world.press("jump", "0/lobby"))["code"] == "class-no-screen"
    assert where(world) == ("0/votes/vote", "open")


@held_on(RAFT | {"from": "majority"}, {"kind": "explore"})
async def test_a_solution_calls_students_back_and_leaves_no_trace_in_the_next_part(world):
    def journal():
        return list(world.session.room.tree.current.timeline.journal)

    before = journal()
    await world.say(world.phones[0], "follow", on=False)
    await world.press()
    assert world.phones[0].knows["you"]["follows"]
    assert journal() != before
    await world.press()
    assert (where(world)[0], journal()) == ("1/explore", before)


@held_on(RAFT)
async def test_hiding_the_present_step_does_not_move_the_class(world):
    await world.conductor.revise(
        0, lambda it: it.with_part(0, with_hidden(it.parts[0], "votes", True, SHELF))
    )
    await world.restart()
    assert where(world) == ("0/votes/vote", "open")
    await world.press()
    assert where(world) == ("0/heartbeats/0", None)


@pytest.mark.ci
@held_on({"kind": "build"})
async def test_the_votes_of_a_game_decide_its_next_screen(world):
    await world.press("jump", next(it.id for it in world.position.screens if it.kind == "vote"))
    following = set()
    for value in "01":
        await all_answer(world, value)
        await world.press()
        following.add(world.desk.lecture["next"]["id"])
        await world.press("ask-again")
    assert len(following) == 2


BEATS = """
const {beatsOfStep} = await import(process.argv[1]);
const lessons = JSON.parse((await import('node:fs')).readFileSync(0));
console.log(JSON.stringify(lessons.map(steps => steps
  .flatMap(beatsOfStep)
  .map(it => [it.words, it.firstSeq, it.lastSeq, it.segments[0]?.[0] ?? it.start]))));
"""


@pytest.mark.ci
def test_a_class_has_the_beats_of_a_reader_and_every_solution_meets_its_goal():
    runs = [SHELF.run(it.name) for it in SHELF.course()]
    lessons = [lesson_as_json(it)["steps"] for it in runs]
    command = ["node", "--input-type=module", "-e", BEATS, (STATIC / "js/figure/beats.js").as_uri()]
    read = json.loads(subprocess.check_output(command, input=json.dumps(lessons).encode()))
    for run, beats in zip(runs, read, strict=True):
        screens = unfold([LessonPart(run.lesson.name, minutes=1)], SHELF)
        own = [it for it in screens if it.name.rpartition("/")[2].isdigit()]
        shown = [
            (it.content["step"]["caption"], it.clip.first_seq, it.clip.last_seq, it.clip.end) for it in own
        ]
        assert json.loads(json.dumps(shown)) == beats, run.lesson.name
        for step in [
            it for it in run.lesson.about.step if it.challenge and run.lesson.name not in exam.tasks()
        ]:
            line, watch = solved_run(run, step.id).line, Watch(run, step)
            watch.follow(line.journal, line.head)
            assert watch.reached, (run.lesson.name, step.id)


@pytest.mark.ci
@held_on({"kind": "break"}, {"kind": "practice", "skill": "raft-electable"})
async def test_a_plans_common_question_is_drawn_before_its_press(world):
    dealer = world.classes.dealer_of(world.session)
    await until(lambda: not dealer.is_working)
    with patch.object(dealer, "_compute", side_effect=AssertionError):
        await world.press()
    assert where(world) == ("1/vote", "open")
