"""The laws of a lecture also hold in a detour, where a page decides the presses."""

import asyncio
from contextlib import ExitStack
from itertools import product

import pytest

from app.teach.classes.events import LEAD, HandOver
from tests.sweeping import sampled
from tests.visitors.class_tabs import ClassWorld
from tests.visitors.visitors import browsing

LESSONS = ["raft-election", "two-phases", "paxos-safe", "zab-election"]
MOVES, FEW_MOVES = 20, 6
MAX_PRESSES = 16
"""A story has at most eight sentences, and its prediction takes up to four presses."""


class Schedule:
    KINDS = ("sentence", "vote")
    """Of the screens at which a detour begins."""

    def __init__(self, world):
        self.world, self.rng = world, world.rng

    def run(self, moves):
        self.settle()
        for _ in range(moves):
            if not self.world.wall.sight.is_detour:
                self.begin_detour()
            self.rng.choice([self.press, self.press, self.disturb, self.disturb, self.back_and_forth])()
        for _ in range(MAX_PRESSES):
            if not self.world.wall.sight.is_detour:
                return
            self.press()
        self.world.require(False, "the detour does not end")

    def lead(self):
        return self.rng.choice([self.world.desk, self.world.desk, self.world.tablet])

    def driver(self):
        return self.lead()

    def begin_detour(self):
        world, server = self.world, self.world.server
        screen = self.rng.choice([it for it in server.session.lecture.screens if it.kind in self.KINDS])
        world.note(f"jump to {screen.id}")
        server.run(server.conductor.press("jump", server.session.state.turn, screen.id))
        self.origin, _ = self.settle()
        self.driver().do("node.click", self.rng.choice(server.session.state.nodes))
        world.require(self.settle()[0].is_detour, "a click begins no detour")

    def settle(self):
        """All pages show the same, and a press would do the same on both devices."""
        world = self.world
        world.settle()
        world.require(len({it.sight for it in world.tabs}) == 1, "the pages differ")
        world.require(world.desk.label == world.tablet.label, "the devices differ in the next press")
        return world.wall.sight, world.desk.label

    def press(self, way="next"):
        """A detour ends where it began."""
        self.lead().do("press", way)
        sight, label = self.settle()
        self.world.require(sight.is_detour or sight == self.origin, "the class is not back at its screen")
        return sight, label

    def disturb(self):
        before, tab = self.settle(), self.rng.choice(self.world.tabs)
        self.rng.choice([tab.reload, tab.reload, tab.lose_connection, self.world.restart])()
        self.world.require(self.settle() == before, f"a fault has changed {before}")

    def back_and_forth(self):
        """A vote that is opened again has not yet warned of missing answers."""
        sight, label = self.settle()
        before = sight, "class.step.votes" if label == "class.step.anyway" else label
        if self.press("back")[0].is_detour:
            self.world.require(self.press() == before, f"Back and Next do not return to {before}")


class StudentSchedule(Schedule):
    """A student begins each detour, and the teacher's presses tell it."""

    KINDS = ("sentence",)  # an open vote refuses a student's click

    def __init__(self, world, browser):
        super().__init__(world)
        self.phone = world.add_phone(browser)

    def driver(self):
        self.world.note("the student drives")
        self.world.server.session.say(LEAD, HandOver(self.phone.link.seat))
        self.settle()
        return self.phone

    def begin_detour(self):
        super().begin_detour()
        self.world.require(self.world.wall.sight.beat, "the wall has no sentence")
        self.world.require(self.world.server.room.tree.current.story.is_class, "no desk leads the story")


@pytest.mark.parametrize(("seed", "moves"), sampled([(0, FEW_MOVES), *product(range(3), [MOVES])], 1))
@pytest.mark.parametrize("lesson", sampled(LESSONS, LESSONS[:1]))
def test_the_laws_of_a_lecture_hold_in_detours(lesson, seed, moves):
    with ExitStack() as stack, asyncio.Runner() as runner:
        browsers = [stack.enter_context(browsing("class-tab.js")) for _ in range(3)]
        Schedule(ClassWorld(lesson, seed, runner, browsers)).run(moves)


@pytest.mark.parametrize(("seed", "moves"), sampled([(1, FEW_MOVES), *product(range(2), [MOVES])], 1))
@pytest.mark.parametrize("lesson", sampled(LESSONS, LESSONS[:1]))
def test_they_hold_when_a_student_drives(lesson, seed, moves):
    with ExitStack() as stack, asyncio.Runner() as runner:
        phone, *browsers = [stack.enter_context(browsing("class-tab.js")) for _ in range(4)]
        StudentSchedule(ClassWorld(lesson, seed, runner, browsers), phone).run(moves)
