"""No story of cut or shortened logs contradicts that of the whole logs."""

from functools import cache

import pytest

from app.operate.logs.wording import write_story
from app.sim.errors import Refused
from tests.operate.logs.damaging import Whole, damage, raise_terms
from tests.operate.logs.judging import CLUSTERS, read_cluster, tell_files
from tests.operate.logs.wrappings import plain_files
from tests.sweeping import split

NAMES = sorted(folder.name for folder in CLUSTERS.iterdir())
SEEDS = 60
LATER = [("etcd34-graceful", 69), ("zk38-pause5", 68)]
CASES = [(name, seed) for name in NAMES for seed in range(SEEDS)] + LATER
ONCE_FALSE = [
    *(("consul17-minority", seed) for seed in (3, 12, 29)),
    *(("consul17-pause", seed) for seed in (1, 5, 6, 16)),
    *(("etcd34zap-followerout", seed) for seed in (0, 17, 49, 58)),
    *(("etcd34zap-leaderout", seed) for seed in (2, 20, 40, 43)),
    *(("etcd34-graceful", seed) for seed in (3, 8, 31)),
    *(("nomad111-minority", seed) for seed in (2, 5, 7, 15, 18, 39)),
    *(("zk38-pause", seed) for seed in (1, 2, 3, 29)),
    *LATER,
    ("etcd31-crash", 29),
    *(("nomad111json-leaderout", seed) for seed in (29, 45)),
    ("vault121-pause", 46),
    *(("zk393-crash", seed) for seed in (3, 28)),
]


@cache
def _read(name):
    texts = read_cluster(CLUSTERS / name)
    texts = texts if name.startswith("zk") else raise_terms(texts)
    return texts, Whole(texts)


def _find_false(name, seed):
    texts, whole = _read(name)
    how, left = damage(texts, f"{name}/{seed}")
    try:
        story = tell_files(plain_files(left))
    except Refused:
        return []
    assert all(write_story(story))
    return [
        f"{name}/{seed}, {how}: {it}" for it in whole.contradict(story, hides_gaps=how == "delete_stretches")
    ]


@pytest.mark.ci
@pytest.mark.parametrize("cases", split(CASES, ONCE_FALSE))
def test_no_fact_contradicts_the_whole_logs(cases):
    assert [false for name, seed in cases for false in _find_false(name, seed)] == []


def test_the_story_of_another_run_does_contradict():
    other = _read("etcd34zap-leaderout")[1].story
    kinds = {it.split()[0] for it in _read("etcd34zap-followerout")[1].contradict(other, hides_gaps=True)}
    assert {"event", "reign:", "outage"} <= kinds
