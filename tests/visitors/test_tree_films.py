"""The frames of the tree of znodes agree with each other and with the run, and their words can be read."""

from random import Random

import pytest

from app.sim.show_me import claims
from tests.judge.films.films import act, faults_in, press_under_faults, settled_room
from tests.judge.films.tree import TreeCamera, film_claim, film_steps, turn_to_the_tree
from tests.sweeping import sampled
from tests.visitors.visitors import Browser, Visitor

LOCK = ["tree-queue", "tree-queue", "crash c2", "tree-queue", "partition c3 | n1 n2 n3 c4"]


@pytest.mark.parametrize(("servers", "lang"), sampled([(3, "en"), (3, "zh")], 1))
def test_a_holder_crashes_and_the_next_is_cut_off(browser: Browser, servers: int, lang: str) -> None:
    films = film_steps(browser, LOCK, servers, lang)
    assert len(films) >= len(LOCK)
    assert not faults_in(films)


@pytest.mark.parametrize("seed", sampled(range(4), [0]))
def test_random_buttons_under_random_faults(browser: Browser, seed: int) -> None:
    visitor = turn_to_the_tree(Visitor(settled_room(seed=seed), browser, "zookeeper"))
    camera = TreeCamera(browser)
    press_under_faults(visitor, Random(seed), 3)
    films = camera.take("tree")
    assert films
    assert not faults_in(films)


@pytest.mark.parametrize("name", sampled([name for name, it in claims().items() if it.tab == "znodes"], 2))
def test_every_claim(browser: Browser, name: str) -> None:
    films = film_claim(browser, name)
    assert films
    assert not faults_in(films)


def test_each_check_catches_its_seeded_bug(browser: Browser) -> None:
    visitor = turn_to_the_tree(Visitor(settled_room(3), browser, "zookeeper"))
    camera = TreeCamera(browser, is_seeded=True)
    act(visitor, ["tree-queue"])
    films = camera.take("tree")
    assert films
    assert not faults_in(films[-1:])
