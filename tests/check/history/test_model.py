"""Objects of other kinds than stores: what a single copy would have told their clients."""

from __future__ import annotations

from typing import Any

import pytest

from app.check.explore.judge import hunt
from app.check.explore.kept import as_test
from app.check.history.model import first_refused
from app.check.history.operation import Operation
from app.sim.expectations import run_scenario
from app.sim.scenario import load_scenario
from protocols.key_value import Command
from protocols.model import Model


class Queue(Model):
    start = ()

    def enqueue(self, items: tuple[str, ...], value: str) -> tuple[Any, str]:
        return (*items, value), "ok"

    def dequeue(self, items: tuple[str, ...]) -> tuple[Any, str | None]:
        return items[1:], items[0] if items else None


def asked(number: int, text: str, called: int, returned: int | None, result: str | None = "ok") -> Operation:
    op, _, value = text.partition(" ")
    return Operation(f"c{number}", Command(op, value=value, serial=1), called, returned, result)


@pytest.mark.parametrize(
    ("history", "wrong"),
    [
        ([("enqueue a", 1, 2, "ok"), ("dequeue", 3, 4, "a")], None),
        ([("enqueue a", 1, 2, "ok"), ("dequeue", 3, 4, None)], 1),
        ([("enqueue a", 1, 4, "ok"), ("dequeue", 2, 3, None)], None),  # they overlap
        ([("enqueue a", 1, None, "ok"), ("dequeue", 2, 3, "a")], None),  # it took effect, and nobody said so
        ([("enqueue a", 1, None, "ok"), ("dequeue", 2, 3, "a"), ("dequeue", 4, 5, "a")], 2),
        ([("enqueue a", 1, 2, "ok"), ("enqueue b", 3, 4, "ok"), ("dequeue", 5, 6, "b")], 2),
        ([("enqueue a", 1, 3, "ok"), ("enqueue b", 2, 4, "ok"), ("dequeue", 5, 6, "b")], None),
    ],
)
def test_an_answer_is_refused_where_no_order_explains_it(
    history: list[tuple[str, int, int | None, str | None]], wrong: int | None
) -> None:
    operations = [asked(number, *given) for number, given in enumerate(history)]
    assert first_refused(Queue(), operations, 1_000) == (None if wrong is None else operations[wrong])


SERVICE = '''
from quorumscope import Actor, ClientReply, ClientRequest, Model, Options, Persistent, State

class Q(State):
    items: Persistent[tuple[str, ...]] = ()
    sessions: Persistent[dict[str, tuple[int, str | None]]] = {}

class Service(Actor[Q, Options]):
    messages = (ClientRequest,)
    operations = {"enqueue": ("value",), "dequeue": ()}

    def initial(self, durable):
        return Q(**durable)

    def on_client_request(self, s, src, m, out):
        c = m.command
        if self.me != "n1":
            out.send(src, ClientReply(c.serial, "redirect", leader="n1"))
            return
        done, result = s.sessions.get(c.client, (0, None))
        if c.serial > done:
            result = "ok" if c.op == "enqueue" else next(iter(s.items), None)
            s.items = (*s.items, c.value) if c.op == "enqueue" else s.items[1:]
            s.sessions = s.sessions | {c.client: (c.serial, result)}
            out.save(s)
        out.send(src, ClientReply(c.serial, "ok", result))

class Expected(Model):
    """What a single queue would tell."""
    start = ()

    def enqueue(self, items, value):
        return (*items, value), "ok"

    def dequeue(self, items):
        return items[1:], items[0] if items else None
'''


@pytest.mark.ci
@pytest.mark.usefixtures("registry")
@pytest.mark.parametrize(
    ("right", "wrong"),
    [
        ("", ""),
        ('"ok", result))', '"ok", "nonsense"))'),
        ("s.items[1:]\n", "s.items[:-1]\n"),
        ("out.save(s)", "pass"),
    ],
)
def test_a_service_is_judged_by_the_model_in_its_file(right: str, wrong: str) -> None:
    *_, last = hunt("my-queue", source=SERVICE.replace(right, wrong), runs=60 if right else 20)
    assert last.found == ("linearizable" if right else "")
    if right:
        kept = load_scenario(as_test(last.scenario), "kept").config
        assert run_scenario(kept).failed
