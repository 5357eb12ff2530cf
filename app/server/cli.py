"""`quorumscope serve`, `backup`, `servers` and `healthcheck`."""

from __future__ import annotations

import argparse
import gc
import os
import sys
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING, Any

from app.arguments import host_or_nothing, port, positive_whole
from app.terminal import complain

if TYPE_CHECKING:
    from socket import socket

    from app.server.uvicorn_server import Server
    from app.settings import Settings

FOLDERS = ("lessons", "protocols")
"""Of one's own, which can be named."""


def add_serve(commands: Any) -> None:
    """Add the command to the program's. What it needs is imported when it runs."""
    serve = commands.add_parser("serve")
    serve.add_argument("--port", metavar="N", type=port, help="port to serve on; 0 takes a free one")
    serve.add_argument("--lessons", metavar="DIR", help="a folder with lessons of your own")
    serve.add_argument("--protocols", metavar="DIR", help="a folder with protocols of your own")
    serve.add_argument(
        "--workers", metavar="N", type=positive_whole, help="number of processes (they need PostgreSQL)"
    )
    serve.add_argument(
        "--network",
        metavar="ADDRESS",
        nargs="?",
        const="",
        type=host_or_nothing,
        help="let phones and other computers in; this computer's address in the network is found, or given",
    )
    serve.add_argument("--worker", nargs=3, help=argparse.SUPPRESS)
    serve.set_defaults(run=_run_serve)


def add_backup(commands: Any) -> None:
    """Add the command to the program's."""
    backup = commands.add_parser("backup")
    backup.add_argument("target", metavar="FILE", help="a file that does not exist; - is standard output")
    backup.set_defaults(run=_run_backup)


def add_servers(commands: Any) -> None:
    """Add the command to the program's."""
    servers = commands.add_parser("servers")
    servers.set_defaults(run=_run_servers)


def add_healthcheck(commands: Any) -> None:
    """Add the command to the program's."""
    health = commands.add_parser("healthcheck")
    health.set_defaults(run=_run_healthcheck)


def _run_serve(given: argparse.Namespace) -> int:
    from app.server.wings import wings
    from app.settings import load_settings

    settings = _as_given(load_settings(), given)
    for wing in wings():
        wing.check(settings)
    return _serve(settings, given)


def _run_backup(given: argparse.Namespace) -> int:
    from app.settings import load_settings
    from app.storage.backup import back_up
    from app.storage.file import CannotKeep

    source = load_settings().database
    try:
        back_up(source, given.target)
    except CannotKeep as error:
        return complain(str(error), 1)
    print(f"Copied all of {Path(source).absolute()}.", file=sys.stderr)
    return 0


def _run_servers(_: argparse.Namespace) -> int:
    from app.settings import load_settings
    from app.storage.cli import list_servers

    return list_servers(load_settings().database)


def _run_healthcheck(_: argparse.Namespace) -> int:
    from app.settings import load_settings

    return _healthcheck(load_settings())


def _as_given(settings: Settings, given: argparse.Namespace) -> Settings:
    """Return the settings with the port and the data folders that the command line names."""
    named = {name: getattr(given, name) for name in FOLDERS}
    chosen: dict[str, Any] = {name: Path(folder) for name, folder in named.items() if folder}
    if given.port is not None:
        chosen["port"] = given.port
    return settings.model_copy(update=chosen)


def _serve(settings: Settings, given: argparse.Namespace) -> int:
    from app.own_address import NoNetwork
    from app.server.local_network import listen_to_network
    from app.server.uvicorn_server import CannotListen, build, listen
    from app.server.workers import run_workers
    from app.settings import PREFIX
    from app.storage.file import CannotKeep
    from app.storage.remote import is_remote

    if given.workers is not None and sys.platform == "win32":
        return complain(
            "On Windows no two processes share a port: start several servers, each on a port of its own.",
            2,
        )
    if given.workers is not None and not is_remote(settings.database):
        return complain("Several workers need a PostgreSQL database: see docs/deployment.md.", 2)
    follows_network = False
    try:
        settings = _with_stored_token(settings)
        if given.worker is not None:
            return _work(settings, *given.worker)
        if given.network is None:
            sock = listen(settings)
        else:
            follows_network = not given.network and not settings.public_url
            sock, settings = listen_to_network(settings, given.network)
    except (CannotKeep, CannotListen, NoNetwork) as error:
        return complain(str(error), 1)
    _print_addresses(settings, sock, is_for_class=given.network is not None)
    if given.workers is not None:
        options = {name: getattr(given, name) for name in (*FOLDERS, "port")}
        arguments = [f"--{name}={value}" for name, value in options.items() if value is not None]
        os.environ[f"{PREFIX}PUBLIC_URL"] = settings.public_url  # found out once, for all of them
        return run_workers(given.workers, sock, arguments)
    server = build(settings)
    if follows_network:
        server.follow_network(settings.host)
    return _run_server(settings, server, [sock])


def _print_addresses(settings: Settings, sock: socket, is_for_class: bool) -> None:
    """Give a teacher the address that `make run` prints, for which the browser has stored their plans. At the
    network's plain HTTP address, a page could not keep the screen awake either."""
    from app.server.uvicorn_server import address_of
    from app.settings import EVERYWHERE
    from app.storage.opening import where_stored

    host = sock.getsockname()[0]
    address = public = settings.public_url or address_of(sock) + settings.prefix
    if is_for_class and public.startswith("http:") and host in (*EVERYWHERE, "127.0.0.1", "::1"):
        address = address_of(sock) + settings.prefix
    print(f"Quorumscope is at {address}")
    if settings.live:
        print(f"Drive the live cluster: {address}/live#driver={settings.live_token.get_secret_value()}")
    if is_for_class:
        print(f"Open a class on this computer: {address}/teach")
        print(f"Students join at {settings.start_of_links}/join")
    if settings.host in EVERYWHERE and not settings.public_url:
        print("Other computers know this one by another address: name it with QUORUMSCOPE_PUBLIC_URL.")
    print(where_stored(settings.database))
    sys.stdout.flush()


def _work(settings: Settings, parent: str, folder: str, shared: str) -> int:
    """Run the server as one of several workers (app/server/workers.py). Raises CannotListen."""
    from socket import socket

    from app.server.uvicorn_server import build, listen

    own = listen(settings.model_copy(update={"port": 0}))
    if settings.address:  # of them all
        host = settings.address.rpartition(":")[0]
        settings = settings.model_copy(update={"address": f"{host}:{own.getsockname()[1]}"})
    server = build(settings)
    server.work_beside(Path(folder), int(parent))
    return _run_server(settings, server, [own, socket(fileno=int(shared))])


def _run_server(settings: Settings, server: Server, sockets: list[socket]) -> int:
    gc.freeze()  # what was imported stays: the first search for garbage need not go through it
    _allow_connections(settings)
    with suppress(KeyboardInterrupt):  # uvicorn has stopped as it should, and says so once more
        server.run(sockets=sockets)
    return 1 if server.start.has_failed else 0


def _allow_connections(settings: Settings) -> None:
    """Raise this process's limit of open files so that everybody can connect, and complain if the system
    allows too few. People count twice, because a pupil's phone has two connections: one for the class, one
    for its room."""
    from app.server.open_files import OTHERS, allow

    people, clients = settings.max_connections, settings.zookeeper_max_connections * settings.zookeeper
    allowed = allow(2 * people + clients)
    if allowed is not None and allowed < 2 * people + clients + OTHERS:
        enough = max(0, allowed - OTHERS) // 2
        complain(
            f"This process may open {allowed} files, enough for about {enough} people at once; "
            "docs/deployment.md says how to allow more.",
            0,
        )


def _with_stored_token(settings: Settings) -> Settings:
    """Return the settings with the live room's token from the database, unless one is set. Raises CannotKeep
    if the database cannot be used."""
    from pydantic import SecretStr

    from app.storage.opening import secret

    token = secret(settings.database, "live-token")
    if "live_token" in settings.model_fields_set:
        return settings
    return settings.model_copy(update={"live_token": SecretStr(token)})


def _healthcheck(settings: Settings) -> int:
    from urllib.error import HTTPError
    from urllib.request import ProxyHandler, build_opener

    host = {"0.0.0.0": "127.0.0.1", "::": "[::1]"}.get(settings.host, settings.host)
    address = f"http://{host}:{settings.port}"
    try:
        with build_opener(ProxyHandler({})).open(f"{address}/healthz", timeout=2):
            return 0
    except HTTPError:
        return complain(f"The server at {address} runs, but needs a restart: its log says why.", 1)
    except OSError as error:
        if isinstance(getattr(error, "reason", error), TimeoutError):
            return complain(f"The server at {address} does not answer within two seconds.", 1)
        return complain(
            f"No server answers at {address}. Start one with 'quorumscope serve', or name another with "
            "QUORUMSCOPE_HOST and QUORUMSCOPE_PORT.",
            1,
        )
