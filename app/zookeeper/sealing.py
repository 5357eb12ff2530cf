"""Where secrets stand in ZooKeeper's requests, answers and commands, and how they are replaced there.

`Sealer` knows the places. Its subclasses decide which values are secret.
"""

from __future__ import annotations

import base64
import re
from contextlib import suppress
from typing import TypeVar

import msgspec
from msgspec.structs import asdict, replace

from app.rooms import wire
from app.sim.commands import Tell
from app.sim.errors import Refused
from app.sim.grammar import parse
from app.zookeeper.vault import Vault
from protocols.zookeeper import jute, quota
from protocols.zookeeper import operations as ops
from protocols.zookeeper.acl import digest_id, is_protected
from protocols.zookeeper.operations import Acl, Operation, Result
from protocols.zookeeper.sealed import SEALED_SCHEME, is_sealed
from protocols.zookeeper.shell import COMMANDS, corrected
from protocols.zookeeper.shell import parse as shell

Write = TypeVar("Write", bound=msgspec.Struct)

HEADER_BYTES = 8
MAX_MARK_CHARS = 600
"""The longest command that a `wire.Mark` takes."""
SHELL_ORDERS = ("zk", "zk-pasted", "zk-typed")
TOLD = re.compile(r"\s*tell\s+(\S+)\s+(frame|ask|zk|zk-pasted|zk-typed)\s+(.*)", re.DOTALL)
DIGEST_ENTRY = re.compile(r"(?<![^,])digest:([^,]*)(?=:[a-z]*(?:,|$))")
"""The id of a digest in an ACL as the shell takes it: `digest:alice:HASH:cdrwa,ip:…`."""


def sealed_id(vault: Vault, id: str) -> str:
    """Return a digest's id, `user:hash`, with its hash sealed. The user stays readable, unless the credential
    had no colon: ZooKeeper then takes the whole password as the user."""
    user, *rest = (part.encode() for part in id.split(":"))
    if is_sealed(user) or digest_id(user) == id:
        user = vault.seal(user)
    return b":".join([user, *(part and vault.seal(part) for part in rest)]).decode()


def unsealed_id(vault: Vault, id: str) -> str:
    return ":".join(vault.unseal(part.encode()).decode(errors="replace") for part in id.split(":"))


def is_sealed_id(id: str) -> bool:
    return any(is_sealed(part.encode()) for part in id.split(":"))


def unsealed_acl(vault: Vault, acl: tuple[Acl, ...]) -> tuple[Acl, ...]:
    return tuple(replace(it, id=unsealed_id(vault, it.id)) if it.scheme == "digest" else it for it in acl)


def unsealed_result(vault: Vault, result: Result) -> Result:
    """Return an answer as the real client is to get it."""
    match result:
        case ops.DataOf(data) if data and is_sealed(data):
            return replace(result, data=vault.unseal(data))
        case ops.AclOf(acl):
            return replace(result, acl=unsealed_acl(vault, acl))
        case ops.Identities(identities):
            return ops.Identities(tuple((scheme, unsealed_id(vault, id)) for scheme, id in identities))
        case ops.Results(results):
            return ops.Results(tuple(unsealed_result(vault, it) for it in results))
    return result


def without_sequence(path: str) -> str:
    """Return the path by which a znode was asked for, if its name ends with a sequence number."""
    return re.sub(r"[0-9]{10}$", "", path)


class Sealer:
    """Replaces the secrets in a request, in whichever form it comes. What has none is returned as it is."""

    def data(self, path: str, data: bytes) -> bytes:
        """Return the data that is to be written to `path`, sealed if it is secret."""
        raise NotImplementedError

    def identity(self, id: str) -> str:
        """Return a digest's id, sealed if it is secret."""
        raise NotImplementedError

    def note_acl(self, path: str, protects: bool) -> None:
        """Note that a request gives `path` an ACL. This is called before `data` for the same request."""

    # -- requests ----------------------------------------------------------------------------------------

    def operation(self, op: Operation) -> Operation:
        match op:
            case ops.Multi(parts):
                return ops.Multi(tuple(map(self.operation, parts)))
            case ops.AddAuth("digest", bytes(credential)):
                return self.login(credential)
            case ops.Create() | ops.SetAcl() | ops.SetData():
                return self.fields(op)
        return op

    def login(self, credential: bytes) -> ops.AddAuth:
        id = digest_id(credential)
        sealed = self.identity(id)
        return (
            ops.AddAuth("digest", credential) if sealed == id else ops.AddAuth(SEALED_SCHEME, sealed.encode())
        )

    def fields(self, write: Write) -> Write:
        """Seal the `acl` and the `data` of a request or a transaction, as far as it has them."""
        fields = asdict(write)
        if "acl" in fields:
            self.note_acl(fields["path"], is_protected(fields["acl"]))
            fields["acl"] = self.acl(fields["acl"])
        if "data" in fields:
            fields["data"] = self.data_at(fields["path"], fields["data"])
        return replace(write, **fields)

    def acl(self, acl: tuple[Acl, ...]) -> tuple[Acl, ...]:
        return tuple(replace(it, id=self.identity(it.id)) if it.scheme == "digest" else it for it in acl)

    def data_at(self, path: str, data: bytes | None) -> bytes | None:
        if not data or (quota.subject(path) and not is_sealed(data)):  # servers must read their quotas
            return data
        sealed = self.data(path, data)
        return ops.LongData(sealed) if sealed is not data and len(sealed) > ops.MOST_TOLD else sealed

    def frame(self, frame: bytes) -> bytes:
        """Seal a real client's request. What servers ignore is left out, because it may be a credential: a
        body that cannot be read, a SASL token, and the credential of any scheme but `digest`."""
        xid, op = jute.read_request(frame)
        match op:
            case ops.Unknown():
                return frame[:HEADER_BYTES]
            case ops.Sasl():
                sealed: Operation = ops.Sasl(None)
            case ops.AddAuth():
                sealed = self.real_login(op)
            case _:
                sealed = self.operation(op)
        return frame if sealed == op else jute.write_request(xid, sealed)

    def real_login(self, op: ops.AddAuth) -> ops.AddAuth:
        if op.scheme != "digest" or op.auth is None:
            return ops.AddAuth(op.scheme, None)
        return ops.AddAuth(SEALED_SCHEME, self.identity(digest_id(op.auth)).encode())

    # -- commands ----------------------------------------------------------------------------------------

    def command(self, text: str) -> str:
        """Seal a command of a room. One that cannot be read is left for the room to refuse."""
        if not TOLD.match(text):
            return text
        with suppress(Refused, jute.Malformed, ValueError, msgspec.MsgspecError, RecursionError):
            command = parse(text)
            if isinstance(command, Tell) and command.args:
                sealed = self._argument(command.order, command.args[0])
                if sealed != command.args[0]:
                    return str(command.model_copy(update={"args": (sealed,)}))
        return text

    def _argument(self, order: str, argument: str) -> str:
        if order in SHELL_ORDERS:
            return self.line(argument)
        if order == "frame":
            return base64.b64encode(self.frame(base64.b64decode(argument))).decode()
        op = ops.operation_from_json(msgspec.json.decode(argument))
        sealed = self.operation(op)
        return argument if sealed == op else msgspec.json.encode(sealed, enc_hook=bytes).decode()

    def line(self, line: str) -> str:
        """Seal a line of the shell."""
        with suppress(shell.Refused):
            words = shell.words(corrected(line)[0])
            if words and words[0] in ("addauth", "create", "set", "setAcl"):
                arguments = shell.parse(words[0], COMMANDS[words[0]].syntax, words[1:]).words
                sealed = self._shell_arguments(words[0], arguments)
                if sealed != arguments:
                    return " ".join(map(_quoted, _with_arguments(words, arguments, sealed)))
        return line

    def _shell_arguments(self, name: str, arguments: tuple[str, ...]) -> tuple[str, ...]:
        match name, arguments:
            case "addauth", ("digest", credential):
                login = self.login(credential.encode(errors="replace"))
                return login.scheme, (login.auth or b"").decode()
            case "setAcl", (path, acl):
                return path, self._shell_acl(acl)
            case "create", (path, data, acl):
                sealed_acl = self._shell_acl(acl)
                if sealed_acl != acl:
                    self.note_acl(path, not re.search(r"world:anyone:[a-z]*r", acl))
                return path, self._shell_data(path, data), sealed_acl
            case "set", (path, *words):  # it ignores all but the first, if their quotes are missing
                return path, *(self._shell_data(path, it) for it in words)
            case "create", (path, data, *rest):
                return path, self._shell_data(path, data), *rest
        return arguments

    def _shell_acl(self, acl: str) -> str:
        return DIGEST_ENTRY.sub(lambda entry: f"digest:{self.identity(entry[1])}", acl)

    def _shell_data(self, path: str, data: str) -> str:
        return (self.data_at(path, data.encode(errors="replace")) or b"").decode()


def sealed_marks(marks: tuple[wire.Mark, ...], sealer: Sealer) -> tuple[wire.Mark, ...]:
    """Return marks with their commands sealed. A mark that becomes too long to be stored is left out."""
    sealed = (replace(mark, commands=tuple(map(sealer.command, mark.commands))) for mark in marks)
    return tuple(mark for mark in sealed if all(len(it) <= MAX_MARK_CHARS for it in mark.commands))


def _with_arguments(words: tuple[str, ...], old: tuple[str, ...], new: tuple[str, ...]) -> list[str]:
    """Return a line's words with other arguments. Its options stay where they are."""
    changed, at = list(words), 0
    for before, after in zip(old, new, strict=True):
        at = words.index(before, at + 1)
        changed[at] = after
    return changed


def _quoted(word: str) -> str:
    if re.fullmatch(r"""[^"'\s]\S*""", word):
        return word
    return f'"{word}"' if "'" in word else f"'{word}'"
