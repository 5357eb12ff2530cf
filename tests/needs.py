"""The programs that tests need beside the locked packages.

`python -m tests.needs` installs those that are missing from the distribution, where it may do so without a
password, and with `basic` only Chromium and what is named after it. A test whose program is not here is
skipped, and the last line of the run says so. In continuous integration it fails.
"""

from __future__ import annotations

import ctypes
import os
import re
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterable
from functools import cache
from pathlib import Path
from typing import NamedTuple

import pytest

from tests.find_chromium import download, find

COMMAND = "sudo .venv/bin/python -m tests.needs"
"""What installs everything that is missing, on Debian and Ubuntu."""
UNPACKED = Path("/usr/local/lib/quorumscope-tests")
"""Programs whose packages would start a service. Here they lie without it."""
SERVICE = re.compile(r"(\S+-common|ssl-cert|debconf|init-system-helpers|lsb-base)\b")
"""What only the service needs."""
FONTS = Path("/usr/share/fonts/truetype")
LACKS = "lacks "
"""How the reason of a skipped test begins, before the name of what it needs."""


class Need(NamedTuple):
    """A program that tests need, and the Debian packages that it comes in."""

    is_here: Callable[[], object]
    packages: tuple[str, ...]
    is_service: bool = False


def has(*programs: str) -> Callable[[], bool]:
    """Return what tells whether one of these programs is on the path."""
    return lambda: any(map(shutil.which, programs))


def postgresql_programs() -> Path | None:
    """Return the folder of initdb and pg_ctl. Debian has one for each version."""
    on_path = [Path(there).resolve().parent for there in [shutil.which("initdb")] if there]
    places = (root / "usr/lib/postgresql" for root in (Path("/"), UNPACKED))
    return next(
        iter([*on_path, *(bin for at in places for bin in sorted(at.glob("*/bin"), reverse=True))]), None
    )


def mini_browser() -> Path | None:
    """Return WebKit's small browser, which its driver starts."""
    return next(Path("/usr/lib").glob("*/webkit2gtk-4.*/MiniBrowser"), None)


def _can_drive() -> bool:
    """Playwright's driver is a Node that needs this library."""
    try:
        ctypes.CDLL("libatomic.so.1")
    except OSError:
        return sys.platform != "linux"
    return True


def _has_chinese_fonts() -> bool:
    if not shutil.which("fc-list"):
        return sys.platform != "linux"
    return bool(subprocess.run(["fc-list", ":lang=zh"], capture_output=True, check=False).stdout)


NEEDS = {
    "Playwright's driver": Need(_can_drive, ("libatomic1",)),
    "Chromium": Need(find, ("chromium-headless-shell",)),
    "Firefox": Need(has("firefox-esr", "firefox"), ("firefox-esr",)),
    "WebKit": Need(
        lambda: has("WebKitWebDriver")() and has("Xvfb")() and mini_browser(), ("webkit2gtk-driver", "xvfb")
    ),
    "Orca": Need(
        lambda: all(has(program)() for program in ("orca", "xdotool", "Xvfb", "dbus-daemon", "pgrep")),
        ("orca", "xdotool", "xvfb", "at-spi2-core", "dbus-x11", "gsettings-desktop-schemas", "procps"),
    ),
    "Chinese fonts": Need(_has_chinese_fonts, ("fontconfig", "fonts-noto-cjk")),
    "DejaVu": Need((FONTS / "dejavu").exists, ("fonts-dejavu-core",)),
    "Roboto": Need((FONTS / "roboto").exists, ("fonts-roboto-unhinted",)),
    "rsvg-convert": Need(has("rsvg-convert"), ("librsvg2-bin",)),
    "nginx": Need(has("nginx"), ("nginx",), is_service=True),
    "caddy": Need(has("caddy"), ("caddy",), is_service=True),
    "haproxy": Need(has("haproxy"), ("haproxy",), is_service=True),
    "PostgreSQL": Need(postgresql_programs, ("postgresql",), is_service=True),
    "pgbouncer": Need(has("pgbouncer"), ("pgbouncer",), is_service=True),
}
BASIC = ("Playwright's driver", "Chromium")
"""All that `make test` needs."""


def look_everywhere() -> None:
    """Put the folders of services on the path: an ordinary user's lacks them."""
    there = os.environ["PATH"].split(os.pathsep)
    more = ["/usr/sbin", *(str(UNPACKED / "usr" / folder) for folder in ("bin", "sbin"))]
    os.environ["PATH"] = os.pathsep.join([*there, *(folder for folder in more if folder not in there)])


@cache
def is_here(name: str) -> bool:
    return bool(NEEDS[name].is_here())


def need(*names: str) -> None:
    """End the test that calls this if one of these is not here."""
    for name in names:
        if not is_here(name):
            (pytest.fail if "CI" in os.environ else pytest.skip)(LACKS + name)


def report(reasons: Iterable[str]) -> str:
    """Return what to say about tests that were skipped for these reasons. Empty if they lacked nothing."""
    lacking = [reason.partition(LACKS)[2] for reason in reasons if LACKS in reason]
    if not lacking:
        return ""
    tests = "1 test" if len(lacking) == 1 else f"{len(lacking)} tests"
    names = ", ".join(name for name in NEEDS if name in lacking)
    command = f"{COMMAND} basic" if set(lacking) <= set(BASIC) else COMMAND
    how = (
        f"This installs what is missing: {command}" if shutil.which("apt-get") else "Install what is missing."
    )
    return f"{tests} did not run, for lack of {names}. {how}"


# -- installing ----------------------------------------------------------------------------------------------


def main(names: Iterable[str]) -> None:
    """Install what is missing, as far as that can be done here without a question."""
    look_everywhere()
    missing = [name for name in names if not is_here(name)]
    if missing and shutil.which("apt-get") and (root := _root()) is not None:
        print(f"Installing what tests need and this machine lacks: {', '.join(missing)} …", flush=True)
        _install(root, [NEEDS[name] for name in missing])
        is_here.cache_clear()
    if not is_here("Chromium") and is_here("Playwright's driver"):
        print("Downloading a Chromium for the tests …", flush=True)
        download()


def _root() -> list[str] | None:
    """Return what stands before a command that root runs, or None if that would ask for a password."""
    if os.geteuid() == 0:
        return []
    sudo = ["sudo", "-n"]
    if (
        shutil.which("sudo")
        and subprocess.run([*sudo, "true"], capture_output=True, check=False).returncode == 0
    ):
        return sudo
    return None


def _install(root: list[str], needs: list[Need]) -> None:
    apt = [*root, "env", "DEBIAN_FRONTEND=noninteractive", "apt-get", "-qq", "-o", "Acquire::Retries=3"]
    _run([*apt, "update"])
    plain = [
        package for need in needs if not need.is_service for package in need.packages if _is_known(package)
    ]
    if plain:
        _run([*apt, "install", "-y", "--no-install-recommends", *plain])
    for need in needs:
        if need.is_service:
            for package in filter(_is_known, need.packages):
                _unpack(root, apt, package)


def _is_known(package: str) -> bool:
    return subprocess.run(["apt-cache", "show", package], capture_output=True, check=False).returncode == 0


def _unpack(root: list[str], apt: list[str], package: str) -> None:
    """Install the libraries that a package needs, but of itself only the files, in a folder of their own: no
    service starts, now or with the machine."""
    with tempfile.TemporaryDirectory() as folder:
        Path(folder).chmod(0o755)
        if not _run(["apt-get", "-qq", "download", package], cwd=folder):
            return
        (file,) = Path(folder).glob("*.deb")
        depends = subprocess.run(
            ["dpkg-deb", "-f", file, "Depends"], capture_output=True, text=True, check=True
        )
        wanted = [each for each in depends.stdout.strip().split(", ") if not SERVICE.match(each)]
        parts = [each.split()[0] for each in wanted if each.startswith("postgresql-")]
        libraries = [each for each in wanted if not each.startswith("postgresql-")]
        if libraries:
            _run([*apt, "satisfy", "-y", "--no-install-recommends", ", ".join(libraries)])
        _run([*root, "mkdir", "-p", str(UNPACKED)])
        _run([*root, "dpkg-deb", "-x", str(file), str(UNPACKED)])
    for part in parts:
        _unpack(root, apt, part)


def _run(command: list[str], cwd: str | None = None) -> bool:
    """Say in one line what a command complained of last."""
    done = subprocess.run(
        command, cwd=cwd, capture_output=True, text=True, stdin=subprocess.DEVNULL, check=False
    )
    if done.returncode:
        print((done.stderr.strip() or f"{command[0]} failed").splitlines()[-1], file=sys.stderr)
    return done.returncode == 0


if __name__ == "__main__":
    main((*BASIC, *sys.argv[2:]) if sys.argv[1:2] == ["basic"] else NEEDS)
