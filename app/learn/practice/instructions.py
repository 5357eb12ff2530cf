"""What a student gives to an AI assistant, so that it writes prose or a photograph in our forms."""

from __future__ import annotations

from app.learn.practice.registry import KINDS
from app.learn.practice.text import Text, say


def instructions() -> Text:
    """One text has all kinds, because the kind of a question that was not understood is not known."""
    parts = [say("instructions.task")]
    for name, kind in KINDS.items():
        words = {it: say(f"{name}.{it}") for it in ("called", "title", "syntax")}
        block = f"```\nkind: {name}\n{kind.example}\nend\n```"
        parts.append(say("instructions.form", block=block, **words))
    parts.append(say("instructions.question"))
    return Text("\n\n".join(it.en for it in parts), "\n\n".join(it.zh for it in parts))
