"""Where a connection comes from: the same machine, one of our own pages, or elsewhere."""

from fnmatch import fnmatchcase
from ipaddress import ip_address
from urllib.parse import unquote_to_bytes, urlsplit

from starlette.requests import HTTPConnection

from app.host_names import is_ip_address
from app.own_address import NoNetwork, own_address
from app.settings import EVERYWHERE, Settings
from app.sim.errors import Refused
from app.sim.wellformed import decode_utf8

FORWARDED = ("forwarded", "x-forwarded-for", "x-forwarded-host", "x-real-ip", "via", "cf-connecting-ip")
COURSE_COOKIE = "qs-course-"
"""With a course's id, it names the cookie of a student."""
SEAT_COOKIE = "qs-seat-"
"""With a class's id, it names the cookie of a student's seat, as in app/teach/classes/registry.py."""
LOCAL_NAMES = ("localhost", "127.0.0.1", "::1")
PROBED_PATHS = ("/healthz", "/readyz", "/metrics")


def host_in(authority: str) -> str | None:
    """Return the name in `name:port`, or None if it cannot be one."""
    try:
        return urlsplit("//" + authority).hostname or ""
    except ValueError:
        return None


def from_this_machine(connection: HTTPConnection) -> bool:
    """Return whether a person at this very machine is asking, with no proxy in between and no foreign name
    that leads here.

    The name in Host is looked at because a page elsewhere can point a name of its own at 127.0.0.1, and its
    visitor's browser would then speak to us in that page's stead.
    """
    if any(header in connection.headers for header in FORWARDED):
        return False
    host = host_in(connection.headers.get("host", ""))
    return host in LOCAL_NAMES and is_loopback(connection.client.host if connection.client else "")


def is_loopback(address: str) -> bool:
    try:
        ip = ip_address(address)
    except ValueError:
        return False
    mapped = getattr(ip, "ipv4_mapped", None)
    return (mapped or ip).is_loopback


def origin_allowed(connection: HTTPConnection, also: list[str]) -> bool:
    """Return whether the page that asks may do so. Browsers say which it is. Ours may; other programs, which
    send no Origin, may too."""
    origin = connection.headers.get("origin")
    if origin is None or origin in also:
        return True
    authority = origin.partition("://")[2]
    return authority != "" and authority == connection.headers.get("host")


def stranger(connection: HTTPConnection, settings: Settings) -> Refused | None:
    """Return why this visitor is not answered, or None: it calls us by a name that is not ours, or a foreign
    page is asking."""
    called = connection.headers.get("host", "")
    host = host_in(called)
    if host is None or not _answers_to(host, settings, connection):
        return Refused("bad-host", host=called[:80] if host is None else host[:80])
    if not origin_allowed(connection, settings.allowed_origins):
        return Refused("bad-origin", origin=connection.headers["origin"][:80])
    return None


def _answers_to(host: str, settings: Settings, connection: HTTPConnection) -> bool:
    """Return whether a request may call this server by that name.

    A foreign page can point its own name at 127.0.0.1 (DNS rebinding), so a server that listens only there
    refuses unknown names. A server that other computers reach cannot know what they call it. Browsers always
    send a name. A probe sends the address of a pod or a container, which nobody knows beforehand, or nothing.
    """
    public = (urlsplit(url).hostname for url in (settings.public_url, *settings.allowed_origins) if url)
    if _is_local_name(host) or host in public or host == settings.host.lower():
        return True
    if any(fnmatchcase(host.removesuffix("."), pattern) for pattern in settings.allowed_hosts):
        return True
    if connection.scope["path"] in PROBED_PATHS and (not host or is_ip_address(host)):
        return True
    arrived_at, *_ = connection.scope.get("server") or ("",)
    is_only_local = _is_local_name(settings.host) and is_loopback(arrived_at)
    return not settings.allowed_hosts and not (host and is_only_local)


def _is_local_name(host: str) -> bool:
    return host.rpartition(".")[2] == "localhost" or is_loopback(host)


def check_address(connection: HTTPConnection) -> None:
    """Refuse an address that is no text: what it says would be stored as something else."""
    try:
        decode_utf8(unquote_to_bytes(connection.scope.get("raw_path") or b""))
        decode_utf8(unquote_to_bytes(connection.scope["query_string"]))
    except Refused as refused:
        raise Refused("bad-request", where="address", detail=refused) from None


def has_course_cookie(connection: HTTPConnection) -> bool:
    """Return whether the visitor may be a student of a course, so that a page should ask for the courses."""
    return any(name.startswith(COURSE_COOKIE) for name in connection.cookies)


def has_seat_cookie(connection: HTTPConnection) -> bool:
    """Return whether the visitor may have joined a class, so that a page should ask for the classes."""
    return any(name.startswith(SEAT_COOKIE) for name in connection.cookies)


def prefix(connection: HTTPConnection) -> str:
    """Return what every address of this server begins with: nothing, or what a proxy puts before the path."""
    known: str = connection.app.state.hub.settings.prefix
    return known


def public_address(connection: HTTPConnection) -> str:
    """Return what links for other people begin with: the public address, or the one at which this page was
    opened."""
    url = connection.url
    return start_of_links(connection) or f"{url.scheme}://{url.netloc}{prefix(connection)}"


def start_of_links(connection: HTTPConnection) -> str:
    """Return the public address with the prefix, or "" if there is none. A laptop moves between networks, so
    an address that was found, and not named, is found again whenever its own user asks."""
    state = connection.app.state
    if state.open_hosts and from_this_machine(connection):
        host = _reachable_host(state.open_hosts, state.chosen_host)
        state.settings = state.settings.model_copy(
            update={"public_url": host and f"http://{host}:{state.port}"}
        )
    known: str = state.settings.start_of_links
    return known


def _reachable_host(open_hosts: set[str], chosen: str) -> str:
    """Return this computer's address in the network, or "" if it has none at which the server listens."""
    try:
        host = own_address(chosen)
    except NoNetwork:
        return ""
    return host if host in open_hosts or open_hosts.intersection(EVERYWHERE) else ""


def address(connection: HTTPConnection) -> str:
    return connection.client.host if connection.client else ""
