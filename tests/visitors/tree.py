"""A visitor of the tab that shows ZooKeeper's tree."""

from itertools import groupby

from app.sim.config import ClusterConfig
from tests.rooms.people import make_room
from tests.visitors.visitors import Browser, Control, Visitor


def arrive(browser: Browser, seed: int = 1, nodes: int = 3, **settings: object) -> Visitor:
    config = {"services": ["zookeeper"], "nodes": nodes, "clients": 1, "seed": seed}
    room = make_room(ClusterConfig.model_validate(config))
    room.tree.current.timeline.advance(1_000_000)
    visitor = Visitor(room, browser, "zookeeper&picture=tree", **{"speed": "double"} | settings)
    assert visitor.look_until(lambda: "tree-queue" in visitor.page.names.values(), patience=2000)
    return visitor


def button(name: str) -> Control:
    return f"invitation.zookeeper.tree-{name}", None


def story(visitor: Visitor, control: Control) -> str:
    """Press, watch to the end, and return the kinds of the beats that tell a fact."""
    earlier, beats = visitor.page.action, dict[int, str]()
    visitor.look(control=control)
    assert visitor.look_until(lambda: visitor.page.action not in (None, earlier), 10), visitor.said

    def is_over() -> bool:
        beats[(visitor.page.step or [0])[0]] = visitor.page.beat.removeprefix("beat.tree.")
        return visitor.page.is_over

    assert visitor.look_until(is_over, 60), visitor.said
    assert visitor.untrue == {}
    return " ".join(kind for kind, _ in groupby(beats.values())).removeprefix("asks ")


def write_until(visitor: Visitor, type: str) -> None:
    """Stop a change of the setting at a message of that type. A repeated press would skip past it."""
    visitor.look_for(5)
    visitor.look(control=("time.stop", None))
    visitor.room.command("tell c1 zk 'set /config price=1'", None)
    branch = visitor.room.tree.current
    while not any(m["type"] == type for m in branch.timeline.view()["messages"].values()):
        visitor.room._publish(branch, branch.timeline.advance(branch.timeline.time + 5000), True)
    visitor.look_for(3)
    visitor.goes_on = True
