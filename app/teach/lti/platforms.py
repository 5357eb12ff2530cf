"""The learning platforms that may open classes here, from the operator's file: docs/reference/lti.md."""

from __future__ import annotations

import re
from importlib.util import find_spec
from pathlib import Path
from urllib.parse import unquote, urlsplit

import msgspec
import tomli

from app.installing import command_to_add

LOCAL = ("localhost", "127.0.0.1", "::1")


class Platform(msgspec.Struct, frozen=True, forbid_unknown_fields=True, omit_defaults=True):
    """A platform. All of its addresses to which this server ever sends anything are in here."""

    issuer: str
    client_id: str
    login: str
    """Where a launch begins, in the visitor's browser."""
    keys: str
    token: str
    scores: str
    """What the addresses begin with at which it takes scores."""
    deployments: tuple[str, ...] = ()
    """Which of its deployments may launch; none: all."""
    audience: str = ""
    """Whom it wants a request for an access token to be made out to, if not `token`."""
    also_at: tuple[str, ...] = ()
    """More addresses like `scores`, for a platform whose courses are on several hosts."""

    @property
    def name(self) -> str:
        return f"{self.issuer} {self.client_id}"

    def is_at(self, address: str) -> bool:
        """Return whether the address is on the same host as one of those that the operator has named."""
        named = map(origin, (self.issuer, self.login, self.token, self.scores, *self.also_at))
        return bool(origin(address)) and origin(address) in named

    def takes_scores_at(self, address: str) -> bool:
        """Return whether `address` is below one that the operator has named for scores, whatever a launch
        says."""
        return any(_is_below(address, base) for base in (self.scores, *self.also_at))


def _is_below(address: str, beginning: str) -> bool:
    try:
        base, asked = urlsplit(beginning), urlsplit(address)
        same = (base.scheme, base.hostname, base.port) == (asked.scheme, asked.hostname, asked.port)
    except ValueError:
        return False
    below = (asked.path + "/").startswith(base.path.rstrip("/") + "/")
    plain = "@" not in asked.netloc and ".." not in unquote(asked.path) and "\\" not in address
    return same and below and plain


def role_of(role: str) -> str:
    """Return a role's name in a course: a role is `…/membership#Instructor`, a part of one
    `…/membership/Instructor#TeachingAssistant`."""
    return re.split(r"membership[#/]", role)[-1].partition("#")[0]


def origin(address: str) -> str:
    """Return the origin of an address as a browser names it, or "" if it is no address."""
    try:
        parts = urlsplit(address)
    except ValueError:  # http://[::1
        return ""
    plain = re.fullmatch(r"[\w.:\[\]-]+", parts.netloc, re.ASCII)
    return f"{parts.scheme}://{parts.netloc.lower()}" if plain and parts.scheme in ("http", "https") else ""


class Platforms(msgspec.Struct, forbid_unknown_fields=True):
    """The operator's file of learning platforms."""

    platform: list[Platform] = []
    register: list[str | tuple[str, ...]] = []
    """Issuers that may register themselves (app/teach/lti/registering.py). One whose addresses are on several
    hosts is a list of these, the issuer first."""

    def may_register(self) -> list[tuple[str, ...]]:
        """Return the platforms that may register, each with all its hosts."""
        named = [(one,) if isinstance(one, str) else one for one in self.register]
        return [tuple(address.rstrip("/") for address in one) for one in named]


def read_platforms(file: Path) -> Platforms:
    """Return the platforms that a file lists. Raises ValueError with a sentence."""
    if not find_spec("joserfc") or not find_spec("httpx2"):
        raise ValueError(f"LTI needs two more packages: {command_to_add('httpx2', 'joserfc')}")
    try:
        listed = msgspec.convert(tomli.loads(file.read_text(encoding="utf-8")), Platforms)
        if not listed.platform and not listed.register:
            raise msgspec.ValidationError("Object missing required field `platform`")
    except OSError as error:
        raise ValueError(f"this file cannot be read ({(error.strerror or str(error)).lower()})") from None
    except (msgspec.ValidationError, UnicodeDecodeError, tomli.TOMLDecodeError) as error:
        raise ValueError(f"{error}; docs/reference/lti.md shows such a file") from None
    for platform in listed.platform:
        check_platform(platform)
    for named in listed.may_register():
        for address in named or ("",):
            _check_address("register", address)
    return listed


def check_platform(platform: Platform) -> None:
    """Raise ValueError if an address of the platform is not safe to use."""
    for field in ("login", "keys", "token", "scores"):
        _check_address(field, getattr(platform, field))
    for address in platform.also_at:
        _check_address("also_at", address)


def _check_address(field: str, address: str) -> None:
    """Raise ValueError unless the address is https://, or http:// on this machine: what is sent in plain text
    can be changed on its way."""
    parts = urlsplit(address)
    local = parts.scheme == "http" and parts.hostname in LOCAL
    if not (local or parts.scheme == "https") or not re.fullmatch(r"[!-~]+", address) or not parts.hostname:
        raise ValueError(f"{field} is no https:// address: {address[:80]}")
