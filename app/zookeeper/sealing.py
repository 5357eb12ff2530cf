"""Where secrets stand in ZooKeeper's requests, answers and commands, and how they are replaced there.

`Sealer` knows the places. Its subclasses decide which values are secret.
"""

from __future__ import annotations

import base64
import re
from collections.abc import Callable
from contextlib import suppress
from itertools import pairwise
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
ENTRY_WITH_SECRET = re.compile(r"(?<![^,])(digest|auth):([^,]*)(?=:[a-z]*(?:,|$))")
"""A scheme and its id in an ACL as the shell takes it: `digest:alice:HASH:cdrwa,ip:…`."""
WORLD_READS = re.compile(r"(?<![^,])world:anyone:[a-z]*r")
WORD = re.compile(r"""(?<![^\s"'])(?!-[a-zA-Z]\b)[^\s"']+""")
"""A word of a shell's line, without its quotes, unless it is an option."""
ACL_WORD = re.compile(r"(?:auth|digest|ip|world):")
MASK = "..."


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


def is_below(path: str, root: str) -> bool:
    return path == root or path.startswith(root.rstrip("/") + "/")


class Sealer:
    """Replaces the secrets in a request, in whichever form it comes. What has none is returned as it is."""

    def data(self, path: str, data: bytes) -> bytes:
        """Return the data that is to be written to `path`, sealed if it is secret."""
        raise NotImplementedError

    def identity(self, id: str) -> str:
        """Return a digest's id, sealed if it is secret."""
        raise NotImplementedError

    def note_acl(self, path: str, protects: bool, recursive: bool = False) -> None:
        """Note that a request gives `path` an ACL. This is called before `data` for the same request."""

    def answer(self, data: bytes) -> bytes:
        """Return data that a server has answered with, sealed if it is secret."""
        return data

    def printed_data(self, line: str) -> str:
        """Return a line of a shell's output, sealed if it is secret data."""
        return line

    # -- requests ----------------------------------------------------------------------------------------

    def operation(self, op: Operation) -> Operation:
        match op:
            case ops.Multi(parts):
                return ops.Multi(tuple(map(self.operation, parts)))
            case ops.AddAuth():
                return self.any_login(op)
            case ops.Create() | ops.SetAcl() | ops.SetData():
                return self.fields(op)
        return op

    def login(self, credential: bytes) -> ops.AddAuth:
        """Return a login with a digest's password, or with its sealed id if the password is secret."""
        return ops.AddAuth("digest", credential)

    def any_login(self, op: ops.AddAuth) -> ops.AddAuth:
        if op.auth and op.scheme == SEALED_SCHEME:
            return ops.AddAuth(op.scheme, self.identity(op.auth.decode(errors="replace")).encode())
        return self.login(op.auth) if op.auth and op.scheme == "digest" else op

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
        return tuple(replace(it, id=self._acl_id(it.scheme, it.id)) for it in acl)

    def _acl_id(self, scheme: str, id: str) -> str:
        """Servers ignore the id of `auth`, but tutorials put `user:password` there."""
        return self.identity(id) if scheme == "digest" or (scheme == "auth" and ":" in id) else id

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
        """Seal a line of the shell. Words that the shell ignores may be the rest of a secret, so they are
        masked."""
        text = corrected(line)[0]
        if (given := _read_line(text)) is None:
            masked = self._mistyped_line(text)
            return line if masked == text else masked
        words = shell.words(text)
        sealed = self._shell_arguments(words[0], given)
        if sealed == given.words:
            return line
        old, new = (*given.words, *given.ignored), (*sealed, *(MASK for _ in given.ignored))
        return " ".join(map(_quoted, _with_arguments(words, old, new)))

    def _mistyped_line(self, text: str) -> str:
        """Mask a line from its first secret on. Options and quotes stay, so the shell still refuses it."""
        words = list(WORD.finditer(text))
        path = next((it[0] for it in words if it[0].startswith("/")), "")
        if path and ACL_WORD.match(words[-1][0]):
            self.note_acl(path, not WORLD_READS.search(words[-1][0]))
        for before, word in pairwise(words):
            if self._is_secret(words[0][0], before[0], word[0]):
                return text[: word.start()] + WORD.sub(MASK, text[word.start() :])
        return text

    def _is_secret(self, name: str, before: str, word: str) -> bool:
        """Return whether a word of a mistyped line is a credential, or the data of the znode before it."""
        data = word.encode(errors="replace")
        if before.startswith("/") and "acl" not in name.lower() and self.data(before, data) != data:
            return True
        is_credential = ":" in word and ("auth" in name.lower() or before == "digest")
        return (is_credential and self.login(data).auth != data) or self._shell_acl(word) != word

    def _shell_arguments(self, name: str, given: shell.CommandLine) -> tuple[str, ...]:
        match name, given.words:
            case "addauth", (scheme, credential):
                login = self.any_login(ops.AddAuth(scheme, credential.encode(errors="replace")))
                return login.scheme, (login.auth or b"").decode()
            case "setAcl", (path, acl):
                self.note_acl(path, not WORLD_READS.search(acl), "R" in given.options)
                return path, self._shell_acl(acl)
            case "create", (path, data, *acl):
                self.note_acl(path, any(not WORLD_READS.search(it) for it in acl))
                return path, self._shell_data(path, data), *map(self._shell_acl, acl)
            case "set", (path, data, *rest):  # the rest is a version, or more data whose quotes are missing
                return path, self._shell_data(path, data), *(self._shell_rest(path, it) for it in rest)
        return given.words

    def _shell_rest(self, path: str, word: str) -> str:
        return word if shell.is_number(word) else self._shell_data(path, word)

    def _shell_acl(self, acl: str) -> str:
        return ENTRY_WITH_SECRET.sub(lambda entry: f"{entry[1]}:{self._acl_id(entry[1], entry[2])}", acl)

    def _shell_data(self, path: str, data: str) -> str:
        return (self.data_at(path, data.encode(errors="replace")) or b"").decode()


def _read_line(text: str) -> shell.CommandLine | None:
    """Return the arguments of a shell's line, or None if it is mistyped."""
    try:
        name, *rest = shell.words(text) or ("",)
        given = shell.parse(name, COMMANDS[name].syntax, tuple(rest))
    except shell.Refused, KeyError:
        return None
    match name, given.words:
        case "addauth", (scheme, *_) if scheme not in ("digest", "ip", SEALED_SCHEME):
            return None
        case "create", (_, _, acl) if ":" not in acl:  # the data's quotes are missing
            return None
    return given


def sealed_marks(marks: tuple[wire.Mark, ...], seal: Callable[[str], str]) -> tuple[wire.Mark, ...]:
    """Return marks with their commands sealed. A mark that becomes too long to be stored is left out."""
    sealed = (replace(mark, commands=tuple(map(seal, mark.commands))) for mark in marks)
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
