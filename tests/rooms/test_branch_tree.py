"""A room's tree of branches: who sees which, where a name leads, and which makes way."""

from types import SimpleNamespace

import pytest

from app.rooms.tree import Tree
from app.rooms.wire import At
from app.sim.errors import Refused
from tests.sweeping import for_each

FAMILY = [("b1", None, 0), ("b2", "b1", 20), ("b3", "b2", 10), ("b4", "b2", 30)]
COPIES = [("p1", "b1", 5), ("p2", "p1", 6), ("p3", "p1", 7)]


def tree_of(rows, current="b1", limit=9):
    """Each row has a name, its parent and the event of its fork. Earlier rows were used earlier."""
    branches = {
        id: SimpleNamespace(
            id=id, parent=parent, fork_seq=seq, fork_time=10 * seq, private=id[0] == "p", watchers={},
            last_used=used, timeline=SimpleNamespace(head=50), describe=id.lower,
        )
        for used, (id, parent, seq) in enumerate(rows)
    }  # fmt: skip
    tree = Tree(branches[current], limit)
    tree.hold(branches.values(), 4)
    return tree


def shape(tree):
    assert all(it.fork_time == 10 * it.fork_seq for it in tree)
    return [(it.id, it.parent, it.fork_seq) for it in tree]


def test_a_private_branch_is_seen_only_from_the_copies_that_came_from_it():
    tree = tree_of(FAMILY[:1] + COPIES)
    assert [tree.describe(it) for it in (None, "p1", "p2")] == [["b1"], ["b1", "p1"], ["b1", "p1", "p2"]]
    assert [tree.visible(it, "p2").id for it in ("b1", "p1", "p2")] == ["b1", "p1", "p2"]
    for name, own in (("p3", "p2"), ("p2", "p1"), ("p1", None), ("b9", None)):
        with pytest.raises(Refused):
            tree.visible(name, own)


def test_an_old_name_leads_to_its_successor_as_far_as_that_has_kept_the_past():
    tree = tree_of([("b1-3", None, 0)], "b1-3")
    assert [bool(tree.find(it)) for it in ("b1", "b1-2", "b1-4", "b2")] == [True, True, False, False]
    moments = [At("b1", 50, 7), At("b1", 51, 7), At("b1-3", 51, 7)]
    assert list(map(tree.is_discarded, moments)) == [False, True, False]
    assert [tree.locate(it) for it in moments[::2]] == [At("b1-3", 50, 7), At("b1-3", 51, 7)]
    with pytest.raises(Refused):
        tree.locate(moments[1])


def test_two_branches_share_the_events_up_to_the_earliest_fork_between_them():
    tree = tree_of([*FAMILY, ("b5", None, 3)])
    shared = {"b2 b4": 30, "b1 b4": 20, "b4 b3": 10, "b2 b2": 50, "b1 b5": 0}
    assert {it: tree.last_common_event(*map(tree.get, it.split())) for it in shared} == shared


def test_children_of_a_branch_that_goes_claim_no_more_common_past_than_they_have():
    removed, replaced = tree_of(FAMILY), tree_of([*FAMILY, ("b2-2", "b2", 25)])
    removed.remove(removed.get("b2"))
    assert shape(removed) == [FAMILY[0], ("b3", "b1", 10), ("b4", "b1", 20)]
    replaced.replace(replaced.get("b2"), replaced.get("b2-2"))
    assert shape(replaced) == [FAMILY[0], ("b3", "b2-2", 10), ("b4", "b2-2", 25), ("b2-2", "b1", 20)]


CHAIN = [*FAMILY[:3], ("b4", "b3", 30)]


@for_each(
    ("rows", "current", "limit", "keeping", "gone"),
    [
        (FAMILY + COPIES, "b1", 5, "", set()),
        (FAMILY + COPIES, "b1", 4, "", {"b3"}),
        (FAMILY, "b3", 4, "", {"b4"}),
        (CHAIN, "b4", 4, "", {"b2"}),
        (CHAIN, "b4", 4, "b2", {"b3"}),
    ],
)
def test_the_oldest_leaf_makes_way_or_else_one_on_the_way(rows, current, limit, keeping, gone):
    tree = tree_of(rows, current, limit)
    tree.make_way(tree.get(keeping))
    assert {id for id, *_ in rows} - {it.id for it in tree} == gone


@for_each(("watched", "left"), [("", ["b1"]), ("p1", ["b1", "p1"]), ("p3", ["b1", "p1", "p3"])])
def test_a_forgotten_copy_takes_along_only_what_nobody_needs(watched, left):
    tree = tree_of(FAMILY[:1] + COPIES)
    if watched:
        tree.get(watched).watchers["v"] = None
    assert [it.id for it in tree.copies()] == ["p1"] * (watched == "p1") + ["p2", "p3"]
    tree.forget("p2")
    assert tree.get("p1")
    tree.forget("p3")
    assert [it.id for it in tree] == left
