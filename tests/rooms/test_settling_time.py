"""The look-ahead says when all services have settled."""

import pytest

from app.rooms.story import look_ahead
from app.sim.config import read_config
from app.sim.timeline import Timeline

START_US, SPAN_US = 1_500_000, 2_000_000


def settles_after(services: list[str], *commands: str, **config: object) -> int:
    line = Timeline(read_config({"services": services, "clients": 1} | config))
    line.advance(START_US)
    for command in commands:
        line.execute(command)
    return look_ahead(line, services[:1], SPAN_US)["settled"] - START_US


@pytest.mark.parametrize("service", ["raft", "zookeeper", "proof-of-work", "snapshot", "kafka", "hdfs"])
def test_a_cluster_without_faults_has_settled_when_its_messages_have_landed(service: str) -> None:
    assert settles_after([service]) < 200_000


def test_the_time_outs_of_a_service_that_nobody_looks_at_count() -> None:
    crashes = ["crash n2", "crash n3", "crash n4"]
    assert settles_after(["quorum"], *crashes) == 0
    assert settles_after(["quorum", "zookeeper"], *crashes) > 100_000


def test_elections_in_vain_do_not_keep_a_cluster_unsettled() -> None:
    assert settles_after(["raft"], "partition n1 | n2 | n3 | n4 | n5") < 500_000


def test_a_steady_load_is_not_waited_for() -> None:
    assert settles_after(["quorum"], "load c1 400ms") < 400_000


def test_the_next_command_of_a_script_belongs_to_another_story() -> None:
    script = [{"after": "2s", "do": ["crash n1", "crash n2", "crash n3"]}]
    assert settles_after(["zookeeper"], script=script) < 500_000
