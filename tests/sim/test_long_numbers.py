"""A number that Python cannot read is refused with a sentence, wherever a command has one."""

import pytest

from app.sim.config import read_config
from app.sim.errors import Refused
from app.sim.grammar import parse
from app.sim.scenario import load_scenario
from app.sim.timeline import Timeline
from protocols.zookeeper import quota
from tests.sweeping import for_each

HUGE = "9" * 5_000


@for_each(
    ("service", "command"),
    [
        ("quorum", "tell c1 levels HUGE 1"),
        ("quorum", "tell c1 read x HUGE"),
        ("quorum", "tell c1 probe x 1ms*HUGE"),
        ("snapshot", "tell n1 pay n2 HUGE"),
        ("zookeeper", "tell c1 run kafka-controller HUGE"),
        ("zookeeper", "tell c1 open n2 1 ² 1 1 1"),
    ],
)
def test_an_order_is_refused_and_changes_nothing(service: str, command: str) -> None:
    line = Timeline(read_config({"services": [service], "nodes": 3}))
    line.advance(1)
    head = line.head
    with pytest.raises(Refused) as refused:
        line.execute(command.replace("HUGE", HUGE))
    assert len(refused.value.message("en")) < 200
    assert line.head == head


@for_each("speed", ["1e999", "9" * 350 + "/1", "1/0", "nan"])
def test_a_speed_that_is_no_float_is_refused(speed: str) -> None:
    with pytest.raises(Refused):
        parse(f"set speed {speed}")
    with pytest.raises(Refused):
        load_scenario(f'protocol = "raft"\nspeed = "{speed}"', "mine")


def test_a_quota_with_too_many_digits_is_none() -> None:
    assert quota.decode(f"count={HUGE},bytes=-1".encode()) == quota.decode(b"bytes=-1")


def test_a_controller_is_elected_whatever_its_epoch_s_znode_holds() -> None:
    line = Timeline(read_config({"services": ["zookeeper"], "nodes": 3}))
    for command in ("zk 'create /controller_epoch seven'", "run kafka-controller 1 1"):
        line.execute(f"tell c1 {command}")
        line.advance(line.time + 2_000_000)
    assert "is the controller, epoch 1" in str(line.view())
