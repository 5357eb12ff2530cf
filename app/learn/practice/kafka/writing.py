"""Why a write has its fate, and the runs that show it."""

from __future__ import annotations

import dataclasses
from collections.abc import Callable
from functools import partial
from typing import Any

from msgspec.structs import asdict, replace

from app.learn.practice.board import Board, Note, has_word, spots, word
from app.learn.practice.frames import Finding, Frame, Staged, breaking, showing
from app.learn.practice.kafka.boards import (
    CLIENTS,
    OLDER,
    X,
    by_controller,
    paint_older,
    paint_write,
    reading_early,
)
from app.learn.practice.kafka.cluster import SESSIONS_END, cluster_script
from app.learn.practice.kafka.partition import NO_LEADER, Fate, Partition, Rules, State, fate_of
from app.learn.practice.runs import Script
from app.learn.practice.text import Text, say

RESULTS = {"acknowledged": "ok", "refused": "NOT_ENOUGH_REPLICAS", "none": "REQUEST_TIMED_OUT"}
ANSWERS_EARLY = "kafka-minimum-is-enough"


def _say(key: str, **params: Any) -> Text:
    return say(f"kafka-write.{key}", **params)


def _causes(partition: Partition) -> dict[str, str]:
    """Name the cause of each part of the write's fate."""
    fate = fate_of(partition)
    if fate.leader == NO_LEADER:
        election = "offline" if partition.survivors else "all-down"
        outcome = "returns" if fate.kept else "unflushed"
    else:
        election, outcome = (
            "elected" if fate.leader in partition.isr else "unclean",
            "kept" if fate.kept else "cut",
        )
    keys = {
        "reply": fate.reply if partition.acks == "all" else f"acks-{partition.acks}",
        "visible": "visible" if fate.visible else "stands" if partition.is_short else "hidden",
        "leader": election,
        "kept": outcome,
    }
    if fate.reply == "refused":
        keys |= {"visible": "unseen", "kept": "never"}
    return keys


def reasons(partition: Partition) -> dict[str, Text]:
    """Return a sentence for each part of the write's fate."""
    fate, slow, keys = fate_of(partition), partition.those("slow"), _causes(partition)
    about = {"leader": partition.leader, "next": fate.leader, "isr": partition.isr, "slow": slow}
    return {part: _say(f"why.{key}", size=len(partition.isr), **about) for part, key in keys.items()}


def _begin(partition: Partition, mutant: str, older: bool) -> Script:
    """Let the controller create the partition with the question's ISR. With `older`, it has a record."""
    options = {
        "minInsyncReplicas": partition.minimum,
        "uncleanLeaderElection": partition.unclean,
        "firstIsr": [partition.leader, *partition.those("fetches", "slow")],
        "firstController": [*partition.survivors, partition.leader][0],
    }
    client = {"acks": partition.acks, "retries": False, "timeout": "200ms"}
    disk = {"log": [{"epoch": 0, "value": OLDER}], "checkpoint": 1}
    initial = dict.fromkeys(partition.isr, disk) if older else {}
    script = cluster_script(
        len(partition.replicas), options, mutant, clients=2, client=client, initial=initial
    )
    script.after("0ms", *(f"drop every Fetch {it} -> *" for it in partition.those("slow", "out", "down")))
    script.when(f"{partition.leader}.role == 'leader'", *(f"crash {it}" for it in partition.those("down")))
    script.when(f"len({partition.leader}.waitingFetches) == {len(partition.those('fetches'))}")
    script.after(SESSIONS_END if partition.those("down") else "10ms")
    return script


def _read_at_last(script: Script, partition: Partition, leader: str, words: Text) -> None:
    """Let the slow followers catch up, so that the write is committed and the consumer gets it."""
    slow = partition.those("slow")
    script.after("50ms", "heal", *(f"drop every Fetch {it} -> *" for it in partition.those("out")))
    script.after("0ms", *(f"timeout {it} fetch" for it in slow), say=_say("run.catches-up", slow=slow))
    script.when(f"{leader}.highWatermark == 1", f"request c2 consume at {leader}")
    script.when("c2.answered == 2", say=words)
    script.expect(f"c2.answers[1].result == '{X}'")


def _staged(
    partition: Partition, fate: Fate, words: dict[str, Text], mutant: str = "", older: bool = False
) -> Staged:
    """Play the parts of this fate that have words, in their order."""
    script, leader = _begin(partition, mutant, older), partition.leader
    setup = script.length
    script.after("10ms", f"request c1 produce {X} at {leader}")
    script.when("c1.answered == 1 and delivered('Produce') == 1", say=words["reply"])
    script.expect(f"c1.answers[0].result == '{'sent' if partition.acks == '0' else RESULTS[fate.reply]}'")
    script.after("50ms")
    if "visible" in words:
        script.after("0ms", f"request c2 consume at {leader}")
        script.when("c2.answered == 1", say=words["visible"])
        script.expect(f"c2.answers[0].result == '{OLDER if older else X * fate.visible}'")
    if "leader" in words:
        fault = "powerloss" if partition.power else "crash"
        script.after("10ms", f"{fault} {leader}", say=_say(f"run.{fault}", leader=leader))
        heir = leader if fate.leader == NO_LEADER else fate.leader
        if heir == leader:
            script.after(SESSIONS_END, say=words["leader"])
        else:
            script.when(f"{heir}.role == 'leader'", say=words["leader"])
        for it in partition.survivors:
            script.expect(f"{it}.role {'==' if it == heir else '!='} 'leader'")
    if "kept" in words:
        script.after("10ms", f"restart {leader}")
        holders = ", ".join(partition.holders)
        script.when(
            f"{leader}.leader == '{heir}' and all(n.log == {heir}.log for n in [{holders}])",
            say=words["kept"],
        )
        script.expect(f"len({heir}.log) == {fate.kept + older}")
    if "read" in words:
        _read_at_last(script, partition, heir, words["read"])
    opening = _say("run.begin", leader=leader, acks=partition.acks)
    return Staged(
        script.config(), partial(paint_older if older else paint_write, partition), CLIENTS, setup, opening
    )


def proof(partition: Partition) -> Staged:
    return _staged(partition, fate_of(partition), reasons(partition))


def _losing(staged: Staged, client: str = "c1", promise: str = "promise") -> Staged:
    def lost(board: Board) -> list[str]:
        return [*spots(board, lambda _, cell: cell.look == "doomed"), f"{CLIENTS[client]}/{X}"]

    return breaking(staged, _say("found.lost"), lost, _say(promise))


def _harm(rule: Callable[[Partition], Fate], partition: Partition) -> Staged | None:
    """Return a run in which brokers that follow the wrong rule lose an acknowledged write, if this state has
    one. With the rule's number of copies as the minimum, one mutant stands for both rules that count."""
    believed, fate, words = rule(partition), fate_of(partition), reasons(partition)
    if believed.reply != "acknowledged" or believed.kept or believed.leader == NO_LEADER:
        return None
    if fate.reply == "none" and isinstance(rule, Rules) and rule.copies:
        counting = replace(partition, minimum=rule.copies(partition))
        early = {"reply": _say("run.early", leader=partition.leader, count=counting.minimum)}
        staged = _staged(
            counting, believed, early | {it: words[it] for it in ("leader", "kept")}, ANSWERS_EARLY
        )
        waiting = _staged(partition, fate, {"reply": words["reply"]})
        staged = dataclasses.replace(
            staged,
            paint=waiting.paint,
            earlier=dataclasses.replace(waiting, ending=partial(_explained, None, word("kafka.none"))),
        )
        return _losing(staged)
    if fate.leader == NO_LEADER and fate.kept:
        unclean = replace(partition, unclean=True)
        voted = reasons(unclean) | {"leader": _say("run.voted", next=believed.leader)}
        waiting = _staged(partition, fate, {it: words[it] for it in ("reply", "leader", "kept")})
        staged = _staged(unclean, believed, voted)
        return _losing(dataclasses.replace(staged, earlier=waiting, setting=word("setting.wrong")))
    return None


def _explained(finding: Finding | None, cause: Text | None, board: Board) -> list[Frame]:
    """Write the cause on the last board, where the rows do not show it."""
    return [Frame(replace(board, remark=Note(cause)) if cause else board, finding=finding)]


def _clearer(partition: Partition, believed: Fate) -> Partition:
    """Return a state in which only the rule can be blamed. The minimum is met, an early answer or read is
    followed by a leader without the write, and a minority's leader is elected cleanly and has it."""
    fate = fate_of(partition)
    changes: dict[str, State]
    reads_early = believed.reply == fate.reply and believed.visible and not fate.visible and fate.kept
    if reads_early and fate.leader == NO_LEADER:
        return replace(partition, power=True)
    if reads_early or (believed.reply, fate.reply) == ("acknowledged", "none"):
        slow = [*partition.those("slow"), fate.leader][0]
        changes = {slow: "fetches", fate.leader: "slow"}
    elif believed.leader == NO_LEADER != fate.leader:
        changes = dict.fromkeys([fate.leader, *partition.those("slow")], "fetches")
    else:
        return partition
    replicas = tuple(changes.get(f"n{at}", it) for at, it in enumerate(partition.replicas, start=1))
    similar = replace(partition, replicas=replicas, power=partition.power and replicas == partition.replicas)
    return replace(similar, minimum=min(similar.minimum, len(similar.holders)))


def refutation(rule: Callable[[Partition], Fate], asked: Partition) -> Staged:
    partition = _clearer(asked, rule(asked))
    staged, similar = _refutation(rule, partition), word("setting.elsewhere")
    if partition == asked:
        return staged
    if staged.earlier:
        return dataclasses.replace(staged, earlier=dataclasses.replace(staged.earlier, setting=similar))
    return dataclasses.replace(staged, setting=similar)


def _why_safe(partition: Partition) -> Text:
    """Say why a clean election breaks no promise."""
    fate = fate_of(partition)
    if fate.kept:
        return _say("safe.kept", next=fate.leader, up=len(partition.survivors), size=len(partition.replicas))
    return _say("safe.acks-1" if fate.reply == "acknowledged" else "safe.untold")


def _election(partition: Partition, words: dict[str, Text], finding: Finding) -> Staged:
    """Show that the controller needs no logs. If its choice lacks the write, an older record shows that it
    has what is committed, and the run goes on until the others have cut the write."""
    fate = fate_of(partition)
    older = not fate.kept
    if older and fate.reply != "refused":
        words = words | {"kept": reasons(partition)["kept"]}
    setting = word("setting.older", acks=partition.acks) if older else say("run.correct")
    return dataclasses.replace(
        _staged(partition, fate, words, older=older),
        setting=setting,
        edit=partial(by_controller, fate.leader),
        ending=partial(_explained, finding, None),
    )


def _after_refusal(partition: Partition, words: dict[str, Text], finding: Finding) -> Staged:
    """Let the same replicas first refuse a write with `acks=all`."""
    strict = replace(partition, acks="all")
    refused = _staged(strict, fate_of(strict), {"reply": reasons(strict)["reply"]})
    marks = [f"{CLIENTS['c1']}/{X}", *(f"{it}/isr" for it in partition.isr)]
    return dataclasses.replace(
        _staged(partition, fate_of(partition), words),
        earlier=dataclasses.replace(refused, setting=word("setting.acks-all")),
        setting=word("setting.acks", acks=partition.acks),
        ending=partial(_explained, replace(finding, marks=marks), None),
    )


def _refutation(rule: Callable[[Partition], Fate], partition: Partition) -> Staged:
    """Without harm, play the correct protocol up to the first thing that the rule gets wrong."""
    believed, fate = rule(partition), fate_of(partition)
    if harm := _harm(rule, partition):
        return harm
    claims, facts, words = asdict(believed), asdict(fate), {}
    for part, reason in reasons(partition).items():
        words[part] = reason
        if claims[part] != facts[part]:
            break
    if part == "visible" and believed.visible and not fate.kept:
        return _losing(dataclasses.replace(proof(partition), edit=reading_early), "c2", "promise.read")
    if part == "kept" and fate.kept and (partition.acks, fate.reply) == ("all", "none"):
        staged = _staged(partition, fate, words | {"read": _say("run.read")})
        clients = [f"{it}/{X}" for it in CLIENTS.values()]
        return showing(staged, word("found.failed-write"), lambda _: clients, _say("fact.kept.false"))

    def stated(value: str | bool) -> Text:
        is_server = part == "leader" and value != NO_LEADER
        return word("claim.leads", server=value) if is_server else _say(f"fact.{part}.{str(value).lower()}")

    lacking = [f"{it}/{X}" for it in partition.those("slow") or partition.those("out", "down")]
    marks = {
        "reply": [f"{CLIENTS['c1']}/{X}", *lacking],
        "visible": [f"{CLIENTS['c2']}/{X}", f"{partition.leader}/{X}"],
        "leader": partition.isr if fate.leader == NO_LEADER else [fate.leader],
        "kept": [f"{CLIENTS['c1']}/{X}", *(f"{it}/{X}" for it in partition.holders)],
    }
    cause = f"kafka.{_causes(partition)[part]}"
    finding = Finding(stated(facts[part]), marks[part], stated(claims[part]))
    if cause == "kafka.elected":
        return _election(partition, words, replace(finding, promise=_why_safe(partition)))
    if cause == "kafka.acknowledged" and fate.leader in partition.isr:
        return _election(partition, words | {"leader": reasons(partition)["leader"]}, finding)
    if believed.reply == "refused" != fate.reply:
        return _after_refusal(partition, words, finding)
    ending = partial(_explained, finding, word(cause) if has_word(cause) else None)
    return dataclasses.replace(_staged(partition, fate, words), ending=ending)
