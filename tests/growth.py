"""Notices work that grows faster than the text that is read."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator
from contextlib import suppress
from time import process_time

from app.sim.errors import Refused

LENGTH = 4_000
"""Characters of the shortest text that is tried. Others are 2 and 4 times as long."""
FREE = 0.05
"""Seconds of a processor that say nothing: so long may anything take."""
CLEAR = 2.4
"""So many times the work for twice the length is no growth, even if the shorter text was held up."""
REPEATED = [
    *"a0 \t\n.,:;=-#/\\'\"`|_é中[{(<]})>$%",
    *(
        "{}",
        "[]",
        "()",
        "<>",
        "[[",
        "{{",
        "{%",
        "<%",
        "a ",
        "a.",
        "a=",
        "a:",
        "a,",
        "a=a ",
        "a: a\n",
        "a=a\n",
    ),
    *("- ", "- a\n", " a\n", "1.", "1,", "0_", "10ms", "a\\\n", "a,\n", "[a]\n", "1/1/1", "1-1", "a -> b "),
    *("${a", "${a-", "${a:-", "$(a", "{{ a", "$a", "%a%", "%{if", "{a:", "[a,", "(a|", "<a", "<a>", "<!--"),
    *(
        "'a",
        '"a',
        "'a' ",
        '"a" ',
        "\\'",
        '\\"',
        "<<A\n",
        "echo '",
        "--a ",
        "--a=b ",
        "\\u4e00",
        "\\ud83d\\ude00",
    ),
    *("server.1=a:1:1 ", "a@a,", '{"a": 1},', '"a": "a",'),
]
BEFORE = ("", "a=", 'a: "', "tickTime=2000\nserver.1=")


def texts(length: int) -> Iterator[tuple[str, str]]:
    """Texts of that length, each with a name: repeats of one thing, many openings without an end."""
    for before in BEFORE:
        for part in REPEATED:
            yield f"{before!r} and {part!r} again and again", before + part * (length // len(part))
    for part in ("a", "0", ".", "_", "-", "a.", "0.", "中"):
        yield f"a name of {part!r}", f"a{part * (length // len(part))}=1\n"
        yield f"a name of {part!r} that goes on", f"a{part * (length // len(part))}z=1\n"
    yield "variables in variables", "".join(f"a{n}=${{a{n - 1}}}${{a{n - 1}}}\n" for n in range(length // 16))
    yield "a long value, used often", f"a={'b' * (length // 2)}\n" + "c=${a}\n" * (length // 16)
    yield "many names", "".join(f"a{n}={n}\n" for n in range(length // 10))
    yield "deeper and deeper", "".join(" " * n + "a:\n" for n in range(int((2 * length) ** 0.5)))


SHAPES = [name for name, _ in texts(16)]


def grows(read: Callable[[str], object], shapes: Collection[str] = SHAPES) -> list[str]:
    """The texts for which twice the length is more than three times the work, of a processor."""
    return [
        name
        for (name, one), (_, two), (_, four) in zip(*(texts(LENGTH * n) for n in (1, 2, 4)), strict=True)
        if name in shapes and _grows(read, one, two) and _grows(read, two, four)
    ]


def _grows(read: Callable[[str], object], short: str, long: str) -> bool:
    """Twice the time for twice the length is clear at once. Else the least of some tries counts, since a busy
    machine makes any single one long."""
    if (once := work(read, long)) <= FREE or once < CLEAR * work(read, short):
        return False
    took, before = (min(work(read, text) for _ in range(4)) for text in (long, short))
    return took > max(FREE, 3 * before)


def work(read: Callable[[str], object], text: str) -> float:
    begun = process_time()
    with suppress(Refused):
        read(text)
    return process_time() - begun
