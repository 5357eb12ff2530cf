"""What other sites show where somebody pastes a page's address: a title, a sentence, a picture, a player."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple
from urllib.parse import urlencode

from fastapi import Request

from app.rendering.language import language
from app.sim.errors import find, sentence
from app.sim.scenario import shipped_scenario
from app.texts import Lang
from app.texts import catalogue as texts
from app.visitors import public_address
from protocols.registry import PROTOCOLS


class Card(NamedTuple):
    title: str
    text: str
    address: str
    picture: str
    oembed: str


def card(request: Request, kind: str, name: str, title: str, text: str, challenge: str = "") -> Card:
    """Return the preview of a lesson, a scenario or a protocol, or of a challenge in a lesson, which the name
    of its step gives."""
    home, lang = public_address(request), language(request)
    more = f"&{urlencode({'challenge': challenge})}" if challenge else ""
    address = home + page_of(kind, name, lang) + more
    picture = f"{home}/embed/picture.png?{urlencode({kind: name, 'lang': lang})}{more}"
    return Card(title, text, address, picture, f"{home}/embed/oembed?{urlencode({'url': address})}")


def experiment_card(request: Request, show: str) -> Card:
    """Return the preview of an experiment on the protocols that `show` names. The experiment itself is in the
    link's fragment, which no server sees. The card names no address, or sites would link to that instead."""
    lang = language(request)
    names = [name for name in show.partition("#")[0].split(",")[:2] if name in PROTOCOLS]
    protocols = " / ".join(title_and_summary("protocol", name, lang)[0] for name in names)
    title = sentence("server.experiment" if names else "server.experiment.any", {"protocol": protocols}, lang)
    return _card_of_unseen_run(request, names, title, texts(lang)["server.experiment.text"])


def room_card(request: Request, title: str, shown: Sequence[str]) -> Card:
    """Return the preview of a room that opens on these protocols. It names no address either, because a
    driver's link has its token in the fragment."""
    said = texts(language(request))
    names = [name for name in shown if name in PROTOCOLS]
    return _card_of_unseen_run(request, names, title or said["server.room"], said["server.room.text"])


def _card_of_unseen_run(request: Request, protocols: Sequence[str], title: str, text: str) -> Card:
    """Return a preview with a picture of the first protocol's usual run. The picture has no sentence, which
    would be about another run than the link's."""
    query = {"protocol": protocols[0] if protocols else "raft", "lang": language(request), "caption": "false"}
    return Card(title, text, "", f"{public_address(request)}/embed/picture.png?{urlencode(query)}", "")


def title_and_summary(kind: str, name: str, lang: Lang) -> tuple[str, str]:
    """Return the title of a protocol or a scenario, and a sentence or two about it. Raises Refused."""
    if kind == "protocol":
        find(name, PROTOCOLS, "unknown-service")
        said = texts(lang)
        return said.get(f"protocol.{name}") or name, said.get(f"protocol.{name}.text", "")
    found = shipped_scenario(name)
    return found.title[lang], found.summary.get(lang, "")


def page_of(kind: str, name: str, lang: Lang) -> str:
    """Return the address of the page that shows only this."""
    if kind == "lesson":
        return f"/lessons/{name}?lang={lang}"
    return f"/open?{urlencode({kind: name, 'lang': lang})}"
