"""The quorum calculator: what it says of a setting, and how that gets to a room and back."""

import pytest

from tests.people.controls import show_me
from tests.people.rooms import Room
from tests.simulated.expect import expect

FORMULA = "#q-levels .row-formula"
HOLDERS, CRASHED = ".row-server[data-tone=new][data-status=up]", ".node.crashed"

NO_TRIALS = "globalThis.Worker = class { addEventListener() {} postMessage() {} };"
"""The figures that a worker draws by lot are in tests/browser/test_nwr.py."""


def calculator(open_page, query="", **options):
    page = open_page(f"/quorum{query}", ready=False, script=NO_TRIALS, **options)
    for fold in reversed(page.locator("main details:not([open]) > summary:has(h2)").all()):
        fold.click()
    return page


@pytest.fixture
def known(open_page):
    """Three replicas, two of which write and read, and delays of one's own."""
    return calculator(open_page, "?n=3&w=2&r=2&fit=own")


def figure(page, name):
    return page.locator(f"[data-figure={name}]").inner_text()


@pytest.mark.basic
def test_the_words_and_the_picture_follow_the_settings(open_page):
    page = calculator(open_page, "?n=3&w=1&r=1")
    expect(page.locator(FORMULA)).to_have_attribute("data-formula", "1 + 1 ≤ 3")
    page.locator(FORMULA).get_by_role("button", name="Raise R").click()
    page.locator(FORMULA).get_by_role("button", name="Raise W").click()
    expect(page.locator(FORMULA)).to_have_attribute("data-formula", "2 + 2 > 3")
    expect(page.locator(HOLDERS)).to_have_count(2)
    expect(page.locator(".row-overlap")).to_have_count(1)
    assert [figure(page, f"fail-{what}") for what in ("reads", "writes", "data")] == ["1", "1", "1"]
    page.wait_for_url("**/quorum?n=3&w=2&r=2")
    page.get_by_role("button", name="Quick reads").click()
    expect(page.locator(FORMULA)).to_have_attribute("data-formula", "3 + 1 > 3")
    expect(page.locator("#q-classics")).to_contain_text("a single crashed replica blocks all writes")
    page.get_by_role("button", name="Try ZooKeeper").click()
    page.wait_for_url("**/quorum?n=5&w=3&r=1")


def test_a_rare_outage_is_not_called_impossible(open_page):
    page = calculator(open_page, "?n=9&w=1&r=1&p=0.001")
    assert figure(page, "available-reads") == "> 99.99999999 %"
    expect(page.locator("#q-tiles")).to_contain_text("less than a millisecond")


def test_a_rooms_setting_goes_to_the_calculator_and_back(open_page, served):
    page = open_page(Room(served, services=["quorum", "raft"], nodes=5).driver, script=NO_TRIALS)
    for name, shown in (("Lower W", "W = 1"), ("Raise N", "N = 4"), ("Raise R", "R = 3")):
        page.get_by_role("button", name=name).click()
        expect(page.locator(".row-formula")).to_contain_text(shown)
    show_me(page, "calculator").click()
    expect(page.locator(FORMULA)).to_have_attribute("data-formula", "1 + 3 ≤ 4")
    page.locator(FORMULA).get_by_role("button", name="Raise N").click()
    page.locator(".top-tabs:visible").get_by_role("link", name="NWR").click()
    page.wait_for_url("**/rooms/**")
    expect(page.locator(".playground .pg-stepper b")).to_have_text(["W = 1", "R = 3", "N = 5"])


def test_a_crashed_replica_is_an_outcome_not_an_error(known):
    page = known
    page.locator("[data-node='n1']").focus()
    page.keyboard.press("Enter")
    expect(page.locator(CRASHED)).to_have_count(1)
    expect(page.locator("#q-first .q-verdict")).not_to_contain_text("fail")
    expect(page.locator(HOLDERS)).to_have_count(1)  # the crash has taken a copy
    page.locator("[data-node='n2']").click()
    expect(page.locator("#q-first .q-verdict")).to_contain_text("all requests fail")
    expect(page.locator("#q-fresh")).to_contain_text("Too few replicas are up")
    page.wait_for_url("**down=1%2C2")
    page.locator("[data-node='n1']").click()
    page.locator("[data-node='n2']").click()
    expect(page.locator(CRASHED)).to_have_count(0)


IMPOSSIBLE = [
    ("p-text", "1.5", "“1.5” is not a valid probability"),
    ("ownW", "60%5ms+30%9ms", "add up to 90 % instead of 100 %"),
    ("ownArs", "soon", "“soon” is not a valid delay"),
    ("ownW", "pareto(1)", "is not a valid distribution"),
]


def test_what_cannot_be_is_said_at_its_field_and_changes_nothing(known):
    page = known
    before = page.locator(FORMULA).text_content(), figure(page, "available-reads")
    for field, typed, sentence in IMPOSSIBLE:
        input_, said = page.locator(f"#{field}"), page.locator(f".q-field:has(#{field}) .q-wrong")
        right = input_.input_value()
        input_.fill(typed)
        expect(input_).to_have_attribute("aria-invalid", "true")
        expect(said).to_contain_text(sentence)
        assert (page.locator(FORMULA).text_content(), figure(page, "available-reads")) == before
        input_.fill(right)
        expect(said).to_be_empty()
    page.wait_for_url("**/quorum?n=3&w=2&r=2&fit=own**")


def test_a_link_that_cannot_be_says_so_and_opens_all_the_same(open_page):
    page = calculator(open_page, "?n=3&w=7&p=2&vs=2,1,3", locale="zh-CN")
    expect(page.locator("#wrong-vs")).to_contain_text("R 不能是“3”")
    expect(page.locator("#wrong-w")).to_contain_text("W 不能是“7”")
    expect(page.locator("#wrong-p")).to_contain_text("“2”不是有效的概率")


def test_two_settings_are_compared_and_one_is_tried_live(open_page, served):
    room = Room(served, services=["raft", "quorum"], nodes=5)
    page = calculator(open_page, f"?room={room.id}")
    page.get_by_role("button", name="Compare with another").click()
    page.locator("#q-second").get_by_role("button", name="Raise N").click()
    page.wait_for_url("**vs=4%2C1%2C1")
    page.reload()
    expect(page.locator("#q-comparison tbody tr").first.locator("td")).to_have_text(["0 %", "75 %"])
    page.locator("#q-second").get_by_role("link", name="Try it live").click()
    expect(page.locator(".stage .row-formula")).to_have_attribute("data-formula", "1 + 1 ≤ 4")
    page.goto(f"{served.address}/quorum?room={room.id}&n=5&w=3&r=3#live")
    expect(page.locator(".stage .row-formula")).to_have_attribute("data-formula", "3 + 3 > 5")


def test_a_stale_read_is_found_and_played(open_page):
    page = calculator(open_page, "?n=3&w=1&r=1")
    page.get_by_role("button", name="a stale read").click()
    expect(page.locator(".q-result")).to_contain_text("R = 1. It takes only 2 requests and deliveries")
    page.get_by_role("button", name="Majorities").click()
    page.get_by_role("button", name="a stale read").click()
    expect(page.locator(".q-result")).to_contain_text("No example exists for N = 3, W = 2, R = 2")
    page.get_by_role("button", name="although R + W > N").click()
    page.get_by_role("button", name="Watch it").click()
    page.wait_for_url("**/rooms/**")
    page.wait_for_selector(".ready .node")
