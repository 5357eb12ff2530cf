"""What a client runs: programs, each in its own time, all on one session.

A task is a program with the inputs that it was given so far (programs.py). One that asks for something waits
for its answer; one that waits for an event is given every event that the client gets; one that sleeps is
woken. Lines of the shell are tasks too: one after the other, as somebody types them.
"""

from __future__ import annotations

from functools import lru_cache
from typing import Any, ClassVar

import msgspec
from msgspec.structs import replace

from protocols.actor import Effects, Impossible, Span
from protocols.zookeeper.client import Session
from protocols.zookeeper.client_state import Asked, ClientState, Said, Task
from protocols.zookeeper.errors import Code
from protocols.zookeeper.messages import SERVER_PACKETS, ServiceCall, ServiceReply
from protocols.zookeeper.operations import CloseSession, Operation, Result, operation_from_json
from protocols.zookeeper.programs import (
    Answered,
    Ask,
    AtHand,
    AwaitEvent,
    Expired,
    Happened,
    Identity,
    Input,
    Moved,
    Program,
    Progress,
    Returned,
    Rpc,
    Sleep,
    Wait,
    Woken,
    advance,
)
from protocols.zookeeper.recipes import BESIDE, RECIPES, recipe
from protocols.zookeeper.shell import (
    Action,
    Close,
    Connect,
    ForgetWatches,
    Outcome,
    Quit,
    corrected,
    event_lines,
    prompt,
    run,
    state_lines,
)
from protocols.zookeeper.shell.texts import error_text

SHELL = "zk"
"""The task that is a line of the shell."""

PATIENCE_US = 700_000
"""How long a typed line waits for a connection. An election and a new session take less."""

LINES_KEPT = 200
"""So many of the latest lines of output are kept; the trace has them all."""


class ZooKeeperClient(Session):
    """A client that runs programs."""

    orders: ClassVar = {
        "open": ("node", "session", "password", "timeout", "zxid", "address"), "frame": ("base64",),
        "hang-up": (), "connect": ("node",), "close": (), "zk": ("line",), "run": ("recipe*",),
        "ask": ("operation",), "zk-pasted": ("line",), "wake": (), "zk-typed": ("line",),
    }  # fmt: skip
    programs: ClassVar = RECIPES
    messages = (*SERVER_PACKETS, ServiceReply)
    neighbours: tuple[str, ...] = ()
    """The services that programs can call: those that work beside this one on the same machine."""

    def __init__(self, me: str, members: tuple[str, ...], options: Any) -> None:
        super().__init__(me, members, options)
        self.at_hand = AtHand()

    # --- orders -------------------------------------------------------------------------------------------

    def order_run(self, s: ClientState, args: tuple[str, ...], out: Effects) -> None:
        """Run a recipe on this client's session."""
        self.must_not_be_outside(s)
        recipe(args[0], args[1:])
        if BESIDE.get(args[0], "") not in ("", *self.neighbours):
            raise Impossible("recipe-needs-service", recipe=args[0], service=BESIDE[args[0]])
        self.begin(s, args[0], args[1:], out)

    def order_zk(self, s: ClientState, args: tuple[str, ...], out: Effects) -> None:
        """Run a line of the shell, when the lines before it are through."""
        self.must_not_be_outside(s)
        s.lines += args
        self.next_line(s, out)

    def order_zk_pasted(self, s: ClientState, args: tuple[str, ...], out: Effects) -> None:
        """Run a line as a tutorial prints it, and say what zkCli needs instead. It is an order of its own
        because stored runs have such lines after `zk`, and the shell's refusal in their traces."""
        self.must_not_be_outside(s)
        line, notes = corrected(args[0])
        for note in notes:
            self.print(s, 0, f"For the real zkCli, {note}", out)
        self.order_zk(s, (line,) if line else (), out)

    def order_zk_typed(self, s: ClientState, args: tuple[str, ...], out: Effects) -> None:
        """Run a line for somebody who waits at the prompt. As in zkCli, it fails with ConnectionLoss if no
        server takes the client. A script's line waits instead."""
        self.order_zk_pasted(s, args, out)
        out.set_timer("patience", Span(PATIENCE_US))

    def order_ask(self, s: ClientState, args: tuple[str, ...], out: Effects) -> None:
        """Send one request, given as JSON: `{"op": "setData", "path": "/a", "data": "aGVsbG8=", "version":
        3}`."""
        self.must_not_be_outside(s)
        try:
            operation = read_request(args[0])
        except (msgspec.MsgspecError, RecursionError) as e:  # JSON may be nested without end
            raise Impossible("bad-operation", text=args[0][:60], problem=str(e)) from None
        self.issue(s, operation, 0, out)

    def order_wake(self, s: ClientState, args: tuple[str, ...], out: Effects) -> None:
        """End the waits of programs that have a time limit now, so that a lock's holder releases it."""
        if not s.wakes:
            raise Impossible("nothing-sleeps")
        s.wakes = dict.fromkeys(s.wakes, out.now)
        out.cancel_timer("wake")
        self.on_wake_timeout(s, out)

    def must_not_be_outside(self, s: ClientState) -> None:
        if s.outside:
            raise Impossible("client-from-outside")

    # --- the shell ----------------------------------------------------------------------------------------

    def next_line(self, s: ClientState, out: Effects) -> None:
        """Run the next line, when the one before is through and there is a session, or none is wanted.
        Nothing that this calls may call it again: any number of queued lines may finish at once."""
        while s.lines and not s.typing and not self.is_closing(s):
            if s.session == 0 and not s.shell.closed:
                if s.phase == "closed":
                    self.connect(s, out)
                return
            self.start_line(s, out)

    def start_line(self, s: ClientState, out: Effects) -> None:
        line, s.lines = s.lines[0], s.lines[1:]
        assert s.server is not None
        self.print(s, 0, prompt(s.shell, s.server, s.phase == "connected") + line, out)
        s.typing = s.runs + 1
        self.start_task(s, SHELL, (s.shell, line), out)

    def on_patience_timeout(self, s: ClientState, out: Effects) -> None:
        """Fail the lines that wait for a connection."""
        while s.phase != "connected" and not self.is_closing(s):
            if s.lines and not s.typing:
                self.start_line(s, out)
            elif s.typing and (asked := next((it for it in s.unsent if it.task == s.typing), None)):
                s.unsent = tuple(it for it in s.unsent if it is not asked)
                self.answered(s, asked, int(Code.CONNECTION_LOSS), None, out)
            else:
                return
        if s.typing or self.is_closing(s):  # the connection may yet be lost
            out.set_timer("patience", Span(PATIENCE_US))

    def line_over(self, s: ClientState, progress: Progress, out: Effects) -> None:
        s.typing = 0
        if isinstance(progress.result, Outcome):
            action, was_closed = progress.result.action, s.shell.closed
            s.shell = progress.result.memory
            if isinstance(action, Connect) and action.server not in (None, *self.members):
                known = ", ".join(self.members)
                self.print(s, 0, f"There is no server {action.server} here, only {known}: it stays.", out)
                s.shell = replace(s.shell, closed=was_closed)
            else:
                self.obey(s, action, out)
            self.reopen_shell(s, out)  # a program may have begun a session while the line ran

    def obey(self, s: ClientState, action: Action | None, out: Effects) -> None:
        """Carry out what a line of the shell wants of the client itself."""
        if isinstance(action, Connect):
            self.print(s, 0, action.said, out)
            self.move(s, action.server or str(s.server), out)
        elif isinstance(action, Close | Quit) and s.phase != "closed":
            self.issue(s, CloseSession(), 0, out)
        elif isinstance(action, ForgetWatches) and not self.remove_watches(s, action.path, action.kind, out):
            self.print(s, 0, error_text(Code.NO_WATCHER, action.path), out)

    def close_shell(self, s: ClientState, state: str, out: Effects) -> None:
        """Note in a shell that has been used that the session is over: `Closed` or `Expired`."""
        if s.shell.count and not s.shell.closed:
            if s.shell.print_watches:
                for text in state_lines(state):
                    self.print(s, 0, text, out)
            s.shell = replace(s.shell, closed=True)

    def reopen_shell(self, s: ClientState, out: Effects) -> None:
        """Let a closed shell use the new session that a request or a program has begun."""
        if s.shell.closed and s.phase != "closed" and not self.is_closing(s):
            self.print(s, 0, f"Connecting to {s.server} with a new session", out)
            s.shell = replace(s.shell, closed=False)

    def connect(self, s: ClientState, out: Effects) -> None:
        super().connect(s, out)
        self.reopen_shell(s, out)

    def finish_closing(self, s: ClientState, out: Effects) -> None:
        self.close_shell(s, "Closed", out)
        super().finish_closing(s, out)
        self.next_line(s, out)

    # --- a task begins, goes on, ends ---------------------------------------------------------------------

    def begin(self, s: ClientState, name: str, args: tuple[Any, ...], out: Effects) -> None:
        """Run a program now, or when there is a session."""
        if s.phase == "connected":
            self.start_task(s, name, args, out)
            return
        s.queue += ((name, args),)
        if s.phase == "closed":
            self.connect(s, out)

    def start_task(self, s: ClientState, name: str, args: tuple[Any, ...], out: Effects) -> None:
        assert s.server is not None
        s.runs += 1
        if name == SHELL:
            out.explain("types", line=args[1])
        else:
            out.explain("program-begins", name=name, args=args)
        task = Task(name, args, Identity(self.me, s.server, s.session, s.runs))
        s.tasks = {**s.tasks, s.runs: task}
        self.go_on(s, s.runs, out)

    def give(self, s: ClientState, number: int, given: Input, out: Effects) -> None:
        task = s.tasks.get(number)
        if task is not None:
            s.tasks = {**s.tasks, number: replace(task, inputs=(*task.inputs, given))}
            self.go_on(s, number, out)
            if task.name == SHELL:
                self.next_line(s, out)

    def give_all(self, s: ClientState, given: Input, out: Effects) -> None:
        for number in list(s.tasks):
            self.give(s, number, given, out)

    def program_of(self, task: Task) -> tuple[Program, tuple[Any, ...]]:
        """Return the program that a task runs, and its arguments."""
        return (run, task.args) if task.name == SHELL else recipe(task.name, task.args)

    def go_on(self, s: ClientState, number: int, out: Effects) -> None:
        """Run the task as far as it comes with what it has been given."""
        task = s.tasks[number]
        program, args = self.program_of(task)
        progress = advance(program, args, task.identity, task.inputs, self.at_hand)
        for text in progress.said[task.said :]:
            self.print(s, number, text, out)
        asks = went_on(task, progress)
        s.tasks = {**s.tasks, number: replace(task, said=len(progress.said), waits=progress.waits_for)}
        if progress.is_finished:
            self.end_task(s, number, progress, out)
        elif asks:
            self.arrange(s, number, progress.waits_for, out)

    def arrange(self, s: ClientState, number: int, wait: Wait | None, out: Effects) -> None:
        """Arrange that a task gets what it waits for now."""
        if number in s.wakes:  # it got what it waited for in time
            s.wakes = {k: v for k, v in s.wakes.items() if k != number}
        if isinstance(wait, Ask):
            self.issue(s, wait.operation, number, out)
        elif isinstance(wait, Rpc):
            out.send(self.me, ServiceCall(f"{number}.{wait.number}", wait.node, wait.method))
        if isinstance(wait, Sleep | AwaitEvent | Rpc) and (wait.micros or isinstance(wait, Sleep)):
            s.wakes = {**s.wakes, number: out.now + wait.micros}
            self.set_alarm(s, out)

    def end_task(self, s: ClientState, number: int, progress: Progress, out: Effects) -> None:
        task = s.tasks[number]
        s.tasks = {k: v for k, v in s.tasks.items() if k != number}
        s.wakes = {k: v for k, v in s.wakes.items() if k != number}
        error = progress.error.code.name if progress.error else ""
        if task.name != SHELL:
            out.explain("program-ends", name=task.name, error=error)
        if number == s.typing:
            self.line_over(s, progress, out)

    def print(self, s: ClientState, task: int, text: str, out: Effects) -> None:
        out.explain("says", text=text)
        last = s.output[-1].number if s.output else 0
        s.output = (*s.output, Said(last + 1, task, text, out.now))[-LINES_KEPT:]

    # --- what comes in ------------------------------------------------------------------------------------

    def on_session_open(self, s: ClientState, out: Effects) -> None:
        assert s.server is not None
        self.give_all(s, Moved(s.server, s.session), out)
        queue, s.queue = s.queue, ()
        for name, args in queue:
            self.begin(s, name, args, out)
        self.next_line(s, out)

    def answered(self, s: ClientState, asked: Asked, error: int, result: Result | None, out: Effects) -> None:
        if asked.task:
            self.give(s, asked.task, Answered(error, result), out)

    def on_service_reply(self, s: ClientState, src: str, m: ServiceReply, out: Effects) -> None:
        """Pass to a program the reply that it waits for. A reply may come too late, because no program waits
        for ever."""
        number, call = map(int, m.call.split("."))
        task = s.tasks.get(number)
        if task is not None and isinstance(task.waits, Rpc) and task.waits.number == call:
            self.give(s, number, Returned(m.state), out)

    def on_event(self, s: ClientState, event: int, path: str, out: Effects) -> None:
        if s.shell.count and s.shell.print_watches:
            for text in event_lines(event, path):
                self.print(s, 0, text, out)
        self.give_all(s, Happened(event, path), out)

    def session_over(self, s: ClientState, out: Effects) -> None:
        s.queue = ()
        self.close_shell(s, "Expired", out)
        self.give_all(s, Expired(), out)

    # --- sleep --------------------------------------------------------------------------------------------

    def set_alarm(self, s: ClientState, out: Effects) -> None:
        if s.wakes:
            out.set_timer("wake", Span(max(1, min(s.wakes.values()) - out.now)))

    def on_wake_timeout(self, s: ClientState, out: Effects) -> None:
        due = sorted(number for number, at in s.wakes.items() if at <= out.now)
        s.wakes = {k: v for k, v in s.wakes.items() if k not in due}
        for number in due:
            self.give(s, number, Woken(), out)
        self.set_alarm(s, out)


@lru_cache(maxsize=1)
def read_request(text: str) -> Operation:
    """Read a request from JSON. The last one is cached, because an order is tried before it is carried out,
    and both read the same text."""
    return operation_from_json(msgspec.json.decode(text))


def went_on(task: Task, progress: Progress) -> bool:
    """Return whether the last input has moved the program; else it waits for the same as before."""
    last = task.inputs[-1] if task.inputs else None
    if last is None or isinstance(last, Answered | Woken | Returned) or progress.waits_for != task.waits:
        return True
    return isinstance(last, Expired) and isinstance(task.waits, Ask | AwaitEvent)
