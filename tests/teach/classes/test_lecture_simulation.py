"""Every ready plan is held under seeded presses, delays, repeats, reloads and restarts, and its laws hold."""

import asyncio
import json
from contextlib import suppress
from random import Random

import pytest

from app.sim.errors import Refused
from app.teach.classes.events import LEAD
from app.teach.classes.plan import ScenarioPart, ready_plans
from app.teach.classes.screen import question_of
from app.teach.lecture.solutions import solved_run
from tests.sweeping import sampled
from tests.teach.classes.lecture_world import SHELF, World

MAX_STEPS = 6_000
PLANS = ready_plans()


class Schedule:
    def __init__(self, world, seed):
        self.world, self.rng = world, Random(seed)
        self.acknowledged = {}
        """The last answer that the server has acknowledged, by question, vote and student."""
        self.old_presses = []
        self.furthest = {}
        """The last event that any screen has shown, by part."""

    async def run(self):
        weights = {
            self.go_on: 30, self.press_any: 8, self.deliver: 30, self.answer: 14, self.repeat: 3,
            self.poll: 1, self.detour: 1.5, self.reload: 2, self.restart: 0.5, self.back_and_forth: 3,
            self.jump: 0.5, self.visit_live_cluster: 1,
        }  # fmt: skip
        for _ in range(MAX_STEPS):
            await self.rng.choices(list(weights), list(weights.values()))[0]()
            self.check()
            if self.world.state.warning == "last":
                return await self.restart()
        raise AssertionError(f"The class does not get past {self.world.position.screen.id}")

    # -- what happens ----------------------------------------------------------------------------------------

    async def go_on(self):
        lead = self._lead()
        lead.receive()
        lead.press("next")
        await self._deliver(lead)

    async def press_any(self):
        self._lead().press(
            self.rng.choice(["next", "back", "back", "reveal", "dismiss", "return", "ask-again"])
        )

    async def deliver(self):
        for device in self.rng.sample(self.world.devices, 3):
            device.receive(self.rng.randrange(8))
            for _ in range(min(2, len(device.outbox))):
                await self._deliver(device)

    async def answer(self):
        for phone in self.rng.sample(self.world.phones, 2):
            phone.receive()
            if phone.question and phone.question["phase"] == "open":
                phone.say("answer", question=phone.question["id"], value=self.rng.choice("01"))

    async def poll(self):
        self._lead().say("ask", kind="choices", text="Too fast?", choices=["Yes", "No"], truth="1")

    async def detour(self):
        await self._settle()
        with suppress(Refused):
            await self.world.improvise(f"crash {self.rng.choice(self.world.state.nodes)}")

    async def visit_live_cluster(self):
        """Whatever happens there, the class comes back to its screen, with all answers."""
        await self._settle()
        world, screen = self.world, self.world.position.screen
        await world.press("live", self.rng.choice(["raft", "zookeeper/tree"]))
        assert {it.knows["screen"]["kind"] for it in world.devices} == {"cluster"}
        await self.rng.choice([self.poll, world.restart, self.answer])()
        for device in world.devices:
            while device.outbox:
                await self._deliver(device)
        await world.press("return")
        assert not world.state.is_live
        assert world.position.screen.id == screen.id or screen.kind == "lobby"

    async def jump(self):
        await self._settle()
        at = self.world.position
        near = at.screens.index(at.screen) + self.rng.randint(-12, 12)
        await self.world.press("jump", at.screens[max(1, min(near, len(at.screens) - 1))].id)

    async def _deliver(self, device):
        message = device.outbox[0]
        answer = await device.deliver()
        if message["type"] == "press":
            assert answer["type"] == "ok", answer
            if message["turn"] < self.world.state.turn:
                self.old_presses.append(message)
        elif answer["type"] == "ok" and message["event"]["type"] == "answer":
            question = self.world.state.question
            self.acknowledged[question.id, len(question.votes) - 1, device.seat] = message["event"]["value"]

    async def _settle(self):
        """Once all messages have arrived, all devices show the same."""
        for device in self.world.devices:
            while device.outbox:
                await self._deliver(device)
        self.world.tell_all()
        sights = [sight_of(device) for device in self.world.devices]
        assert sights == sights[:1] * len(sights)
        assert sights[0][0] == self.world.position.screen.id

    def _lead(self):
        return self.rng.choice([self.world.desk, self.world.desk, self.world.tablet])

    # -- the laws --------------------------------------------------------------------------------------------

    async def repeat(self):
        """A press that comes again changes nothing, however late, also after a restart."""
        if self.old_presses:
            lead, turn = self._lead(), self.world.state.turn
            lead.outbox.appendleft(self.rng.choice(self.old_presses[-5:]))
            assert (await lead.deliver())["stale"]
            assert self.world.state.turn == turn

    async def reload(self):
        await self._changes_nothing(self.rng.choice(self.world.devices).load)

    async def restart(self):
        await self._changes_nothing(self.world.restart)

    async def _changes_nothing(self, fault):
        """Neither the screen nor the next press changes."""
        world = self.world
        await self._settle()
        before = world.desk.lecture, world.wall.knows["screen"], sight_of(world.wall)
        await fault()
        await self._settle()
        assert (world.desk.lecture, world.wall.knows["screen"], sight_of(world.wall)) == before
        self.check()

    async def back_and_forth(self):
        """Next undoes Back, screen by screen. A detour ends instead. After a jump, Back can lead to a
        question that is still open, which is not revealed without a warning. Only a jump leads to a hidden
        screen, so Next does not return there."""
        world, sights = self.world, []
        await self._settle()
        for _ in range(self.rng.randint(1, 5)):
            at = world.position
            if world.state.detour or at.screen.is_hidden:
                break
            if not (at.preceding and is_finished(at.preceding, world.state)):
                break
            sights.append(sight_of(world.wall))
            await world.press("back")
            assert sight_of(world.wall) != sights[-1]
        for sight in reversed(sights):
            await world.press("next")
            assert sight_of(world.wall) == sight

    def check(self):
        world = self.world
        for device, message, at in world.sent:
            if at.screen.clip and at.screen.clip.last_seq is not None:
                self.furthest[at.screen.part] = max(
                    self.furthest.get(at.screen.part, 0), at.screen.clip.last_seq
                )
            if device.seat != LEAD:
                check_nothing_is_given_away(message, at)
        world.sent.clear()
        votes = {it.id: it.votes for it in world.state.questions}
        assert {(id, n, who): votes[id][n].get(who) for id, n, who in self.acknowledged} == self.acknowledged
        prepared = [(it.part, it.step) for it in world.state.questions if it.step or it.planned]
        assert len(prepared) == len(set(prepared)), "a question was asked twice"
        if not world.state.detour:
            self._check_screen(world.position)

    def _check_screen(self, at):
        """The question is the screen's own. The room has the lesson's run, but not its future."""
        state, clip, branch = at.state, at.screen.clip, self.world.session.room.tree.current
        assert state.progress.at == at.screen.part
        if not (state.question and state.question.text == "Too fast?"):
            assert state.question is question_of(state, at.screen)
            assert not state.question or (state.question.phase == "revealed") == (at.screen.kind != "vote")
        if clip and clip.last_seq is not None:
            line = branch.timeline
            assert branch.id == at.branch
            assert line.time >= clip.end
            if isinstance(state.progress.part, ScenarioPart):
                assert clip.last_seq <= min([line.head, *(seq for seq, _, _ in line.journal)])
                return
            assert clip.last_seq <= line.head <= self.furthest[at.screen.part]
            run = SHELF.run(state.lesson)
            run = solved_run(run, at.screen.step) if at.screen.kind == "solution" else run
            assert line.journal == run.line.journal[: len(line.journal)]


def is_finished(screen, state):
    question = question_of(state, screen)
    is_open = screen.kind == "vote" and not (question and question.phase == "revealed")
    return not is_open and screen.id not in state.withdrawn


def sight_of(device):
    question = device.question
    return device.knows["screen"]["id"], question and (
        question["id"],
        question["phase"],
        question.get("explained"),
    )


def check_nothing_is_given_away(message, at):
    question = at.state.question
    assert message["type"] != "lead"
    if message["type"] == "class" and question and question.phase != "revealed":
        assert not {"truth", "tallies", "explanation"} & message["question"].keys()
    if message["type"] == "sheet" and question.phase != "revealed":
        assert not message["key"]
    if message["type"] == "slide":
        assert message["part"] == at.state.progress.at
    if message["type"] == "screen":
        text, index = json.dumps(message), at.screens.index(at.screen)
        assert message["id"] == (f"{at.screen.part}/live" if at.state.is_live else at.screen.id)
        assert not at.screen.author_notes.get("en") or json.dumps(at.screen.author_notes["en"]) not in text
        later = {words for it in at.screens[index + 1 : index + 12] for words in words_of(it)}
        assert [it for it in later - words_of(at.screen) if it in text] == []


def words_of(screen):
    found = [screen.words.get("en"), screen.content.get("step", {}).get("caption", {}).get("en")]
    task = screen.content.get("step", {}).get("challenge", {}).get("task", {}).get("en")
    return {json.dumps(it) for it in [*found, task] if it}


async def hold(folder, name, seed):
    async with World(folder, PLANS[name]) as world:
        await Schedule(world, f"{name} {seed}").run()


@pytest.mark.ci
@pytest.mark.parametrize("seed", sampled(range(5), [0]))
@pytest.mark.parametrize("name", sampled(list(PLANS), list(PLANS)[::6]))
def test_the_laws_of_a_lecture_hold(tmp_path, name, seed):
    asyncio.run(hold(tmp_path, name, seed))
