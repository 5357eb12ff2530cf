"""The plan of a class: its slides, lessons, scenarios, questions and breaks, their order and their minutes.

As a file it is JSON; docs/reference/classes.md describes it.
"""

from __future__ import annotations

from functools import cache
from pathlib import Path
from typing import Annotated, Any, Literal

import msgspec

from app.sim.errors import Refused
from app.sim.json_shape import misfit, place_text
from app.sim.json_text import parse_json
from app.teach.classes.topic_slides import with_topic_slides
from app.teach.classes.wording import MOST_CHOICES, Choice, Name, Text, Value, Wording, Wordings
from app.texts import LANGS, Lang

READY = Path(__file__).with_name("ready")
"""The folder of the plans that come with the program."""
READY_GROUPS = {
    "zookeeper": (20, 21),
    "topics": (2, 19, 16, 12, 15, 3, 11, 6, 5, 14, 10, 4, 17),
    "further": (1, 8, 9, 18, 13, 7),
}
"""Their order, which is that of /lessons, by the numbers in their names. Stored courses use the names."""

MOST_PARTS = 200
MAX_PART_MINUTES = 240
MAX_NOTE_CHARS = 1_000
MAX_SLIDE_CHARS = 4_000
LARGEST = 200_000
"""Characters of a plan as JSON: most of them are moments."""

Texts = dict[Lang, Text]
"""In one language or in both."""
Markdown = Annotated[str, msgspec.Meta(max_length=MAX_SLIDE_CHARS)]
ScreenName = Annotated[str, msgspec.Meta(max_length=200)]
Note = Annotated[str, msgspec.Meta(max_length=MAX_NOTE_CHARS)]
ImageId = Annotated[str, msgspec.Meta(pattern=r"^([0-9a-f]{64})?\Z")]


class Part(
    msgspec.Struct,
    frozen=True,
    forbid_unknown_fields=True,
    tag_field="kind",
    kw_only=True,
    omit_defaults=True,
):
    minutes: Annotated[int, msgspec.Meta(ge=1, le=MAX_PART_MINUTES)]
    hidden: bool = False
    """Whether the class passes over this part."""
    notes: dict[ScreenName, Note] = {}
    """The teacher's notes, by the name of a screen of this part."""

    @property
    def shown_minutes(self) -> int:
        return 0 if self.hidden else self.minutes


class LessonPart(
    Part, frozen=True, tag="lesson", rename={"first": "from", "last": "to"}, forbid_unknown_fields=True
):
    """A lesson, whole or from one of its steps to another."""

    lesson: Name
    first: Name = ""
    last: Name = ""
    hide: tuple[Name, ...] = ()
    """What the class passes over: `STEP`, `STEP/vote` or `STEP/challenge`."""


class ScenarioPart(Part, frozen=True, tag="scenario", forbid_unknown_fields=True):
    """A shipped scenario by its name, or the text of the teacher's own scenario file."""

    scenario: Name = ""
    toml: str = ""


class QuestionPart(Part, frozen=True, tag="question", forbid_unknown_fields=True):
    """Asked as soon as the class comes to it. Without `truth`, no answer is marked as right."""

    ask: Literal["choices", "node", "number", "text"]
    text: Texts
    choices: Annotated[tuple[dict[Lang, Choice], ...], msgspec.Meta(max_length=MOST_CHOICES)] = ()
    truth: Value | None = None
    moment: str = ""
    """The question's run, as a link carries it (`/open#j=…`)."""
    scenario: Name = ""
    """Or its run as a shipped scenario, which plays to its end when the answer is revealed,"""
    toml: str = ""
    """or as the text of a scenario file."""
    at: Name = ""
    """The virtual time at which that scenario waits for the answers, such as `300ms`."""
    explanation: Texts = {}
    """Shown with the right answer."""

    @property
    def has_scenario(self) -> bool:
        return bool(self.scenario or self.toml)


MAX_SENTENCES = 48
SentenceName = Annotated[str, msgspec.Meta(max_length=140)]
"""A sentence's key in the catalogues, `#`, and which of the story's sentences with that key it is, from 1."""


class ExperimentPart(Part, frozen=True, tag="experiment", forbid_unknown_fields=True):
    """An experiment from a link. The class sees it up to its pose, predicts its end, and then sees it run."""

    moment: str = ""
    """What follows `#e=` in the link."""
    title: Texts = {}
    text: Texts = {}
    """The teacher's own question. Without one, the desk asks its usual prediction."""
    choices: Annotated[tuple[dict[Lang, Choice], ...], msgspec.Meta(max_length=MOST_CHOICES)] = ()
    truth: Value | None = None
    explanation: Texts = {}
    predicts: bool = True
    """Whether the class votes on its end before the run."""
    sentences: Annotated[dict[SentenceName, Texts], msgspec.Meta(max_length=MAX_SENTENCES)] = {}
    """The teacher's words for sentences of its story. They tell the ending, so only the desk gets them."""

    @property
    def question(self) -> QuestionPart | None:
        if not self.predicts or not (self.choices or any(self.text.values())):
            return None
        return QuestionPart("choices", self.text, self.choices, self.truth, minutes=self.minutes)


class ExplorePart(Part, frozen=True, tag="explore", forbid_unknown_fields=True):
    """A break in which everybody tries the cluster alone."""

    text: Texts = {}
    moment: str = ""
    stopwatch: Literal["", "no-leader"] = ""
    """What every page times meanwhile."""


class VoicesPart(Part, frozen=True, tag="voices", forbid_unknown_fields=True):
    """The students' own questions: all can read them, and vote for those that they want answered."""

    text: Texts = {}


class SlidePart(Part, frozen=True, tag="slide", forbid_unknown_fields=True):
    """Markdown text, an image, or both."""

    text: dict[Lang, Markdown] = {}
    image: ImageId = ""
    """The SHA-256 of an image of the plan: see app/teach/classes/images.py."""
    label: Text = ""
    """What the image shows, for the agenda and for screen readers."""
    cluster: bool = False
    """Whether the slide is shown beside the cluster of the part before it."""


class BreakPart(Part, frozen=True, tag="break", forbid_unknown_fields=True):
    """A break. All screens count its minutes down."""

    text: Texts = {}


class PracticePart(Part, frozen=True, tag="practice", forbid_unknown_fields=True):
    """A round of generated questions of a skill (docs/practice.md), or a `level` (docs/levels.md)."""

    skill: Name = ""
    own: bool = False
    """Whether each student gets a variant, in place of one question for all."""
    difficulty: Literal[1, 2, 3] = 2
    rule: Name = ""
    """The wrong rule that the questions are aimed at; without one, all of the skill's."""
    level: Name = ""


class BuildPart(Part, frozen=True, tag="build", forbid_unknown_fields=True):
    """The game *Build it*: the class votes on each decision, and sees its design attacked."""


AnyPart = (
    LessonPart
    | ScenarioPart
    | QuestionPart
    | ExplorePart
    | VoicesPart
    | SlidePart
    | BreakPart
    | PracticePart
    | BuildPart
    | ExperimentPart
)


class Plan(msgspec.Struct, frozen=True, forbid_unknown_fields=True, omit_defaults=True):
    version: Literal[1]
    title: Texts
    parts: Annotated[tuple[AnyPart, ...], msgspec.Meta(max_length=MOST_PARTS)]
    """A new plan has none, and no class can follow it yet."""
    home: Annotated[int, msgspec.Meta(ge=0, le=90)] = 7
    """Days after the class in which a challenge that is met at home still counts."""

    def minutes_before(self, number: int) -> int:
        """Return the minutes that are planned for all before that part."""
        return sum(part.shown_minutes for part in self.parts[:number])

    def with_part(self, number: int, part: AnyPart) -> Plan:
        return msgspec.structs.replace(self, parts=(*self.parts[:number], part, *self.parts[number + 1 :]))

    @property
    def images(self) -> set[str]:
        """The ids of the images that its slides show."""
        return {part.image for part in self.parts if isinstance(part, SlidePart) and part.image}


_PREPARED = msgspec.json.Decoder(Plan)
"""msgspec analyses a type at its first use, and the process can crash if two threads do that at once."""


class PlanFile(msgspec.Struct):
    """What a file has beside the plan."""

    images: dict[str, str] | None = None


def shows_cluster(part: AnyPart) -> bool:
    """Return whether the screens show a cluster during this part. A question without a run of its own has
    none, unless it is answered by choosing a node."""
    match part:
        case SlidePart():
            return part.cluster
        case QuestionPart():
            return bool(part.moment) or part.has_scenario or part.ask == "node"
        case BreakPart() | PracticePart() | VoicesPart() | BuildPart():
            return False
    return True


def read_plan(value: Any) -> Plan:
    """Return the plan that `value` describes. Raises Refused, and says where the plan is wrong."""
    parts = value.get("parts") if isinstance(value, dict) else None
    if isinstance(parts, list) and len(parts) > MOST_PARTS:
        raise Refused("plan-parts", limit=MOST_PARTS)
    try:
        plan = msgspec.convert(value, Plan)
    except msgspec.ValidationError as error:
        raise _refusal(error, value, Plan) from None
    if len(msgspec.json.encode(plan)) > LARGEST:
        raise Refused("plan-long", limit=LARGEST)
    if not _languages_of(plan.title):
        raise Refused("plan-title")
    return plan


@cache
def ready_groups() -> dict[str, list[str]]:
    """Return the names of the plans that come with the program, by group."""
    names = {int(path.stem.partition("-")[0]): path.stem for path in READY.glob("*.json")}
    return {group: [names[number] for number in numbers] for group, numbers in READY_GROUPS.items()}


@cache
def ready_plans() -> dict[str, Plan]:
    """Return the plans that come with the program by their names, in their order."""
    names = [name for group in ready_groups().values() for name in group]
    written = {name: parse_json((READY / f"{name}.json").read_text(encoding="utf-8")) for name in names}
    return {name: read_plan(with_topic_slides(plan)) for name, plan in written.items()}


def check_plan_file(text: str) -> None:
    """Raise Refused unless the text is a JSON object whose `images`, if any, are texts by their ids."""
    value = parse_json(text)
    try:
        msgspec.convert(value, PlanFile)
    except msgspec.ValidationError as error:
        raise _refusal(error, value, PlanFile) from None


def _refusal(error: msgspec.ValidationError, value: Any, kind: type) -> Refused:
    place, what = misfit(error, value, kind)
    if place[-1:] == ["image"] and what.code == "json-form":
        what = Refused("plan-image-id")
    match place:
        case ["parts", int(index), *inner]:
            field = Refused("plan-field", where=place_text(inner or place), what=what)
            return Refused("plan-part", number=index + 1, what=field)
    return Refused("plan-form", where=place_text(place) or "plan", what=what)


def _languages_of(texts: dict[Lang, str]) -> list[Lang]:
    return [lang for lang in LANGS if texts.get(lang, "").strip()]


def question_by_language(part: QuestionPart) -> Wordings:
    """Return the question in each language in which all of it is said. Raises Refused where there is none, or
    where the choices do not fit what is asked."""
    whole = [lang for lang in _languages_of(part.text) if all(c.get(lang, "").strip() for c in part.choices)]
    if not whole or (part.ask == "choices") != (len(part.choices) > 1):
        raise Refused("class-question-form")
    return {
        lang: Wording(part.text[lang].strip(), tuple(c[lang].strip() for c in part.choices)) for lang in whole
    }
