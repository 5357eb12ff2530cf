"""A class that an earlier release has stored in mid-lecture goes on."""

import gzip

import pytest

from tests.browser.sizes import LAPTOP
from tests.people.desk import (
    button,
    main_button,
    press,
    text,
)
from tests.people.held import (
    CONTEXT,
)
from tests.released.stored import CLASSES, DAYS, HERE
from tests.simulated.expect import expect
from tests.simulated.server import Disk, serving

MAX_PRESSES = 60


@pytest.fixture
def served(name, monkeypatch):
    """It starts with that release's database, on the day when that release stopped."""
    release = CLASSES[name]["release"]
    image = bytearray(gzip.decompress((HERE / f"classes-{release}.db.gz").read_bytes()))
    image[18:20] = b"\1\1"  # a database in memory has no write-ahead log
    size, disk = int.from_bytes(image[16:18]), Disk()
    disk._pages = {at // size: bytes(image[at : at + size]) for at in range(0, len(image), size)}
    monkeypatch.setattr("tests.simulated.server.Disk", lambda: disk)
    monkeypatch.setattr("tests.simulated.server.EPOCH", DAYS[release].timestamp())
    with serving(live=False) as server:
        yield server


@pytest.fixture
def lead(open_page, name):
    """The teacher's page, on a device that has kept nothing."""
    was = CLASSES[name]
    page = open_page(f"/class/{was['id']}/lead#lead={was['token']}", LAPTOP, ready=False, motion="reduce")
    page.wait_for_selector(".ready .k-next .primary", state="attached")
    return page


@pytest.mark.parametrize("name", ["lesson"])
def test_a_lesson_goes_on_from_its_step(lead):
    expect(lead.locator("#k-lesson")).to_contain_text("1")
    expect(lead.locator(".k-caption:visible")).to_contain_text("n3")
    lead.keyboard.press("PageDown")
    expect(lead.locator(".k-caption:visible")).to_have_count(0)  # the vote's explanation takes its place
    expect(main_button(lead)).to_have_text(text("class.next"))
    lead.keyboard.press("PageDown")
    expect(lead.locator("#k-lesson")).to_contain_text("2")


@pytest.mark.parametrize(("name", "right"), [("vote", 1), ("prediction", 0), ("who-leads", 1)])
def test_an_open_question_is_revealed(lead, name, right):
    question = CLASSES[name]["view"]["question"]
    expect(lead.locator(".k-question")).to_have_text(question["text"])
    lead.keyboard.press("PageDown")
    expect(lead.locator(".k-asked > .k-results")).to_be_visible()
    lead.evaluate(f"{CONTEXT}.story.changeSpeed('read')")  # a lesson marks the answer after its run
    expect(lead.locator(".k-results .right").first).to_contain_text(question["choices"][right])


@pytest.mark.parametrize("name", ["detour"])
def test_a_detour_leads_back_to_its_lesson(lead):
    expect(lead.locator(".node.crashed")).to_have_attribute("data-node", "n3")
    expect(main_button(lead)).to_have_text(text("class.detour.lesson"))
    lead.keyboard.press("PageDown")
    expect(lead.locator(".node.crashed")).to_have_count(0)


@pytest.mark.parametrize("name", ["scenario"])
def test_a_scenario_goes_on_to_its_end_and_then_to_the_next_part(lead):
    """The room was stored while it ran by itself. The class is at the scenario's first sentence."""
    for words in ("n1 is the leader", "n1 has y = 8", "The client repeated"):
        expect(lead.locator(".k-caption:visible")).to_contain_text(words)
        lead.keyboard.press("PageDown")
    committed = lead.locator('.cell:is([data-look="solid"], [data-look="pale"])')
    expect(committed.filter(has_text="y=8")).to_have_count(5)
    expect(lead.locator(".node.leads:not(.crashed)")).to_have_attribute("data-node", "n2")
    button(lead, "class.plan.next").click()
    expect(lead.get_by_role("heading", name="The end").first).to_be_visible()


@pytest.mark.parametrize(
    ("name", "answer"),
    [
        ("experiment-lead-up", "timing decides"),
        ("experiment-pose", "timing decides"),
        ("experiment-vote", "timing decides"),
        ("experiment-run", "timing decides"),
        ("experiment-other-ending", "No"),
    ],
)
def test_an_experiment_goes_on_to_its_answer(open_page, lead, name, answer):
    """In Raft, x=8 reaches only n2, and the leader n3 crashes. In the other ending, n1 times out first."""
    wall = open_page(f"/class/{CLASSES[name]['id']}/projector", ready=False, beside=lead, motion="reduce")
    wall.wait_for_selector(".informed .node", state="attached")
    right = wall.locator(".k-results .right")
    for _ in range(MAX_PRESSES):
        if right.count():
            break
        main_button(lead).click()
    expect(right).to_contain_text(answer)
    expect(wall.locator(".node.crashed")).to_have_attribute("data-node", "n3")


@pytest.mark.parametrize("name", ["watched-both-endings"])
def test_a_class_at_its_other_ending_goes_on_to_the_next_part(lead):
    expect(lead.locator(".node.crashed")).to_have_attribute("data-node", "n3")
    expect(lead.locator(".node.leads:not(.crashed)")).to_have_attribute("data-node", "n5")
    expect(main_button(lead)).to_have_text(text("class.plan.next"))
    lead.keyboard.press("PageDown")
    expect(lead.locator(".node.crashed")).to_have_count(0)
    expect(lead.get_by_text("The end").filter(visible=True).first).to_be_visible()


@pytest.mark.parametrize(("name", "crashed"), [("visits-a-size", 1), ("visits-a-claim", 0)])
def test_a_class_returns_from_its_three_servers_to_its_vote(lead, crashed):
    expect(lead.locator('.node[data-node^="n"]:visible')).to_have_count(3)
    expect(lead.locator(".node.crashed")).to_have_count(crashed)
    press(lead, "class.detour.plan")
    expect(lead.locator(".k-question")).to_have_text("Who decides?")
    expect(lead.locator(".k-count")).to_contain_text("1")
