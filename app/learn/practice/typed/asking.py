"""Tells a question that only asks from one that may also state something.

A question is recognised if each of its words is known to be harmless. So a missing word costs a confirmation,
and never a wrong answer. Negations, conditions and comparisons must stay out of this list.
"""

from __future__ import annotations

import re
from collections.abc import Collection

from app.learn.practice.typed.prose import PLACE
from app.learn.practice.typed.words import HAN, NODE, compiled

ENGLISH = """
    who which what why how when where whether is are was be been can could do does did will would may must
    should has have please briefly explain justify determine decide list say show analyse analyze identify
    indicate find calculate compute give state check tell label mark write assign me us your answer a an
    the this that these those it its they their there each every any all of in on to by for at and or many
    under become able possible guaranteed always following correct happen occur arise legal valid next new
    win elect elected election leader lead vote log entry entries safe safely committed apply applied
    overwritten reply respond follower afterwards propose proposed proposer value send accept message
    chosen decided commit abort wait get see return read latest stale data succeed least quorum consistent
    history linearizable sequential sequentially causal causally fifo pram consistency model hold
    execution run lamport vector logical time timestamp clock event concurrent happened order ordering
    total cut snapshot record recorded algorithm chandy channel buffered held back deliver delivered
    acknowledged lost visible strongly validity reader ask dequeue consumer producer keep truncate survive
    raft paxos zab zookeeper kafka
"""
CHINESE = """
    请问 请 问 求 计算 给出 写出 列出 判断 分析 说明 理由 原因 为什么 什么 哪些 哪个 哪条 哪台
    谁 吗 呢 是否 能否 是不是 能不能 会不会 多少 几条 如何 怎么 怎样 可能 可以 应该 必须 能 会
    要 被 是 的 了 为 有 和 与 按 各 每个 所有 这个 这些 这 该 它们 它 分别 最终 成为 当选
    新 领导者 日志 条目 提交 安全 覆盖 出现 状态 合法 回复 提议者 提议 值 选定 做 读到 读 写入
    写 操作 返回 看到 结果 成功 执行 历史 满足 线性 顺序 因果 一致性 一致 事件 向量 逻辑 时间戳
    时钟 时间 并发 全序 先进先出 割集 割 快照 通道 记录 消息 暂存 交付 生产者 消费者 丢失 截断后
    保留
"""
KNOWN = (
    rf"why(?: or why)? not|'s|state machine|replicas can be down|(?:{'|'.join(ENGLISH.split())}|{NODE})s?"
    rf"|{'|'.join(CHINESE.split())}"
)
STATES = "is|are|was|has|have|是(?!否|不是|多少|什么)|有|为(?!什么)"
"""After a name, these begin a statement, as in `Who wins and S1 is lost?`."""


def only_asks(question: str, names: Collection[str]) -> bool:
    """Return whether a question has nothing but known words, places such as `index 2`, and these names."""
    listed = "|".join([*map(re.escape, sorted(names, key=len, reverse=True)), "(?-i:[A-Z])"])
    name = rf"(?:{listed})(?![0-9])"
    if compiled(rf"{name} ?(?:{STATES})").search(question):
        return False
    rest = compiled(rf"(?:, ?)?{name}|{PLACE}|{KNOWN}").sub("", question)
    return not re.search(r"[^\s.?!()\0-]", rest)


def runs_on(before: str, question: str) -> bool:
    """Return whether a question may have swallowed the end of a list, as in `down: S4, S5 谁能当选?`. Chinese
    has no word with which a question must begin."""
    if not (start := re.match(rf"[!-~][ -~]*(?={HAN})", question)):
        return False
    return bool(re.search(r"\w:?[ ,]*$", before, re.A) or re.match("[a-z]{3}", start[0]))
