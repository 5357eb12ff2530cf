"""Tells words that only introduce or ask a question from words that could change its answer."""

from __future__ import annotations

import re
from collections.abc import Collection

from app.learn.practice.typed.labels import HEADING
from app.learn.practice.typed.words import COUNTS, DOWN, FILLER, HAN, NODE, NOTHING, compiled

CONDITION = "if|when|after|while|with|given|where|assuming|once|unless|without"
_END = rf"(?:(?!{compiled(CONDITION).pattern}|\b[a-z] ?=)[^.?;:=\[\0])*"
TASK = (
    r"explain|justify|determine|decide|list|say|show|analy[sz]e|argue|discuss|describe|identify|indicate|find"
    r"|calculate|compute|prove|give|specify|(?:state|check|tell(?: me| us)?) (?=whether|if|what|which|all)\w+"
)
"""With these a sheet asks without a question mark."""
QUESTION = compiled(
    rf"(?:^|(?<=[.?:;] ))(?:please |briefly )?(?:who|which|what|why|how|{TASK})\b"
    rf"{_END}\??"
    rf"|(?<=, )(?:please |briefly )?(?:what|how many|{TASK})\b"
    rf"{_END}\??"
    r"|(?:^|(?<=[.?:;,] ))(?:who|which|what|how|is|are|can|could"
    r"|does|do|did|will|would|may|must|should|has|was)\b"
    rf"(?=[^.;]{{0,200}}\?){_END}\??"
    r"|(?:^|(?<=[.?:;, })\]]))(?:[^.?:;,=\[\](){}]{0,40}(?:吗|哪|谁|什么|是否|能否|多少|几条|如何|怎|请说明"
    r"|判断|分析|列出)|请?(?:求|计算|给出|写出)(?=[^\d.?;,:]*(?:[.?]|$)))[^.?;,:]{0,40}\??"
)
"""The clause that asks, up to a condition. "Can P1 commit?" does not say that P1 has committed."""
FACT = (
    rf"\d|[\[\]=]|{'|'.join(COUNTS[1:]).replace(' ', '|')}"
    rf"|{DOWN}|{NOTHING}|others?|another|rest|remaining|more"
    r"|not|no|never|except|unless|without|cannot|\w+n't|(?:if|when|after|once|assum\w+) (?=\w)|(?:如果|若).+"
    r"|partition\w*|unreachable|isolated|disconnected|lost|restart\w*|recover(?:s|ed)|byzantine|instead"
    r"|另|其[他余]|剩下|没有|不(?!同)|未|分区|隔离|丢失|重启"
)
HARMLESS = (
    r"(?:figure|fig\.?|section|chapter|图) ?\d[\d.]*|[23]pc"
    r"|(?:two|three)[ -]phase|[两二三]阶段|phase [123][ab]?|第[一二三]阶段|why not|or not|if any"
    r"|how many replicas can be down"
    r"|yes or no|if so|if not|not shown|empty boxes|true or false|at least one|one of the following"
    r"|assum\w+ (?:that )?(?:there are )?no (?:other |further |more )?(?:failures|crashes|messages are lost)"
)
PLACE = (
    r"(?:index|entry|term|slot|position|step|ballot|proposal|round|value|return|read"
    r"|索引|第|任期|返回|读到) ?\d+"
)
"""A question may name a place or a result. That chooses a part of the answer, and does not change it."""


def says_something(words: str) -> bool:
    return bool(re.search(r"[^\s,;.:|/\[\](){}\"'=&]", compiled(FILLER).sub("", words)))


def is_terse(line: str) -> bool:
    """Return whether a whole line is a word or two, which is more likely a mistyped setting than prose."""
    return bool(re.fullmatch(rf"[\w-]+(?: [\w-]+)?|{HAN}{{1,4}}", line, re.A)) and not HEADING.match(line)


def could_matter(words: str, is_question: bool, names: Collection[str], topic: str) -> bool:
    """Return whether unread words may state a fact. `topic` has the kind's own signs of one."""
    words = compiled(HARMLESS).sub(" ", words)
    named = "|".join(rf"(?-i:{re.escape(it)})(?!\d)" for it in names if it not in ("a", "A"))
    if is_question:
        known = compiled(rf"(?:{NODE} ?)?(?:{named or '$^'})|{PLACE}").sub(" ", words)
        return bool(compiled(rf"\d|{DOWN}").search(known))
    return bool(compiled("|".join(filter(None, [FACT, named, topic]))).search(words))
