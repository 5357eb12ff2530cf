"""The sentences of a story, with their parameters."""

from app.sim.config import read_config
from app.sim.timeline import Timeline


def sentences(verdict):
    """Return the parameters of a true story's sentences, by key."""
    assert verdict["untrue"] == []
    fates = ("conclusion.entry.", "conclusion.answer.", "conclusion.waits")  # they come on top
    assert sum(not it["key"].startswith(fates) for it in verdict["told"]) <= 8
    return {it["key"].partition(".")[2]: it["params"] for it in verdict["told"]}


def story(judge, service, *steps, **config):
    """Return the story of the last step. A number is a wait in milliseconds."""
    line = Timeline(read_config({"services": [service], "nodes": 5, "clients": 1, "seed": 1} | config))
    for step in (1500, *steps[:-1]):
        line.advance(line.time + 1000 * step) if isinstance(step, int) else line.execute(step)
    return sentences(judge.judge_next(line, steps[-1]))
