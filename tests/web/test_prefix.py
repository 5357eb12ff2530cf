"""Behind a proxy, below a path: every address that we give out begins with it, whether or not we hear it."""

import html
import json
import re
from collections.abc import Callable, Iterator
from pathlib import Path, PurePosixPath

import httpx
import pytest

from app.resources import STATIC, TEMPLATES
from tests.serving import PATIENCE, Member, Served, serving
from tests.sweeping import sampled
from tests.web.proxy import PREFIX, proxied

HTML = {"Accept": "text/html"}


@pytest.fixture(scope="module", params=[True, False], ids=["taken away", "passed on"])
def behind(request: pytest.FixtureRequest) -> Iterator[tuple[Served, str]]:
    with serving(prefix=PREFIX + "/") as served, proxied(served.address, request.param) as (address, _):
        yield served, address


def one_of_each_kind(links: list[str]) -> list[str]:
    """Return one link for each first part of a path, and each type of file. Hundreds lead to runs."""
    paths = {link: PurePosixPath(link.removeprefix(PREFIX).partition("?")[0]) for link in links}
    return list({(path.parts[:2], path.suffix): link for link, path in paths.items()}.values())


@pytest.mark.ci
@pytest.mark.parametrize("choose", sampled([one_of_each_kind, list], 1))
def test_pages_files_and_api_are_below_it(
    behind: tuple[Served, str], choose: Callable[[list[str]], list[str]]
) -> None:
    _, address = behind
    links: set[str] = set()
    with httpx.Client(timeout=PATIENCE) as http:
        for page in (
            "/",
            "/compare",
            "/museum",
            "/quorum",
            "/foundations",
            "/lessons",
            "/cap",
            "/join",
            "/live",
            "/api/docs",
        ):
            answer = http.get(address + page, headers=HTML)
            assert answer.status_code == 200
            found = re.findall(r'(?:href|src)="(/[^"]*)"', answer.text)
            assert found
            assert all(link.startswith(PREFIX + "/") for link in found), found
            links.update(html.unescape(link).partition("#")[0] for link in found)
        for link in choose(sorted(links)):
            answer = http.get(address.removesuffix(PREFIX) + link, headers=HTML, follow_redirects=True)
            assert answer.status_code == 200, link
            assert answer.url.path.startswith(PREFIX + "/"), link
        missing = http.get(address + "/nowhere", headers=HTML)
        assert missing.status_code == 404
        assert f'href="{PREFIX}/"' in missing.text
        assert http.get(address + "/api/openapi.json").json()["servers"] == [{"url": PREFIX}]
        assert http.get(address + "/api/rooms/nowhere").json()["code"] == "unknown-room"


def test_a_room_is_made_driven_and_watched_below_it(behind: tuple[Served, str]) -> None:
    _, address = behind
    made = httpx.post(address + "/api/rooms", json={"config": {"seed": 3}}, timeout=PATIENCE).json()
    assert made["url"] == f"{PREFIX}/rooms/{made['id']}"
    with Member(address, made["id"], token=made["token"]) as member:
        assert member.ask("command", text="crash n1")["type"] == "ok"
    with httpx.stream("GET", f"{address}/sse/rooms/{made['id']}", timeout=PATIENCE) as stream:
        said_there = stream.iter_lines()
        opened = next(line for line in said_there if line.startswith("data:") and len(line) > 10)
        said = json.dumps({"type": "hello", "version": 1})
        name = opened.partition(":")[2].strip()
        assert httpx.post(f"{address}/sse/{name}", content=said, timeout=PATIENCE).status_code == 204


def test_the_server_is_still_there_without_it(behind: tuple[Served, str]) -> None:
    """The health check of a container asks it directly."""
    served, _ = behind
    assert served.http.get("/healthz").status_code == 200
    assert served.http.get(PREFIX + "s/healthz").status_code == 404


@pytest.mark.parametrize("wrong", ["quorumscope", "/a b", "//evil.example", "/a?b", "/a/#", "/a//b"])
def test_a_prefix_is_a_path(wrong: str) -> None:
    with pytest.raises(ValueError, match="prefix"), serving(prefix=wrong):
        pass


OURS = r"(cap|api|ws|sse|static|i18n|rooms|live|class|lessons|join|open|compare|museum|quorum|foundations)\b"


def sources() -> Iterator[tuple[Path, str]]:
    for folder, kind in ((STATIC / "js", "*.js"), (TEMPLATES, "*.html")):
        for file in sorted(folder.rglob(kind)):
            yield file, file.read_text(encoding="utf-8")


TAKES_A_PATH = re.compile(
    r"(?<!this\.)(?<!store\.)(fetch|post)Json\($|(\.json|\bpost|\benterWithLink)\($|agendaSource\(.*$"
    r"|\.(has|includes|replace)\((ROOM, )?$|href\$=$|\baddress(Of)?\b.*$"
)
"""Functions that put the prefix before it themselves."""
CONTINUED = re.compile(r"(?<=[(,=])\n\s*|(?<=\{)\n\s*(?=return)")
"""Where a call, or a function of one line, has been broken into several."""


def test_no_page_and_no_module_writes_an_address_without_it() -> None:
    """Templates begin an address with `{{ base }}` or `{{ files }}` (cards, sources and printed exams have
    whole ones), modules with `BASE` or `FILES` of core/base.js. What is given to one of those below begins
    with a plain `/`. In js/core/program it is taken off again: the program in a page knows of none."""
    for file, text in sources():
        text = CONTINUED.sub("", text) if file.suffix == ".js" else text
        for number, line in enumerate(text.splitlines(), start=1):
            where = f"{file.name}:{number}: {line.strip()[:100]}"
            if file.suffix == ".html":
                whole = r"card|incident\.source|source\.url|options\.address|images|link\(item\)"
                assert not re.search(rf'\b(href|src|action)="(/|\{{\{{ (?!base|files|{whole}))', line), where
            elif not line.lstrip().startswith(("*", "/**", "//")) and file.parent.name != "program":
                assert not re.search(r'(href|src|action)="/', line), where
                for found in re.finditer(rf"['\"`]/{OURS}", line):
                    before = line[: found.start()]
                    assert TAKES_A_PATH.search(before), where
