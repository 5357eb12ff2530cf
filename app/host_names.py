"""Host names and origins as operators write them in settings, turned into what browsers send."""

import re
from ipaddress import ip_address

from pydantic import AnyHttpUrl, ValidationError

NAME = re.compile(r"[a-z0-9_-]+(\.[a-z0-9_-]+)*")
DEFAULT_PORTS = {"http": 80, "https": 443}
HOST_FORMS = "a host is written example.org, its subdomains *.example.org, and every host *"
ORIGIN_FORM = "each origin is written in whole, like https://example.org"


def is_ip_address(host: str) -> bool:
    try:
        ip_address(host)
    except ValueError:
        return False
    return True


def host_pattern(written: str) -> str:
    """Return a pattern for `fnmatch`: in lower case and ASCII, without scheme and port. Raises ValueError."""
    if written == "*" or is_ip_address(written):
        return written.lower()
    subdomains = "*." if written.startswith("*.") else ""
    rest = written.removeprefix(subdomains)
    url = _site(rest if "://" in rest else f"http://{rest}", HOST_FORMS)
    return subdomains + str(url.host).strip("[]").removesuffix(".")


def origin_as_sent(written: str) -> str:
    """Return the origin as it stands in the header Origin. Raises ValueError."""
    if not written.lower().startswith("http") and re.fullmatch(r"null|[a-z-]+://[\w.:-]+", written):
        return written  # a sandboxed page, an app or a browser's extension
    url = _site(written, ORIGIN_FORM)
    port = "" if url.port == DEFAULT_PORTS[url.scheme] else f":{url.port}"
    return f"{url.scheme}://{url.host}{port}"


def _site(written: str, right_form: str) -> AnyHttpUrl:
    """Parse the address of one whole site. Raises ValueError with `right_form`."""
    try:
        url = AnyHttpUrl(written)
    except ValidationError:
        raise ValueError(right_form) from None
    host = str(url.host).strip("[]").removesuffix(".")
    if url.path != "/" or url.username or not (NAME.fullmatch(host) or is_ip_address(host)):
        raise ValueError(right_form)
    return url
