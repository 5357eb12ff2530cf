"""The frames of a story or a lesson agree with each other and with the run. Claims are in test_claims.py."""

from itertools import product
from random import Random

import pytest

from app.learn.lessons.shelf import Shelf
from app.rooms.sizes import SIZES, USUAL, Size
from app.sim.show_me import claims
from tests.judge.films.films import Camera, faults_in, film_lesson, press_under_faults, settled_room
from tests.sweeping import for_each, sampled
from tests.visitors.claims import play_to_the_end, visitor_of
from tests.visitors.overlaps import SERVICES
from tests.visitors.visitors import Browser, Visitor
from tests.visitors.walk import walk

SEEDS = range(6)
ROUNDS = 3


@pytest.mark.parametrize(
    ("service", "servers"), sampled(product(SERVICES, SIZES), [*product(SERVICES, [USUAL])])
)
def test_every_large_button(browser: Browser, service: str, servers: Size) -> None:
    visitor = Visitor(settled_room(servers), browser, service)
    camera = Camera(browser)
    pressed = walk(visitor, to_the_end=True)
    films = camera.take(service)
    assert len(films) >= len([it for it in pressed if it.conclusion]) >= 4
    assert not faults_in(films)


@pytest.mark.parametrize(
    ("service", "seed"), sampled(product(SERVICES, SEEDS), [("raft", 0), ("zookeeper", 0), ("paxos", 0)])
)
def test_random_buttons_under_random_faults(browser: Browser, service: str, seed: int) -> None:
    visitor = Visitor(settled_room(seed=seed), browser, service)
    camera = Camera(browser)
    press_under_faults(visitor, Random(seed), ROUNDS)
    films = camera.take(service)
    assert films
    assert not faults_in(films)


@for_each("name", Shelf().folders())
def test_every_lesson(browser: Browser, name: str) -> None:
    assert not faults_in(film_lesson(browser, name))


def test_a_lessons_film_has_its_questions_and_each_phase_of_a_sentence(browser: Browser) -> None:
    [film] = film_lesson(browser, "raft-partition")
    frames = [it for it in film.frames if it.place == "heal"]
    assert frames[0].sentence.endswith("?")
    assert [it.phase for it in frames[1:4]] == ["begins", "midway", "rests"]


def test_each_check_catches_its_seeded_bug(browser: Browser) -> None:
    visitor = visitor_of(claims()["raft-two-leaders"], browser)
    Camera(browser)
    play_to_the_end(visitor)
    assert browser.draw(ask="blindChecks") == []
