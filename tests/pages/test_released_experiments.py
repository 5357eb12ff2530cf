"""A released link to an experiment is still told, and ends as it did."""

import json

import pytest

from tests.browser.sizes import LAPTOP
from tests.people.hands import STEP_PACE, Hands
from tests.people.held import CONTEXT
from tests.people.readers import go_on_from_the_marks, read_until
from tests.released.stored import EXPERIMENTS, HERE
from tests.simulated.expect import expect
from tests.sweeping import sampled

SHARED = json.loads((HERE / "experiments-1.2.0.json").read_text(encoding="utf-8"))
REWORDED = {
    "x=8 has survived": "survive",
    "Blocked: n3, n4, n5": "n3, n4, n5 are certain to stay blocked",
    "red is chosen": "red was certain to survive",
}


@pytest.mark.parametrize("service", sampled(SHARED, 1))
def test_a_link_tells_its_experiment(open_page, service):
    reader = Hands(open_page(SHARED[service]["link"], LAPTOP, script=STEP_PACE))
    ending = REWORDED.get(SHARED[service]["ending"], SHARED[service]["ending"])
    if ending not in " ".join(reader.story()):
        reader.next.click()  # the last answer is still in flight
        expect(reader.caption).to_contain_text(ending)
    expect(reader.page.locator(".what-if h2")).to_contain_text("What if")


ENDINGS = {
    "2pc": "stay blocked",
    "3pc": "n2 committed",
    "paxos": "red can still end either way",
    "multi-paxos": "x=8 survives",
    "raft": "x=8 survives",
    "raft-timer": "x=8 survives",
    "raft-other-ending": "is lost",
    "zab": "/hello#1 survives",
    "znodes": "notifies c3",
    "nwr": "bill=42 failed",
    "nwr-stale-read": "read is stale",
    "raft-patient": "x=8 survives",
    "raft-unheard": "x=8 survives",
    "raft-retry": "x=8 is applied only once",
    "zab-unheard": "nobody in any majority has /hello#1, so it is lost",
    "multi-paxos-unheard": "nobody in any majority has x=8, so it is lost",
    "paxos-unheard": "So n5 proposes green",
    "2pc-retry": "The transfer is complete",
    "raft-of-three": "x=8 was certain to survive",
    "zab-of-seven": "leader",
    "2pc-of-four": "The transfer is complete",
    "broken-claim": "blocked",
}
"""What the stories of the links since 1.3.0 say. The wording may change, but not the outcome."""


@pytest.mark.parametrize("name", sampled(EXPERIMENTS, ["raft-other-ending", "znodes-before", "zab-after"]))
def test_a_link_of_any_tab_opens_whole_and_ends_as_it_did(open_page, served, name):
    was = EXPERIMENTS[name]
    page = open_page(was["link"], LAPTOP, ready=False, script=STEP_PACE, motion="reduce")
    reader = Hands(page)
    expect(page.locator(".what-if h2")).to_contain_text(was["title"] if was["reworded"] else "What if")
    assert page.evaluate(f"{CONTEXT}.linked.shared.actions.map(it => it.seq)") == [
        it[0] for it in was["actions"]
    ]
    line = served.hub.rooms[page.evaluate(f"{CONTEXT}.store.room.id")].tree.current.timeline
    assert served.inside(lambda: line.fork(was["seq"]).hash()) == was["hash"]
    if was["pose"]:
        go_on_from_the_marks(reader, was["pose"])
    ending = ENDINGS[name.removesuffix("-before").removesuffix("-after")]
    read_until(page, f"document.querySelector('.caption-words').textContent.includes({ending!r})")
    if not name.startswith(("znodes", "nwr")):
        expect(page.locator(".shelf text").first).to_be_visible()
