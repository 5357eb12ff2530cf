"""The small stills of lists come from traces, and those that are shipped are up to date."""

import json

from app.learn.lessons.compiled import still_of as still_of_lesson
from app.learn.lessons.moments import recorded, stills_of_lesson, trace_of, whole_run
from app.learn.lessons.shelf import Shelf
from app.rendering.moments import flights_of, still_of
from app.sim.scenario import catalogue, load_scenario, shipped_scenario

AGAIN = "run .venv/bin/python -m scripts.record_moments"
CRASHED = "var(--crashed)"
BADGE_RADIUS = "12"
"""Of the sign on a server that is crashed or paused."""


def fills(still):
    return [json.loads(shape)[1].get("fill") for shape in still.shapes]


def test_what_is_recorded_is_what_the_stage_draws():
    for name in ("10-all-vote-yes", "10-leader-crash", "50-figure-7", "60-paxos-minority"):
        scenario = shipped_scenario(name)
        drawn = whole_run(trace_of(scenario), scenario.protocol)
        assert recorded(f"scenarios/{scenario.protocol}")[name] == drawn, f"{AGAIN} {name}"


def test_the_votes_that_decide_are_the_moment_of_a_commit():
    trace = trace_of(shipped_scenario("10-all-vote-yes"))
    flights = trace.telling(0, trace.line.time).flights
    assert [flight[:3] for flight in flights] == [(f"n{i}", "n1", "vote") for i in (2, 3, 4)]
    assert flights == [tuple(flight) for flight in flights_of("10-all-vote-yes")]


def test_a_still_shows_one_moment_of_the_trace_whatever_the_commands_say():
    """The first command only sets a trap, and the two faults do not last at the same time."""
    steps = {"1s": '"crash n1 before save", "timeout n1 election"', "2s": '"restart n1"', "3s": '"pause n2"'}
    script = "".join(f'[[step]]\nat = "{at}"\ndo = [{do}]\n' for at, do in steps.items())
    text = f'protocol = "raft"\nnodes = 3\nuntil = "4s"\ntitle = {{ en = "A", zh = "甲" }}\n{script}'
    still = whole_run(trace_of(load_scenario(text, "twice")), "raft")
    badges = [shape for shape in still.shapes if json.loads(shape)[1].get("r") == BADGE_RADIUS]
    assert len(badges) == 1


def test_a_step_shows_the_faults_that_last_in_it():
    steps = stills_of_lesson(Shelf().run("2pc-blocks"))
    whole, first, *later = (CRASHED in fills(still) for still in steps.values())
    assert (whole, first, any(later)) == (True, False, True)


def test_every_lesson_step_and_scenario_has_its_still():
    named = {still_of(it): it.name for it in catalogue()}
    for lesson in Shelf().course():
        steps = ("", *(step.id for step in lesson.about.step))
        named |= {still_of_lesson(lesson, step): lesson.name for step in steps}
    sheets = {address.partition("#")[0] for address in named}
    drawn = {f"{sheet}#{name}" for sheet in sheets for name in recorded(sheet)}
    missing = sorted({name for address, name in named.items() if address not in drawn})
    assert not missing, f"{AGAIN} {' '.join(missing)}"
