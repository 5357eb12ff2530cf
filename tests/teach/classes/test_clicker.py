"""A clicker's two keys alone lead through every ready plan, and every part shows what it has to say."""

import asyncio
from itertools import groupby

import pytest

from app.learn.lessons.words import spoken_text
from app.sim.events import Said
from app.teach.classes.events import LEAD, Move
from app.teach.classes.plan import ExplorePart, LessonPart, ScenarioPart, ready_plans
from app.teach.lecture.lesson_rooms import steps_between
from app.teach.lecture.part_rooms import scenario_of
from tests.sweeping import sampled
from tests.teach.classes.lecture_world import SHELF, World
from tests.teach.classes.test_lecture import held_on

PLANS = ready_plans()
LATCH = {"kind": "scenario", "scenario": "48-zk-event-before-latch"}
WATCH = {"kind": "lesson", "lesson": "zk-purpose", "from": "change", "to": "change", "hide": ["change/vote"]}


async def walk(world, way):
    """Press one key until the class moves no further. Return the screens, beginning with the present one."""
    seen = [world.position.screen]
    while len(seen) < 3 or len({it.id for it in seen[-3:]}) > 1:  # a vote without answers warns once
        await world.press(way)
        check_picture(world)
        seen.append(world.position.screen)
    return [next(same) for _, same in groupby(seen, key=lambda it: it.id)]


def check_picture(world):
    """The room has the screen's clip, and waits for the next press. A scenario rests on its sentence."""
    screen, branch = world.position.screen, world.session.room.tree.current
    if screen.clip:
        assert (branch.id, branch.playing) == (world.wall.knows["screen"]["branch"], False), screen.id
        assert branch.timeline.time >= screen.clip.end, screen.id
    if isinstance(world.state.parts[screen.part], ScenarioPart) and screen.kind == "sentence":
        [event] = branch.timeline.events(screen.clip.last_seq, screen.clip.last_seq)
        assert (event.time, Said(*event.body).words) == (screen.clip.end, screen.words)


def sentences_of(part):
    """Return what a part must say, from its source: a scenario's script, or a lesson's explanations."""
    if isinstance(part, ScenarioPart):
        return [step.say["en"] for step in scenario_of(part).config.script if step.say]
    if not isinstance(part, LessonPart):
        return []
    lesson = SHELF.lesson(part.lesson)
    steps = [lesson.texts["en"].step[it] for it in steps_between(lesson, part) if it not in part.hide]
    return [spoken_text(it.predict.reveal) for it in steps if it.predict and it.predict.reveal]


async def hold(folder, plan):
    async with World(folder, plan) as world:
        _, *forward = await walk(world, "next")
        ids = [it.id for it in forward]
        assert ids == [it.id for it in world.position.screens[1:] if not it.is_hidden]
        for number, part in enumerate(plan.parts):
            said = [it.words.get("en") for it in forward if it.part == number]
            assert part.hidden or [it for it in sentences_of(part) if it not in said] == []
        dealt = {it.id for it in forward if it.kind == "vote" and it.question == "practice"}
        again = [it for it in ids if it not in dealt]
        assert [it.id for it in await walk(world, "back")] == again[::-1]
        assert [it.id for it in await walk(world, "next")] == again


@pytest.mark.ci
@pytest.mark.parametrize("name", sampled(list(PLANS), ["21-zookeeper-practice", "15-raft"]))
def test_forward_and_back_show_every_screen_once(tmp_path, name):
    asyncio.run(hold(tmp_path, PLANS[name]))


@held_on(LATCH, {"kind": "explore"})
async def test_a_scenario_goes_on_after_a_detour_and_runs_live_in_the_next_part(world):
    await world.improvise("crash n1")
    assert world.position.screen.id == "0/scenario"
    seen = await walk(world, "next")
    assert [it.name for it in seen] == ["scenario", "1", "2", "explore"]
    assert isinstance(world.state.progress.part, ExplorePart)
    assert world.session.room.tree.current.playing
    world.session.room.command("crash n2", None)
    assert [it.name for it in await walk(world, "back")] == ["explore", "2", "1", "scenario"]


@held_on(LATCH)
async def test_a_command_outside_a_detour_does_not_change_the_scenario(world):
    world.session.room.command("crash n1", None)
    assert len(await walk(world, "next")) == 3


@held_on({"kind": "scenario", "scenario": "10-leader-crash"})
async def test_a_scenario_that_ends_with_a_command_plays_what_follows(world):
    *_, before, last = await walk(world, "next")
    assert (last.kind, last.clip.start) == ("scenario", before.clip.end)
    assert last.clip.last_seq > before.clip.last_seq


@held_on({"kind": "scenario", "scenario": "10-zab-one-by-one"})
async def test_a_scenarios_next_sentence_comes_within_seconds(world):
    clips = [it.clip for it in await walk(world, "next")]
    assert max((it.end - it.start) / 1e6 / it.speed for it in clips) == pytest.approx(3)


@held_on({"kind": "scenario", "toml": 'protocol = "raft"'}, {"kind": "break"})
async def test_a_scenario_without_sentences_is_a_live_cluster_also_after_back(world):
    await world.press()
    world.session.room.tree.current.timeline.advance(1000)
    world.session.room.tree.current.playing = False
    await world.press("back")
    assert (world.position.screen.clip, world.session.room.tree.current.playing) == (None, True)


@held_on(WATCH)
async def test_a_skipped_vote_leaves_its_explanation_as_a_sentence(world):
    *_, last = await walk(world, "next")
    caption = world.wall.knows["screen"]["step"]["caption"]
    assert (last.id, world.state.questions) == ("0/change/why", ())
    assert "fires only once" in "".join(it if isinstance(it, str) else it[0] for it in caption["en"])
    assert caption["zh"]


@held_on(WATCH, LATCH)
async def test_positions_that_were_stored_before_these_screens_existed_stay(world):
    for id in ("0/change/0", "1/scenario"):
        await world.press("jump", id)
        world.session.room.tree.current.timeline.advance(3_000_000 if id == "1/scenario" else 0)
        world.session.say(LEAD, Move(id, world.position.branch))
        await world.restart()
        assert world.position.screen.id == id
    assert len(await walk(world, "next")) == 3
