"""Rooms in a certain state, and how a visitor comes to them."""

from tests.browser.sizes import LAPTOP
from tests.people.controls import in_header
from tests.people.hands import GO_ON, STEP_PACE, Hands
from tests.people.held import CONTEXT
from tests.people.rooms import room_at

SEVEN_SERVICES = ["raft", "zookeeper", "quorum", "multi-paxos", "paxos", "2pc", "3pc"]
CALM = {
    "zookeeper": {"maxSessionTimeout": "1h", "tick": "500ms"},
    "client-zookeeper": {"sessionTimeout": "1h"},
}


def open_room(open_page, room, query="", **options):
    """Open it for its driver."""
    return open_page(room.driver.replace("#", f"{query}#"), **{"size": LAPTOP} | options)


def enter(open_page, service="raft", size=LAPTOP, script=STEP_PACE, **options):
    """Open a tab of the live room, in a fresh copy."""
    hands = Hands(open_page(f"/live?show={service}", size, script=script, **options))
    hands.start_over()
    return hands


def zookeeper(served):
    return room_at(served, 2500, playing=True, speed=1, services=["zookeeper"], nodes=3, options=CALM)


def split_transfer(served):
    """Return a room in which a partition has split a transfer of 3PC, and was healed."""
    steps = {"10ms": "request c1 transfer 1000 at n1", "45ms": "partition n1 n2 | n3 n4 n5", "2s": "heal"}
    script = [{"at": at, "do": [command]} for at, command in steps.items()]
    cluster = {"services": ["3pc", "2pc"], "nodes": 5, "clients": 1, "network": {"delay": "10ms"}}
    return room_at(served, 3000, playing=True, script=script, **cluster)


def commands(room):
    """Return what people have done on the room's own branch."""
    return [command for _, _, command in room.served.hub.rooms[room.id].tree.current.timeline.journal]


def disc(page, node):
    return page.locator(f'.node[data-node="{node}"] .body')


def tab(page, name):
    return in_header(page, ".lens-tabs").get_by_role("button", name=name, exact=True)


def side_by_side(page):
    """Open that dialog over the quiet view. Its button is among the tools of *Details*."""
    page.wait_for_selector(".ready")
    page.evaluate(f"{CONTEXT}.actions.run('page.compare')")


def heal(page):
    """Time stands still in a story, so the key plans the repair, and *Go on* makes it."""
    page.wait_for_function(f"() => {CONTEXT}.hands?.collectsMarks")  # until then, the key would heal at once
    page.keyboard.press("h")
    page.locator('[data-action="hands.clear"]').wait_for()
    page.locator(GO_ON).click()
