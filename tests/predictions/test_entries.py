"""Where a fault puts an entry at stake, the question is about that entry."""

import pytest

from tests.judge.stakes import CUT_OFF, LOGS, WRITE, prepared, reaching
from tests.predictions.luck import endings_of

pytestmark = pytest.mark.ci

OTHER_WRITE = ("join c2", "request c2 put y 1 at {2}", 1000)


def question(ask, service, *steps):
    line, names = prepared(service, *steps[:-1])
    return line, ask(line, [steps[-1].format(*names)])


@pytest.mark.parametrize("service", LOGS)
@pytest.mark.parametrize(
    ("steps", "reason"),
    [
        ([*reaching(0), "crash {0}"], "unseen"),
        ([*reaching(2), "crash {0}"], "overlap"),
        ([*reaching(4), "crash {1}"], "leader"),
        ([*reaching(4), CUT_OFF], "unseen"),
        ([CUT_OFF, WRITE, "pause c1", 2000, *OTHER_WRITE, "resume c1", 3000, "heal"], "replaced"),
    ],
)
def test_the_key_holds_whoever_wins(ask, service, steps, reason):
    line, asked = question(ask, service, *steps)
    assert asked["reason"] == f"survives.{reason}"
    assert endings_of(line, asked) == {asked["truth"]}


@pytest.mark.parametrize("service", ["raft", "multi-paxos"])
@pytest.mark.parametrize("is_arranged", [False, True])
def test_an_entry_on_one_follower_can_end_either_way(ask, service, is_arranged):
    *write, first, second, third = reaching(1)
    line, names = prepared(service, *write, *([] if is_arranged else [first, second, third]))
    commands = [first, second, third, "crash {0}"] if is_arranged else ["crash {0}"]
    asked = ask(line, [it.format(*names) for it in commands])
    assert (asked["truth"], asked["reason"]) == ("either", "survives.race")
    assert endings_of(line, asked) == {"yes", "no"}


def test_zab_is_asked_too_because_any_server_may_be_slow(ask):
    _, asked = question(ask, "zab", *reaching(1), "crash {0}")
    assert asked["truth"] == "either"
    assert "Any server may be slow" in asked["words"]["text"]
