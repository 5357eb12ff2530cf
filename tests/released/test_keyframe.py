"""A keyframe with excerpts opens whole."""

from app.sim.config import ClusterConfig
from app.sim.keyframe import excerpts_in, thaw
from tests.released.stored import HERE

CONFIG = ClusterConfig(services=["2pc"], clients=["c1"], seed=1, edition=12)


def test_the_moment_and_its_excerpt_come_back():
    data = (HERE / "keyframe-excerpts.bin").read_bytes()
    (excerpt,) = excerpts_in(data).values()
    assert (excerpt.since, excerpt.events[-1].seq) == (0, thaw(CONFIG, data).seq)
    assert {"begin", "commit"} <= {rule for event in excerpt.events for rule, _ in event.why}


def test_damaged_excerpts_do_not_cost_the_run():
    data = (HERE / "keyframe-excerpts.bin").read_bytes()[:-9]
    assert excerpts_in(data) == {}
    assert thaw(CONFIG, data).seq
