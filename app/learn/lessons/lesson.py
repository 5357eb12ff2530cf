"""A lesson as its author writes it: `lesson.toml`, the run and its steps, and its words, a file a language.

Whatever is wrong is refused with the file, the step, the key, and what would be right.
"""

from __future__ import annotations

import hashlib
import re
from collections.abc import Callable
from dataclasses import dataclass, field
from fractions import Fraction
from functools import partial
from pathlib import Path
from typing import Any, Literal

from pydantic import Field, field_validator
from pydantic_core import PydanticCustomError

from app.learn.lessons.reading import Mistakes, convert, read_table
from app.learn.lessons.rules import GeneralRule, example_of
from app.learn.lessons.shop import Props, ShopRules, check_props
from app.learn.lessons.usage import parse_for
from app.learn.lessons.words import Texts, resolve_reference
from app.sim.config import ClusterConfig, check_endpoints, services_of
from app.sim.config_parts import SpanText, Strict
from app.sim.config_parts import Step as ScriptStep
from app.sim.errors import Refused, find
from app.sim.grammar import USAGE
from app.sim.possible import condition_checker
from app.sim.references import TOPICS
from app.sim.scenario import read_values
from app.sim.units import micros
from app.texts import LANGS, Lang
from protocols.registry import protocol_of, with_clients
from protocols.trial import FAULTS

HOME = Path(__file__).parent / "content"
"""The course that comes with the program."""
FILE = "lesson.toml"
NAME = re.compile(r"[a-z0-9]+(-[a-z0-9]+)*")
PARTS = range(1, 8)
"""The parts of the course; their titles are in the catalogues."""
PANELS = (
    "node", "logs", "messages", "code", "laws", "events", "history", "cost", "znodes", "shell", "journey",
    "lamport", "vector", "map",
)  # fmt: skip
HIDEABLE = ("board", "phases", "clients", "timers", "roles", "others", "messages", "fates", "logs")
MOST_IN_A_ROW = 7
"""A quorum store with up to this many servers can hide its ring too, and then stands in a row."""
MOST_LANES = 4
STRESSABLE = re.compile(r"timers|[0-9]{1,6}( [0-9]{1,6})+")
"""What a sentence can stress: the timers, or a vector timestamp."""
CLUSTER = (
    "protocol", "protocols", "nodes", "clients", "seed", "speed", "options", "mutant", "client", "network",
    "disk", "initial",
)  # fmt: skip


class Predict(Strict):
    """A question that the learner answers before the step is played: which of these will be true after it?"""

    choices: dict[str, str] = Field(min_length=2, max_length=9)
    chance: bool = False
    """The answer could have been another one: no choice is called wrong."""
    hide: list[str] = Field(default_factory=list)
    """More parts of the figure that are hidden while the question is open."""


class Move(Strict):
    """A button of a challenge: the commands that one press gives."""

    do: list[str] = Field(min_length=1, max_length=8)
    if_: str | None = Field(default=None, alias="if")
    """It is offered only while this is true."""


class Challenge(Strict):
    """A task: the learner makes the goal true, in a branch that begins where the step ends."""

    goal: str
    lost: str | None = None
    """While this is true, the goal cannot be met from here."""
    refused: str | None = None
    """For a goal that cannot be met at all: what is true once a node has refused to let it happen. That meets
    the challenge."""
    hints: int | None = Field(default=None, ge=1, le=5)
    """How many each language must have. Without it, as many as the first one has."""
    solution: list[ScriptStep] = Field(min_length=1, max_length=20)
    allow: list[str] = Field(default_factory=list)
    most: int | None = Field(default=None, ge=1, le=50)
    within: SpanText = "5s"
    paused: bool = False
    """The learner's first command does not start the clock, because several must be given at one moment."""
    click: list[str] = Field(default_factory=list, max_length=12)
    """The machines that a click crashes, and restarts if that is allowed."""
    moves: dict[str, Move] = Field(default_factory=dict, max_length=8)
    stepped: bool = False
    """The story waits at every beat, because the moment matters."""
    remarks: dict[str, str] = Field(default_factory=dict, max_length=8)
    """After a move, the learner reads the words of the first of these conditions that is true."""
    shell: list[str] = Field(default_factory=list, max_length=4)
    """The clients of ZooKeeper in whose shells the learner can type."""
    stride: SpanText | None = None
    """The time that passes at one press, without a story: for moments that lie between a story's beats."""
    shop: ShopRules | None = None
    shows: str | None = None
    """What is true in the picture of a win. Time passes after the goal until it is, for at most `within`."""

    @property
    def has_moves(self) -> bool:
        """Whether it offers only its own clicks, buttons and shells, and not the whole room."""
        return bool(self.click or self.moves or self.shell)

    @field_validator("moves", mode="before")
    @classmethod
    def _tables(cls, value: Any) -> Any:
        """Turn a move that is only commands into a table."""
        if not isinstance(value, dict):
            return value
        return {name: _one_or_more(it if isinstance(it, dict) else {"do": it}) for name, it in value.items()}

    @field_validator("solution", mode="before")
    @classmethod
    def _at_once(cls, value: Any) -> Any:
        """Turn a command without a moment into a step that gives it at once."""
        given = value if isinstance(value, list) else [value]
        for part in given:
            if isinstance(part, dict) and set(part) <= {"do"}:
                raise PydanticCustomError("moment", "a step needs one moment")
        return [{"after": "0ms", "do": [s]} if isinstance(s, str) else _one_or_more(s) for s in given]


def _one_or_more(step: Any) -> Any:
    return step | {"do": [step["do"]]} if isinstance(step, dict) and isinstance(step.get("do"), str) else step


def _as_list(value: Any) -> Any:
    return [value] if isinstance(value, str) else value


class Beat(Strict):
    """A moment inside a step from which other words are said, and something else may stand out."""

    when: str
    focus: list[str] | None = Field(default=None, max_length=12)
    hide: list[str] | None = None
    stress: list[str] = Field(default_factory=list, max_length=12)
    shows: str | None = None
    """What is true in the picture on which its sentence rests."""

    _lists = field_validator("focus", "hide", "stress", mode="before")(_as_list)


class Shows(Strict):
    """What is true in the picture on which each of a step's own sentences rests."""

    caption: str | None = None
    after: str | None = None


class Stress(Strict):
    """What stands out while each of a step's sentences is shown."""

    question: list[str] = Field(default_factory=list, max_length=12)
    caption: list[str] = Field(default_factory=list, max_length=12)
    after: list[str] = Field(default_factory=list, max_length=12)
    reveal: list[str] = Field(default_factory=list, max_length=12)

    _lists = field_validator("*", mode="before")(_as_list)


class Lanes(Strict):
    """One lane for each client of a quorum store, with its reads and writes as bars."""

    since: str | None = None
    """The earliest step whose requests are drawn. Without it, this one."""
    model: Literal["linearizable", "sequential", "causal", "read-your-writes", "monotonic-reads"] | None = (
        None
    )
    """The consistency model by which the page judges the drawn bars."""


class Step(Strict):
    """One step: what is done, what is waited for, and where to look meanwhile."""

    id: str = Field(pattern=r"^[a-z0-9]+(-[a-z0-9]+)*$", max_length=40)
    do: list[str] = Field(default_factory=list, max_length=40)
    until: str | None = None
    focus: list[str] = Field(default_factory=list, max_length=12)
    show: list[str] = Field(default_factory=list, max_length=2)
    panel: str | None = None
    freeze: bool = True
    speed: str | None = Field(default=None, pattern=r"^1(/[1-9]\d{0,3})?$")
    predict: Predict | None = None
    challenge: Challenge | None = None
    rule: list[GeneralRule] = Field(default_factory=list, max_length=10)
    hide: list[str] | None = None
    """The parts of the figure that are not shown. Without it, those that were hidden before."""
    beat: list[Beat] = Field(default_factory=list, max_length=6)
    topics: list[str] | None = Field(default=None, max_length=len(TOPICS))
    """The side facts that are printed. Without it, all but `ONLY_IF_NAMED`."""
    stress: Stress = Field(default_factory=Stress)
    lanes: Lanes | None = None
    shows: Shows = Field(default_factory=Shows)

    _lists = field_validator("do", "focus", "show", "hide", "topics", mode="before")(_as_list)

    @field_validator("shows", mode="before")
    @classmethod
    def _of_caption(cls, value: Any) -> Any:
        """Turn a single condition into the caption's."""
        return {"caption": value} if isinstance(value, str) else value

    @property
    def conditions_shown(self) -> dict[str, str | None]:
        """The `shows` of the caption, of each beat and of `after`, in this order and by their keys."""
        beats = {f"beat.{number}.shows": it.shows for number, it in enumerate(self.beat, start=1)}
        return {"shows.caption": self.shows.caption, **beats, "shows.after": self.shows.after}


class About(Strict):
    """The settings of a lesson, without those of its cluster."""

    part: int | None = Field(default=None, ge=PARTS.start, lt=PARTS.stop)
    place: int = Field(default=99, ge=0, le=999)
    cast: list[str] = Field(default_factory=list, max_length=60)
    breaks: list[str] = Field(default_factory=list)
    plain: bool = False
    """Its stage shows values, and none of the terms and logs that a later lesson explains."""
    step: list[Step] = Field(min_length=1, max_length=60)
    shop: Props | None = None


@dataclass(frozen=True)
class Lesson:
    """A lesson that has been read and found well formed."""

    name: str
    folder: Path
    about: About
    config: ClusterConfig
    texts: dict[Lang, Texts]
    version: str
    """Changes whenever a file does."""
    is_custom: bool = field(default=False)
    """It does not come with the program."""
    languages: tuple[Lang, ...] = LANGS
    """The languages that it has words in. Where one is missing, the other is said instead."""

    def step(self, id: str) -> Step:
        """Return the step named `id`. Raises Refused when there is none of that name."""
        find(id, [step.id for step in self.about.step], "unknown-step", lesson=self.name)
        return next(step for step in self.about.step if step.id == id)

    def has_after(self, step: Step) -> bool:
        texts = self.texts["en"].step.get(step.id)
        return bool(texts and texts.after)

    def speed_of(self, step: Step) -> float:
        return float(Fraction(step.speed)) if step.speed else self.config.speed


def read_lesson(folder: Path, own: bool = False) -> Lesson:
    """Return the lesson in a folder. Raises Wrong: each mistake with the file, the step, the key and what
    would be right."""
    name = folder.resolve().name
    if not NAME.fullmatch(name):
        raise Refused("lesson-name", name=name[:60])
    found = Mistakes()
    run = found.read_or_note(partial(_read_run, folder / FILE, name))
    written = _languages_of(folder, run[0] if run else None)
    texts = {lang: found.read_or_note(partial(_read_words, folder / f"{lang}.toml")) for lang in written}
    found.end()
    assert run is not None
    said = {lang: words for lang in LANGS if (words := texts.get(lang, texts[written[0]])) is not None}
    lesson = Lesson(name, folder, *run, said, version_of(folder), own, written)
    _check_steps(lesson, found)
    found.end()
    return lesson


def _languages_of(folder: Path, about: About | None) -> tuple[Lang, ...]:
    """Return the languages that a lesson is read in: both for a lesson of the course; for a lesson of one's
    own those that it has, and one is enough."""
    there = tuple(lang for lang in LANGS if (folder / f"{lang}.toml").is_file())
    return there if there and (about is None or about.part is None) else LANGS


def _read_run(file: Path, name: str) -> tuple[About, ClusterConfig]:
    values = read_table(file)
    found = Mistakes()
    about = found.read_or_note(
        lambda: convert(About, file, {k: v for k, v in values.items() if k not in CLUSTER})
    )
    with found.collect_at(file, "cluster"):
        config = _cluster(values, name)
    found.end()
    assert about is not None
    return about, config


def _read_words(file: Path) -> Texts:
    return convert(Texts, file, read_table(file))


def version_of(folder: Path) -> str:
    """Return a hash of the lesson's files as they are now. Missing files are allowed: the reader complains
    about them."""
    digest = hashlib.sha256()
    for name in (FILE, *(f"{lang}.toml" for lang in LANGS)):
        path = folder / name
        digest.update(path.read_bytes() if path.is_file() else b"-")
    return digest.hexdigest()[:16]


def _cluster(values: dict[str, Any], name: str) -> ClusterConfig:
    """Return the cluster that is described by the keys that a lesson shares with a scenario."""
    shared = {key: value for key, value in values.items() if key in CLUSTER}
    return read_values(shared, name, "").config.model_copy(update={"scenario": None})


# --- the steps ----------------------------------------------------------------------------------------------


def _check_steps(lesson: Lesson, found: Mistakes) -> None:
    """Check all commands and conditions, and the names in them, before anything runs."""
    file, about, config = lesson.folder / FILE, lesson.about, lesson.config
    solutions = [s for step in about.step if step.challenge for s in step.challenge.solution]
    script = [ScriptStep(after="0ms", do=step.do) for step in about.step] + solutions
    scripted = config.model_copy(update={"script": script})
    check = condition_checker(scripted)
    with found.collect_at(file, "cast"):
        for text in about.cast:
            check_command(scripted, text)
    laws = [law.id for service in with_clients(config.services) for law in protocol_of(service).laws]
    with found.collect_at(file, "breaks"):
        for law in about.breaks:
            find(law, laws, "unknown-law")
    with found.collect_at(file, "shop"):
        _check_props(lesson, scripted)
    seen: set[str] = set()
    for step in about.step:
        with found.collect_at(file, "id", step.id):
            if step.id in seen:
                raise Refused("lesson-twice", id=step.id)
        seen.add(step.id)
        with found.collect_at(file, "lanes", step.id):
            _check_lanes(lesson, step, seen)
        _check_step(file, step, scripted, check, found)
        for rule in step.rule:
            _check_rule(lesson, step, rule, check, found)


def _check_lanes(lesson: Lesson, step: Step, begun: set[str]) -> None:
    if step.lanes is None:
        return
    config = lesson.config
    is_store = (step.show or config.services[:1]) == ["quorum"]
    if not is_store or len(config.nodes) > MOST_IN_A_ROW or not 0 < len(config.clients) <= MOST_LANES:
        raise Refused("lesson-lanes", servers=MOST_IN_A_ROW, clients=MOST_LANES)
    if step.lanes.since not in (None, *begun):
        raise Refused("lesson-lanes-since", name=str(step.lanes.since)[:60])


def _check_props(lesson: Lesson, config: ClusterConfig) -> None:
    props = lesson.about.shop
    rules = [it.challenge.shop for it in lesson.about.step if it.challenge and it.challenge.shop]
    check_props(props, rules, config)
    for person, request in props.asks.items() if props else ():
        check_command(config, f"request {person} {request}")


Check = Callable[[str], None]
"""Refuses a condition that names what does not exist, or asks for what can never be."""


def _check_step(file: Path, step: Step, config: ClusterConfig, check: Check, found: Mistakes) -> None:
    with found.collect_at(file, "do", step.id):
        for text in step.do:
            check_command(config, text)
    with found.collect_at(file, "until", step.id):
        if step.until is not None:
            check(step.until)
            if re.search(r"\bnow\b", step.until):
                raise Refused("lesson-delay")
    with found.collect_at(file, "show", step.id):
        for service in step.show:
            find(service, config.services, "service-not-here")
    with found.collect_at(file, "panel", step.id):
        if step.panel is not None:
            find(step.panel, PANELS, "lesson-panel")
    _check_direction(file, step, config, check, found)
    if step.predict:
        for choice, condition in step.predict.choices.items():
            with found.collect_at(file, f"predict.choices.{choice}", step.id):
                check(condition)
    if step.challenge:
        _check_challenge(file, step, config, check, found)


def _check_direction(file: Path, step: Step, config: ClusterConfig, check: Check, found: Mistakes) -> None:
    beats = {f"beat.{number}.": beat for number, beat in enumerate(step.beat, start=1)}
    directed: dict[str, Step | Beat] = {"": step, **beats}
    has_row = "quorum" in config.services and len(config.nodes) <= MOST_IN_A_ROW
    hideable = (*HIDEABLE, "ring") if has_row else HIDEABLE
    for prefix, it in directed.items():
        with found.collect_at(file, f"{prefix}focus", step.id):
            for ref in it.focus or ():
                resolve_reference(ref, config)
        with found.collect_at(file, f"{prefix}hide", step.id):
            for part in it.hide or ():
                find(part, hideable, "lesson-hide")
    with found.collect_at(file, "predict.hide", step.id):
        for part in step.predict.hide if step.predict else ():
            find(part, hideable, "lesson-hide")
    for prefix, beat in beats.items():
        with found.collect_at(file, f"{prefix}when", step.id):
            check(beat.when)
    for key, condition in step.conditions_shown.items():
        with found.collect_at(file, key, step.id):
            if condition is not None:
                check(condition)
    with found.collect_at(file, "topics", step.id):
        for topic in step.topics or ():
            find(topic, TOPICS, "lesson-topic")
    stressed = {f"stress.{sentence}": names for sentence, names in step.stress}
    for key, names in (stressed | {f"{prefix}stress": it.stress for prefix, it in beats.items()}).items():
        with found.collect_at(file, key, step.id):
            for name in names:
                if not STRESSABLE.fullmatch(name):
                    raise Refused("lesson-stress", name=name[:60])


def _check_challenge(file: Path, step: Step, config: ClusterConfig, check: Check, found: Mistakes) -> None:
    challenge = step.challenge
    assert challenge is not None
    with found.collect_at(file, "challenge.goal", step.id):
        check(challenge.goal)
    for key in ("lost", "refused", "shows"):
        with found.collect_at(file, f"challenge.{key}", step.id):
            if condition := getattr(challenge, key):
                check(condition)
    with found.collect_at(file, "challenge.allow", step.id):
        for verb in challenge.allow:
            find(verb, USAGE, "lesson-verb")
    with found.collect_at(file, "challenge.solution", step.id):
        for part in challenge.solution:
            if part.at is not None:
                raise Refused("lesson-at")
            for text in part.do:
                check_command(config, text)
            if part.when is not None:
                check(part.when)
        if problem := broken_rule(challenge, [text for part in challenge.solution for text in part.do]):
            raise problem
    _check_moves(file, step.id, challenge, config, check, found)
    if challenge.shop:
        with found.collect_at(file, "challenge.shop", step.id):
            for condition in challenge.shop.conditions():
                check(condition)
            for text in challenge.shop.settings.values():
                check_command(config, text)


def _check_moves(
    file: Path, step: str, challenge: Challenge, config: ClusterConfig, check: Check, found: Mistakes
) -> None:
    presses = {f"moves.{name}": move for name, move in challenge.moves.items()}
    presses |= {f"click.{name}": Move(do=[f"crash {name}"]) for name in challenge.click}
    presses |= {f"shell.{name}": Move(do=[f"tell {name} zk ls"]) for name in challenge.shell}
    for key, move in presses.items():
        with found.collect_at(file, f"challenge.{key}", step):
            for text in move.do:
                check_command(config, text)
            if move.if_ is not None:
                check(move.if_)
            if problem := broken_rule(challenge, move.do):
                raise problem
    for name, condition in challenge.remarks.items():
        with found.collect_at(file, f"challenge.remarks.{name}", step):
            check(condition)


def _check_rule(lesson: Lesson, step: Step, rule: GeneralRule, check: Check, found: Mistakes) -> None:
    file = lesson.folder / FILE
    with found.collect_at(file, "rule", step.id):
        if rule.if_ is None and rule.once is None:
            raise Refused("lesson-rule-premise")
    for key, condition in rule.conditions().items():
        with found.collect_at(file, f"rule.{key}", step.id):
            check(condition)
    with found.collect_at(file, "rule.within", step.id):
        micros(rule.within or "0ms")
    with found.collect_at(file, "rule.start", step.id):
        lesson.step(rule.start or step.id)
    with found.collect_at(file, "rule.faults", step.id):
        can_lie = all(protocol_of(service).trials[0].traitors for service in lesson.config.services)
        for fault in rule.faults or ():
            find(fault, [*FAULTS, "lie"] if can_lie else FAULTS, "lesson-rule-fault")
    for key, verb, templates in (
        ("requests", "request {client}", rule.requests),
        ("orders", "tell", rule.orders),
    ):
        with found.collect_at(file, f"rule.{key}", step.id):
            for template in templates or ():
                check_command(lesson.config, example_of(f"{verb} {template}", lesson.config))


def broken_rule(challenge: Challenge, commands: list[str]) -> Refused | None:
    """Return which rule of the challenge these commands break: it may allow only some commands, or only so
    many."""
    for text in commands:
        if challenge.allow and text.split()[0] not in challenge.allow:
            return Refused("challenge-allow", text=text[:80], known=", ".join(challenge.allow))
    if challenge.most is not None and len(commands) > challenge.most:
        return Refused("challenge-most", count=len(commands), most=challenge.most)
    return None


def check_command(config: ClusterConfig, text: str) -> None:
    """Check that the command is well formed and names only nodes, clients and services that exist. Raises
    Refused."""
    command = parse_for(config, text)
    check_endpoints(config, command)
    for service in services_of(command):
        find(service, config.services, "service-not-here")
