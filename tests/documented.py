"""The `make` and `quorumscope` commands in the READMEs and the manual."""

import os
import re
import shlex
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

ROOT = Path(__file__).parent.parent
PAGES = [*sorted(ROOT.glob("*.md")), *sorted((ROOT / "docs").rglob("*.md")), ROOT / "tests/README.md"]
COMMAND = re.compile(
    r"(?:^|^\$ |\| )(?:[A-Z_]+=\S+ )*(?:\.venv[/\\](?:bin|Scripts)[/\\])?"
    r"((?:make|quorumscope) .*?)(?:\s+#.*| > .*)?$"
)
OPTIONAL = re.compile(r" \[([^\]]+)\]")
VALUES = {"N": "1", "K": "1", "V": "1", "T": "1s"}
"""What stands in for a synopsis's placeholders, where any word would not do."""


class Command(NamedTuple):
    page: str
    text: str
    is_in_prose: bool
    """A sentence may name a command without its arguments."""

    def forms(self) -> Iterator[list[str]]:
        """Yield its words: without the options in brackets, and then with each of these alone."""
        options = [one for group in OPTIONAL.findall(self.text) for one in group.split(" | ")]
        for option in ("", *options):
            words = shlex.split(f"{OPTIONAL.sub('', self.text)} {option}")
            yield [VALUES.get(word, word.partition("|")[0]) for word in words]


def commands_in(page: Path) -> Iterator[Command]:
    for line in page.read_text(encoding="utf-8").splitlines():
        spans = re.findall(r"`([^`]+)`", line)
        is_example = bool(re.match(r"\| `(make|quorumscope) [^`]*` \|", line))
        for text in spans or ([line.strip()] if line.startswith("    ") else []):
            if found := COMMAND.search(text):
                yield Command(page.relative_to(ROOT).as_posix(), found[1], bool(spans) and not is_example)


def commands_of_make(text: str) -> list[list[str]]:
    """Return the `quorumscope` commands that make would run. Fails if it has no such target."""
    words = [*shlex.split(text), "--dry-run"]
    alone = {name: value for name, value in os.environ.items() if not name.startswith("MAKE")}
    printed = subprocess.run(words, cwd=ROOT, env=alone, capture_output=True, text=True, check=True).stdout
    lines = re.findall(r"^(?:exec )?\.venv/bin/(quorumscope .*)", printed, re.MULTILINE)
    return [
        shlex.split(re.sub(r'\$\{\w+:\+(--[\w-]+) "\$\w+"\}', r"\1 https://example.org", it)) for it in lines
    ]


COMMANDS = [command for page in PAGES for command in commands_in(page)]
