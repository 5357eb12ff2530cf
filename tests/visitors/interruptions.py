"""What can interrupt a page in the middle of a story."""

from collections.abc import Callable

from tests.visitors.tabs import Tab, World

INTERRUPTIONS: dict[str, Callable[[Tab], object]] = {
    "hidden": lambda tab: tab.hide(15),
    "reloaded": lambda tab: tab.reload(),
    "without its player": lambda tab: tab.reload(imports_fail=5),
    "disconnected": lambda tab: tab.lose_connection(5),
    "stalled": lambda tab: tab.stall(25),
    "restarted": lambda tab: tab.world.restart_server(3),
    "restarted and reloaded": lambda tab: (tab.world.restart_server(0), tab.reload()),
}


def having(world: World, role: str) -> list[str]:
    nodes = world.branch.timeline.view()["nodes"]
    states = {id: node["services"].get("raft") for id, node in nodes.items() if node["status"] == "up"}
    return [id for id, service in states.items() if service and service["state"]["role"] == role]


def crash_leader(tab: Tab, until_index: int = 1, action: str = "node.click") -> None:
    """Crash the leader, and press Next up to that beat."""
    [leader] = having(tab.world, "leader")
    tab.do(action, leader if action == "node.click" else f"crash {leader}")
    tab.world.run_until(lambda: tab.screen.beat)
    while tab.screen.index < until_index:
        tab.do("story.go")
        tab.world.run(0.3)


def interrupt(tab: Tab, how: str) -> None:
    """Interrupt a page, and give it the time to come back."""
    INTERRUPTIONS[how](tab)
    tab.world.run(1)
    tab.world.run_until(lambda: tab.is_well)
    tab.world.run(3)


def is_at_result(tab: Tab) -> bool:
    return tab.screen.beat.startswith("conclusion.") and tab.screen.index == tab.screen.count - 1 > 0
