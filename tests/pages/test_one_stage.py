"""Pages draw a protocol with shelves on the ring's stage, and fetch *Details* only to show it."""

import pytest

from tests.simulated.expect import expect
from tests.sweeping import sampled

SHELVED = ("2pc", "3pc", "paxos", "raft", "zab")
DETAILS_MARK = "stage-canvas"
"""A class that only the script of *Details* has."""


def expect_ring(page, holder):
    """Each server is drawn once."""
    servers = page.locator(f"{holder} .ring-picture .server")
    expect(servers.first).to_be_visible()
    expect(page.locator(f"{holder} .node")).to_have_count(servers.count())
    expect(page.locator(f"{holder} :is(.{DETAILS_MARK}, .board-head)")).to_have_count(0)


def has_fetched_details(page):
    names = page.evaluate("performance.getEntriesByType('resource').map(it => it.name)")
    assert names
    return any(DETAILS_MARK in page.request("GET", name).text for name in names)


def test_the_gallery(open_page):
    page = open_page("/protocols", ready=False, motion="reduce")
    for service in SHELVED:
        expect_ring(page, f'[data-recording="{service}"]')
    assert has_fetched_details(page), "other protocols stand beside them"


def test_a_topic(open_page):
    page = open_page("/topics/raft", ready=False, motion="reduce")
    expect(page.locator("#print")).to_be_enabled()
    page.locator("[data-play]").first.click()
    expect_ring(page, "#player")
    assert not has_fetched_details(page)


@pytest.mark.parametrize(
    ("path", "holder"),
    sampled([("/foundations", "#one"), ("/cap", "#played [data-service=raft]"), ("/outage", "#o-player")], 1),
)
def test_a_played_scene(open_page, path, holder):
    expect_ring(open_page(path, ready=False, motion="reduce"), holder)


def test_a_lesson_as_text(open_page):
    page = open_page("/lessons/raft-replication/text", ready=False)
    page.wait_for_selector("body.ready")
    figures = page.locator("figure[data-seq]").count()
    expect(page.locator("figure[data-seq]:has(.ring-picture):has(table)")).to_have_count(figures)
    assert not has_fetched_details(page)


def test_a_level(open_page):
    page = open_page("/practice/rules/old-entries", ready=False, motion="reduce")
    expect_ring(page, ".lv-figure")
    assert not has_fetched_details(page)


def test_a_wide_stage_with_client_lanes_dims_nobody(open_page):
    page = open_page("/lessons/consistency-models#inversion")
    expect(page.locator(".node[data-lit]")).to_have_count(3)
    expect(page.locator(".client[data-lit]")).to_have_count(2)
