"""Which kind of question a text is: by the words that it uses, what it asks, and which form can read it."""

from __future__ import annotations

import re
from typing import Any, NamedTuple

from app.learn.practice.drafts import given_of, read_text
from app.learn.practice.kind import Variant
from app.learn.practice.registry import KINDS
from app.learn.practice.typed.reader import TAKEN, Reader
from app.learn.practice.typed.transcripts import transcripts_in
from app.learn.practice.typed.words import compiled
from app.sim.errors import Refused


class Signs(NamedTuple):
    """Patterns of one kind."""

    names: str
    """Its protocol, and words that no other protocol has."""
    asks: str
    """What it answers."""
    hints: str
    """Words that decide between kinds which are otherwise as likely."""
    opens: str = "$^"
    """Words for which its editor is the best offer, even if it can read nothing of the text."""


RAFT = r"raft|last_?log_?(?:term|index)|任期"
LOGS = r"logs?|terms?|entry|entries|日志|[\d:] \d+ \d"
PAXOS = r"paxos|acceptors?|propos(?:er|al)s?|ballots?|promise[sd]?|n_[ap]|接受者|提议者|提案"
ZAB = r"zab|zookeeper|zxids?|myid|epochs?|0x[\da-f]+"
LEADS = r"elect\w*|wins?|leads?|leaders?|votes?|candidates?|当选|选举|选为|领导者|投票"
APPEND = r"append_?entries|prev[ _]?(?:log)?[ _]?(?:index|term)|leader_?commit"
SIGNS = {
    "raft-electable": Signs(RAFT, LEADS, LOGS),
    "raft-append": Signs(
        rf"{RAFT}|{APPEND}",
        r"repl(?:y|ies)|respon\w+|accept\w*|reject\w*|succe\w+|afterwards|follower|happens?|commit_?index|回复|接受",
        rf"{LOGS}|{APPEND}",
    ),
    "raft-safe": Signs(
        RAFT,
        r"commit\w*|safe(?:ly)?|appl(?:y|ied)|overwritten|lost|survives?|(?:future|every) leaders?"
        r"|提交|覆盖|丢|安全",
        LOGS,
    ),
    "raft-possible": Signs(RAFT, r"occur|arise|happen|(?:im)?possible|legal|valid|reachable|出现|合法", LOGS),
    "paxos-value": Signs(
        PAXOS,
        r"propos(?:e|ed|er)|(?:what|which) value(?![^?.]{0,20} (?:chosen|decided))|send|提议|提出|哪个值",
        r"proposer|prepare|own|my value|提议者|自己的值",
    ),
    "paxos-possible": Signs(
        PAXOS,
        r"chosen|decided|occur|arise|(?:im)?possible|legal|(?:in)?valid(?:ity)?|reachable|state|选定|出现|状态|合法",
        r"accepted|n_p",
    ),
    "commit-recovery": Signs(
        r"[23]pc|(?:two|three|[23])[ -]phase|participants?|cohorts?|pre-?commit|[两二三]阶段|参与者",
        r"commit\w*|abort\w*|wait|block\w*|deci\w+|do(?:es)?|happens?|outcome|terminate|proceed|action|提交|中止|等待|阻塞|做",
        r"coordinator|voted|ready|协调者",
    ),
    "zab-leader": Signs(rf"{ZAB}|order: ?\d", rf"{LEADS}|发生什么", r"zxids?|myid|starts?|restarts?|启动"),
    "zab-sync": Signs(
        rf"{ZAB}|diff|trunc|snap",
        r"diff|trunc\w*|snap|sync\w*|followers?|survives?|lost|discarded|同步|丢",
        r"\d\.\d+,? \d+\.\d+|0x[\da-f]+,? 0x[\da-f]+|late|joins",
    ),
    "zookeeper-program": Signs(
        r"zookeeper|znodes?|[gs]et_?data|ephemeral|(?<![\w/])/[a-z]+",
        r"see|returns?|reads?|results?|outcomes?|watch\w*|events?|notif\w+|succe\w+|happens?|看到|返回|读|结果|通知",
        r"(?<![\w/])/[a-z]+|watch\w*|sessions?",
    ),
    "quorum": Signs(
        r"dynamo|cassandra|sloppy|(?:read|write) quorum|nwr|[wr] ?= ?\d+|n, [rw], [rw]",
        r"reads?|writes?|returns?|succe\w+|stale|latest|consisten\w+|overlap|intersect|读|写|一致",
        r"quorums?|replica(?:s|ted|tion factor)?|rf|n ?= ?\d+|副本",
    ),
    "history": Signs(
        r"lineari[sz]\w+|sequential(?:ly)? consisten\w+|causal(?:ly)?|pram|线性一致|顺序一致|因果一致"
        r"|[wr]\d?\([a-z]|[wr][xyz][\d?]|(?:en|de)q(?:ueue)?\(",
        r"lineari[sz]\w+|consisten\w+|sequential\w*|causal\w*|fifo|atomic|returns?|reads?|values?|allowed|legal|valid"
        r"|possible|一致|线性化|返回|读",
        r"history|execution|历史",
    ),
    "clocks": Signs(
        r"(?<!chandy.)(?<!chandy and )lamport|happen(?:s|ed)[ -]before|(?:向量|逻辑)时[钟间]"
        r"|(?:vector|logical|integer|scalar) (?:clocks?|time(?:stamp)?s?)",
        r"time(?:stamp)?s?|clocks?|concurrent|before|after|order|时间|时钟|并发|先于",
        r"events?|local|concurrent|compare|before|事件|并发|比较",
        r"(?<!chandy.)(?<!chandy and )lamport|vectors?|向量|(?:is|are) \w+(?: and \w+)? concurrent",
    ),
    "cut": Signs(
        r"cuts?(?= ?[:({=]| \w+ ?[=:]| (?:in)?consistent)|consistent (?:cuts?|global states)|frontier|割",
        r"(?:in)?consistent|cuts?|一致",
        r"cuts?|割",
    ),
    "snapshot": Signs(
        r"chandy|markers?|snapshots?(?= algorithm)|快照|标记",
        r"record\w*|states?|channels?|snapshots?|balances?|captured|transit|handle|记录|状态|通道|快照",
        r"markers?|标记",
        r"chandy|snapshots?(?! isolation)|快照(?!隔离)",
    ),
    "delivery": Signs(
        r"multicast\w*|broadcasts? m\d|sequencer|[多组]播|广播 ?m\d|定序者"
        r"|(?:fifo|causal|total)(?:ly)?[ -](?:order|deliver|broadcast)\w*|order: (?:fifo|causal|total)",
        r"deliver\w*|held|holds?|buffer\w*|delay\w*|vectors?|order\w*|fifo|causal\w*|交付|暂存|缓存|向量|顺序",
        r"fifo|causal\w*|total\w*|order(?:ing)?s|因果|全序",
        r"(?:held|holds?|buffer\w*|deliver\w*).{0,40}total order|全序.{0,20}(?:交付|暂存)",
    ),
    "kafka-write": Signs(
        r"kafka|isr|acks|insync",
        r"acknowledg\w+|succe\w+|visible|consumers?|producer|reads?|lost|survives?|safe|happens?"
        rf"|确认|成功|可见|读|丢|{LEADS}",
        r"acks|isr|slow|fetches",
    ),
    "kafka-truncate": Signs(
        r"kafka|leader[ _]?epochs?|high[ -]?water ?mark|hw|高水位|领导者纪元",
        r"keeps?|kept|trunc\w*|cuts?|diverge\w*|follower|happens?|保留|截",
        r"epochs?|纪元",
    ),
}
EXPLAINS = r"why|how(?! many)|explain|describe|compare|difference|justify|为什么|为何|如何|解释|说明|区别"
PLAIN_WHY = (
    r"why(?: or why)?(?: not)?\??|(?:explain|justify)(?: why| your answer| briefly)?|请说明(?:理由|原因)"
)
"""The worked solution answers these."""
SYSTEMS = r"raft|paxos|zab|zookeeper|kafka|[23]pc|pbft|gfs|spanner"
PROTOCOLS = rf"{SYSTEMS}|vector clocks?|lamport|向量时钟"
"""A text that names one of these is not read as a kind which it does not name."""
UNANSWERED = r"how (?:many|long)|votes? for|grants?|几[个台]|投票给"
"""No kind answers these."""
NAMED, READ, ASKED, HALF_READ, HINTED = 8, 5, 4, 2, 1
"""What each sign counts. A named protocol outweighs a form that merely happens to read the text."""


class Fit(NamedTuple):
    """How well a kind's form reads a text."""

    score: int
    variant: Variant[Any] | None = None


class Recognised(NamedTuple):
    kinds: list[str]
    """The likeliest, of which there can be several for a text without a question. Empty if none fits."""
    asks_other: bool
    """Whether the text asks something, and these kinds answer none of it."""
    explains: bool
    """Whether it asks for an explanation that a worked solution may not give."""
    nearest: str
    """The first kind whose protocol it names, if any. Its board is offered if no kind fits."""


def recognise(text: str) -> Recognised:
    """Return what the text seems to be. Raises Refused only if the text is too long."""
    if named := [it.kind for it in transcripts_in(text)[:1] if it.kind in KINDS]:
        return Recognised(named, False, False, named[0])
    reader = Reader(text)
    questions = [it.words for it in reader.questions if not compiled(PLAIN_WHY).fullmatch(it.words)]
    stated = " ".join(line.text for line in reader.lines).replace(TAKEN, " ")
    # "Possible?" has no word that opens a question.
    asked = " ".join([*questions, *re.findall(r"[a-z ]{4,80}\?", stated, re.I)])
    fits = {name: _fit(name, text) for name in KINDS}
    scores = {name: _score(name, fit, stated, asked) for name, fit in fits.items()}
    best = max(scores.values())
    kinds = [name for name, score in scores.items() if score == best > 0]
    if kinds and fits[kinds[0]].variant:  # Kinds that share a variant give it the same answer.
        kinds = kinds[:1]
    is_answered = any(
        _has(it.asks, asked) if (it := fits[name].variant) else _answers(name, asked) for name in kinds
    )
    subject = " ".join(compiled(SYSTEMS).findall(text)) or text
    nearest = next((name for name, it in SIGNS.items() if _has(it.names, subject)), "")
    return Recognised(
        kinds, bool(kinds and questions) and not is_answered, _has(EXPLAINS, " ".join(questions)), nearest
    )


def _has(pattern: str, words: str) -> bool:
    return bool(compiled(pattern).search(words))


def _answers(name: str, asked: str) -> bool:
    return _has(SIGNS[name].asks, asked) and not _has(UNANSWERED, asked)


def _score(name: str, read: Fit, stated: str, asked: str) -> int:
    """Return 0 for a kind that does not fit. One that reads only a part of the text needs another sign. One
    that cannot read it must be named, and the text must give it a situation rather than ask why, unless it
    has the words that open the kind's editor."""
    signs, whole, fit = SIGNS[name], f"{stated} {asked}", read.score
    is_asked = _has((read.variant or signs).asks, asked)
    is_named, is_hinted = _has(signs.names, whole), _has(signs.hints, whole)
    if not is_named and (_has(PROTOCOLS, whole) or (read.variant and not is_hinted)):
        return 0
    score = NAMED * (is_named or bool(read.variant)) + ASKED * is_asked + HINTED * is_hinted
    if fit:
        return fit + score if score or fit == READ else 0
    if _has(signs.opens, whole) and not _has(SYSTEMS, whole):
        return max(score, ASKED)
    is_wanted = (is_asked and not _has(EXPLAINS, asked)) or not asked.strip()
    return score if is_named and is_wanted and _has(signs.hints, stated) else 0


def _fit(name: str, text: str) -> Fit:
    reading = read_text(KINDS[name], text)
    try:
        given, _ = given_of(KINDS[name], reading.draft)
    except Refused:
        return Fit(0)
    return Fit(HALF_READ if reading.doubt else READ, KINDS[name].variant_of(given))
