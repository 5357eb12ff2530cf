"""The names by which lessons and scenarios point at things in the picture (docs/reference/lessons.md)."""

from __future__ import annotations

import re
from typing import Protocol

from app.sim.errors import find

ON_BOARD = re.compile(r"column \S.*|phase [1-9]|commit line|remark|note (\S+)|(\S+) at \S.*")
"""What a board shows. The groups are the node whose row it is in."""
MEASURES = ("times", "delays", "votes", "losses", "connections", "timers", "machines")
"""What the figure adds while it is in focus: static/js/figure/stage/measures.js."""
ONLY_IF_NAMED = ("cversion", "numChildren")
"""The topics that a step without `topics` does not print."""
ZNODE_FIELDS = ("version", "cZxid", "mZxid", "pZxid", *ONLY_IF_NAMED)
TOPICS = (
    "era", "order", "followers", "state", "key", "reason", "promise", "choice", "arrival",
    "watermark", "flush", "epoch", "isr", "controller", "lock", "servers", "session", "stat", *ZNODE_FIELDS,
)  # fmt: skip
"""The side facts that a board or a panel prints only if the step asks for them."""


class Cast(Protocol):
    """What a configuration puts into the picture."""

    nodes: list[str]
    clients: list[str]

    @property
    def message_types(self) -> set[str]: ...


def kind_of(name: str, config: Cast) -> str:
    """Return what kind of thing a name means. Raises Refused if the picture has no such thing."""
    if name in config.nodes:
        return "node"
    if name in config.clients or re.fullmatch(r"k\d+", name):
        return "client"
    if name in MEASURES:
        return "measure"
    if "->" in name:
        for end in name.split("->"):
            find(end.strip(), (*config.nodes, *config.clients), "unknown-node")
        return "link"
    if re.fullmatch(r"era \d{1,6}", name):
        return "era"
    if on_board := ON_BOARD.fullmatch(name):
        if row := on_board[1] or on_board[2]:
            find(row, config.nodes, "unknown-node")
        return "board"
    find(name, [*config.nodes, *config.clients, *config.message_types], "lesson-bound")
    return "message"
