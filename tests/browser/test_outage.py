"""The calculator of outages: its figures follow the sliders, and each point is a run that can be watched."""

from __future__ import annotations

import pytest
from playwright.sync_api import Page, Route, expect

from tests.browser.conftest import OpenPage
from tests.browser.pages import check_looks
from tests.browser.sizes import PHONE, PROJECTOR, WIDE

MEDIAN_RUN = "31-1139659"
"""Its seed and time of crash, with the longer time-out. It plays until a point is chosen."""


def calculator(open_page: OpenPage, path: str = "/outage") -> Page:
    page = open_page(path, ready=False)
    page.wait_for_selector("#outage[data-state=ready]")
    return page


def test_a_longer_time_out_is_a_longer_outage_and_a_point_is_a_run(open_page: OpenPage) -> None:
    page = calculator(open_page)
    expect(page.locator(".o-answer")).to_contain_text("writes are blocked for 1.")
    page.get_by_role("slider", name="Election timeout, shortest").press("ArrowRight")
    page.get_by_role("slider", name="Election timeout, shortest").press("ArrowRight")
    expect(page.locator(".o-answer")).to_contain_text("writes are blocked for 2.")
    page.wait_for_selector("#outage[data-state=ready]")
    player = page.locator("#o-player")
    expect(player).to_have_attribute("data-run", MEDIAN_RUN)
    points = page.locator(".o-dots.answered").bounding_box()
    form = page.locator("#o-form").bounding_box()
    assert points is not None
    assert form is not None
    assert form["x"] + form["width"] < points["x"], "the sliders stand beside the chart"
    page.mouse.click(points["x"] + points["width"] - 3, points["y"] + 3)
    expect(player).not_to_have_attribute("data-run", MEDIAN_RUN)
    expect(player.locator(".f-words")).to_contain_text("is the leader, and the client sends")


@pytest.mark.slow
def test_each_link_opens_and_times_with_which_no_leader_lasts_are_said(
    open_page: OpenPage,
) -> None:
    page = calculator(open_page, "/outage#%")
    expect(page.locator(".o-answer")).to_contain_text("for 1.")
    page.get_by_role("slider", name="Slow disks").press("End")
    expect(page.locator(".o-answer")).to_contain_text("produce no stable leader")
    expect(page.locator("#o-curve")).to_be_hidden()
    expect(page.locator("#o-tiles")).to_be_empty()
    page.evaluate("location.hash = 'consul'")  # as if another link was pasted into the address
    expect(page.locator(".o-answer")).to_contain_text("for 10.")


@pytest.mark.slow
def test_while_more_leaders_crash_it_speaks_of_those_that_have(open_page: OpenPage) -> None:
    page = calculator(open_page)
    expect(page.locator(".o-more")).to_contain_text("The longest of 1000 lasted")
    later: list[Route] = []

    def only_the_first(route: Route) -> None:
        if route.request.post_data_json["part"]:
            later.append(route)
        else:
            route.continue_()

    page.route("**/api/outage", only_the_first)
    page.get_by_role("button", name="ZooKeeper").click()
    expect(page.locator(".o-more")).to_contain_text("The longest of 100 lasted")
    for route in later:
        route.continue_()


@pytest.mark.slow
def test_what_to_set_is_proposed_and_can_be_used(open_page: OpenPage) -> None:
    page = open_page("/outage#consul", ready=False)
    expect(page.locator(".o-waits")).to_contain_text("Stale reads")
    page.get_by_role("button", name="What should I set?").click()
    best = page.locator(".o-settings .best")
    expect(best).to_contain_text("raft_multiplier 2")
    best.get_by_role("button", name="Use it").click()
    expect(page.locator(".o-answer")).to_contain_text("for 4.")


@pytest.mark.slow
def test_ones_own_configuration_with_its_round_trips(open_page: OpenPage) -> None:
    page = open_page("/outage#mine", ready=False)
    expect(page.get_by_label("Configuration")).to_be_focused()
    page.get_by_role("link", name="Mine").click()
    page.get_by_label("Configuration").fill(
        "server.1=a.x:1:2\nserver.2=b.y:1:2\nserver.3=c.z:1:2\ntickTime=200\nweight.1=2"
    )
    page.get_by_label("Round trips").fill("x y 20\nx z 80\ny z 70")
    page.get_by_role("button", name="Crash its leader").click()
    expect(page.locator(".o-remarks")).to_contain_text("server has exactly one vote")
    expect(page.locator(".o-answer")).to_contain_text("for 1.")
    expect(page.locator(".o-cuts")).to_contain_text("c cut off: the others resume writes after")
    page.get_by_label("Configuration").fill("broker.id=1\nzookeeper.connect=a:1,b:1,c:1")
    page.get_by_label("Round trips").fill("")
    page.get_by_role("button", name="Crash its leader").click()
    expect(page.locator("#o-mine")).to_contain_text("a ZooKeeper lock determines")


@pytest.mark.slow
def test_it_fits_and_can_be_read_by_all(open_page: OpenPage) -> None:
    page = calculator(open_page)
    check_looks(page, (WIDE, "light"), (PROJECTOR, "dark"), (PHONE, "dark"))
