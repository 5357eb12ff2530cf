"""A tab takes a class to its own live cluster, and the clicker back to its screen."""

import asyncio
from itertools import pairwise
from unittest.mock import PropertyMock, patch

import pytest

from app.rooms.hub import LIVE
from app.sim.show_me import claims
from app.teach.classes.events import LEAD, HandOver, Solve
from app.teach.classes.plan import SlidePart, ready_groups, ready_plans
from tests.serving import serving
from tests.teach.classes.held import Browser, Class
from tests.teach.classes.lecture_world import World, plan_of

SLIDE = {"kind": "slide", "text": {"en": "# Why?"}}
VOTE = {"kind": "question", "ask": "choices", "text": {"en": "Who?"}, "choices": [{"en": "A"}, {"en": "B"}]}
CHALLENGE = {"kind": "lesson", "lesson": "raft-election", "from": "majority"}
POLL = {"kind": "choices", "text": "Too fast?", "choices": ["Yes", "No"]}


def held_on(*parts):
    def decorate(test):
        async def hold(folder):
            async with World(folder, plan_of(*parts)) as world:
                await test(world)

        return lambda tmp_path: asyncio.run(hold(tmp_path))

    return decorate


def is_crashed(world, node):
    return world.session.room.tree.current.timeline.view()["nodes"][node]["status"] == "crashed"


@held_on(SLIDE, VOTE)
async def test_a_vote_waits_with_its_answers_and_the_cluster_stays_as_it_was_left(world):
    await world.press(times=2)
    await world.say(world.phones[0], "answer", question="q1", value="1")
    await world.press("live", "zookeeper/tree")
    for device in world.devices:
        assert (device.question, device.knows["class"]["plan"]) == (None, None)
        assert device.knows["screen"]["tab"] == {"show": ["zookeeper"], "picture": "tree"}
    world.session.room.command("crash n2", None)
    await world.restart()
    assert world.desk.lecture["label"] == "class.detour.plan"
    await world.press()
    assert (world.position.screen.id, world.state.vote) == ("1/vote", ("q1", 1))
    assert (world.state.question.answers, is_crashed(world, "n2")) == ({"p1": "1"}, False)
    await world.press("live", "raft")
    assert is_crashed(world, "n2")
    await world.press("back")
    assert world.position.screen.id == "1/vote"


@held_on(SLIDE, SLIDE)
async def test_the_leads_own_question_comes_back_and_one_on_the_live_cluster_does_not(world):
    await world.press()
    await world.say(world.desk, "ask", **POLL)
    await world.press("live", "raft")
    await world.say(world.desk, "ask", **POLL | {"text": "And now?"})
    await world.press("return")
    assert (world.state.question.text, world.state.question.phase) == ("Too fast?", "open")


@held_on(CHALLENGE, SLIDE)
async def test_a_student_stops_driving_when_the_class_returns_to_its_plan(world):
    await world.press()
    for leave in (lambda: world.press("live", "raft"), lambda: world.improvise("crash n4")):
        await leave()
        world.session.say(LEAD, HandOver("p1"))
        assert world.session.room.audience.class_driver == "p1"
        await world.press("return")
        assert (world.state.driver, world.session.room.audience.class_driver) == ("", LEAD)


@held_on(CHALLENGE, SLIDE)
async def test_a_challenge_keeps_its_count(world):
    await world.press("jump", "0/majority/challenge")
    world.session.say("p1", Solve("majority"))
    await world.press("live", "2pc")
    await world.press("return")
    assert world.wall.knows["class"]["solved"] == {"majority": 1}


@held_on(SLIDE, SLIDE)
async def test_from_the_lobby_the_way_back_leads_to_the_first_screen(world):
    await world.press("live", "raft")
    assert not world.wall.knows["class"]["waits"]
    await world.press()
    assert (world.position.screen.id, world.state.progress.begun > 0) == ("0/slide", True)


@held_on(CHALLENGE)
async def test_a_tab_ends_a_detour_and_names_only_real_tabs(world):
    await world.press()
    screen = world.position.screen.id
    assert (await world.press("live", "kafka"))["code"] == "class-no-screen"
    await world.improvise("crash n4")
    await world.press("live", "raft")
    await world.press()
    assert (world.position.screen.id, world.state.detour, is_crashed(world, "n4")) == (screen, None, False)


@held_on(SLIDE, VOTE)
async def test_each_size_is_a_cluster_of_its_own_and_the_vote_waits(world):
    await world.press(times=2)
    await world.say(world.phones[0], "answer", question="q1", value="1")
    await world.press("live", "raft")
    world.session.room.command("crash n2", None)
    for servers in (3, 4, 7):
        await world.press("live", f"2pc@{servers}")
        assert not is_crashed(world, "n2")
        for device in world.devices:
            assert len(device.knows["class"]["nodes"]) == servers
            assert device.knows["screen"]["tab"]["show"] == ["2pc"]
    world.session.room.command("crash n7", None)
    await world.restart()
    await world.press("live", "raft")
    assert (len(world.state.nodes), is_crashed(world, "n2")) == (5, True)
    await world.press("live", "raft@7")
    assert is_crashed(world, "n7")
    await world.press()
    assert (world.position.screen.id, world.state.question.answers) == ("1/vote", {"p1": "1"})


@held_on(SLIDE, SLIDE)
async def test_a_claim_waits_at_its_first_sentence_each_time(world):
    await world.press()
    await world.say(world.desk, "ask", **POLL)
    for _ in range(2):
        await world.press("live", "@znodes-lock")
        branch = world.session.room.tree.current
        said = [it for it in branch.timeline.events(1, branch.timeline.head) if it.kind == "say"]
        assert (len(said), branch.playing, is_crashed(world, "n2")) == (1, False, False)
        assert world.wall.knows["screen"]["tab"] == {"show": ["zookeeper"], "picture": "tree"}
        world.session.room.command("crash n2", None)
        await world.say(world.desk, "ask", **POLL | {"text": "And now?"})
    assert len(world.state.live_rooms) == 1
    await world.press("return")
    assert (world.position.screen.id, world.state.question.text) == ("0/slide", "Too fast?")


@held_on(SLIDE)
async def test_there_are_only_the_offered_sizes_and_claims(world):
    for target in ("raft@6", "raft@5", "@3", "@60-figure-8", "@", "zab@3"):
        assert (await world.press("live", target))["code"] == "class-no-screen", target


@held_on()
async def test_a_class_without_a_plan_comes_back_to_its_own_cluster(world):
    await world.press()
    own = world.state.room
    for target in ("raft@3", "@2pc-veto"):
        await world.press("live", target)
        await world.press("live", "paxos")
        assert (world.state.room, world.state.is_live) == (own, False)


def test_the_evenings_have_each_claim_once_and_right_after_a_slide():
    names = []
    for plan in ready_groups()["zookeeper"]:
        parts = ready_plans()[plan].parts
        for before, part in pairwise(parts):
            if getattr(part, "scenario", "") in claims():
                assert isinstance(before, SlidePart) or before.scenario in claims()
                names.append(part.scenario)
    assert len(names) == len(set(names)) > 30


def press(lead, id, way, screen=""):
    with lead.talk(id, "lead") as desk:
        done = desk.ask("press", way=way, turn=desk.hear("lead")["lecture"]["turn"], screen=screen)
    assert done.get("stale") is False, done


def test_a_class_on_its_own_room_or_on_a_lesson_has_the_live_cluster_too():
    with serving(live=False) as served:
        held, lead = Class(served), Browser(served)
        for browser, id in ((held.lead, held.id), (lead, lead.post("classes", lesson="raft-election")["id"])):
            session = served.classes.get(id)
            own = session.state.room
            press(browser, id, "live", "paxos")
            assert "paxos" in session.room.config.services
            press(browser, id, "next")
            assert session.state.room == own


def test_start_over_in_class_begins_with_leaders_and_can_be_undone():
    with serving(live=False) as served:
        lead = Browser(served)
        session = served.classes.get(lead.post("classes", fresh=True)["id"])
        served.inside(lambda: session.room.command("crash n2", None))
        with lead.watch(session.state.room, "lead") as stage:
            stage.hear("welcome")
            assert (
                stage.ask("start-over", everybody=True, action={"id": "a", "tab": ["raft", ""]})["type"]
                == "ok"
            )
            assert session.room.tree.current.timeline.time >= 1_500_000
            assert stage.ask("undo", action="a")["type"] == "ok"
        assert session.room.tree.current.timeline.view()["nodes"]["n2"]["status"] == "crashed"


@pytest.mark.parametrize("has_clients", [False, True])
def test_the_servers_live_room_is_adopted_only_with_real_clients_and_stays_claimed(has_clients):
    with (
        serving() as served,
        patch("app.rooms.clock.Clock.has_clients", PropertyMock(return_value=has_clients)),
    ):
        lead, live = Browser(served), served.hub.get(LIVE)
        plan = {"version": 1, "title": {"en": "T"}, "parts": [SLIDE | {"minutes": 5}]}
        id = lead.post("classes", plan=plan)["id"]
        press(lead, id, "live", "zookeeper")
        assert (served.classes.get(id).room is live) is has_clients
        press(lead, id, "next")
        assert (live.audience.class_driver == "lead") is has_clients
        lead.post(f"classes/{id}/end", 204)
        assert live.audience.class_driver is None


def test_a_class_from_the_live_room_starts_clean():
    with serving() as served:
        served.inside(lambda: served.hub.get(LIVE).command("crash n2", None))
        made = Browser(served).post("classes", room=LIVE, may_copy=True)
        nodes = served.classes.get(made["id"]).room.tree.current.timeline.view()["nodes"]
        assert nodes["n2"]["status"] != "crashed"
