"""Lets the slides of ready plans quote the topics' pages and the glossary, so that each text has one source.

A slide's `quote` lists what follows its own `text`:

    glossary/majority    a definition from the glossary
    raft/question        a paragraph of a topic: `question` or `problem`
    raft/why             its argument, with the sentences numbered
    raft/term/entry      a definition from a topic
    raft/rule/one-vote   the name of a `rule` or a `limit`; `raft/rule` quotes all of them
    chapter/znodes/tree  notes of a chapter of the ZooKeeper course; `chapter/znodes` quotes all of them
    claim/zk-fast-paxos  a wrong claim from the glossary, with its correction

The result is an ordinary slide, so a teacher's copy of the plan has the text itself.
"""

from __future__ import annotations

import re
from typing import Any

from app.learn.chapters.source import Note, chapters
from app.learn.glossary.entries import Term, claims_named, terms
from app.learn.topics.source import Statement, topics
from app.texts import LANGS, Lang

SENTENCE_END = re.compile(r"(?<=\.) (?=[A-Z])|(?<=。)(?=\w)")
COLONS = {"en": ": ", "zh": "："}


def with_topic_slides(plan: dict[str, Any]) -> dict[str, Any]:
    return plan | {"parts": [_slide(part) if "quote" in part else part for part in plan["parts"]]}


def _slide(part: dict[str, Any]) -> dict[str, Any]:
    text = {
        lang: "\n".join([part["text"][lang], *(line for it in part["quote"] for line in _lines(it, lang))])
        for lang in LANGS
    }
    return {key: value for key, value in part.items() if key != "quote"} | {"text": text}


def _lines(reference: str, lang: Lang) -> list[str]:
    source, section, *ids = reference.split("/")
    if source == "glossary":
        return [_definition({term.id: term for term in terms()}[section], lang)]
    if source == "chapter":
        notes = chapters()[section].note
        return [_definition(notes[id], lang) for id in ids or notes]
    if source == "claim":
        [claim] = claims_named([section])
        return ["", f"> ✗ {claim.claim[lang]}", "", claim.correction[lang]]
    quoted = getattr(topics()[source], section)
    if section == "term":
        return [_definition(quoted[id], lang) for id in ids or quoted]
    if section in ("rule", "limit"):
        return [f"- {quoted[id].name[lang]}" for id in ids or quoted]
    if section == "why":
        return [f"{number}. {it}" for number, it in enumerate(SENTENCE_END.split(quoted[lang]), 1)]
    return ["", quoted[lang]]


def _definition(term: Term | Statement | Note, lang: Lang) -> str:
    return f"- **{term.name[lang]}**{COLONS[lang]}{term.text[lang]}"
