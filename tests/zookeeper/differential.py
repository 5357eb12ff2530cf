"""`make test-zookeeper`: the same requests, and Curator's recipes, to Apache ZooKeeper, as Debian has it, and
to ours.

A zxid is told by how many transactions it comes after the question's first one. Of what differs by nature
(times, sessions' numbers) it is compared whether it is there. What we do otherwise on purpose is not asked:
docs/zookeeper.md lists it.
"""

from __future__ import annotations

import re
import socket
import struct
import sys
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from itertools import zip_longest
from typing import Any
from unittest.mock import patch

import msgspec

from app.zookeeper.room_secrets import Secrets
from protocols.zookeeper import jute
from protocols.zookeeper import operations as ops
from protocols.zookeeper.acl import digest_id
from protocols.zookeeper.errors import ZooKeeperError
from tests.serving import PATIENCE
from tests.zookeeper import curator
from tests.zookeeper.apache import apache, installed
from tests.zookeeper.live import Plain, live
from tests.zookeeper.questions import QUESTIONS

OVER = (OSError, AssertionError)
Address = tuple[str, int]
Note = tuple[str, Any]


class Asker:
    """One question to one of the two servers: its clients, and what they were answered."""

    def __init__(self, address: Address) -> None:
        self.address = address
        self.notes: list[Note] = []
        self.clients: list[Client] = []
        self.first = 0

    def client(
        self, timeout: int = 10_000, session: int = 0, password: bytes = bytes(16), last_zxid: int = 0
    ) -> Client:
        hello = jute.ConnectRequest(last_zxid, timeout, session, password)
        made = Client(self, f"client {len(self.clients) + 1}", hello)
        self.clients.append(made)
        return made

    def word(self, word: str, lines: str = ".*") -> None:
        """What a four-letter word is answered: the lines that match, each once, of numbers their kind."""
        with socket.create_connection(self.address, PATIENCE) as asking:
            asking.sendall(word.encode())
            text = asking.makefile().read()
        for number, kind in ((r"0x[0-9a-f]+", "hex"), (r"\d+\.\d+\b(?!\.)", "float"), (r"-?\d+\b", "int")):
            text = re.sub(rf"(?<![\w.]){number}", kind, text)
        self.notes.append((word, sorted({line for line in text.split("\n") if re.match(lines, line)})))

    def told(self, value: Any, key: str = "") -> Any:
        """What can be compared."""
        match value:
            case dict():
                return {k: self.told(v, k) for k, v in value.items()}
            case list() | tuple():
                parts = [self.told(v) for v in value]
                return sorted(parts) if key in ("names", "paths", "identities") else parts
            case int() if key.lower().endswith("zxid"):
                return value - self.first if value >= self.first else "before"
            case int() if key in ("ctime", "mtime", "ephemeralOwner"):
                return bool(value)
        return value


class Client:
    """A connection that notes all that it hears. One that was refused, or is over, says nothing any more."""

    def __init__(self, asker: Asker, name: str, hello: jute.ConnectRequest) -> None:
        self.asker, self.name = asker, name
        self.session, self.password, self.zxid = 0, b"", 0
        self.plain: Plain | None = None
        try:
            self.plain = Plain(*asker.address, hello=hello)
        except OVER:
            self.note("connects", "no answer")
            return
        said = self.plain.connected
        self.session, self.password = said.session, said.password
        self.note("connects", (bool(said.session), said.timeout, len(said.password), said.read_only))

    def note(self, what: str, answer: Any) -> None:
        self.asker.notes.append((f"{self.name} {what}", answer))

    def __call__(self, operation: ops.Operation) -> None:
        plain = self.plain
        if plain is None:
            return
        heard = len(plain.events)
        try:
            answer = msgspec.to_builtins(plain.ask(operation))
        except ZooKeeperError as failed:
            answer = failed.code.name
        except jute.Malformed:
            answer = "unreadable"
        except OVER:
            answer = "no answer"
            self.end()
        self.zxid = plain.zxid
        told = self.asker.told({"answer": answer, "zxid": plain.zxid})
        asked = self.asker.told(msgspec.to_builtins(operation))
        self.note(f"asks {asked}"[:300], (told, plain.events[heard:]))

    def raw(self, frame: bytes) -> None:
        """Whatever comes back for these bytes: of each frame its xid, its error, and how much follows. What
        follows them, if anything still does, is the answer to a good request."""
        if self.plain is None:
            return
        found: list[Any] = []
        try:
            self.plain.socket.sendall(frame)
            self.plain.say(jute.write_request(MARK, ops.Exists("/none")))
            while not found or found[-1][0] != MARK:
                heard = self.plain.hear()
                found.append((*struct.unpack(">i8xi", heard[:16]), len(heard) - 16))
        except OVER:
            found.append("over")
            self.end()
        self.note(f"sends {len(frame)} bytes: {frame[:40]!r}", found)

    def all(self, *operations: ops.Operation) -> None:
        for operation in operations:
            self(operation)

    def end(self) -> None:
        """In peace, so that no session is left to expire in the middle of another question."""
        if self.plain is not None:
            with suppress(*OVER, ZooKeeperError):
                self.plain.ask(ops.CloseSession())
            self.plain.socket.close()
            self.plain = None


MARK = 4711


def notes(question: Callable[[Asker], None], address: Address) -> list[Note]:
    """What is answered to one question."""
    asker = Asker(address)
    before = Plain(*address)
    before.ask(ops.CloseSession())
    asker.first = before.zxid + 1
    try:
        question(asker)
    finally:
        for client in asker.clients:
            client.end()
    return asker.notes


def compare(name: str, theirs: list[Note], ours: list[Note]) -> tuple[int, int]:
    """How many answers there were, and how many of them differ, which are printed."""
    both = list(zip_longest(theirs, ours, fillvalue=("", None)))
    different = [(one, other) for one, other in both if one != other]
    for (asked, one), (also, other) in different:
        print(f"{name}: {asked or also}\n  Apache: {one}\n  ours:   {other}")
    print(f"{name}: {len(both)} answers, {len(different)} of them different", flush=True)
    return len(both), len(different)


def main(wanted: list[str]) -> int:
    """`wanted` names questions; none is all."""
    if not (installed and curator.installed):
        print(f"Apache ZooKeeper or Curator is not here; on Debian: apt install zookeeper {curator.PACKAGES}")
        return 1
    # Apache is started with this superuser, which the live room gives to no real client.
    superuser = patch.object(Secrets, "of", lambda room, vault: Secrets(vault, digest_id(b"super:test")))
    with apache() as (theirs,), superuser, live() as room:
        room.client()
        ours = room.served.zookeeper["n3"]
        asking = {question.__name__: partial(notes, question) for question in QUESTIONS}
        asking["curator"] = curator.recipes
        chosen = {name: ask for name, ask in asking.items() if not wanted or name in wanted}
        counts = [compare(name, ask(theirs), ask(ours)) for name, ask in chosen.items()]
    asked, different = (sum(column) for column in zip(*counts, strict=True))
    print(f"{asked} answers, {different} of them different")
    return int(different > 0)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
