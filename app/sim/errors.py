"""Refusals: what was wrong, where, and what would be right, as a code with parameters and as a sentence."""

from __future__ import annotations

import difflib
import re
from functools import partial
from typing import Any

from app.texts import Lang, full_catalogue


class Refused(Exception):
    """The refusal of something that cannot be done; nothing has changed.

    `code` names the sentence `errors.CODE` in the catalogues, or any text of them by its whole key, such as
    `law.log-matching.text`; `params` fill its placeholders. A parameter may be another refusal, the reason of
    this one; it is told in the same language.
    """

    def __init__(self, code: str, **params: Any) -> None:
        super().__init__(code, params)
        self.code = code
        self.reasons = {name: value for name, value in params.items() if isinstance(value, Refused)}
        self.params = params | {name: str(value) for name, value in self.reasons.items()}

    def message(self, lang: str = "en") -> str:
        """Return the refusal as a sentence in English or Chinese."""
        told = {name: reason.message(lang) for name, reason in self.reasons.items()}
        key = self.code if "." in self.code else f"errors.{self.code}"
        return sentence(key, self.params | told, lang)

    def __str__(self) -> str:
        return self.message()

    def __reduce__(self) -> tuple[Any, ...]:
        """Return what pickle needs to copy a refusal, and to tell it to another process."""
        return partial(Refused, self.code, **self.params | self.reasons), ()


class Faulty(Exception):
    """A protocol has done what cannot be, such as sending a message to somebody who is not there. `refused`
    says what: no command is refused for it, the protocol is wrong."""

    def __init__(self, code: str, **params: Any) -> None:
        self.refused = Refused(code, **params)
        super().__init__(str(self.refused))


SUGGESTING = {
    "condition-told", "no-such-event", "no-such-scenario", "unknown-law", "unknown-option", "unknown-refusal",
}  # fmt: skip
"""The refusals that ask "did you mean". The others say what there is, so they must name all."""


def find(name: str, known: Any, code: str, **params: Any) -> None:
    """Refuse a name that is not among the known ones, saying which are: the most similar one first."""
    if name in known:
        return
    close = difflib.get_close_matches(name, list(known), 1)
    others = [] if close and code in SUGGESTING else sorted({*known} - {*close})
    rest = ", ".join(close + others) or "–"
    raise Refused(code, name=str(name)[:60], known=rest, **params)


def texts(lang: str) -> dict[str, str]:
    """Return the catalogue of texts in one language, or the English one if there is none in that language."""
    known: Lang = "zh" if lang == "zh" else "en"
    return full_catalogue(known)


def refusals() -> list[str]:
    """Return the codes of all refusals."""
    return [key.removeprefix("errors.") for key in texts("en") if key.startswith("errors.")]


NUMBERED = re.compile(r"\{(\w+):([^|}]*)\|([^}]*)\}")
ONE = re.compile(r"1|[^\W\d][\w.-]*")
"""The number, or a name that stands alone."""


def sentence(key: str, params: dict[str, Any], lang: str = "en") -> str:
    """Return the catalogue's text for `key` with `params` put in; unknown keys come back as they are.

    `{count:entry|entries}` is the word that suits the number, `{nodes:has|have}` that which suits the names.
    """
    text = NUMBERED.sub(
        lambda m: m[2 if ONE.fullmatch(str(params.get(m[1]))) else 3], texts(lang).get(key, key)
    )
    return re.sub(r"\{(\w+)\}", lambda m: str(params.get(m[1], m[0])), text)
