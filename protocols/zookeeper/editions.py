"""ZooKeeper in earlier editions, before each correction (see `protocols/edition.py`)."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, cast

from msgspec.structs import replace

from protocols.actor import Effects
from protocols.edition import (
    CORRECTED_ZOOKEEPER,
    IDENTITIES_END,
    NAMENODE_STATE_WATCHED,
    NO_CLIENT_ADDRESSES,
    SHELL_FOLLOWS_SESSION,
)
from protocols.zookeeper.actor import ZooKeeper
from protocols.zookeeper.client import Session
from protocols.zookeeper.client_state import ClientState, Task
from protocols.zookeeper.connections import ClientConnections
from protocols.zookeeper.operations import Acl, Reconfig
from protocols.zookeeper.programs import Program, Zk
from protocols.zookeeper.recipes.hdfs import zkfc
from protocols.zookeeper.shell import COMMANDS, Outcome, ShellMemory, run
from protocols.zookeeper.shell.memory import Shell
from protocols.zookeeper.shell.parse import CommandLine
from protocols.zookeeper.shell.quota import WARNING, checked_limit, write_limit
from protocols.zookeeper.state import ZooKeeperState
from protocols.zookeeper.tasks import ZooKeeperClient

# --- servers ------------------------------------------------------------------------------------------------


class NotifiesAnybody(ClientConnections):
    """A watch fires even for a client that may not read the znode."""

    def may_notify(self, s: ZooKeeperState, name: str, readers: tuple[Acl, ...]) -> bool:
        return True


class NamesClientAddresses(ZooKeeper):
    """/zookeeper/config names an address for clients at each server."""

    def configuration(self) -> bytes:
        *servers, version = super().configuration().decode().split("\n")
        lines = [f"{line};{name}:2181" for line, name in zip(servers, self.members, strict=True)]
        return "\n".join([*lines, version]).encode()


# --- sessions -----------------------------------------------------------------------------------------------


class FirstSession(Session):
    """Notes the watches of real clients too, and keeps only the latest lines of the shell."""

    def initial(self, durable: Mapping[str, Any]) -> ClientState:
        s = super().initial(durable)
        s.shell = ShellMemory()
        return s

    def notes_watches(self, s: ClientState) -> bool:
        return True


class KeepsLogins(Session):
    """Takes its identities from a closed session into the next one."""

    def forget_logins(self, s: ClientState) -> None:
        return


# --- the shell ----------------------------------------------------------------------------------------------


class ShellIgnoresSession(ZooKeeperClient):
    """Only its own `connect` opens a closed shell, and nothing waits for a session to be closed."""

    def is_closing(self, s: ClientState) -> bool:
        return False

    def reopen_shell(self, s: ClientState, out: Effects) -> None:
        return

    def finish_closing(self, s: ClientState, out: Effects) -> None:
        self.forget_logins(s)
        self.forget_session(s, out)


class FirstShell(ZooKeeperClient):
    """`setquota` warns only of the limit that it sets, and `reconfig` never prints its usage."""

    def program_of(self, task: Task) -> tuple[Program, tuple[Any, ...]]:
        program, args = super().program_of(task)
        return (run_first_shell if program is run else program), args


async def run_first_shell(zk: Zk, memory: ShellMemory, line: str) -> Outcome:
    return await run(zk, memory, line, FIRST_COMMANDS)


async def set_quota(shell: Shell, given: CommandLine) -> None:
    path, field, limit = await checked_limit(shell, given)
    stats = await write_limit(shell.zk, path, field, limit)
    what, used = ("count", stats.count) if field.startswith("count") else ("bytes", stats.size)
    if limit < used:
        shell.say(WARNING.format(what=what, now=used))


async def reconfig(shell: Shell, given: CommandLine) -> None:
    await shell.zk.call(Reconfig(" ".join(given.words)))


FIRST_COMMANDS = COMMANDS | {
    "setquota": replace(COMMANDS["setquota"], run=set_quota),
    "reconfig": replace(COMMANDS["reconfig"], run=reconfig),
}

# --- recipes ------------------------------------------------------------------------------------------------


class OverlooksRestart(ZooKeeperClient):
    """A failover controller of HDFS watches only its NameNode's health, not its state."""

    def program_of(self, task: Task) -> tuple[Program, tuple[Any, ...]]:
        program, args = super().program_of(task)
        return (trusting_zkfc if program is zkfc else program), args


async def trusting_zkfc(zk: Zk, *args: Any) -> None:
    await zkfc(cast(Zk, TrustingZk(zk)), *args)


class TrustingZk:
    """A `Zk` through which a healthy NameNode always seems to be in the state that was last asked of it."""

    def __init__(self, zk: Zk) -> None:
        self.zk = zk
        self.asked = "standby"

    def __getattr__(self, name: str) -> Any:
        return getattr(self.zk, name)

    async def rpc(self, node: str, method: str, micros: int) -> str:
        self.asked = STATES.get(method, self.asked)
        answer = await self.zk.rpc(node, method, micros)
        return self.asked if answer and method == "monitorHealth" else answer


STATES = {"transitionToActive": "active", "transitionToStandby": "standby"}

BEFORE = {
    NotifiesAnybody: CORRECTED_ZOOKEEPER,
    FirstSession: CORRECTED_ZOOKEEPER,
    FirstShell: CORRECTED_ZOOKEEPER,
    NamesClientAddresses: NO_CLIENT_ADDRESSES,
    KeepsLogins: IDENTITIES_END,
    OverlooksRestart: NAMENODE_STATE_WATCHED,
    ShellIgnoresSession: SHELL_FOLLOWS_SESSION,
}
