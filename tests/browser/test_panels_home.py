"""The front page, in a real browser: every way in leads somewhere."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, Page, expect

from app.sim.scenario import famous
from tests.browser.conftest import OpenPage
from tests.browser.lasting import leads_to
from tests.browser.pages import check_looks
from tests.browser.sizes import PHONE, PROJECTOR, WIDE
from tests.people.held import CONTEXT
from tests.serving import Served

SHORT = 'protocol = "raft"\ntitle = "Short"\nnodes = 3\n'


def test_the_front_page_leads_to_the_live_cluster_and_to_the_course(open_page: OpenPage) -> None:
    """Its round of *Break it* is in test_shop_game.py."""
    page = open_page("/", ready=False)
    expect(page.locator(".h-entrance h2")).to_have_text(["Learn", "Practice", "Teach", "NWR calculator"])
    expect(page.locator(".h-entrance a").first).to_have_attribute("href", "/lessons")
    page.get_by_role("link", name="Raft", exact=True).click()
    page.wait_for_url("**/live?show=raft")
    page.wait_for_selector(".ready .node")


@pytest.mark.slow
def test_one_click_opens_a_scenario_and_its_visitor_drives(served: Served, open_page: OpenPage) -> None:
    page = open_page("/protocols", ready=False)
    expect(page.locator(".g-moment")).to_have_count(len(famous()))
    article = page.get_by_role("article", name="Raft")
    article.locator("summary").click()
    article.get_by_role("button", name="Figure 7").click()
    page.wait_for_url("**/rooms/*")
    expect(page.locator(".node")).to_have_count(7)
    assert page.evaluate(f"{CONTEXT}.store.you.role") == "driver"


@pytest.mark.slow
def test_a_cluster_of_ones_own_with_a_bug(served: Served, open_page: OpenPage) -> None:
    page = open_page("/protocols", ready=False)
    page.locator("#make option[value=no-log-check]").wait_for(state="attached")
    page.locator("#make input[type=range]").fill("3")
    page.get_by_label("Seed").fill("42")
    page.get_by_label("Pre-vote").check()
    page.get_by_label("Put in a known bug").select_option("no-log-check")
    url = leads_to(page, page.get_by_role("button", name="Create the cluster").click)
    config = served.hub.rooms[url.rsplit("/", 1)[1]].tree.current.timeline.config
    assert (len(config.nodes), config.seed) == (3, 42)
    assert config.options["raft"]["preVote"] is True
    assert config.mutants == {"raft": "no-log-check"}


@pytest.mark.slow
def test_two_protocols_on_the_same_machines(served: Served, open_page: OpenPage) -> None:
    """Each with options of its own; what is not touched stays as it usually is."""
    page = open_page("/protocols", ready=False)
    page.locator("#make option[value='2pc']").first.wait_for(state="attached")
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
    room = page.url.rsplit("/", 1)[1].partition("?")[0]
    config = served.hub.rooms[room].tree.current.timeline.config
    assert config.services == ["2pc", "raft"]
    assert config.options["2pc"] == {"voteTimeout": "99ms", "presume": "abort"}
    assert config.options["raft"] == {"learners": ["n4", "n5"]}


@pytest.fixture
def refused_page(browser: Browser, served: Served) -> Iterator[Page]:
    """The page of the protocols, where Chromium may note in its console that a request was refused."""
    context = browser.new_context(locale="en-GB")
    page = context.new_page()
    page.goto(f"{served.address}/protocols")
    page.locator(".g-moment").first.wait_for()
    yield page
    context.close()


@pytest.mark.slow
def test_what_is_wrong_with_a_cluster_is_said_in_a_sentence(refused_page: Page) -> None:
    refused_page.get_by_label("Seed").fill("seven")
    refused_page.get_by_role("button", name="Create the cluster").click()
    expect(refused_page.locator("#make .h-problem")).to_contain_text("seed")
    assert refused_page.url.endswith("/protocols")


@pytest.mark.slow
def test_who_plays_a_role_is_a_list_of_names(served: Served, refused_page: Page) -> None:
    """Also where nobody is named unless told otherwise; a name that is none is said."""
    page = refused_page
    page.locator("#make select[data-protocol='0']").select_option("paxos")
    page.locator("#make .h-more summary").click()
    page.get_by_label("Proposers", exact=True).fill("n1, n9")
    page.get_by_role("button", name="Create the cluster").click()
    expect(page.locator("#make .h-problem")).to_contain_text("lists n9, but there is no such node here")
    page.get_by_label("Proposers", exact=True).fill("n1, n2")
    page.get_by_label("Acceptors", exact=True).fill(" ")
    url = leads_to(page, page.get_by_role("button", name="Create the cluster").click)
    room = url.rsplit("/", 1)[1].partition("?")[0]
    config = served.hub.rooms[room].tree.current.timeline.config
    assert config.options["paxos"] == {"proposers": ["n1", "n2"]}


@pytest.mark.slow
def test_a_typo_in_a_scenario_is_shown_with_its_place(refused_page: Page) -> None:
    for toml, said in (
        ('protocol = "raft"\nnodes = = 3\n', "line 2"),
        ('protocol = "raft"\n[[step]]\nat = "1s"\ndo = "crsh n1"\n', "crsh"),
    ):
        refused_page.get_by_label("Scenario (TOML)").fill(toml)
        refused_page.get_by_role("button", name="Open it").click()
        expect(refused_page.locator("#own .h-problem")).to_contain_text(said)
        expect(refused_page.get_by_label("Scenario (TOML)")).to_have_value(toml)


@pytest.mark.slow
def test_a_scenario_is_opened_from_text_and_an_empty_one_is_not_even_sent(open_page: OpenPage) -> None:
    page = open_page("/protocols", ready=False)
    page.get_by_role("button", name="Open it").click()
    expect(page.locator("#own .h-problem")).to_contain_text("Paste a scenario first")
    page.get_by_label("Scenario (TOML)").fill(SHORT)
    page.get_by_role("button", name="Open it").click()
    page.wait_for_url("**/rooms/*")
    expect(page.locator(".room-title")).to_have_text("Short")


@pytest.mark.slow
def test_it_fits_and_has_no_serious_barriers(open_page: OpenPage) -> None:
    page = open_page("/", ready=False)
    page.locator(".shop-picture").first.wait_for()
    looks = (WIDE, "light"), (PROJECTOR, "dark"), (PHONE, "dark")
    check_looks(page, *looks, ignoring=("minor", "moderate"))
