"""Show what the working tree has changed on the pages since a commit. Differences are no failure."""

from __future__ import annotations

import asyncio
import os
import shutil
import socket
import subprocess
import sys
import time
from argparse import ArgumentParser
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from fnmatch import fnmatch
from pathlib import Path
from tempfile import TemporaryDirectory

import httpx
from playwright.async_api import Browser, async_playwright

from scripts.looks import server
from scripts.looks.camera import PATIENCE_S, WINDOWS, Shot, take
from scripts.looks.pages import VIEWS, View
from scripts.looks.sheets import Pair, Row, worth_a_look, write_sheets
from scripts.screenshots import FLAGS, ROOT
from tests.find_chromium import find

OUT = ROOT / "build" / "looks"
SCROLLBARS = "--hide-scrollbars"
STEADY = ("--disable-partial-raster", "--in-process-gpu", "--js-flags=--no-opt --no-maglev")
"""A shape that is drawn in parts gets other edges. The rest saves time on pages that live for a second."""
SETTINGS = {
    "HOST": "127.0.0.1",
    "DATABASE": ":memory:",
    "ZOOKEEPER": "false",
    "LIVE_LOOPBACK_DRIVES": "false",
    "ROOMS_PER_MINUTE": "10000",
}

Shots = dict[tuple[str, str], Shot]
"""By the view's name and the window."""


class CannotLook(Exception):
    """One sentence for whoever has asked."""


def commit_named(name: str) -> str:
    asked = ["git", "rev-parse", "--verify", "--quiet", "--short", "--end-of-options", f"{name}^{{commit}}"]
    found = subprocess.run(asked, cwd=ROOT, capture_output=True, text=True, check=False)
    if found.returncode:
        raise CannotLook(f"Git knows no commit {name!r} here.")
    return found.stdout.strip()


def views_named(patterns: list[str]) -> list[View]:
    for pattern in patterns:
        if not any(fnmatch(view.name, pattern) for view in VIEWS):
            raise CannotLook(
                f"No page is called {pattern!r}. There are: {', '.join(it.name for it in VIEWS)}."
            )
    return [view for view in VIEWS if any(fnmatch(view.name, it) for it in patterns or ["*"])]


@contextmanager
def checkout(commit: str) -> Iterator[Path]:
    with TemporaryDirectory(prefix="quorumscope-looks-") as folder:
        archive = subprocess.run(["git", "archive", commit], cwd=ROOT, capture_output=True, check=True)
        subprocess.run(["tar", "-x", "-C", folder], input=archive.stdout, check=True)
        yield Path(folder)


def free_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as listener:
        port: int = listener.getsockname()[1]
        return port


@contextmanager
def serving(tree: Path, port: int, folder: Path) -> Iterator[str]:
    """Serve the code in `tree`, with today's packages. The log goes to `folder`."""
    address, log, platforms = f"http://127.0.0.1:{port}", folder / "server.log", folder / "platforms.toml"
    folder.mkdir(parents=True)
    platforms.write_text(f'register = ["{address}"]')  # any platform turns on the pages for LTI
    settings = SETTINGS | {"PORT": str(port), "LTI": str(platforms)}
    env = {name: value for name, value in os.environ.items() if not name.startswith("QUORUMSCOPE_")}
    env |= {f"QUORUMSCOPE_{name}": value for name, value in settings.items()} | {"PYTHONPATH": str(tree)}
    command = [sys.executable, "-P", server.__file__]
    with log.open("w") as file, subprocess.Popen(command, cwd=tree, env=env, stdout=file, stderr=file) as run:
        try:
            if not _becomes_ready(run, address):
                raise CannotLook(f"The server did not start: see {os.path.relpath(log)}.")
            yield address
        finally:
            run.terminate()


def _becomes_ready(run: subprocess.Popen[bytes], address: str) -> bool:
    end = time.monotonic() + PATIENCE_S
    with httpx.Client(trust_env=False) as http:
        while run.poll() is None and time.monotonic() < end:
            with suppress(httpx.TransportError):
                if http.get(f"{address}/readyz").is_success:
                    return True
            time.sleep(0.2)
    return False


async def take_all(browser: Browser, tree: Path, port: int, views: list[View], folder: Path) -> Shots:
    shots: Shots = {}

    async def take_each(some: list[View]) -> None:
        for view in some:
            for window in WINDOWS:
                file = folder / f"{view.name}-{window}.png"
                shots[view.name, window] = await take(browser, address, view, window, file)
            print(".", end="", flush=True)

    with serving(tree, port, folder) as address:
        await asyncio.gather(
            take_each([it for it in views if it.has_state]),
            take_each([it for it in views if not it.has_state]),
        )
    print()
    return shots


async def compare(old: Path, new: Path, views: list[View], out: Path) -> list[Row]:
    """Both servers use one port, one after the other, because some pages show their address."""
    chromium, port = find(), free_port()
    if chromium is None:
        raise CannotLook("No Chromium was found; name one with CHROMIUM=/path.")
    flags = [*(it for it in FLAGS if it != SCROLLBARS), *STEADY]
    async with async_playwright() as playwright:
        browser = await playwright.chromium.launch(
            executable_path=chromium, args=flags, ignore_default_args=[SCROLLBARS]
        )
        before = await take_all(browser, old, port, views, out / "before")
        after = await take_all(browser, new, port, views, out / "after")
    return [
        Row(view.name, {it: Pair(before[view.name, it], after[view.name, it]) for it in WINDOWS})
        for view in views
    ]


def look(since: str, patterns: list[str]) -> None:
    commit, views = commit_named(since), views_named(patterns)
    print(f"Taking {len(views)} pages from {commit}, then from the working tree …", flush=True)
    shutil.rmtree(OUT, ignore_errors=True)
    with checkout(commit) as old:
        found = worth_a_look(asyncio.run(compare(old, ROOT, views, OUT)))
    for sheet, rows in write_sheets(found, OUT).items():
        print(os.path.relpath(sheet), *(row.title for row in rows), sep="\n  ")
    print(f"Pages that differ or fail: {len(found)} of {len(views)}. Pictures: {os.path.relpath(OUT)}")


def main(arguments: list[str] | None = None) -> int:
    parser = ArgumentParser(prog="python -m scripts.looks", description=__doc__)
    parser.add_argument("--since", default="HEAD", metavar="COMMIT", help="what to compare with (HEAD)")
    parser.add_argument("--pages", default="", metavar="NAMES", help="only these, such as 'outage live-*'")
    given = parser.parse_args(arguments)
    try:
        look(given.since, given.pages.split())
    except CannotLook as reason:
        print(reason, file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
