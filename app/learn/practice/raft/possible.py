"""Can these logs occur? (Raft, sections 5.3 and 5.4)"""

from __future__ import annotations

import dataclasses
from collections.abc import Mapping, Sequence
from contextlib import suppress
from functools import partial
from itertools import combinations
from typing import Any

from msgspec import Struct
from msgspec.structs import replace

from app.learn.practice.board import Board, Note, spots, word
from app.learn.practice.dice import Dice
from app.learn.practice.frames import Finding, Frame, Pictured, Run, Staged, beside, showing
from app.learn.practice.kind import Kind, Solution, TooLarge, WrongRule
from app.learn.practice.question import Field, Option, Question, Response
from app.learn.practice.raft import logs as raft
from app.learn.practice.raft.boards import board_of
from app.learn.practice.raft.form import POSSIBLE
from app.learn.practice.raft.histories import find_history
from app.learn.practice.raft.logs import Logs, starts_with
from app.learn.practice.raft.staging import Reign, Stage
from app.learn.practice.reading import convert
from app.learn.practice.runs import shipped
from app.learn.practice.text import Text, plain, say

OPTIONS = ("yes", "decreasing", "matching", "leaders")


class Given(Struct, frozen=True, forbid_unknown_fields=True):
    logs: Logs
    term: int
    """The highest term that any server has reached."""


def _response(option: str) -> Response:
    return {"possible": [option]}


def matching_suffices(given: Given) -> Response:
    flaw = raft.find_flaw(given.logs)
    return _response(flaw.rule if flaw and flaw.rule in OPTIONS else "yes")


def right_response(given: Given) -> Response:
    """Return the key of logs within their term, without the search for its explanation."""
    if flaw := raft.find_flaw(given.logs):
        return _response(flaw.rule if flaw.rule in OPTIONS else "leaders")
    with suppress(TooLarge):
        return _response("leaders" if find_history(given.logs, given.term) is None else "yes")
    return {}


def forbids_differences(reason: str, given: Given) -> Response | None:
    """Allow logs to be behind, but never to have different entries at one index. Where the logs cannot
    occur anyway, this belief explains nothing."""
    pairs = combinations(given.logs.values(), 2)
    differ = any(not starts_with(one, other) and not starts_with(other, one) for one, other in pairs)
    is_possible = (
        differ and raft.last_term(given.logs) <= given.term and right_response(given) == _response("yes")
    )
    return _response(reason) if is_possible else None


def draw(dice: Dice, difficulty: int) -> Given:
    servers, terms = 5 if difficulty == 3 and dice.chance(0.5) else 3, dice.between(3, 4 + (difficulty == 2))
    logs = raft.draw_logs(dice, servers, terms, 2 + difficulty, lawful=dice.chance(0.3))
    name = dice.choice([*logs])
    if len(logs[name]) > 1 and dice.chance(0.6):
        index = dice.between(0, len(logs[name]) - 1)
        logs[name] = (*logs[name][:index], dice.between(1, terms), *logs[name][index + 1 :])
    return Given(logs, raft.last_term(logs) + (dice.chance(0.2) or not raft.last_term(logs)))


def pose(given: Given) -> Question:
    options = [Option(name, say(f"raft-possible.option.{name}")) for name in OPTIONS]
    field = Field("possible", say("raft-possible.field"), options)
    prompt = say("raft-possible.prompt", term=given.term)
    picture = replace(raft.picture_of(given.logs), caption=say("raft-possible.caption"))
    return Question(prompt, [picture], [field], board_of(given.logs))


def solve(given: Given) -> Solution:
    if flaw := raft.find_flaw(given.logs):
        option = flaw.rule if flaw.rule in OPTIONS else "leaders"
        return Solution(False, _response(option), [flaw.text(given.logs)], flaw.cells)
    if (last := raft.last_term(given.logs)) > given.term:
        step = say("raft-possible.beyond", last=last, term=given.term)
        return Solution(False, _response("leaders"), [step], _cells_of_terms(given.logs, [last]))
    try:
        history = find_history(given.logs, given.term)
    except TooLarge:
        return Solution(None, {}, [say("raft-possible.undecided")])
    if history is None:
        return _impossible(given)
    steps = _tell(given.logs, history) if history else [say("raft-possible.empty")]
    run = partial(_proof, given, history) if history and len(given.logs) > 1 else None
    return Solution(True, _response("yes"), steps, run=run)


def _tell(final: Logs, history: Sequence[Reign]) -> list[Text]:
    """Say what happens in each term, and which logs that changes."""
    logs: Logs = dict.fromkeys(final, ())
    steps = [say("raft-possible.history")]
    for reign in history:
        own = logs[reign.leader] + (reign.term,) * reign.appends
        new = {reign.leader: own} | {name: own[:length] for name, length in reign.copies.items()}
        changed = [
            plain(f"{name} = [{raft.log_text(log)}]") for name, log in new.items() if log != logs[name]
        ]
        words = _describe(reign)
        steps.append(say("raft-possible.then", step=words, logs=changed) if changed else words)
        logs |= new
    return steps


def _describe(reign: Reign) -> Text:
    copies = [say("raft-possible.copy", server=name, index=index) for name, index in reign.copies.items()]
    key = "reign" + (".appends" if reign.appends else "") + (".copies" if copies else "")
    params = {"term": reign.term, "server": reign.leader, "voters": reign.voters}
    return say(f"raft-possible.{key}", **params, count=reign.appends, copies=copies)


def _blamed(logs: Logs) -> tuple[int, raft.Log, list[str]]:
    """Return the term whose election contradicts the most of the final logs, the log with which its leader
    was elected, and the servers whose entries from before that term are more up-to-date."""
    bases = {term: log[: log.index(term)] for log in logs.values() for term in sorted(set(log))}
    newer = {
        term: [name for name, log in logs.items() if raft.recency(_before(log, term)) > raft.recency(base)]
        for term, base in bases.items()
    }
    term = max(bases, key=lambda it: (len(newer[it]), it))
    return term, bases[term], newer[term]


def _impossible(given: Given) -> Solution:
    logs, need = given.logs, raft.majority(len(given.logs))
    term, base, newer = _blamed(logs)
    steps = [say("raft-possible.election", term=term, log=_words(base), need=need, size=len(logs))]
    if newer:
        steps.append(say("raft-possible.newer", servers=newer, term=term))
    steps.append(say("raft-possible.searched", term=given.term))
    if _is_possible(logs, given.term + 1):
        steps.append(say("raft-possible.one-more", term=given.term + 1))
    marks = [raft.cell_id(name, len(_before(logs[name], term))) for name in newer]
    return Solution(False, _response("leaders"), steps, marks + _cells_of_terms(logs, [term]))


def _before(log: raft.Log, term: int) -> raft.Log:
    return raft.older_part(log, (term - 1,) * raft.MAX_ENTRIES)


def _words(log: raft.Log) -> Text | str:
    return raft.log_text(log) if log else say("raft.empty-log")


def _cells_of_terms(logs: Logs, terms: Sequence[int]) -> list[str]:
    return [cell.id for name, log in logs.items() for cell in raft.cells_of(name, log) if cell.color in terms]


def _is_possible(logs: Logs, term: int) -> bool:
    with suppress(TooLarge):
        return find_history(logs, term) is not None
    return False


def _proof(given: Given, history: Sequence[Reign]) -> Staged:
    stage = Stage(dict.fromkeys(given.logs, ()), reigns=history)
    for reign in history:
        stage.play(reign)
    assert stage.logs == given.logs
    stage.conclude(say("raft-possible.run.reached"))
    return stage.staged(given.logs, is_goal=True)


def _lost_election(given: Given) -> Staged | None:
    """Go back to before the blamed term, and let a server that has its entries stand in vain."""
    logs = given.logs
    if not raft.last_term(logs):
        return None
    term, _, _ = _blamed(logs)
    before = {name: _before(log, term) for name, log in logs.items()}
    candidate = next(name for name, log in logs.items() if term in log)
    if raft.find_flaw(before) or candidate in raft.electable(before):
        return None
    stage = Stage(before, term - 1)
    params = {"server": stage.nodes[candidate], "term": term}
    stage.campaign(candidate, term, logs, say("raft-possible.run.stands", **params))
    stage.conclude(say("raft-possible.run.refused", **params))
    stage.script.expect(f"{stage.nodes[candidate]}.role == 'candidate'")
    election = stage.staged(before)
    staged = dataclasses.replace(
        election,
        paint=lambda moment: _with_reasons(election.paint(moment), before, candidate),
        prelude=_going_back(logs, before, candidate, term),
    )
    claim = word("claim.written", term=term)
    return showing(staged, word("found.no-majority"), lambda _: [candidate], claim)


def _lit(logs: Logs, lengths: Mapping[str, int], remark: Note) -> Board:
    """Light the first `lengths[server]` entries of each named log."""
    board = board_of(logs)
    rows = [
        replace(
            row,
            cells={key: replace(it, lit=int(key) <= lengths.get(row.id, 0)) for key, it in row.cells.items()},
        )
        for row in board.rows
    ]
    return replace(board, rows=rows, remark=remark)


def _matching(logs: Logs) -> Frame:
    """Check Log Matching: light what each log shares with another."""
    shared = {
        name: max((len(raft.common_prefix([log, logs[it]])) for it in logs if it != name), default=0)
        for name, log in logs.items()
    }
    board = _lit(logs, shared, Note(word("same-before"), tone="good"))
    return Frame(board, say("raft-possible.run.matching"), setting=word("setting.matching"))


def _written(logs: Logs, servers: Sequence[str], term: int) -> Board:
    """Light the log that the term's leader had when it wrote its first entry on these servers."""
    starts = {it: logs[it].index(term) + 1 for it in servers}
    board = _lit(logs, starts, Note(word("copied-prefix")))
    notes = {it: Note(word("its-leader"), raft.log_text(logs[it][:start])) for it, start in starts.items()}
    return replace(board, rows=[replace(row, note=notes.get(row.id)) for row in board.rows])


def _asking_who(logs: Logs, servers: Sequence[str], term: int) -> list[Frame]:
    words, setting = say("raft-possible.run.written", term=term), word("setting.writer", term=term)
    return [_matching(logs), Frame(_written(logs, servers, term), words, setting=setting)]


def _two_writers(logs: Logs, flaw: raft.Flaw) -> list[Frame]:
    """Mark the index at which a term's only leader would have had two different entries."""
    servers, term = [flaw.server, flaw.other], logs[flaw.server][flaw.position - 1]
    index = min(flaw.position, flaw.other_position)
    finding = Finding(
        word("found.two-writers", term=term),
        [f"{it}/{index}" for it in servers],
        word("claim.written", term=term),
        promise=word("promise.one-leader"),
    )
    board = replace(board_of(logs), remark=Note(word("not-both", index=index)))
    return [
        Frame(board_of(logs)),
        *_asking_who(logs, servers, term),
        Frame(board, flaw.text(logs), finding=finding),
    ]


def _going_back(logs: Logs, before: Logs, candidate: str, term: int) -> list[Frame]:
    """Show that the term needs a leader, and which log that leader had, whichever server it was."""
    had = word("writer-had", term=term, server=candidate)
    return [
        *_asking_who(logs, [name for name, log in logs.items() if term in log], term),
        Frame(
            replace(board_of(before), remark=Note(had)),
            say("raft-possible.run.back", term=term, server=candidate),
            setting=word("setting.before-term", term=term),
        ),
    ]


def _with_reasons(board: Board, logs: Logs, candidate: str) -> Board:
    """Say beside each refusal what the voter has compared."""

    def reason(log: raft.Log) -> Text:
        (term, length), (own_term, own_length) = raft.recency(log), raft.recency(logs[candidate])
        if term > own_term:
            return word("later-term", voter=term, candidate=own_term)
        return word("longer-log", voter=length, candidate=own_length)

    rows = [
        replace(row, note=replace(row.note, sub=reason(logs[row.id])))
        if row.note and row.note.text == word("refuses")
        else row
        for row in board.rows
    ]
    return replace(board, rows=rows)


def _needs_election(given: Given) -> Run:
    other = shipped("no-log-check")(given)
    if (flaw := raft.find_flaw(given.logs)) and flaw.rule == "one-leader":
        return Pictured(other, _two_writers(given.logs, flaw), is_other=True)
    return beside(other, _lost_election(given))


def _logs_differ(given: Given) -> Staged:
    def conflicts(board: Board) -> list[str]:
        columns = [
            {row.cells[it.key].text for row in board.rows if it.key in row.cells} for it in board.columns
        ]
        return spots(board, lambda key, _: len(columns[int(key) - 1]) > 1)

    staged = _proof(given, find_history(given.logs, given.term) or ())
    return showing(staged, word("found.written"), conflicts, word("claim.impossible"))


def read(data: Any) -> Given:
    raft.check_logs(data)
    given = convert(data, Given)
    raft.check_term(given.term)
    return given


KIND = Kind(
    name="raft-possible",
    topic="raft",
    draw=draw,
    pose=pose,
    solve=solve,
    rules=(
        WrongRule(
            "cannot-differ",
            partial(forbids_differences, "matching"),
            _logs_differ,
            "raft-replication#conflict",
        ),
        WrongRule("matching-suffices", matching_suffices, _needs_election, "raft-figure-8#b"),
        WrongRule(
            "leader-has-all", partial(forbids_differences, "leaders"), _logs_differ, "raft-figure-8#b"
        ).added(2),
    ),
    read=read,
    form=POSSIBLE,
    format=lambda given: f"{raft.format_logs(given.logs)}\nterm: {given.term}",
    example="S1: 1 1 3\nS2: 1 2\nS3: 1\nterm: 3",
    lessons=("raft-replication", "raft-figure-8"),
    searches=True,
)
