"""A lesson's words, and what they are bound to: `[the leader](n1)` names an object of the stage."""

from __future__ import annotations

import re
from functools import lru_cache
from unicodedata import east_asian_width

from pydantic import Field

from app.learn.lessons.shop import ShopTexts
from app.sim.config import ClusterConfig
from app.sim.config_parts import Strict
from app.sim.errors import Refused
from app.sim.references import kind_of

Part = str | tuple[str, str, list[str]]
"""Plain words, or words, their kind (`node` `client` `link` `message` `era` `board` `measure` `strong`) and
what they name."""

BOUND = re.compile(r"\[([^\]\n]+)\]\(([^()\[\]\n]+)\)|\*\*([^*\n]+)\*\*")
LEFT = re.compile(r"\]\(|\*\*|\[[^\]\n]*$")
"""What is left of markup that was begun and not finished."""
LATIN = 0.53
"""How wide a Latin letter is beside a Chinese character, on average."""
WIDEST = {
    "title": 26, "summary": 120, "caption": 84, "after": 84, "question": 84, "choices": 46, "reveal": 150,
    "why": 110, "task": 110, "hints": 110, "done": 110, "dare": 40, "notes": 700, "beats": 84,
    "moves": 26, "remarks": 110, "rule": 30, "settings": 14, "solved": 110, "struck": 110, "stamps": 9,
    "missed": 110,
}  # fmt: skip
"""In Chinese characters. A caption of so many is four lines on a projector of 1024 by 768."""


class PredictTexts(Strict):
    """`reveal` is said to everybody afterwards, `why` to those who chose that."""

    question: str
    choices: dict[str, str] = Field(default_factory=dict)
    reveal: str
    why: dict[str, str] = Field(default_factory=dict)


class ChallengeTexts(Strict):
    task: str
    hints: list[str] = Field(min_length=1, max_length=5)
    done: str
    dare: str = ""
    """What those who have met it send to others."""
    moves: dict[str, str] = Field(default_factory=dict)
    remarks: dict[str, str] = Field(default_factory=dict)
    shop: ShopTexts = Field(default_factory=ShopTexts)
    missed: str = ""
    """Why a lost attempt has missed the goal, where no remark says it."""


class StepTexts(Strict):
    """`caption` is said while the step is played, `after` (if there is one) when it has been."""

    caption: str
    after: str = ""
    notes: str = ""
    predict: PredictTexts | None = None
    challenge: ChallengeTexts | None = None
    beats: list[str] = Field(default_factory=list)

    def by_key(self) -> dict[str, str]:
        """Return every text by its key. The last part of a key, or the one before it, determines how wide the
        text may be."""
        found = {"caption": self.caption, "after": self.after, "notes": self.notes}
        found |= {f"beats.{i}": text for i, text in enumerate(self.beats, start=1)}
        if self.predict:
            found |= {"predict.question": self.predict.question, "predict.reveal": self.predict.reveal}
            found |= {f"predict.choices.{k}": v for k, v in self.predict.choices.items()}
            found |= {f"predict.why.{k}": v for k, v in self.predict.why.items()}
        if self.challenge:
            found |= {"challenge.task": self.challenge.task, "challenge.done": self.challenge.done}
            found |= {"challenge.dare": self.challenge.dare, "challenge.missed": self.challenge.missed}
            found |= {f"challenge.hints.{i}": text for i, text in enumerate(self.challenge.hints, start=1)}
            found |= {f"challenge.moves.{k}": v for k, v in self.challenge.moves.items()}
            found |= {f"challenge.remarks.{k}": v for k, v in self.challenge.remarks.items()}
            found |= {f"challenge.shop.{k}": v for k, v in self.challenge.shop.by_key().items()}
        return found


class Texts(Strict):
    title: str
    summary: str
    step: dict[str, StepTexts]
    letters: dict[str, str] = Field(default_factory=dict)
    """What the shop writes on a letter of each type. `{who}` is the customer whom it names."""


def resolve_reference(refs: str, config: ClusterConfig) -> tuple[str, list[str]]:
    """Return what an author's reference means: its kind, and the names in it. Raises Refused when it means
    nothing, or things of several kinds."""
    names = [name.strip() for name in refs.split(",")]
    kinds = {kind_of(name, config) for name in names}
    if len(kinds) > 1:
        raise Refused("lesson-mixed", name=refs)
    return kinds.pop(), names


def parts(text: str, config: ClusterConfig) -> list[Part]:
    """Return the text in pieces, those that are bound to something with what they name. Raises Refused."""
    found: list[Part] = []
    at = 0
    for match in BOUND.finditer(text):
        if match.start() > at:
            found.append(text[at : match.start()])
        words, refs, strong = match.groups()
        found.append((strong, "strong", []) if strong else (words, *resolve_reference(refs, config)))
        at = match.end()
    if at < len(text):
        found.append(text[at:])
    if left := next(
        (LEFT.search(part) for part in found if isinstance(part, str) and LEFT.search(part)), None
    ):
        raise Refused("lesson-markup", text=left[0])
    return found


def spoken_text(text: str) -> str:
    """Return the text as it is read aloud."""
    return BOUND.sub(lambda m: m[1] or m[3], text)


def references(text: str) -> set[str]:
    return {name.strip() for m in BOUND.finditer(text) if m[2] for name in m[2].split(",")}


@lru_cache(maxsize=10_000)
def width(text: str) -> float:
    """Return the width of the text, in Chinese characters."""
    return sum(1 if east_asian_width(c) in "WF" else LATIN for c in spoken_text(text))


def greatest_width(key: str) -> int:
    """Return how wide the text of this key may be."""
    return next(WIDEST[part] for part in key.split(".") if part in WIDEST)
