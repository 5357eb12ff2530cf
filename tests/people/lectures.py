"""Parts for the plans of classes, and ways to notice what a class's pages show and say."""

import json
from pathlib import Path

from tests.limits import report_over
from tests.people.held import CONTEXT
from tests.people.spoken import spoken
from tests.simulated.expect import expect

LINKS = json.loads(Path(__file__).with_name("class-links.json").read_text(encoding="utf-8"))
"""One experiment for each way to share it."""
ON_ONE_FOLLOWER = (
    "359.XVBBboQwDLz3FVZ6NVKchBAOVZ_RA-IQQRArUWATqLa3fUj7uX1JDauqbGMl8kwczzhiOH2EjMRTVZEuLCokSYQm52wL"
    "m1ONlTOSF0osTFlYjcoZ7VDuYRWVruAiMUy-hYZg6jqYRoi-WwT-Z8_rFNd35mM4ryEt29W8LnABd3jUxmmGZ2UoPwJ7BI5B"
    "E33qYdScCnZQKW57byCwYkKikvtCIsWWd0ojoa5RMtDH-mrvzfldVm8j_TGsbR4ZNpBvzBxDSr9msiH4NkSBtn7QN8aWzuwU"
    "GTbAR2a2rWokLh3XYUDx1vsFTh3crl9pmWKAy4u7Xb8hBt_0IfEHDZ8wGgQ_tjw27JIhvQqe5gcz"
)
"""In live Raft, x=8 reaches only n4, and the leader crashes."""
BY_A_BUTTON = (
    "522.lZG_TuNAEMZ7nmK1FGkmYndtxw4S114Lte1isdckYuPN2Q4IEFJERYHuGmhQgKuuoECpuD8KPAzCEV1e4cYLxR1SCnalndFv"
    "vxl9mqG6v6faDl0JQ-74HRAQCAbCcSDAXIDveDGEgcvwAAOv63WYD9zjwveA2Rt4HT9wUEW1kSlJODFZRkxOCplVFN7TLyNTjAbI"
    "K6V1w2W5S1pHETXDiK5HNCmUrFREIaJDWfUsW-uh1rQtTGUlLUxF92D789aGpTLRCENsM1TFoMTc4YjLpKcGysr3TaFTq-2nFsj8"
    "wOT4dxwjy7TcaarEcasxeWjMrlLYCn0mhSx7JPcwTQszJJv4mFJqRKT9ieT8vwLSzwh2XiZ2PiJ2l4gpDjsUQP91SSFE-rYY8RY5"
    "YwHzAvxoNipcHzfr2sjBjYHFMeQjrYHWP07m1xPyNJ683E3rh4vF7PJ1D-R19Kv8aXxVf7utT6cvj48kF4vZWf37_vnXeeO1vruY"
    "T_4gep5dzsdf599_LmY3FNv_BQz"
)
"""In live ZooKeeper, one button has crashed the leader during a write that reaches only n2."""
BLOCKED = """window.WebSocket = class extends EventTarget {
  static OPEN = 1; static CONNECTING = 0; static CLOSED = 3;
  constructor() { super(); this.readyState = 0; setTimeout(() => this.onclose?.()); }
  close() {}
};"""
HAS_HEALED = f"""() => {{ const {{store}} = {CONTEXT};
  return store.range(store.oldest, store.head).findLast(e => e.kind === 'command')?.body[0] === 'heal' }}"""
MOST_CONTROLS = 15
CONTROLS = """() => [...document.querySelectorAll('a[href], button, input, select, summary')]
  .filter(it => it.checkVisibility({visibilityProperty: true}) && !it.closest('.hidden, .until-focused'))
  .map(it => it.textContent.trim() || it.ariaLabel)"""


def slide(words, **more):
    return {"kind": "slide", "minutes": 1, "text": {"en": words}} | more


def experiment(moment, **more):
    return {"kind": "experiment", "minutes": 5, "moment": moment} | more


def steps(lesson, first, last=""):
    return {"kind": "lesson", "minutes": 5, "lesson": lesson, "from": first, "to": last or first}


END = slide("The end")
SLIDE = slide("# Raft\n\n- one **leader**\n- five nodes")
BREAK = {"kind": "break", "minutes": 5}
VOTES = {"kind": "lesson", "minutes": 9, "lesson": "raft-election", "from": "votes", "to": "votes"}
QUESTION = {
    "kind": "question", "minutes": 1, "ask": "choices", "text": {"en": "Who may vote?"}, "truth": "0",
    "choices": [{"en": "All"}, {"en": "Some"}], "explanation": {"en": "Each node has a vote."},
}  # fmt: skip
TWO_LEADERS = {
    "kind": "question", "minutes": 3, "ask": "choices", "truth": "1", "scenario": "leader-cut-off",
    "at": "205ms",
    "text": {"en": "In basic Raft, the leader has not crashed, but it is cut off from all other servers. "
                   "They elect a new leader. Are there two leaders now?"},
    "choices": [{"en": "No, only one"}, {"en": "Yes, in different terms"}, {"en": "Yes, in the same term"}],
    "explanation": {"en": "The old leader hears nothing of the new term, so without check-quorum it stays "
                          "the leader of its own. It reaches no majority and commits nothing. Raft only "
                          "promises at most one leader in each term."},
}  # fmt: skip
LAPTOP_MAGNIFIED = {"width": 342, "height": 192}


def editor_of(open_page, served, *parts, **options):
    plan = {"version": 1, "title": {"en": "Mine"}, "parts": parts}
    key = served.http.post("/api/plans", json={"plan": plan}).json()["key"]
    page = open_page(f"/plan#{key}", ready=False, motion="reduce", **options)
    page.locator(".fs-card").first.wait_for()
    return page


RECORDING = """selector => {
  globalThis.seen = new Set();
  const isSeen = el => el.checkVisibility({visibilityProperty: true, opacityProperty: true});
  const look = () => {
    const texts = [...document.querySelectorAll(selector)].filter(isSeen).map(el => el.textContent.trim());
    seen.add(texts.join(' | '));
  };
  globalThis.observer?.disconnect();
  globalThis.observer = new MutationObserver(look);
  observer.observe(document.body, {subtree: true, childList: true, attributes: true});
}"""


def record(page, selector):
    page.evaluate(RECORDING, selector)


def seen(page):
    """What the recorded elements said together, in order, however briefly."""
    return [it for it in page.evaluate("[...seen]") if it]


EXPOSED = """function of(node) {
  if (node.nodeType !== 1) return node.nodeType === 3 ? node.data : '';
  if (node.getAttribute('aria-hidden') === 'true' || getComputedStyle(node).display === 'none') return '';
  return [node.getAttribute('aria-label') ?? '', ...[...node.childNodes].map(of)].join(' ');
}"""


def exposed(place):
    """Return the words and labels in this element that a screen reader can reach."""
    return " ".join(place.evaluate(EXPOSED).split())


def times_heard(page, words):
    return " ".join(spoken(page)).count(words)


def expect_focus_in(page, selector):
    expect(page.locator(f"{selector}:focus-within")).to_have_count(1)


def expect_quiet(lead):
    report_over(MOST_CONTROLS, "controls", lead.evaluate(CONTROLS))
