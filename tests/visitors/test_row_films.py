"""The frames of a quorum store's row agree with each other and with the run, on every size of cluster."""

from collections.abc import Iterator

import pytest

from app.rooms.sizes import SIZES, Size
from app.sim.show_me import Claim, claims
from tests.judge.films.films import Camera, faults_in, film_claim, settled_room
from tests.sweeping import sampled
from tests.visitors.test_playground import Player
from tests.visitors.visitors import Browser, browsing

CLAIMS = [it for it in claims().values() if it.tab == "nwr"]


@pytest.fixture(scope="module")
def browser() -> Iterator[Browser]:
    with browsing("playground.js") as running:
        yield running


@pytest.mark.parametrize("claim", sampled(CLAIMS, 2), ids=lambda it: it.name)
def test_a_claim(browser: Browser, claim: Claim) -> None:
    [film] = film_claim(browser, claim)
    assert not faults_in([film])


@pytest.mark.parametrize("servers", sampled(list(SIZES), [3]))
def test_the_things_to_try(browser: Browser, servers: Size) -> None:
    player = Player(browser, settled_room(servers))
    camera = Camera(browser)
    said = " ".join(player.press("try-next") for _ in range(6 if servers == 3 else 10))
    assert "sibling" in said or "concurrent" in said
    assert not faults_in(camera.take("quorum"))


@pytest.mark.parametrize("servers", sampled(list(SIZES), [4]))
def test_reading_and_repairing_keep_their_places(browser: Browser, servers: Size) -> None:
    player = Player(browser, settled_room(servers))
    others = " ".join(f"n{it}" for it in range(2, servers + 1))
    for command, repair in (
        ("crash n2", "restart"),
        ("crash n3", "restart-all"),
        (f"partition n1 | {others}", "heal"),
    ):
        player.act(control=("commands", [command]))
        assert [*player.visitor.page.names.values()][:3] == ["write", "read", repair]
