"""What strangers' configurations can make the readers do."""

from __future__ import annotations

import json
from contextlib import suppress
from textwrap import indent

import pytest

from app.operate.configs.round_trips import LONGEST_LINE, MOST_ROWS, read_round_trips
from app.operate.configs.scenario import config_of, read_cluster, write_scenario
from app.operate.configs.written import DEEPEST, MOST_FILLED, MOST_SETTINGS, read_written
from app.sim.errors import Refused
from app.sim.scenario import LARGEST, load_scenario
from tests.growth import FREE, SHAPES, grows, work
from tests.sweeping import split


@pytest.mark.ci
@pytest.mark.parametrize("shapes", split(SHAPES, 25))
def test_no_shape_of_configuration_takes_long(shapes: list[str]) -> None:
    assert not grows(read_cluster, shapes)


@pytest.mark.ci
@pytest.mark.parametrize("shapes", split(SHAPES, 25))
def test_no_shape_of_table_takes_long(shapes: list[str]) -> None:
    assert not grows(read_round_trips, shapes)


@pytest.mark.parametrize(
    "text",
    [
        'server = true\ndatacenter = "a"\nbootstrap_expect = 999999999',
        "zookeeper:\n  replicas: 999\n  tickTime: 2000\n",
        "metadataVersion: 4\nkind: KafkaNodePool\nspec:\n  replicas: 999999999\n  roles: [controller]\n",
        "ZOO_SERVERS=999\nZOO_TICK_TIME=2000\n",
    ],
)
def test_servers_are_counted_before_they_are_made(text: str) -> None:
    with pytest.raises(Refused) as told:
        read_cluster(text)
    assert told.value.code == "count"


@pytest.mark.parametrize(
    "text",
    [
        "tickTime=2000\nserver.{}=a:2888:3888",
        "tickTime: 2000\nzookeeper_hosts:\n  - host: a\n    id: {}\n",
        "kind: KafkaNodePool\nspec:\n  replicas: {}\n  roles: [controller]\n",
        "tickTime={}\nserver.1=a:2888:3888",
        'datacenter = "a"\nbootstrap_expect = {}',
    ],
)
def test_a_number_of_5000_digits_is_no_number(text: str) -> None:
    """It is refused in a sentence, or it is as if it were not there."""
    with suppress(Refused):
        assert len(read_cluster(text.format("9" * 5_000)).names) <= 3


def test_a_value_that_is_used_often_is_written_so_often_only() -> None:
    text = f"a={'b' * 50_000}\n" + "c=${a}\n" * 500
    written = sum(len(setting.value) for setting in read_written(text))
    assert MOST_FILLED <= written < MOST_FILLED + 150_000


def test_a_quote_after_a_backslash_begins_a_text_if_it_has_an_end() -> None:
    """A line of escaped quotes has none, and each is looked for."""
    words = read_written('start --dirs=C:\\"Program Files"\\kafka --id=1')
    assert {setting.path[-1]: setting.value for setting in words if setting.path[-1]} == {
        "dirs": 'C:\\"Program Files"\\kafka',
        "id": "1",
    }
    assert work(read_cluster, '\\"' * 5_000) < 3 * max(FREE, work(read_cluster, "\\'" * 5_000))


def test_a_line_of_a_table_has_an_end() -> None:
    with pytest.raises(Refused, match="Line 2"):
        read_round_trips("a b 1ms\na c " + "1" * LONGEST_LINE)


def test_a_line_break_in_a_value_stays_in_its_comment() -> None:
    value = json.dumps("shell(/a.sh\n--now\x01)")[1:-1].encode().decode("unicode_escape")
    text = "".join(
        f"<property><name>{name}</name><value>{value}</value></property>"
        for name, value in (("dfs.ha.namenodes.x", "nn1,nn2"), ("dfs.ha.fencing.methods", value))
    )
    cluster = read_cluster(f"<configuration>{text}</configuration>")
    assert load_scenario(write_scenario(cluster), "x").config.nodes
    assert config_of(cluster) is None


def test_settings_are_counted() -> None:
    assert len(read_written("\n".join(f"a{n}=1" for n in range(MOST_SETTINGS + 5)))) == MOST_SETTINGS


def test_elements_within_elements_have_an_end() -> None:
    """What lies deeper is not read."""
    deep = "<configuration>" + "<a>" * 2 * DEEPEST + "<b>1</b>"
    assert max(len(setting.path) for setting in read_written(deep)) <= DEEPEST + 1


def test_texts_within_texts_have_an_end() -> None:
    text = "a=1"
    for _ in range(2 * DEEPEST):
        text = "b: |\n" + indent(text, "  ")
    assert max(len(setting.path) for setting in read_written(text)) <= DEEPEST + 1


def test_a_table_and_a_configuration_have_a_length() -> None:
    with pytest.raises(Refused, match=str(MOST_ROWS)):
        read_round_trips("".join(f"a{n} b{n} 1ms\n" for n in range(MOST_ROWS + 1)))
    for texts in (("#" * (LARGEST + 1), ""), ("tickTime=1", "#" * (LARGEST + 1))):
        with pytest.raises(Refused) as told:
            read_cluster(*texts)
        assert told.value.code == "product-long"
