"""The examples of docs/deployment.md for proxies, as they stand there and in deploy/."""

import re
import subprocess
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path

import httpx
import pytest

from tests.proxies import free_address, running_caddy, running_haproxy, running_nginx
from tests.serving import PATIENCE, Member, Served, hosting, http_client, serving

ROOT = Path(__file__).parent.parent
MANUAL = (ROOT / "docs/deployment.md").read_text(encoding="utf-8")
PREFIX = "/quorumscope"


def examples(language: str) -> list[str]:
    """Return the blocks of the manual in that language."""
    return re.findall(rf"^```{language}\n(.*?)^```", MANUAL, flags=re.DOTALL | re.MULTILINE)


@pytest.fixture(scope="module")
def served() -> Iterator[Served]:
    with serving(prefix=PREFIX) as served:
        yield served


def check(address: str) -> None:
    """A page, its files, a socket, and the largest request that the server takes, through the proxy."""
    with http_client(address) as http:
        page = http.get(f"{PREFIX}/live")
        (style, *_) = re.findall(r'<link rel="stylesheet" href="([^"]+)"', page.text)
        assert http.get(style).status_code == 200
        made = http.post(f"{PREFIX}/api/rooms", json={"config": {}}).json()
        with Member(address + PREFIX, made["id"]) as viewer:
            assert viewer.hear("welcome")
        largest = http.post(f"{PREFIX}/api/rooms", content=b" " * 2_000_000)
        assert largest.status_code != 413
        larger = http.post(f"{PREFIX}/api/rooms", content=b" " * 3_000_000)
        assert larger.json()["code"] == "too-large"  # the server says it, not the proxy


@pytest.mark.needs("nginx")
def test_nginx(served: Served, tmp_path: Path) -> None:
    location, once = (text.replace("127.0.0.1:8000", served.address[7:]) for text in examples("nginx"))
    server = f"server {{ listen 80; {location} }}"
    with running_nginx(tmp_path, f"events {{}}\nhttp {{ {once} {server} }}") as address:
        check(address)


@pytest.mark.needs("caddy")
def test_caddy(served: Served, tmp_path: Path) -> None:
    (text,) = examples("caddy")
    with running_caddy(tmp_path, text.replace("127.0.0.1:8000", served.address[7:])) as address:
        check(address)


def example(name: str, *servers: str) -> str:
    """Return that file of deploy/, with these HOST:PORT instead of its three servers."""
    text = (ROOT / "deploy" / name).read_text(encoding="utf-8")
    for own, given in zip(("one", "two", "three"), servers, strict=True):
        text = text.replace(f"{own}:8000", given)
    return text


@pytest.mark.needs("haproxy")
def test_haproxy(served: Served, tmp_path: Path) -> None:
    place = served.address[7:]
    with running_haproxy(tmp_path, example("haproxy.cfg", place, place, place)) as address:
        check(address)
        assert httpx.get(f"{address}/metrics", timeout=PATIENCE).status_code == 404


@pytest.mark.needs("haproxy")
def test_haproxy_sends_what_belongs_to_a_room_to_one_server(tmp_path: Path) -> None:
    """And to another one where that is away."""
    rooms = [f"room{number}" for number in range(12)]
    with ExitStack() as running:
        places = [free_address()]
        for name in ("a", "b"):
            folder = tmp_path / name
            for path in ("readyz", *(f"{at}/{room}" for room in rooms for at in ("rooms", "api/rooms"))):
                (folder / path).parent.mkdir(parents=True, exist_ok=True)
                (folder / path).write_text(name)
            places.append(running.enter_context(hosting(folder))[7:])
        text = example("haproxy.cfg", *places)
        address = running.enter_context(running_haproxy(tmp_path, text))
        answers = [
            [httpx.get(f"{address}{at}/{room}", timeout=PATIENCE).text for at in ("/rooms", "/api/rooms")]
            for room in rooms
        ]
    assert {"a", "b"} == {page for page, _ in answers}
    assert all(page == api for page, api in answers)


@pytest.mark.needs("nginx")
def test_tls_with_a_certificate_of_ones_own(served: Served, tmp_path: Path) -> None:
    names = ("-subj", "/CN=localhost", "-keyout", "key.pem", "-out", "certificate.pem")
    made = ("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-days", "2", *names)
    subprocess.run(made, cwd=tmp_path, capture_output=True, check=True)
    place, secure = served.address[7:], free_address()
    tls = (ROOT / "deploy/tls.conf").read_text(encoding="utf-8")
    tls = tls.replace("listen 443", f"listen {secure}").replace("/etc/nginx/certificates", str(tmp_path))
    text = example("nginx.conf", place, place, place).replace("include /etc/nginx/tls*.conf;", tls)
    with running_nginx(tmp_path, text) as address:
        sent_on = httpx.get(f"{address}{PREFIX}/live", timeout=PATIENCE)
        assert (sent_on.status_code, sent_on.headers["location"]) == (301, f"https://127.0.0.1{PREFIX}/live")
        page = httpx.get(f"https://{secure}{PREFIX}/live", verify=False, timeout=PATIENCE)
        assert page.status_code == 200
