"""What does a follower answer to AppendEntries, and what is its log then? (Raft, figure 2)"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from functools import partial
from typing import Any, NamedTuple

from msgspec import Struct
from msgspec.structs import replace

from app.learn.practice.board import Board, BoardCell, BoardRow, Note, with_losses, word
from app.learn.practice.dice import Dice
from app.learn.practice.frames import Moment, Pictured, Run, Staged
from app.learn.practice.kind import Kind, Solution, WrongRule
from app.learn.practice.question import Cell, Field, Option, Question, Response, Row, Rows
from app.learn.practice.raft import logs as raft
from app.learn.practice.raft.acknowledging import (
    Exchange,
    Story,
    acknowledge_unchecked,
    cut_after_acknowledging,
    keep_the_tail,
)
from app.learn.practice.raft.boards import cells_of, log_at, logs_board
from app.learn.practice.raft.form import APPEND
from app.learn.practice.raft.logs import Log, log_text
from app.learn.practice.raft.staging import Stage
from app.learn.practice.reading import convert
from app.learn.practice.runs import shipped
from app.learn.practice.text import Text, plain, say
from app.sim.errors import Refused
from protocols.actor import Effects
from protocols.raft.actor import Raft
from protocols.raft.log import Entry
from protocols.raft.messages import AppendEntries, AppendEntriesReply
from protocols.raft.state import RaftOptions

LOG_OPTIONS = 4
MAX_LEADER_COMMIT = 9999


class Given(Struct, frozen=True, rename="camel", omit_defaults=True, forbid_unknown_fields=True):
    log: Log
    prev_log_index: int
    prev_log_term: int
    entries: Log
    term: int | None = None
    """The message's term. This field and those after it are only in questions that people bring."""
    current_term: int | None = None
    leader_commit: int | None = None
    commit_index: int = 0

    @property
    def is_stale(self) -> bool:
        return self.term is not None and self.term < self.own_term

    @property
    def own_term(self) -> int:
        """The follower's term, which is at least that of its last entry."""
        return max(self.current_term or 0, *self.log, 0)

    @property
    def matches(self) -> bool:
        index = self.prev_log_index
        return (0, *self.log)[index : index + 1] == (self.prev_log_term,)

    @property
    def known(self) -> int:
        """How many of the entries the follower has already."""
        return len(raft.common_prefix([self.entries, self.log[self.prev_log_index :]]))


class Outcome(NamedTuple):
    success: bool
    log: Log
    term: int = 0
    commit_index: int = 0

    @property
    def response(self) -> Response:
        return {"reply": ["success" if self.success else "failure"], "log": [log_text(self.log)]}


def follower(given: Given) -> Outcome:
    """Hand the message to the real actor."""
    term = given.term or max(1, given.own_term, given.prev_log_term, *given.entries)
    actor, out = Raft("n2", ("n1", "n2"), RaftOptions()), Effects()
    state = actor.initial({"log": given.log, "currentTerm": given.own_term})
    state.commit_index = given.commit_index
    entries = tuple(Entry(it) for it in given.entries)
    previous = given.prev_log_index, given.prev_log_term
    message = AppendEntries(term, "n1", *previous, entries, given.leader_commit or 0)
    actor.on_append_entries(state, "n1", message, out)
    _, reply = out.outbox[-1]
    assert isinstance(reply, AppendEntriesReply)
    log = tuple(map(state.log.term_at, range(1, state.log.last_index + 1)))
    return Outcome(reply.success, log, reply.term, state.commit_index)


def always_truncates(given: Given) -> Outcome:
    replaced = given.log[: given.prev_log_index] + given.entries
    return Outcome(True, replaced) if given.matches else Outcome(False, given.log)


def heartbeat_unchecked(given: Given) -> Outcome:
    return follower(given) if given.entries else Outcome(True, given.log)


def never_truncates(given: Given) -> Outcome:
    """Write the entries in their places, and delete nothing behind them."""
    end = given.prev_log_index + len(given.entries)
    replaced = always_truncates(given)
    return Outcome(True, replaced.log + given.log[end:]) if replaced.success else replaced


def stores(given: Given) -> Outcome:
    """Return what happens if the consistency check is taken for passed."""
    index = min(given.prev_log_index, len(given.log))
    return follower(replace(given, prev_log_index=index, prev_log_term=(0, *given.log)[index]))


def term_unchecked(given: Given) -> Outcome:
    return stores(given) if given.entries and given.prev_log_index <= len(given.log) else follower(given)


def _rising(dice: Dice, start: int, count: int) -> Log:
    terms = [start]
    while len(terms) < count:
        terms.append(terms[-1] + dice.choice((0, 0, 1)))
    return tuple(terms[:count])


def draw(dice: Dice, difficulty: int) -> Given:
    """Draw a follower and a leader whose logs part at some index, and a message that the leader can send."""
    shared = _rising(dice, dice.between(1, 2), dice.between(1, 1 + difficulty))
    if dice.chance(0.2):
        log = shared + _rising(dice, shared[-1], dice.between(1, 2))
        index = dice.between(0, len(log) - 2)
        return Given(log, index, (0, *log)[index], log[index : dice.between(index + 1, len(log) - 1)])
    stale = _rising(dice, shared[-1] + dice.between(0, 1), dice.between(0, 1 + difficulty))
    newer = _rising(dice, max(shared + stale) + 1, dice.between(1, 3))
    index = len(shared) + (dice.between(1, len(newer)) if dice.chance(0.35) else 0)
    entries = () if dice.chance(0.25) else (shared + newer)[index : index + 2]
    return Given(shared + stale, index, (shared + newer)[index - 1], entries)


def pose(given: Given) -> Question:
    index = given.prev_log_index
    sent = [Cell(str(term), f"message.{at}", term) for at, term in enumerate(given.entries, start=index + 1)]
    rows = [
        Row(say("raft-append.follower"), raft.cells_of("log", given.log)),
        Row(plain("entries"), sent, note=_fields(given), offset=index),
    ]
    replies = [Option(name, say(f"raft-append.{name}")) for name in ("success", "failure")]
    logs = [
        Option(log_text(log), plain(log_text(log)) if log else say("raft.empty-log"), cells=_cells(log))
        for log in _log_options(given)
    ]
    fields = [Field("reply", say("raft-append.reply"), replies), Field("log", say("raft-append.log"), logs)]
    for name, (_, candidates) in _numbers(given).items():
        options = [Option(str(it), plain(it)) for it in sorted(candidates)]
        fields.append(Field(name, say(f"raft-append.{name}"), options))
    picture = Rows(rows, say("raft.caption"), numbered=True)
    stated = [f"{name} = {value}" for name, value in _stated(given).items()]
    prompt = say("raft-append.prompt.stated", stated=stated) if stated else say("raft-append.prompt")
    return Question(prompt, [picture], fields, _board(given))


def _stated(given: Given) -> dict[str, int]:
    numbers = {"term": given.term, "leaderCommit": given.leader_commit, "currentTerm": given.current_term}
    numbers["commitIndex"] = given.commit_index or None
    return {name: value for name, value in numbers.items() if value is not None}


def _numbers(given: Given) -> dict[str, tuple[int, set[int]]]:
    """Return what else is asked where terms or leaderCommit are given: each answer, and all options."""
    outcome, found = follower(given), {}
    if given.term is not None:
        found["term"] = outcome.term, {given.term, given.own_term}
    if given.leader_commit is not None:
        last_new = given.prev_log_index + len(given.entries)
        candidates = {given.commit_index, given.leader_commit, last_new, len(outcome.log)}
        found["commitIndex"] = outcome.commit_index, candidates
    return found


def _board(given: Given) -> Board:
    index = given.prev_log_index
    rows = [
        BoardRow("follower", cells_of("log", given.log), name=say("raft-append.follower")),
        BoardRow(
            "entries",
            cells_of("message", given.entries, index + 1),
            name=say("raft-append.sent"),
            standing="message",
        ),
    ]
    return logs_board(rows, Note(_fields(given)))


def _fields(given: Given) -> Text:
    key = "raft-append.message" + ("" if given.entries else ".heartbeat")
    return say(key, index=given.prev_log_index, term=given.prev_log_term)


def _cells(log: Log) -> list[Cell]:
    return [Cell(str(term), color=term) for term in log]


def _log_options(given: Given) -> list[Log]:
    """Return the results of every way to treat the message. They do not depend on which one is right."""
    log, index, entries = given.log, given.prev_log_index, given.entries
    ways = [
        log,
        log[:index] + entries,
        log[:index] + entries + log[index + len(entries) :],
        follower(given).log,
    ]
    fillers = [
        log + entries,
        log[:index],
        log[: max(0, index - 1)],
        log[:-1],
        log[:-2],
        (*log, given.prev_log_term or 1),
    ]
    distinct = list(dict.fromkeys(ways + fillers))[:LOG_OPTIONS]
    return sorted(distinct, key=lambda it: (len(it), it))


def solve(given: Given) -> Solution:
    outcome, index = follower(given), given.prev_log_index
    checked = [raft.cell_id("log", index)] if 0 < index <= len(given.log) else []
    steps, deleted = [*_compare_terms(given), *([] if given.is_stale else [_check(given)])], []
    if outcome.success:
        steps.append(_store(given))
        kept = len(raft.common_prefix([given.log, outcome.log]))
        deleted = [raft.cell_id("log", at) for at in range(kept + 1, len(given.log) + 1)]
    elif not given.entries and not given.is_stale:
        steps.append(say("raft-append.check.heartbeat"))
    numbers = {name: right for name, (right, _) in _numbers(given).items()}
    steps += [_commit(given, outcome)] if "commitIndex" in numbers else []
    answer = {"success": outcome.success, "log": [*outcome.log]} | numbers
    response = outcome.response | {name: [str(it)] for name, it in numbers.items()}
    if given.is_stale:
        return Solution(answer, response, steps)
    run = partial(_deliver, given) if _leader_log(given) is not None else None
    return Solution(answer, response, steps, checked + deleted, run)


def _compare_terms(given: Given) -> list[Text]:
    if given.term is None:
        return []
    how = "lower" if given.is_stale else "equal" if given.term == given.own_term else "higher"
    return [say(f"raft-append.term.{how}", term=given.term, own=given.own_term)]


def _commit(given: Given, outcome: Outcome) -> Text:
    how = (
        "refused"
        if not outcome.success
        else "rises"
        if outcome.commit_index > given.commit_index
        else "stays"
    )
    last = given.prev_log_index + len(given.entries)
    return say(f"raft-append.commit.{how}", leader=given.leader_commit, last=last, index=outcome.commit_index)


def _check(given: Given) -> Text:
    index, term = given.prev_log_index, given.prev_log_term
    if index > len(given.log):
        return say("raft-append.check.missing", index=index)
    if not given.matches:
        return say("raft-append.check.differs", index=index, term=term, found=given.log[index - 1])
    return (
        say("raft-append.check.matches", index=index, term=term) if index else say("raft-append.check.start")
    )


def _store(given: Given) -> Text:
    first_new = given.prev_log_index + given.known + 1
    if given.known == len(given.entries):
        return say("raft-append.store.known" if given.entries else "raft-append.store.heartbeat")
    return say(f"raft-append.store.{'conflict' if first_new <= len(given.log) else 'new'}", index=first_new)


# --- runs ---------------------------------------------------------------------------------------------------


def _is_late(given: Given) -> bool:
    """Return whether the follower has all the entries already, so that the message has been overtaken."""
    return given.matches and 0 < given.known == len(given.entries)


def _leader_log(given: Given) -> Log | None:
    """Return the log of a new leader that sends this message while it looks for the follower's last matching
    entry. None if no such leader exists."""
    if _is_late(given):
        return given.log
    index, term = given.prev_log_index, given.prev_log_term
    if given.matches:
        before = given.log[:index]
    else:
        older = tuple(it for it in given.log[: index - 1] if it <= term)
        before = older + (term,) * (index - len(older))
    flawed = raft.find_flaw({"leader": before + given.entries, "follower": given.log})
    return None if flawed or (given.matches and given.known) else before + given.entries


def _deliver(given: Given) -> Staged:
    """Let a new leader go back entry by entry until it sends the message, and show what the follower does."""
    own, index, is_late = _leader_log(given) or (), given.prev_log_index, _is_late(given)
    logs = {"n1": own, "n2": given.log[:index] if is_late else given.log, "n3": ()}
    stage = Stage(logs, conflictHints=False, batch=max(1, len(given.entries)))
    script, link = stage.script, "AppendEntries n1 -> n2"
    stage.elect("n1", stage.next_term, ["n3"])
    script.after("15ms", f"allow every {link}", "timeout n1 heartbeat")
    sent = say("raft-append.run.sent", index=index, term=given.prev_log_term)
    script.when(f"n1.nextIndex.n2 == {index + 1}", say=sent)
    script.after("3ms", f"hold {link}")
    if is_late:
        stage.logs["n2"] = given.log
        script.after("5ms", "timeout n1 heartbeat", say=say("raft-append.run.overtaken"))
        script.when(stage.has_log("n2"))
    setup_steps = script.length
    script.after("15ms", f"drop every {link}", f"deliver {link}", say=_check(given))
    stage.logs["n2"] = follower(given).log
    stage.conclude(_store(given) if given.matches else say("raft-append.run.refused"))
    opening = say("raft-append.run.late" if is_late else "raft-append.run.arrives")
    rows = {"n1": "entries", "n2": "follower"}
    return Staged(script.config(), partial(_paint, given), rows, setup_steps, opening)


def _paint(given: Given, moment: Moment) -> Board:
    """Once the message has arrived, its prevLogTerm stands under the entry that it is compared with."""
    asked, index = _board(given), given.prev_log_index
    own, message = asked.rows
    cells = with_losses(cells_of("log", log_at(moment, "n2")), own.cells)
    held = {it.body[0] for it in moment.events if it.kind == "hold"}
    arrival = next((it.seq for it in moment.events if it.kind == "deliver" and it.body[0] in held), 0)
    sent = [it for it in moment.events if it.kind == "send" and it.node == "n2" and 0 < arrival < it.seq]
    if not sent:
        return logs_board([replace(own, cells=cells), message], asked.remark)
    succeeds = sent[0].body[2]["success"]
    reply = Note(
        say(f"raft-append.{'success' if succeeds else 'failure'}"), tone="good" if succeeds else "bad"
    )
    said = word("previous-term", term=given.prev_log_term)
    means = word("means.previous-term")
    check = (
        {str(index): BoardCell(str(given.prev_log_term), "hollow", lit=True, said=said, means=means)}
        if index
        else {}
    )
    compared = Note("", word("matches" if succeeds else "differs", index=index)) if index else None
    rows = [
        replace(own, cells=cells, note=reply),
        replace(message, cells=check | message.cells, note=compared),
    ]
    return logs_board(rows, asked.remark, index)


def _refutation(story: Story, outcome: Callable[[Given], Outcome], scenario: str, given: Given) -> Run:
    """Draw what the rule leads to. Where no leader sends the message, there is only a shipped scenario."""
    leader = given.log if story is cut_after_acknowledging else _leader_log(given)
    if leader is None:
        return shipped(scenario or "50-figure-7")(given)
    end = given.prev_log_index + len(given.entries)
    frames = story(Exchange(_board(given), leader, given.log, given.prev_log_index, end, outcome(given).log))
    if scenario:
        return Pictured(shipped(scenario)(given), frames, is_other=True)
    return Pictured(_deliver(given).config, frames)


# --- questions from outside ---------------------------------------------------------------------------------


def read(data: Any) -> Given:
    for name in ("log", "entries"):
        if isinstance(data, Mapping) and name in data:
            raft.check_log(name, data[name])
    given = convert(data, Given)
    index, term = given.prev_log_index, given.prev_log_term
    if not (0 <= index <= 2 * raft.MAX_ENTRIES and 0 <= term <= raft.MAX_TERM) or (index == 0) != (term == 0):
        raise Refused("practice-previous-entry", most=2 * raft.MAX_ENTRIES, highest=raft.MAX_TERM)
    raft.check_order({"log": given.log, "entries": given.entries})
    if given.entries and given.entries[0] < term:
        raise Refused("practice-decreasing", server="entries", index=1)
    _check_numbers(given)
    return given


def _check_numbers(given: Given) -> None:
    newest = max(1, given.prev_log_term, *given.entries)
    for name, value, least, most in (
        ("term", given.term, newest, raft.MAX_TERM),
        ("currentTerm", given.current_term, max(given.log, default=0), raft.MAX_TERM),
        ("leaderCommit", given.leader_commit, 0, MAX_LEADER_COMMIT),
        ("commitIndex", given.commit_index, 0, len(given.log)),
    ):
        if value is not None and not least <= value <= most:
            raise Refused("practice-append-range", name=name, least=least, most=most, at=f"settings/{name}")
    if given.current_term is not None and given.term is None:
        raise Refused("practice-append-term", at="settings/term")
    kept = given.prev_log_index + given.known
    if (
        given.matches
        and not given.is_stale
        and given.known < len(given.entries)
        and kept < given.commit_index
    ):
        raise Refused("practice-append-committed", index=kept + 1, at="settings/commitIndex")


def format_given(given: Given) -> str:
    previous = {"prevLogIndex": given.prev_log_index, "prevLogTerm": given.prev_log_term}
    lines = {"log": log_text(given.log), **previous, "entries": log_text(given.entries), **_stated(given)}
    return "\n".join(f"{name}: {value}" for name, value in lines.items())


def _respond(rule: Callable[[Given], Outcome], given: Given) -> Response | None:
    """Return None where terms or commitIndex are asked for, of which the wrong rules say nothing."""
    return None if _numbers(given) else rule(given).response


def _rule(
    name: str, outcome: Callable[[Given], Outcome], story: Story, scenario: str, lesson: str
) -> WrongRule[Given]:
    run = partial(_refutation, story, outcome, scenario)
    return WrongRule(name, partial(_respond, outcome), run, lesson)


KIND = Kind(
    name="raft-append",
    topic="raft",
    draw=draw,
    pose=pose,
    solve=solve,
    rules=(
        _rule(
            "always-truncate",
            always_truncates,
            cut_after_acknowledging,
            "truncates-always",
            "raft-replication#overtaken",
        ),
        _rule(
            "heartbeat-unchecked",
            heartbeat_unchecked,
            acknowledge_unchecked,
            "no-consistency-check",
            "raft-figure-8#empty",
        ),
        _rule("never-truncate", never_truncates, keep_the_tail, "", "raft-replication#repair"),
        _rule(
            "term-unchecked",
            term_unchecked,
            acknowledge_unchecked,
            "no-consistency-check",
            "raft-replication#check",
        ).added(2),
    ),
    read=read,
    form=APPEND,
    format=format_given,
    example="log: 1 1 2\nprevLogIndex: 2\nprevLogTerm: 1\nentries: 3 3",
    lessons=("raft-replication",),
)
