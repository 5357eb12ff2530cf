"""The manual is part of the site: every page, and every way between them."""

import re

import pytest

from app.resources import DOCS
from app.web.manual import CONTENTS, anchor
from tests.serving import Served

FILES = [file.relative_to(DOCS).with_suffix("").as_posix() for file in DOCS.rglob("*.md")]
PAGES = sorted(name for name in FILES if "." not in name)
"""Some of them are there in Chinese as well."""


@pytest.mark.ci
def test_every_link_of_the_manual_leads_somewhere(served: Served) -> None:
    pages: dict[str, str] = {}

    def page(address: str) -> str:
        if address not in pages:
            pages[address] = served.http.get(address).text
        return pages[address]

    dead = []
    for file in FILES:
        name, _, lang = file.partition(".")
        here = f"/manual/{name}?lang={lang or 'en'}"
        assert f'<article lang="{lang or "en"}">' in page(here)
        article = page(here).split("<article")[1].split("</article>")[0]
        for link in re.findall('href="([^"]+)"', article):
            address, _, place = link.partition("#")
            if address.startswith("https://"):
                continue
            wanted = f'id="{place}"' if place else "<article"
            if not (address or here).startswith("/manual/") or wanted not in page(address or here):
                dead.append((file, link))
    assert dead == []


def test_the_contents_lead_to_every_page(served: Served) -> None:
    contents = served.http.get("/manual?lang=zh").text
    assert "手册的大部分页面只有英文版" in contents
    seen, waiting = set(), ["/manual"]
    while waiting:
        found = re.findall('href="(/manual/[^"#?]+)', served.http.get(waiting.pop()).text)
        waiting += {*found} - seen
        seen |= {*found}
    assert seen == {f"/manual/{name}" for name in PAGES}


def test_the_contents_say_what_each_page_is_for(served: Served) -> None:
    listed = [name for names in CONTENTS.values() for name in names]
    assert sorted(listed) == [name for name in PAGES if "/" not in name]
    for lang, wanted in (("en", "See what was measured, and how"), ("zh", "查看各项测量的结果和方法")):
        contents = served.http.get(f"/manual?lang={lang}").text
        assert f'data-t="manual.figures.text">{wanted}</p>' in contents


def test_a_guide_has_its_picture(served: Served) -> None:
    (picture,) = re.findall('<img src="([^"]+)"', served.http.get("/manual/live-room").text)
    assert served.http.get(picture).content == (DOCS / "images/live-room.png").read_bytes()


def test_a_renamed_page_is_still_at_its_former_address(served: Served) -> None:
    for name, place in (("protocol", "commands"), ("protocols", "try-to-break-it"), ("terms", "glossary")):
        assert f'id="{place}"' in served.http.get(f"/manual/{name}").text, name


def test_nothing_but_the_manual_is_read(served: Served) -> None:
    for name in ("..%2FREADME", "images/home", "images/none.png", "none"):
        assert served.http.get(f"/manual/{name}").status_code == 404, name


def test_an_anchor_is_what_github_makes_of_a_heading() -> None:
    assert anchor("`lesson.toml`, and more: A & B") == "lessontoml-and-more-a--b"
