"""Several actions in a lesson's *Try it* end with their outcome and its cause."""

import pytest

from tests.visitors.try_it import accept, try_it


def said_after(browser, moment, actions):
    """Return all captions. An action is a button's name, a partition, or a node's control and the node."""
    visitor = try_it(browser, *moment.split())
    visitor.look_for(1)
    visitor.room.tree.current.playing = True
    for action in actions.split("; "):
        name, _, node = action.partition(" ")
        if "|" in action:
            visitor.look(control=("network.partition", [side.split() for side in action.split("|")]))
        elif node:
            visitor.look(control=(f"node.{name}", node))
        else:
            accept(visitor, name)
        visitor.look_for(1)
        assert visitor.look_until(lambda: visitor.page.is_over)
    assert visitor.untrue == {}
    return " ".join(visitor.said)


@pytest.mark.parametrize(
    ("moment", "actions", "words"),
    [
        ("kafka-acks slow", "click n3", "but the minimum is 2"),
        ("kafka-acks slow", "click n3; heal", "x is now committed"),
        ("kafka-leader watermark", "n1 c1 | n2 n3 zk c2; still; heal", "is no longer in any log"),
        ("kafka-leader crash", "restart", "n1 is in sync again"),
        ("pbft commit", "read-key", "“read x”"),
        ("raft-survive write", "still; still", "x=7"),
        ("kafka-leader start", "click n3; click n1", "but the minimum is 2"),
        ("generals camp", "n4 | n1 n2 n3; still", "make the same choice"),
        ("proof-of-work pay", "click n1; luck", "running miners accepted it"),
        ("kafka-epochs tail", "click n1", "acknowledged with acks=1"),
        ("raft-figure-8 c-three", "click n1", "no server has marked it as committed"),
        ("ordered-delivery causal", "pause-one; click n3", "A pause loses no messages"),
        ("snapshot marker", "n1 | n2 n3; heal", "Snapshot 1 stays incomplete"),
        ("mutual-exclusion defer", "pause n1; still; click n1", "n2 entered"),
        ("mutual-exclusion printer", "n3 | n1 n2; still; heal; enter", "request comes first"),
        ("proof-of-work pay", "pay", "The payment of coin60"),
    ],
)
def test_the_outcome_is_told(browser, moment, actions, words):
    assert words in said_after(browser, moment, actions)


@pytest.mark.parametrize(
    ("moment", "actions", "words"),
    [
        ("generals two", "click n1; still; click n2; click n2", "has given an order"),
        ("pbft replicas", "n1 | n2 n3 n4; still", "n1 assigned sequence number 1 to x=5. The backups"),
        ("pbft view", "n2 | n1 n3 n4; still; heal", "done so (n1"),
        ("kafka-epochs diverge", "click n2; click n2", "has been lost"),
    ],
)
def test_what_has_not_happened_is_not_told(browser, moment, actions, words):
    assert words not in said_after(browser, moment, actions)
