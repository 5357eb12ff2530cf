"""Who leads, given epochs, zxids, ids and the order in which the servers start?"""

from __future__ import annotations

import dataclasses
from collections.abc import Callable, Sequence
from functools import partial
from itertools import pairwise
from typing import Any

from app.learn.practice.board import spots, word
from app.learn.practice.dice import Dice
from app.learn.practice.frames import Frame, Run, Staged, beside, breaking, showing
from app.learn.practice.kind import Kind, Solution, WrongRule
from app.learn.practice.question import Card, Cards, Field, Option, Question, Response
from app.learn.practice.reading import convert
from app.learn.practice.runs import Script, shipped
from app.learn.practice.text import Text, plain, say
from app.learn.practice.zab import election
from app.learn.practice.zab.boards import (
    committed_board,
    discarded_board,
    elected_without,
    ensemble_board,
    includes,
    paint_discarded,
    paint_election,
    paint_joining,
    paint_write,
    passed_over,
    read_again,
    rightly_elected,
    switched_off,
    taken_over,
)
from app.learn.practice.zab.disks import (
    MAX_NUMBER,
    MAX_SERVERS,
    MAX_STEPS,
    OPTIONS,
    Zxid,
    draw_disks,
    names,
    serving,
    switch_off,
    zxid_text,
)
from app.learn.practice.zab.election import Ensemble, Server, Stage, Step, leaders, stages, vote_rank
from app.learn.practice.zab.form import WHO_LEADS
from app.sim.errors import Refused

Rule = Callable[[Ensemble], list[int]]
MAX_LOG_CELLS = 8
"""In a run, a longer history starts as a snapshot."""


def draw(dice: Dice, difficulty: int, is_idle: bool = False) -> Ensemble:
    """Five servers start in three steps. Difficulty 1 has short histories, and difficulty 3 has a crash.
    With `is_idle`, the third of three leaders has proposed nothing."""
    disks = draw_disks(dice, 5, 3 if is_idle else dice.between(1, 2) + (difficulty > 1), is_idle)
    servers = tuple(Server(epoch, log[-1]) for epoch, log in zip(disks.epochs, disks.logs, strict=True))
    order = dice.shuffled(range(1, 6))
    cuts = [0, *sorted(dice.sample(range(1, 5), 2)), 5]
    steps = [Step(tuple(sorted(order[low:high]))) for low, high in pairwise(cuts)]
    if difficulty == 3:
        position = dice.between(2, 3)
        before = stages(Ensemble(servers, tuple(steps)))[position - 1]
        victim = before.leader if before.leader and dice.chance(0.6) else dice.choice(before.running)
        steps.insert(position, Step(crash=(victim,)))
    return Ensemble(servers, tuple(steps))


def event(step: Step) -> Text:
    return say(f"zab-leader.{'start' if step.start else 'crash'}", servers=names(step.start or step.crash))


def pose(ensemble: Ensemble) -> Question:
    cards = [
        Card(
            plain(f"n{sid}"),
            plain(zxid_text(it.zxid)),
            [say("zab-leader.epoch", epoch=it.epoch)],
            f"n{sid}",
            it.zxid[0],
        )
        for sid, it in enumerate(ensemble.servers, start=1)
    ]
    fields = [
        Field(
            f"step-{number}",
            say("zab-leader.step", number=number, event=event(step)),
            [
                *(Option(name, plain(name)) for name in names(stage.running)),
                Option("none", say("zab-leader.none")),
            ],
        )
        for number, (step, stage) in enumerate(zip(ensemble.steps, stages(ensemble), strict=True), start=1)
    ]
    prompt = "prompt-writes" if any(step.crash for step in ensemble.steps) else "prompt"
    picture = Cards(cards, say("zab-leader.caption"))
    return Question(say(f"zab-leader.{prompt}"), [picture], fields, ensemble_board(ensemble))


def respond(rule: Callable[[Ensemble], list[int]], ensemble: Ensemble) -> Response:
    return {f"step-{at + 1}": [f"n{sid}" if sid else "none"] for at, sid in enumerate(rule(ensemble))}


def explain(stage: Stage, size: int) -> Text:
    if not stage.leader:
        return say("zab-leader.why.minority", count=len(stage.running), size=size, need=size // 2 + 1)
    leader = f"n{stage.leader}"
    if not stage.votes:
        return say("zab-leader.why.stays", leader=leader)
    best, *others = sorted((vote_rank(*vote) for vote in stage.votes.items()), reverse=True)
    second = others[0] if others else (-1,)
    reason = "epoch" if best[0] != second[0] else "zxid" if best[:3] != second[:3] else "id"
    zxid = zxid_text(stage.votes[stage.leader].zxid)
    tied = names(sid for sid, vote in stage.votes.items() if vote == stage.votes[stage.leader])
    return say(
        f"zab-leader.why.{reason}",
        leader=leader,
        tied=tied,
        servers=names(stage.votes),
        epoch=best[0],
        zxid=zxid,
    )


def solve(ensemble: Ensemble) -> Solution:
    found = stages(ensemble)
    steps = [say("zab-leader.why.rule")]
    steps += [say("zab-leader.why.caught-up")] if any(step.crash for step in ensemble.steps) else []
    steps += [
        say("zab-leader.why.step", number=number, event=explain(stage, len(ensemble.servers)))
        for number, stage in enumerate(found, start=1)
    ]
    answer = [f"n{stage.leader}" if stage.leader else "none" for stage in found]
    marks = sorted(set(answer) - {"none"})
    return Solution(answer, respond(leaders, ensemble), steps, marks, partial(proof, ensemble))


# --- the run ------------------------------------------------------------------------------------------------


def disk_of(server: Server, ensemble: Ensemble) -> dict[str, Any]:
    """Return a disk whose history ends in the server's zxid. Of each earlier epoch it has what all have."""
    ends = sorted({other.zxid for other in ensemble.servers if other.zxid[1]})
    disk = {"currentEpoch": server.epoch, "acceptedEpoch": max(other.epoch for other in ensemble.servers)}
    if sum(dict(ends).values()) > MAX_LOG_CELLS or server.zxid[1] == 0:
        return disk | {"snapshot": {"zxid": zxid_text(server.zxid)}}
    counts = dict([*(end for end in reversed(ends) if end[0] < server.zxid[0]), server.zxid])
    log = [zxid_text((epoch, at + 1)) for epoch, count in sorted(counts.items()) for at in range(count)]
    return disk | {"log": log}


def proof(ensemble: Ensemble, writes: bool = False, last_only: bool = False) -> Staged:
    """Clients write where a later election depends on it, and with `writes` between all steps.
    With `last_only`, only that step is shown, and its election ends while the votes can be seen."""
    script, begin = _script(ensemble, ensemble.steps[0].start, event(ensemble.steps[0])), 1
    for at, (step, stage) in enumerate(zip(ensemble.steps, stages(ensemble), strict=True)):
        later = ensemble.steps[at + 1 :]
        if at:
            begin = script.length if last_only else 1
            verb = "restart" if step.start else "crash"
            script.after("60ms", *(f"{verb} n{sid}" for sid in step.start or step.crash), say=event(step))
        settled = "all(n.role == 'looking' for n in nodes)"
        if stage.leader:
            settled = f"leader == 'n{stage.leader}' and {serving(stage.running)}"
        if last_only and stage.votes and not later:
            settled = f"n{stage.leader}.role == 'leading'"
        script.after("40ms")
        script.when(settled, say=explain(stage, len(ensemble.servers)))
        if stage.leader and (any(it.crash for it in later) or (writes and later)):
            script.after("20ms", f"request c1 put x {at + 1} at n{stage.leader}")
            script.when(f"all(n.data.x == '{at + 1}' for n in nodes)")
    script.expect(settled)
    setting = word("setting.step", number=len(ensemble.steps)) if begin > 1 else None
    return Staged(script.config(), paint_election, setup_steps=begin, setting=setting)


def _script(ensemble: Ensemble, running: Sequence[int], words: Text, **keys: Any) -> Script:
    """Begin with the servers' disks. Only those that are `running` start."""
    servers = dict(enumerate(ensemble.servers, start=1))
    initial = {f"n{sid}": disk_of(server, ensemble) for sid, server in servers.items()}
    script = Script(
        "zab", nodes=len(servers), initial=initial, options=OPTIONS, client={"timeout": "60s"}, **keys
    )
    script.after("0ms", *switch_off(sid for sid in servers if sid not in running), say=words)
    return script


def _first_write(ensemble: Ensemble) -> Zxid:
    return max(it.epoch for it in ensemble.servers) + 1, 1


def _missed_write(ensemble: Ensemble, wrong: int) -> Zxid | None:
    """Return a write on the question's disks that can have been committed, and that this server lacks."""
    servers = ensemble.servers
    write = sorted(it.zxid for it in servers)[(len(servers) - 1) // 2]
    fits = all(includes(it.zxid, write) or (it.zxid < write and it.epoch <= write[0]) for it in servers)
    return write if fits and write[1] and servers[wrong - 1].zxid < write else None


def _after_right_run(ensemble: Ensemble, wrong: int, write: Zxid, before: Frame, staged: Staged) -> Staged:
    """Play the correct protocol until the servers agree about the write, and go back to the same disks."""
    (stage,), sids, disks = stages(ensemble), range(1, len(ensemble.servers) + 1), before.board
    assert disks
    why, leader = explain(stage, len(sids)), f"n{stage.leader}"
    stays = includes(ensemble.servers[stage.leader - 1].zxid, write)
    late = [it for it in sids if it not in stage.running and includes(ensemble.servers[it - 1].zxid, write)]
    late, fate = ([], "handed-on") if stays else (late, "cut-off")
    script = _script(ensemble, stage.running, why)
    script.when(f"{leader}.currentEpoch == {_first_write(ensemble)[0]}")
    script.when(serving(stage.running), *(f"restart {it}" for it in names(late)))
    script.when(serving([*stage.running, *late]))
    script.expect(f"leader == '{leader}'")
    elected = Frame(rightly_elected(wrong, stage, write, disks), why, setting=word("setting.really"))
    words = say(f"zab-leader.run.{fate}", server=leader, zxid=zxid_text(write))
    right = Staged(script.config(), staged.paint, setup_steps=2, opening=words, prelude=[before, elected])
    again = Frame(switched_off(disks), say("zab-leader.run.back"), setting=word("setting.back"))
    return dataclasses.replace(staged, earlier=right, prelude=[again])


def _lose_write(ensemble: Ensemble, rule: Rule, mutant: str, wrong: int, running: list[int]) -> Staged | None:
    """Hold the question's election after a write that the rule's winner has missed. If the disks have none,
    all others get one more."""
    sids, steps = range(1, len(ensemble.servers) + 1), (Step(tuple(running)),)
    after, write, setting = Ensemble(ensemble.servers, steps), _missed_write(ensemble, wrong), None
    if not write or rule(after) != [wrong]:
        write, setting = _first_write(ensemble), word("setting.one-more", server=f"n{wrong}")
        newer = Server(write[0], write)
        after = Ensemble(tuple(ensemble.servers[sid - 1] if sid == wrong else newer for sid in sids), steps)
    if len(sids) < 3 or rule(after) != [wrong]:
        return None
    written = say("zab-leader.run.written", zxid=zxid_text(write), server=f"n{wrong}")
    script = _script(after, running, say("zab-leader.run.again", servers=names(running)), mutant=mutant)
    script.when(f"n{wrong}.role == 'leading'", say=say("zab-leader.run.wrong", server=f"n{wrong}"))
    script.when(serving(running), *(f"restart n{sid}" for sid in sids if sid not in running))
    script.when(serving(sids), say=say("zab-leader.run.lost", zxid=zxid_text(write)))
    script.expect(f"leader == 'n{wrong}'")
    disks = committed_board(after, write)
    before = Frame(disks, written, setting=setting or word("setting.earlier"))
    staged = Staged(script.config(), partial(paint_write, write, True))
    staged = _after_right_run(after, wrong, write, before, staged)
    found, promise = (word(key, zxid=zxid_text(write)) for key in ("found.dropped", "promise.write"))
    return breaking(staged, found, lambda board: spots(board, lambda _, cell: cell.look == "doomed"), promise)


def _revive_write(
    ensemble: Ensemble, rule: Rule, mutant: str, wrong: int, running: list[int]
) -> Staged | None:
    """Let the rule's winner hand on its last write, if a majority has begun a later epoch without it.
    If they have that write too, it gets one more."""
    servers, own = ensemble.servers, ensemble.servers[wrong - 1]
    epoch, write, setting = max(it.epoch for it in servers), own.zxid, word("setting.earlier")
    if own.epoch and Server(epoch, write) in servers:
        write = (own.epoch, write[1] + 1 if write[0] == own.epoch else 1)
        servers = (*servers[: wrong - 1], Server(own.epoch, write), *servers[wrong:])
        setting = word("setting.logged-more", server=f"n{wrong}", zxid=zxid_text(write))
    ensemble = Ensemble(servers, (Step(tuple(running)),))
    without = sum(it.epoch == epoch and it.zxid < write for it in servers)
    is_discarded = write[1] and own.epoch < epoch and 2 * without > len(servers)
    if not is_discarded or rule(ensemble) != [wrong]:
        return None
    facts = {"zxid": zxid_text(write), "epoch": epoch, "server": f"n{wrong}"}
    script = _script(ensemble, running, say("zab-leader.run.again", servers=names(running)), mutant=mutant)
    script.when(f"n{wrong}.role == 'leading'", say=say("zab-leader.run.wrong", **facts))
    script.when(serving(running), say=say("zab-leader.run.revived", **facts))
    script.expect(f"leader == 'n{wrong}'")
    disks = discarded_board(ensemble, write, epoch)
    before = Frame(disks, say("zab-leader.run.discarded", **facts), setting=setting)
    ending = partial(read_again, write, f"n{wrong}")
    staged = Staged(script.config(), partial(paint_discarded, write, epoch), ending=ending)
    return _after_right_run(ensemble, wrong, write, before, staged)


def _join_late(ensemble: Ensemble, late: int) -> Staged:
    """Show that the latecomer follows. If it has missed the only election, also show why it would have won,
    and the write that its takeover would lose."""
    *earlier, last = stages(ensemble)
    latecomer, leader = names([late, last.leader])
    led = [it for it in earlier if it.leader]
    if any(it.votes for it in led[1:]) or any(
        sid in it.running for it in led for sid in ensemble.steps[-1].start
    ):
        found, claim = word("found.stays", server=leader), word("claim.leads", server=latecomer)
        return showing(proof(ensemble, last_only=True), found, lambda _: [leader, latecomer], claim)
    write = _first_write(ensemble)[0], len(led)
    elected = Frame(
        elected_without(ensemble, late, led[0]),
        explain(led[0], len(ensemble.servers)),
        setting=word("setting.step", number=earlier.index(led[0]) + 1),
    )
    return dataclasses.replace(
        proof(ensemble, writes=True, last_only=True),
        paint=partial(paint_joining, write, latecomer, leader),
        opening=say("zab-leader.run.meanwhile", zxid=zxid_text(write), server=latecomer),
        prelude=[elected],
        ending=partial(taken_over, ensemble, late, write),
    )


def wrong_rule(name: str, rule: Rule, mutant: str, lesson: str) -> WrongRule[Ensemble]:
    def refute(ensemble: Ensemble) -> Run:
        """Take the first step that the rule gets wrong. If that does no harm, play up to it."""
        pairs = enumerate(zip(rule(ensemble), stages(ensemble), strict=True), start=1)
        count, (wrong, stage) = next((number, pair) for number, pair in pairs if pair[0] != pair[1].leader)
        so_far = Ensemble(ensemble.servers, ensemble.steps[:count])
        if not mutant:
            return _join_late(so_far, wrong)
        for harm in (_lose_write, _revive_write):
            if staged := harm(ensemble, rule, mutant, wrong, stage.running):
                return staged
        own = dataclasses.replace(proof(so_far, last_only=True), ending=partial(passed_over, wrong, stage))
        return beside(shipped(mutant)(ensemble), own)

    return WrongRule(name, partial(respond, rule), refute, lesson)


# --- questions from outside ---------------------------------------------------------------------------------


def read(data: Any) -> Ensemble:
    ensemble = convert(data, Ensemble)
    if not (1 <= len(ensemble.servers) <= MAX_SERVERS and 1 <= len(ensemble.steps) <= MAX_STEPS):
        raise Refused("practice-zab-size", servers=MAX_SERVERS, steps=MAX_STEPS)
    for sid, server in enumerate(ensemble.servers, start=1):
        if not all(0 <= number <= MAX_NUMBER for number in (server.epoch, *server.zxid)):
            raise Refused("practice-zab-range", server=f"n{sid}", most=MAX_NUMBER)
        if server.epoch < server.zxid[0] or (server.zxid[1] and not server.zxid[0]):
            raise Refused("practice-zab-epoch", server=f"n{sid}")
    running: set[int] = set()
    for number, step in enumerate(ensemble.steps, start=1):
        if bool(step.start) == bool(step.crash):
            raise Refused("practice-zab-step", step=number)
        for sid in step.start or step.crash:
            if not 1 <= sid <= len(ensemble.servers):
                raise Refused("practice-zab-unknown", step=number, server=f"n{sid}")
            if (sid in running) == bool(step.start):
                raise Refused("practice-zab-state", step=number, server=f"n{sid}")
            running ^= {sid}
    return ensemble


def format_given(ensemble: Ensemble) -> str:
    servers = enumerate(ensemble.servers, start=1)
    lines = [f"n{sid}: epoch {server.epoch} zxid {zxid_text(server.zxid)}" for sid, server in servers]
    lines += [
        " ".join(["start" if it.start else "crash", *names(it.start or it.crash)]) for it in ensemble.steps
    ]
    return "\n".join(lines)


KIND = Kind(
    name="zab-leader",
    topic="zab",
    draw=draw,
    pose=pose,
    solve=solve,
    rules=(
        wrong_rule("highest-id", election.highest_id, "zab-highest-id-leads", "zab-election#again"),
        wrong_rule("counter-only", election.counter_only, "zab-compares-counters", "zab-election#history"),
        wrong_rule("latecomer", election.latecomer_takes_over, "", "zab-election#late"),
        wrong_rule("zxid-only", election.zxid_only, "zab-vote-ignores-epoch", "zab-election#again").added(2),
    ),
    read=read,
    form=WHO_LEADS,
    format=format_given,
    example="n1: epoch 2 zxid 1.4\nn2: epoch 2 zxid 2.1\nn3: empty\nstart n1 n3\nstart n2\ncrash n1",
    lessons=("zab-election",),
)
