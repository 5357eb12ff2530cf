"""Plays claims, lessons and a room's stories without a browser, and returns their films."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable
from contextlib import suppress
from dataclasses import dataclass
from random import Random
from typing import Any

from app.learn.lessons.compiled import lesson_as_json, recording
from app.learn.lessons.lesson import read_lesson
from app.learn.lessons.runner import run_lesson
from app.learn.lessons.shelf import Shelf
from app.learn.web.lesson_pages import WITH_SHELVES
from app.rooms.room import Room
from app.rooms.sizes import USUAL, Size, quiet_config
from app.rooms.start_over import OPENING_US
from app.settings import Settings
from app.sim.errors import Refused
from app.sim.show_me import Claim
from tests.rooms.people import make_room
from tests.visitors.claims import play_to_the_end, visitor_of
from tests.visitors.visitors import Browser, Visitor
from tests.visitors.walk import PATIENCE_SECONDS, possible, press_any

ROOM_SIZES = {"laptop": (1366, 472), "phone": (390, 484)}
"""A room's picture in windows of 1366×640 and 390×664."""
LESSON_SIZES = {"laptop": (1366, 420), "phone": (390, 390)}
FAULTY_ROUNDS = 6


@dataclass
class Frame:
    sentence: str
    place: str
    """The sentence's number in its story, or its step in a lesson."""
    phase: str
    """`begins`, `midway` or `rests`."""
    markup: str


@dataclass
class Fault:
    check: str
    place: str
    sentence: str
    what: str

    def __str__(self) -> str:
        return f"{self.check}: {self.what} [{self.place}: {self.sentence}]"


@dataclass
class Film:
    name: str
    frames: list[Frame]
    faults: list[Fault]
    size: tuple[int, int] | None = None
    """Of the frames' markup, if they have any."""


def _read(name: str, films: list[dict[str, Any]], size: tuple[int, int] | None) -> list[Film]:
    return [
        Film(name, [Frame(**it) for it in film["frames"]], [Fault(**it) for it in film["faults"]], size)
        for film in films
    ]


def faults_in(films: list[Film]) -> str:
    return "\n".join(f"{film.name}: {fault}" for film in films for fault in film.faults)


class Camera:
    """Films what the browser's present visitor sees. With a `device`, frames have its picture as markup."""

    def __init__(self, browser: Browser, device: str = "") -> None:
        self._browser, self._size = browser, ROOM_SIZES.get(device)
        browser.draw(ask="startFilming", options={"sizes": ROOM_SIZES, "drawn": device})

    def take(self, name: str) -> list[Film]:
        """Return a film for each story since the last call."""
        return _read(name, self._browser.draw(ask="films"), self._size)


def has_ring(claim: Claim) -> bool:
    return claim.tab not in ("znodes", "nwr")


def film_claim(browser: Browser, claim: Claim, lang: str = "en", device: str = "") -> list[Film]:
    visitor = visitor_of(claim, browser, lang)
    camera = Camera(browser, device)
    play_to_the_end(visitor)
    visitor.look_for(0.5)
    return camera.take(claim.name)


def film_lesson(browser: Browser, name: str, lang: str = "en", device: str = "") -> list[Film]:
    """Return a film for each protocol that the lesson shows as a ring, lined up or in a row."""
    lesson = read_lesson(Shelf().folders()[name][0])
    if lesson.about.shop is not None or not set(lesson.config.services) & {*WITH_SHELVES, "quorum"}:
        return []
    run = run_lesson(lesson)
    given = {"lesson": lesson_as_json(run), "run": json.loads(recording(run)), "lang": lang}
    films = browser.draw(ask="filmLesson", options={"sizes": LESSON_SIZES, "drawn": device}, **given)
    return _read(name, films, LESSON_SIZES.get(device))


def settled_room(servers: Size = USUAL, seed: int | None = None, later_ms: int = 0) -> Room:
    """A room like the live one, once its protocols have leaders and its first writes are done."""
    room = make_room(
        quiet_config(servers).model_copy(update={"seed": Settings().live_seed if seed is None else seed})
    )
    room.tree.current.timeline.advance(OPENING_US + 1000 * later_ms)
    return room


def watch_to_the_end(visitor: Visitor) -> None:
    """Watch the story that has begun or is about to, also where it waits for *Next*."""
    visitor.look_for(0.5)
    end = visitor.seconds + 2 * PATIENCE_SECONDS
    while visitor.page.step and not visitor.page.is_over and visitor.seconds < end:
        if visitor.page.waits:
            visitor.look(control=("story.go", None))
        visitor.look_on()
    visitor.look_for(1.5)


def act(visitor: Visitor, steps: Iterable[str]) -> None:
    """Each step is the name of a large button, or commands with semicolons between them. It comes when the
    story before it has ended, or with a prefix such as `2:`, when that sentence of the story rests."""
    for step in steps:
        number, action = re.fullmatch(r"(?:(\d+): *)?(.*)", step).groups()
        if number:
            _watch_until_sentence(visitor, int(number))
        else:
            watch_to_the_end(visitor)
        labels = {name: label for label, name in possible(visitor).items()} if " " not in action else {}
        if action in labels:
            visitor.look(labels[action])
        elif labels and action != "heal":
            raise SystemExit(f"No button {action!r} can be pressed, but these can: {', '.join(labels)}")
        else:
            visitor.give(*(it.strip() for it in action.split(";")))
    watch_to_the_end(visitor)


def _watch_until_sentence(visitor: Visitor, number: int) -> None:
    visitor.look_for(0.3)
    visitor.look_until(
        lambda: (visitor.page.step or [0])[0] >= number and visitor.is_at_rest, PATIENCE_SECONDS
    )


def press_under_faults(visitor: Visitor, rng: Random, rounds: int = FAULTY_ROUNDS) -> None:
    """Each round has a fault, a button, and sometimes a repair."""
    servers = list(visitor.room.config.nodes)
    for _ in range(rounds):
        one, *others = rng.sample(servers, len(servers))
        cut = rng.randrange(len(others))
        sides = f"{one} {' '.join(others[:cut])} | {' '.join(others[cut:])}"
        faults = [f"crash {one}", f"pause {one}", f"partition {sides}", f"cut {one} {others[0]}"]
        _give(visitor.room, rng.choice(faults))
        if (pressed := press_any(visitor, rng)) and pressed.conclusion:
            visitor.look_until(lambda: visitor.page.is_over, PATIENCE_SECONDS)
        if rng.random() < 0.5:
            _give(visitor.room, "heal", *(f"{verb} {it}" for verb in ("restart", "resume") for it in servers))


def _give(room: Room, *commands: str) -> None:
    for command in commands:
        with suppress(Refused):
            room.command(command, None)
