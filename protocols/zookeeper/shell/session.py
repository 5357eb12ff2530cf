"""Commands for the session, the ensemble and the shell itself. (`redo` needs the table of all commands:
commands.py.)"""

from __future__ import annotations

from protocols.zookeeper.operations import Reconfig
from protocols.zookeeper.paths import CONFIG
from protocols.zookeeper.shell.memory import Close, Connect, Quit, Shell
from protocols.zookeeper.shell.parse import CommandLine, Refused
from protocols.zookeeper.shell.texts import hexadecimal, stat_lines, state_lines

RECONFIG = (
    "[-s] [-v version] [[-file path] | [-members serverID=host:port1:port2;port3[,...]*]] | "
    "[-add serverId=host:port1:port2;port3[,...]]* [-remove serverId[,...]*]"
)


async def connect(shell: Shell, given: CommandLine) -> None:
    """zkCli would end the session and begin another; here it moves, with its ephemerals and watches."""
    server = given.words[0].partition(":")[0] if given.words else None
    there = server or shell.zk.server
    if shell.memory.closed or not shell.zk.session:
        said = f"Connecting to {there}"
    else:
        session = hexadecimal(shell.zk.session)
        said = f"Moving session {session} to {there} (zkCli ends the session and begins another)"
    shell.remember(closed=False)
    shell.action = Connect(server, said)


async def close(shell: Shell, given: CommandLine) -> None:
    shell.note_closed(*state_lines("Closed"))
    shell.action = Close()


async def leave(shell: Shell, given: CommandLine) -> None:
    if not shell.memory.closed:
        shell.note_closed(*state_lines("Closed"))
    shell.action = Quit()


async def history(shell: Shell, given: CommandLine) -> None:
    """Print the latest eleven lines, this one included."""
    for number in range(max(0, shell.memory.count - 11), shell.memory.count):
        shell.say(f"{number} - {shell.memory.line(number)}")


async def version(shell: Shell, given: CommandLine) -> None:
    shell.say("ZooKeeper CLI version: 3.8, as spoken by Quorumscope")


async def config(shell: Shell, given: CommandLine) -> None:
    """Print the members of the ensemble; with -c only the addresses for clients, in one line."""
    data, stat = await shell.zk.get(CONFIG, watch="w" in given.options)
    text = (data or b"").decode(errors="replace")
    shell.say(*(client_config(text) if "c" in given.options else text).split("\n"))
    if "s" in given.options:
        shell.say(*stat_lines(stat))


def client_config(text: str) -> str:
    """Return the configuration as clients need it, `0 n1:2181,n2:2181`: the version, and where each server
    has its port for clients, if that is told (`ConfigUtils`)."""
    *servers, version = text.split("\n")
    return f"{version.partition('=')[2]} {','.join(line.partition(';')[2] for line in servers)}"


async def reconfig(shell: Shell, given: CommandLine) -> None:
    """Ask the server to change the ensemble. The server has that switched off, and says so."""
    wanted = {"-file", "-members", "-add", "-remove"}
    if not wanted & set(given.words):
        raise Refused(f"reconfig {RECONFIG}")
    await shell.zk.call(Reconfig(" ".join(given.words)))
