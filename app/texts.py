"""The catalogues: one flat JSON object a language, merged from the files in static/i18n/LANG/."""

import gzip
import json
import time
from functools import lru_cache
from pathlib import Path
from typing import Literal, get_args

from app.resources import STATIC
from protocols.registry import PROTOCOLS

Lang = Literal["en", "zh"]
LANGS: tuple[Lang, ...] = get_args(Lang)


DRAWN = (
    *("law", "like", "message", "note", "panels", "protocol", "quorum", "role", "rule", "situation"),
    *("stage", "story", "server", "actions", "board", "pill", "flight", "shelf"),
)
"""Kinds of texts that pictures and what is said of them need, whatever happens in them."""
SPOKEN = {
    *("board", "law", "like", "message", "note", "pill", "protocol", "quorum", "role", "rule", "situation"),
    *("shelf", "welcome"),
}
"""Those that a protocol, or what is told of it, has for itself."""
PICTURE = {
    *("story", "actions.time", "panels.did", "panels.event", "panels.follow", "panels.reason", "stage.aria"),
    *("stage.client", "stage.clients", "stage.clock", "stage.connection", "stage.era", "stage.event"),
    *("stage.lie", "stage.lies", "stage.nobody", "stage.node", "stage.none", "stage.side", "stage.slow"),
    *("stage.board", "stage.pace", "stage.ring", "stage.status", "stage.table", "stage.trap", "server.field"),
    *("stage.asked", "stage.band", "stage.fate", "stage.tag", "flight"),
}
"""What a page needs besides for its picture and the caption."""
AROUND = {"actions", "invitation", "protocol", "race", "service", "stage", "wave"}
"""What stands around the picture at once. Menus and panels fetch the rest (static/js/core/i18n.js)."""
SHARED = {"commit": {"2pc", "3pc"}, "transfer": {"2pc", "3pc", "tcc", "saga"}}
"""What is told in the same words of several protocols, under a name of their own."""
MENUS = {
    *("actions.clock", "actions.lie", "actions.link", "actions.message", "stage.branches", "stage.form"),
    *("stage.link", "stage.menu", "stage.message", "stage.op", "stage.partition"),
}

Files = tuple[tuple[Path, int], ...]
"""With the time at which each was last changed."""
_added: dict[str, dict[str, str]] = {}
_always: dict[str, None] = {}
"""Files of later/ that every catalogue of this process has."""


def add_texts(whose: str, texts: dict[str, str]) -> None:
    """Add texts besides the catalogues', the same in every language: what a protocol of one's own says. They
    take the place of those that came from there before, and never that of the catalogues' own."""
    _added[whose] = texts
    _merge_catalogues.cache_clear()
    _as_json.cache_clear()
    _complete_catalogue.cache_clear()
    _full_catalogue_at.cache_clear()


def add_catalogue(name: str) -> None:
    """Add later/NAME.json to every catalogue from now on: texts of a protocol that only this process has."""
    _always[name] = None
    _files_at.cache_clear()
    _full_catalogue_at.cache_clear()


def as_json(
    lang: Lang,
    services: str = "",
    picture: str = "",
    around: str = "",
    beyond: str = "",
    own: bool = True,
) -> tuple[bytes, bytes]:
    """Return the texts that a page asks for as JSON, plain and compressed: see `i18n` in app/web/ops.py."""
    asked = (_with_texts(lang, names) for names in (services, picture, around, beyond))
    return _as_json(lang, *asked, own, _files(lang))


def _with_texts(lang: Lang, services: str) -> str:
    """Return the services that have texts, in order: a list that somebody invents is kept nowhere."""
    texts = catalogue(lang)
    known = {name for name in services.split(",") if name in PROTOCOLS or f"like.{name}" in texts}
    return ",".join(sorted(known)) or (services and "none")


@lru_cache(maxsize=64)
def _as_json(
    lang: Lang, services: str, picture: str, around: str, beyond: str, own: bool, _files: Files
) -> tuple[bytes, bytes]:
    if picture:
        texts = picture_texts(lang, picture.split(","))
    elif around:
        texts = room_texts(lang, around.split(","))
    elif services:
        texts = catalogue_for(lang, services.split(","))
    else:
        texts = catalogue(lang) if own else given_catalogue(lang)
    there = picture_texts(lang, beyond.split(",")) if beyond else {}
    texts = {key: text for key, text in texts.items() if key not in there}
    data = json.dumps(texts, ensure_ascii=False, sort_keys=True).encode()
    return data, gzip.compress(data, 9, mtime=0)


def catalogue(lang: Lang, *later: str) -> dict[str, str]:
    """Return every text in `lang`, as a page is given it, and those of the files `later/NAME.json` that it
    names: what only some pages and panels say. Files are read again when one has changed, so an editor sees
    the new text."""
    return _merge_catalogues(_files(lang, *later))


def given_catalogue(lang: Lang) -> dict[str, str]:
    """Return every text in `lang`, as `catalogue` does, but without the texts of protocols that users have
    added."""
    return _read_catalogue(_files(lang))


def texts_of(services: list[str], what: Literal["services", "picture"] = "services") -> str:
    """Return the query that asks for what these services say, or for what their picture needs."""
    return f"?{what}={','.join(services) or 'none'}"  # which is no protocol's name


def picture_texts(lang: Lang, services: list[str]) -> dict[str, str]:
    """Return the texts that the pictures of these services and their captions need."""
    texts = catalogue_for(lang, services)
    heard = _with_words_they_use(texts, services)
    others = {*PROTOCOLS} - heard
    spoken = SPOKEN if others < {*PROTOCOLS} else set()
    others |= {name for name, theirs in SHARED.items() if not theirs & heard}

    def drawn(key: str) -> bool:
        kind, about = _begin(key)
        return f"{kind}.{about}" in PICTURE or kind in PICTURE or (kind in spoken and about not in others)

    return {key: text for key, text in texts.items() if drawn(key)}


def room_texts(lang: Lang, services: list[str]) -> dict[str, str]:
    """Return the texts of `picture_texts`, and those that a room's page shows around its picture."""
    texts = catalogue_for(lang, services)
    summaries = {f"protocol.{name}.text" for name in PROTOCOLS}

    def around(key: str) -> bool:
        return _begin(key)[0] in AROUND and ".".join(_begin(key)) not in MENUS and key not in summaries

    return picture_texts(lang, services) | {key: texts[key] for key in texts if around(key)}


def _begin(key: str) -> tuple[str, str]:
    """Return the kind of a text's key, and what it is about."""
    kind, _, rest = key.partition(".")
    return kind, rest.partition(".")[0]


def _with_words_they_use(texts: dict[str, str], services: list[str]) -> set[str]:
    """Return the services, and those whose texts they use."""
    return {*services, *(texts.get(f"like.{service}", "") for service in services)}


def catalogue_for(lang: Lang, services: list[str]) -> dict[str, str]:
    """Return the texts of a room with these services. Of all other protocols it has only the names and
    summaries, and the words that lenses share."""
    texts = catalogue(lang)
    heard = _with_words_they_use(texts, services)
    others = {*PROTOCOLS} - heard  # a protocol's files are NAME.json and NAME.PART.json
    silent = [file for file in _files(lang) if file[0].name.partition(".")[0] in others]
    unsaid = {key for key in _read_catalogue(tuple(silent)) if not key.startswith(("note.", "protocol."))}
    return {key: text for key, text in texts.items() if key not in unsaid}


def full_catalogue(lang: Lang) -> dict[str, str]:
    """Return every text in `lang`, with what pages fetch later, and with what is said by way of another:
    `"like.a": "b"` gives every `KIND.b.NAME` to `KIND.a.NAME` too, where that is missing. Pages see to it
    themselves (static/js/core/i18n.js). It is asked for with every sentence that is said."""
    return _full_catalogue_at(lang, int(time.monotonic()))


@lru_cache(maxsize=len(LANGS))
def _full_catalogue_at(lang: Lang, _second: int) -> dict[str, str]:
    folder = STATIC / "i18n" / lang / "later"
    return _complete_catalogue(_files(lang, *sorted(file.stem for file in folder.glob("*.json"))))


def _files(lang: Lang, *later: str) -> Files:
    """Return the files with texts. They are looked at once a second at most: a class that comes in at once
    asks hundreds of times."""
    return _files_at(lang, later, int(time.monotonic()))


@lru_cache(maxsize=64)
def _files_at(lang: Lang, later: tuple[str, ...], _second: int) -> Files:
    folder = STATIC / "i18n" / lang
    files = [
        *sorted(folder.glob("*.json")),
        *(folder / "later" / f"{name}.json" for name in {**_always, **dict.fromkeys(later)}),
    ]
    return tuple((file, file.stat().st_mtime_ns) for file in files)


@lru_cache(maxsize=32)
def _merge_catalogues(files: Files) -> dict[str, str]:
    return {key: text for added in _added.values() for key, text in added.items()} | _read_catalogue(files)


def _read_catalogue(files: Files) -> dict[str, str]:
    texts: dict[str, str] = {}
    for file, _ in files:
        texts |= json.loads(file.read_text(encoding="utf-8"))
    return texts


@lru_cache(maxsize=4)
def _complete_catalogue(files: Files) -> dict[str, str]:
    texts = _merge_catalogues(files)
    like = {key.removeprefix("like."): other for key, other in texts.items() if key.startswith("like.")}
    given: dict[str, str] = {}
    for key, text in texts.items():
        kind, _, rest = key.partition(".")
        service, _, name = rest.partition(".")
        given |= {f"{kind}.{one}.{name}": text for one, other in like.items() if other == service and name}
    return given | texts


def pick(wanted: str | None) -> Lang:
    """Return the language that an Accept-Language header (or a plain `zh`) prefers among those that we speak:
    the first of the highest weight, or English if there is none."""
    best: tuple[float, Lang] = (0.0, "en")
    for part in (wanted or "").lower().split(","):
        tag, _, rest = part.strip().partition(";")
        weight = _weight(rest)
        for lang in LANGS:
            if (tag == lang or tag.startswith(lang + "-")) and weight > best[0]:
                best = (weight, lang)
    return best[1]


def _weight(rest: str) -> float:
    _, _, number = rest.strip().partition("q=")
    try:
        return float(number) if number else 1.0
    except ValueError:
        return 0.0
