"""The command line: the commands of the core, and those that the wings add."""

import argparse
import errno
import os
import signal
import sys
from collections.abc import Sequence
from contextlib import redirect_stdout
from importlib import import_module
from pathlib import Path
from typing import Any

from app import __version__
from app.server.wings import Command, wings
from app.sim.garbage import collect_rarely
from app.terminal import Complaint, complain, suit_terminal, written_to

CLOSED = {errno.EPIPE, errno.EINVAL} if sys.platform == "win32" else {errno.EPIPE}
"""What the system says to a program whose reader has gone."""
SIGPIPE = 13
CORE_COMMANDS = {
    "serve": Command("app.server.cli", "serve the rooms (settings: QUORUMSCOPE_…)"),
    "simulate": Command(
        "app.pictures.cli", "run a scenario and check its expectations", ("--protocols", "--output")
    ),
    "picture": Command(
        "app.python_api.cli",
        "draw a moment of a scenario (SVG, PNG), or a stretch of it that moves (GIF)",
        ("--protocols",),
    ),
    "quorum": Command(
        "app.quorum.cli",
        "compute what N, W and R promise, and how stale and how slow requests are",
        ("--output",),
    ),
    "site": Command("app.site.cli", "write everything as static files, for any web server"),
    "backup": Command("app.server.cli", "copy the whole database into one file, also while a server runs"),
    "move": Command("app.storage.cli", "copy all data into another, empty database"),
    "servers": Command("app.server.cli", "list the servers that share this database"),
    "healthcheck": Command("app.server.cli", "check whether the server with these settings works"),
}
COMMANDS = CORE_COMMANDS | {name: command for wing in wings() for name, command in wing.commands.items()}


def main(argv: Sequence[str] | None = None) -> int:
    """Run the program. Whatever takes time to import is imported in here, where Ctrl+C is no traceback
    either."""
    suit_terminal()
    collect_rarely()  # a tenth of the start went into searching what imports have made
    # It would look through all installed packages for plugins, which no model of ours has.
    os.environ.setdefault("PYDANTIC_DISABLE_PLUGINS", "__all__")
    try:
        return _run(argv)
    except KeyboardInterrupt:
        return 128 + signal.SIGINT
    except OSError as error:
        if error.errno not in CLOSED:
            raise
        # the reader (`| head`) has seen enough
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
        return 128 + SIGPIPE


def _run(argv: Sequence[str] | None) -> int:
    words = list(sys.argv[1:] if argv is None else argv)
    named = next((word for word in words if not word.startswith("-")), None)
    arguments = _parser(named).parse_args(words)
    try:
        if "own" in arguments:
            _read_protocols(arguments.own)
        with written_to(getattr(arguments, "instead_of_stdout", None)):
            code: int = arguments.run(arguments)
            sys.stdout.flush()
    except Complaint as complaint:
        return complain(str(complaint), 2)
    return code


def _parser(named: str | None) -> argparse.ArgumentParser:
    """Return the parser of the command line. It knows the command that is named, and imports what that needs.
    If there is none of that name, it can only list them all."""
    parser = argparse.ArgumentParser("quorumscope", description="Watch distributed consensus happen.")
    parser.add_argument("--version", action="version", version=f"quorumscope {__version__}")
    commands = parser.add_subparsers(title="commands", required=True, metavar="COMMAND")
    if named in COMMANDS:
        _add_command(commands, named)
    else:
        for name, command in COMMANDS.items():
            commands.add_parser(name, help=command.summary)
    return parser


def _add_command(commands: Any, name: str) -> None:
    """Add a command with its options."""
    add = getattr(import_module(COMMANDS[name].module), f"add_{name.replace('-', '_')}")
    add(commands)
    command = commands.choices[name]
    if "--protocols" in COMMANDS[name].options:
        command.add_argument(
            "--protocols", dest="own", metavar="DIR", help="a folder with protocols of your own"
        )
    if "--output" in COMMANDS[name].options:
        command.add_argument(
            "--output",
            dest="instead_of_stdout",
            type=Path,
            metavar="FILE",
            help="write the output to this file, in UTF-8",
        )


def _read_protocols(folder: str | None) -> None:
    """Read one's own protocols, from that folder or the setting's. What is wrong with one is printed; the
    others are there."""
    if folder is None and "QUORUMSCOPE_PROTOCOLS" not in os.environ:
        return
    from app.custom_protocols.shelf import ProtocolFolder
    from app.settings import load_settings

    home = Path(folder) if folder else load_settings().protocols
    with redirect_stdout(sys.stderr):  # what a file prints is no part of the answer
        for refused in ProtocolFolder(home).refresh() if home else ():
            complain(str(refused), 0)


if __name__ == "__main__":
    sys.exit(main())
