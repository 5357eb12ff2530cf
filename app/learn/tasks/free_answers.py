"""Typed answers: their usual form, and when two are the same."""

from __future__ import annotations

import math
import re
import unicodedata
from functools import lru_cache

from app.sim.errors import Refused

TURNING = dict.fromkeys([*range(0x202A, 0x202F), *range(0x2066, 0x206A)])
"""Marks after which text may run the other way, also what follows on the page."""


def without_direction_marks(text: str) -> str:
    """Return the text without direction marks, if there is anything else. Letters know themselves which way
    they run."""
    plain = text.translate(TURNING)
    return plain if plain.strip() else text


AROUND = " .,;:!?…。、·\"'“”‘’「」()（）"


@lru_cache(maxsize=4096)
def comparison_key(text: str) -> str:
    """Equal for free answers that say the same, whatever their case, width, blanks and outer punctuation."""
    plain = unicodedata.normalize("NFKC", text).casefold()
    return re.sub(r"\s+", " ", plain).strip(AROUND) or plain


def as_text(value: str) -> str:
    return " ".join(without_direction_marks(value).split())


def as_number(value: str) -> str:
    """Return equal numbers in the same spelling. Raises Refused if the value is no number."""
    try:
        number = float(unicodedata.normalize("NFKC", value))
    except ValueError:
        number = math.nan
    if not math.isfinite(number) or abs(number) > 1e12:
        raise Refused("class-answer", value=value)
    return f"{number:.12g}"
