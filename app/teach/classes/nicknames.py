"""The names that the server and the join page make up."""

import re
import secrets

from app.texts import LANGS, Lang, full_catalogue

GAPS = {"en": " ", "zh": ""}


def _words(lang: Lang) -> list[list[str]]:
    texts = full_catalogue(lang)
    return [texts[f"class.nick.{part}"].split() for part in ("first", "second")]


def nickname(lang: Lang) -> str:
    """Return a made-up name in that language."""
    return GAPS[lang].join(map(secrets.choice, _words(lang)))


def is_made_up(name: str) -> bool:
    """Return whether `nickname` can give that name. It may have the number of a namesake."""
    patterns = (GAPS[lang].join(f"({'|'.join(words)})" for words in _words(lang)) for lang in LANGS)
    return any(re.fullmatch(pattern + r"( \(\d\))?", name) for pattern in patterns)
