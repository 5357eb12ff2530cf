"""The story that follows a few commands in a small cluster."""

from app.sim.config import read_config
from tests.rooms.people import make_room

TRANSFER = "request c1 transfer 5 at n1"
ALL_DOWN = "crash n1; crash n2; crash n3; crash n4"
WRITE = "timeout n1 election; 200; request c1 put x 1 at n1"
PATIENT = {"options": {"client": {"timeout": "60s"}}}
RED = "tell n1 propose red; 200"


def keys_in(verdict):
    assert verdict["untrue"] == []
    return [sentence["key"].partition(".")[2] for sentence in verdict["told"]]


def story(judge, service, script, **config):
    """Return the keys of the last command's story. A number lets milliseconds pass, and a hop takes 20."""
    config = {"services": [service], "nodes": 4, "network": {"delay": "20ms"}} | config
    line = make_room(read_config(config)).tree.current.timeline
    *earlier, last = script.split("; ")
    for step in earlier:
        line.advance(line.time + 1000 * int(step)) if step.isdigit() else line.execute(step)
    return keys_in(judge.judge_next(line, last))
