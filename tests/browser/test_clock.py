"""The clock and the patience that all journeys rely on."""

import os

from playwright.sync_api import expect

from tests.browser.clock import pass_time, stop_clock
from tests.browser.pages import patience_now
from tests.people.controls import drawn, large_button

NOW = "performance.now()"
PASSED_DURING_AND_AFTER_A_REQUEST = """async () => {
  const answer = fetch('/healthz'), asked = performance.now();
  for (const end = +new Date() + 20; new Date() < end; );
  const during = performance.now();
  await answer;
  await new Promise(done => setTimeout(done, 20));
  return [during > asked, performance.now() > asked];
}"""


def test_a_story_stands_while_the_clock_does_and_ends_when_time_passes(open_page):
    page = open_page("/live?show=raft")
    stop_clock(page)
    stopped_at = page.evaluate(NOW)
    large_button(page, "crash-leader").click()
    drawn(page)
    assert page.evaluate(NOW) == stopped_at
    pass_time(page, 2)
    assert round(page.evaluate(NOW) - stopped_at) == 2000
    expect(page.locator(".node.crashed")).to_have_count(1)
    pass_time(page, until=page.locator(".caption-words", has_text="is the new leader"))


def test_a_running_clock_stands_while_the_server_owes_an_answer(open_page):
    page = open_page("/lessons/raft-election/text", ready=False)
    assert page.evaluate(PASSED_DURING_AND_AFTER_A_REQUEST) == [False, True]


def test_patience_grows_with_the_load(monkeypatch):
    for load, seconds in (0, 60), (10, 210):
        monkeypatch.setattr("os.getloadavg", lambda load=load: (load * os.cpu_count(), 0, 0))
        assert patience_now() == seconds
