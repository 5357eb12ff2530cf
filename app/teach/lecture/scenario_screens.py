"""The screens of a scenario. Each press plays its run up to the next sentence, and the picture rests there,
because a scenario's sentence is written for the moment at which it is said."""

from __future__ import annotations

from contextlib import suppress
from functools import lru_cache
from itertools import pairwise

from app.learn.lessons.runner import Moment
from app.rooms.branch import Branch
from app.rooms.room import Room
from app.sim.errors import Refused
from app.sim.events import Said
from app.sim.expectations import end_of
from app.sim.previews import MOST_PLAYED
from app.sim.scenario import shipped_files
from app.sim.show_me import Claim, claims
from app.sim.timeline import Timeline
from app.teach.classes.events import LEAD, Watched
from app.teach.classes.plan import ScenarioPart
from app.teach.classes.screen import TREE, Clip, Kind, Screen, tab_content
from app.teach.classes.session import Session
from app.teach.lecture.part_rooms import scenario_of
from app.texts import LANGS

MAX_PRESS_SECONDS = 3
"""The longest that a class waits for the next sentence. A longer stretch of the run is played faster."""

Stop = tuple[Moment, dict[str, str]]
"""A moment at which the picture rests, and its sentence by language."""


def scenario_screens(number: int, part: ScenarioPart, title: dict[str, str]) -> list[Screen]:
    """Return a screen for each sentence, or else one that shows the cluster live. The first is always named
    `scenario`, which is the position that earlier releases stored."""
    speed, screens = scenario_of(part).config.speed, list[Screen]()
    content = tab_content(tab_of(claims()[part.scenario])) if part.scenario in claims() else {}
    for index, ((start, _), (end, words)) in enumerate(pairwise(_stops(part.scenario, part.toml))):
        needed = (end.time - start.time) / 1e6 / MAX_PRESS_SECONDS
        clip = Clip(start.time, end.time, max(speed, needed), start.seq, end.seq)
        name = str(index) if index else "scenario"
        kind: Kind = "sentence" if words else "scenario"
        screens.append(Screen(number, name, kind, words or title, clip=clip, content=content))
    return screens or [Screen(number, "scenario", "scenario", title)]


def tab_of(claim: Claim) -> str:
    """Return the name of the tab on which a claim (a *Show me…* demonstration) is played."""
    return TREE if claim.tab == "znodes" else claim.scenario.protocol


@lru_cache(maxsize=256)
def _stops(name: str, toml: str) -> tuple[Stop, ...]:
    """Return the beginning, the sentences, and the end unless a sentence closes the script. There are none
    if the script has no sentences, or if its run ends before the last one."""
    config = scenario_of(ScenarioPart(name, toml, minutes=1)).config
    count = sum(bool(step.say) for step in config.script)
    if not count:
        return ()
    line = Timeline(config)
    beginning = Moment(line.head, line.time)
    line.advance(end_of(config), MOST_PLAYED)
    said = [
        (Moment(max(it.seq, beginning.seq), it.time), dict(Said(*it.body).words))
        for it in line.events(1, line.head)
        if it.kind == "say"
    ]
    if len(said) < count:
        return ()
    is_concluded = config.script[-1].say and not config.script[-1].do
    ending: list[Stop] = [] if is_concluded else [(Moment(line.head, line.time), {})]
    return ((beginning, {}), *said, *ending)


def play_scenario(room: Room, clip: Clip) -> None:
    """Show everybody the scenario's own run, paused, and advance it to the end of the clip if it has not
    come so far. Whatever else was done to the cluster stays in a branch of its own."""
    branches = sorted(room.tree, key=lambda it: it is not room.tree.current)
    branch = next((it for it in branches if not it.private and _can_play(it.timeline, clip)), None)
    if branch is None:
        room.tree.make_way()
        line = Timeline(room.config, keep_events=room.settings.max_events)
        branch = Branch(room.tree.next_name(), line)
        room.tree.add(branch)
    branch.playing = False
    room.show_branch(branch)
    if branch.timeline.time <= clip.end:
        room.go_on([], clip.last_seq or 0, clip.end)


def note_if_watched(session: Session, part: ScenarioPart, screen: Screen) -> None:
    """List a shipped scenario for the students, if this is its last screen."""
    name = part.scenario
    if (
        part.toml
        or name not in shipped_files()
        or screen.id != scenario_screens(screen.part, part, {})[-1].id
    ):
        return
    title = scenario_of(part).title
    link = claims()[name].address if name in claims() else f"/open?scenario={name}"
    with suppress(Refused):  # the list is full, which must not stop the class
        session.say(LEAD, Watched(link, {lang: title[lang] for lang in LANGS}, link))


def _can_play(line: Timeline, clip: Clip) -> bool:
    """Return whether no command has changed the run before the clip's end, and its events are still kept."""
    is_untouched = all(seq >= (clip.last_seq or 0) for seq, _, _ in line.journal)
    return is_untouched and line.oldest_event <= (clip.first_seq or 0) + 1
