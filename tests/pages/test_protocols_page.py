"""The front page and the page of the protocols: every way in leads to the cluster that was asked for."""

import json

import pytest

from app.sim.scenario import famous
from tests.people.controls import room_of
from tests.people.held import CONTEXT
from tests.people.sharing import TEXTS
from tests.people.stages import branch_of
from tests.simulated.expect import expect

SHORT = 'protocol = "raft"\ntitle = "Short"\nnodes = 3\n'


@pytest.fixture
def page(open_page):
    page = open_page("/protocols", ready=False)
    page.locator("#make option[value=no-log-check]").wait_for(state="attached")
    return page


def create(page, served):
    """Return the configuration of the room to which the form leads."""
    page.get_by_role("button", name="Create the cluster").click()
    page.wait_for_url("**/rooms/*")
    return branch_of(served, room_of(page)).config


def expect_refusal(page, form, words):
    expect(page.locator(f"{form} .h-problem")).to_contain_text(words)
    [refusal] = page.refusals()
    assert refusal.endswith("POST /api/rooms")


def test_the_front_page_leads_to_the_live_cluster_and_to_the_course(open_page):
    page = open_page("/", ready=False)
    expect(page.locator(".h-entrance h2")).to_have_text(["Learn", "Practice", "Teach", "NWR calculator"])
    expect(page.locator(".h-entrance a").first).to_have_attribute("href", "/lessons")
    page.get_by_role("link", name="Raft", exact=True).click()
    page.wait_for_url("**/live?show=raft")
    page.wait_for_selector(".ready .node")


def test_one_click_opens_a_scenario_and_its_visitor_drives(page):
    expect(page.locator(".g-moment")).to_have_count(len(famous()))
    article = page.get_by_role("article", name="Raft")
    article.locator("summary").click()
    article.get_by_role("button", name="Figure 7").click()
    page.wait_for_url("**/rooms/*")
    expect(page.locator(".node")).to_have_count(7)
    assert page.evaluate(f"{CONTEXT}.store.you.role") == "driver"


def test_a_cluster_of_ones_own_needs_a_number_as_its_seed_and_can_have_a_bug(page, served):
    page.get_by_label("Seed").fill("seven")
    page.get_by_role("button", name="Create the cluster").click()
    expect_refusal(page, "#make", "seed")
    assert page.url.endswith("/protocols")
    page.locator("#make input[type=range]").fill("3")
    page.get_by_label("Seed").fill("42")
    page.get_by_label("Pre-vote").check()
    page.get_by_label("Put in a known bug").select_option("no-log-check")
    config = create(page, served)
    assert (len(config.nodes), config.seed) == (3, 42)
    assert config.options["raft"]["preVote"] is True
    assert config.mutants == {"raft": "no-log-check"}


def test_two_protocols_on_the_same_machines(page, served):
    """Each with options of its own; what is not touched stays as it usually is."""
    page.locator("#make select[data-protocol='0']").select_option("2pc")
    page.locator("#make select[data-protocol='1']").select_option("raft")
    expect(page.locator("#make legend")).to_have_text(["Two-phase commit", "Raft"])
    page.locator("#make .h-more summary").first.click()
    page.get_by_label("Time to wait for votes").fill("99ms")
    page.get_by_label("If there is no record: presume nothing, or presume abort").select_option("abort")
    page.locator("#make .h-more summary").nth(1).click()
    page.get_by_label("Servers that start as learners").fill("n4, n5")
    page.get_by_role("button", name="Create the cluster").click()
    page.wait_for_url("**/rooms/*?show=2pc,raft")
    page.wait_for_selector(".ready .node")
    expect(page.locator(".stage-box")).to_have_count(2)
    config = branch_of(served, room_of(page)).config
    assert config.services == ["2pc", "raft"]
    assert config.options["2pc"] == {"voteTimeout": "99ms", "presume": "abort"}
    assert config.options["raft"] == {"learners": ["n4", "n5"]}


def test_who_plays_a_role_is_a_list_of_names(page, served):
    """Also where nobody is named unless told otherwise; a name that is none is said."""
    page.locator("#make select[data-protocol='0']").select_option("paxos")
    page.locator("#make .h-more summary").click()
    page.get_by_label("Proposers", exact=True).fill("n1, n9")
    page.get_by_role("button", name="Create the cluster").click()
    expect_refusal(page, "#make", "lists n9, but there is no such node here")
    page.get_by_label("Proposers", exact=True).fill("n1, n2")
    page.get_by_label("Acceptors", exact=True).fill(" ")
    config = create(page, served)
    assert config.options["paxos"] == {"proposers": ["n1", "n2"]}


def test_a_scenario_opens_from_text_unless_it_is_empty_or_has_a_typo(page):
    page.get_by_role("button", name="Open it").click()
    expect(page.locator("#own .h-problem")).to_contain_text("Paste a scenario first")
    for toml, said in (
        ('protocol = "raft"\nnodes = = 3\n', "line 2"),
        ('protocol = "raft"\n[[step]]\nat = "1s"\ndo = "crsh n1"\n', "crsh"),
    ):
        page.get_by_label("Scenario (TOML)").fill(toml)
        page.get_by_role("button", name="Open it").click()
        expect_refusal(page, "#own", said)
        expect(page.get_by_label("Scenario (TOML)")).to_have_value(toml)

    page.get_by_label("Scenario (TOML)").fill(SHORT)
    page.get_by_role("button", name="Open it").click()
    page.wait_for_url("**/rooms/*")
    expect(page.locator(".room-title")).to_have_text("Short")


def test_an_exported_run_opens_as_the_same_run(served, open_page, tmp_path):
    made = served.make(config={"seed": 5, "nodes": 3, "clients": 1})
    line = served.hub.rooms[made["id"]].tree.current.timeline
    served.inside(lambda: line.execute("load c1 50ms"))
    served.inside(lambda: line.advance(2_000_000))
    url = f"/api/rooms/{made['id']}/branches/b1/trace.json"
    file = tmp_path / "trace.json"
    file.write_bytes(served.http.get(url).content)
    page = open_page("/protocols", ready=False)
    page.locator("#own input[type=file]").set_input_files(file)
    page.wait_for_url("**/rooms/*")
    page.wait_for_selector(".ready .node")
    again = served.http.get(f"/api/rooms/{page.url.rsplit('/', 1)[1]}/branches/b1/trace.json").json()
    assert again["hash"] == json.loads(file.read_bytes())["hash"]


def test_a_link_that_was_cut_short_says_so(open_page):
    page = open_page("/open#j=abc", ready=False)
    expect(page.locator("#opening")).to_contain_text("This link is cut off")

    for rest in ("#e=400.ZZBBbsMgEEX3", ""):
        page.goto(f"/open?show=raft{rest}")
        expect(page.locator("#opening")).to_have_text(TEXTS["errors.link-cut"])
