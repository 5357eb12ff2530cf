"""Every large button and its answer work with three, four and seven servers."""

from itertools import product
from random import Random

import pytest

from app.rooms.room import Room
from app.rooms.sizes import SIZES, USUAL, Size, quiet_config
from app.rooms.start_over import OPENING_US
from tests.judge.runs import LIVE
from tests.rooms.people import make_room
from tests.sweeping import sampled
from tests.visitors.inviting import follow_all, press_at_random
from tests.visitors.promises import Facts, check
from tests.visitors.visitors import Browser, Visitor
from tests.visitors.walk import press

OTHER_SIZES = [it for it in SIZES if it != USUAL]


def opened(servers: Size) -> Room:
    room = make_room(quiet_config(servers))
    room.tree.current.timeline.advance(OPENING_US)
    return room


@pytest.mark.parametrize("servers", SIZES)
def test_the_opening_ends_and_a_bare_majority_has_accepted_its_value(servers: Size) -> None:
    line = opened(servers).tree.current.timeline
    assert line.sim.next_step == len(line.config.script)
    accepts = [it for it in line.events(1, line.head) if it.service == "paxos" and "accept" in dict(it.why)]
    assert len({it.node for it in accepts}) == servers // 2 + 1


@pytest.mark.parametrize(("servers", "service"), sampled([*product(OTHER_SIZES, LIVE)], [(3, "2pc")]))
def test_every_large_button_does_what_it_says(browser: Browser, servers: Size, service: str) -> None:
    follow_all(Visitor(opened(servers), browser, service))


@pytest.mark.parametrize("service", sampled(["raft", "zookeeper", "multi-paxos"], 1))
def test_four_servers_split_two_against_two(browser: Browser, service: str) -> None:
    visitor = Visitor(opened(4), browser, service)
    visitor.look_for(1)
    cut = press(visitor, "Cut the network")
    check(cut)
    assert Facts(cut).largest == 2
    assert cut.conclusion


@pytest.mark.parametrize(("servers", "presses"), sampled([(4, 5), *product(OTHER_SIZES, [30])], 1))
def test_any_press_on_any_tab_ends_in_a_true_conclusion(browser, servers, presses):
    press_at_random(Visitor(opened(servers), browser, "raft"), Random(servers), LIVE, presses)
