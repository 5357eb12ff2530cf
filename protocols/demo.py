"""A demo: what a protocol plays where it has nothing else to do, while somebody looks at it."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from string import Template

Step = tuple[int, str]
"""A command, and so many virtual milliseconds after the beginning of its act it is given."""


PENDING = "$side.pending is not none"


@dataclass(frozen=True)
class Demo:
    """Acts that are played one after the other, round and round, with other nodes and other words each time.

    In a command `$a` and `$b` are two servers, `$client` is a client and `$guest` another one; any other
    name stands for a word from `words`. A command that makes no sense when its moment comes is left out.
    Requests are the guest's: a client has one at a time, and what a person asks for is not to wait.
    """

    acts: Sequence[Sequence[Step]]
    words: Mapping[str, Sequence[str]] = field(default_factory=dict)
    guest: bool = False
    """It takes a second client, which joins where there is none."""
    busy: str = PENDING
    """The condition, in the language of scenarios, under which the last act is not over. `$side` is what a
    client runs for this protocol."""
    ending: Sequence[str] = ()
    """What tidies up when it stops because nobody looks any more, or a real client has come."""

    @property
    def needs_client(self) -> bool:
        """Whether it takes a client."""
        return self.guest or any("$client" in command for act in self.acts for _, command in act)

    def act(self, number: int, servers: Sequence[str], clients: Mapping[str, str]) -> Iterator[Step]:
        """Yield the steps of the `number`-th act that is played, counted from 0. Its servers `$a` and `$b`
        are one further on than in the act before it, and than in the same act of the last round."""
        first = sum(divmod(number, len(self.acts)))
        a, b = (servers[(first + i) % len(servers)] for i in (0, len(servers) // 2))
        words = {name: choice[number % len(choice)] for name, choice in self.words.items()}
        for after, command in self.acts[number % len(self.acts)]:
            yield after, fill_template(command, a=a, b=b, **words, **clients)


def fill_template(text: str, **names: str) -> str:
    """Replace `$a` and the other placeholders in the text by these names."""
    return Template(text).substitute(names)


def write_to(service: str) -> str:
    """Return the command with which the guest writes one of `WORDS`."""
    return f"request $guest put $key $value on {service}"


WORDS = {"key": ("x", "y", "z"), "value": ("5", "2", "7", "3", "9")}


def of_leaders(service: str) -> Demo:
    """Return a demo in which values are written, and now and then another node wants to lead, or two at
    once."""
    write = write_to(service)
    stand, rival = (f"timeout ${node} election on {service}" for node in "ab")
    return Demo(
        acts=(
            [(0, write)],
            [(0, write)],
            [(0, stand), (30, write)],
            [(0, write)],
            [(0, stand), (1, rival), (80, write)],
        ),
        words=WORDS,
        guest=True,
        busy=f'{PENDING} or not any(n["{service}"].role == "leader" for n in nodes)',
    )
