"""The server reads an experiment's link as the browser does, and a frozen configuration never changes."""

import hashlib
import json
import re
from xml.etree.ElementTree import fromstring

import msgspec
import pytest

from app.pictures.player import pack
from app.resources import SCENARIOS
from app.sim.config import read_config, read_journal_config, shortest_values
from app.sim.errors import Refused
from app.sim.frozen import FROZEN
from app.sim.scenario import read_file
from app.web.experiment_links import SharedAction, read_experiment
from tests.released.stored import HERE

SAMPLES = json.loads((HERE / "experiment-links.json").read_text(encoding="utf-8"))
DIGESTS = {
    "live-1": "5655163c3958e8d4",
    "live-2": "44d9ad7abc6c15f4",
    "live-3": "0ee1e0e48f859bcb",
    "live-4": "675bbcc71161791f",
}


def as_in_browser(action: SharedAction) -> dict:
    fields = {name: value for name, value in action._asdict().items() if value is not None}
    return json.loads(msgspec.json.encode(fields))


@pytest.mark.parametrize("name", SAMPLES)
def test_a_link_is_read_as_it_was_written(name):
    found = read_experiment(SAMPLES[name]["packed"])
    assert SAMPLES[name]["experiment"] == {
        "journal": found.journal.model_dump(mode="json"),
        "actions": [as_in_browser(action) for action in found.actions],
        "pose": found.pose and as_in_browser(found.pose),
        "title": found.title,
        "isReworded": found.is_reworded,
    }


def test_a_bad_link_says_whether_it_is_cut():
    texts = ["{}", "{}\n[]", '{}\n[[],[],[],[],null,"",0]', '{}\n[[1],[1],[""],[[7,"a","",[]]],null,"",0]']
    damaged = [f"{len(data)}.{data}z" for data in ["AAAA", *(pack(text.encode()) for text in texts)]]
    for packed, code in [
        (SAMPLES["told"]["packed"][:-9], "link-cut"),
        *((it, "link-damaged") for it in damaged),
    ]:
        with pytest.raises(Refused) as refusal:
            read_experiment(packed)
        assert refusal.value.code == code


def test_no_frozen_configuration_has_changed():
    assert {
        name: hashlib.sha256(json.dumps(it).encode()).hexdigest()[:16] for name, it in FROZEN.items()
    } == DIGESTS


def test_the_live_room_is_frozen():
    """If this fails, the live room has changed: add its configuration to app/sim/frozen.py."""
    live = read_file(SCENARIOS / "live.toml").config.model_copy(update={"seed": 99, "scenario": None})
    values = shortest_values(live)
    assert set(values) == {"frozen", "seed"}
    assert read_journal_config(values).text == live.text


def test_any_configuration_comes_back_from_its_shortest_values():
    for config in (read_config({}), read_config({"services": ["paxos"], "edition": 3, "nodes": 3})):
        assert read_journal_config(shortest_values(config)).text == config.text


def test_an_unknown_frozen_configuration_is_of_a_newer_release():
    with pytest.raises(Refused, match="newer release"):
        read_journal_config({"frozen": "live-99"})


@pytest.mark.parametrize(
    ("query", "title"),
    [
        ("show=raft", "with Raft"),
        (f"show=paxos%23e=400.{'A' * 400}z", "with Paxos"),
        ("show=%3Cb%3E", "a distributed"),
    ],
)
def test_a_chats_preview_names_the_protocol_and_no_address_without_the_experiment(served, query, title):
    page = served.http.get(f"/open?{query}", headers={"accept": "text/html"}).text
    card = dict(re.findall(r'property="og:(\w+)" content="([^"]*)"', page))
    assert title in card["title"]
    assert "url" not in card
    assert "/embed/picture.png?protocol=" in card["image"]
    assert card["image"].endswith("caption=false")


@pytest.mark.ci
def test_a_picture_can_be_had_without_its_sentence(served):
    told, silent = (
        served.http.get(f"/embed/picture.svg?protocol=raft{it}").text for it in ("", "&caption=false")
    )
    *_, caption, _font = fromstring(told)
    sentence = "".join(caption.itertext())
    assert len(sentence.split()) > 3
    assert sentence not in "".join(fromstring(silent).itertext())
