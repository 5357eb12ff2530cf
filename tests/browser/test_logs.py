"""The page that tells what happened to a cluster: its logs are read in the browser, and go nowhere."""

from __future__ import annotations

import re
import signal
import subprocess
import sys
from urllib.parse import unquote

import pytest
from playwright.sync_api import expect

from app.resources import STATIC
from tests.browser.conftest import OpenPage
from tests.browser.sizes import PHONE, viewport
from tests.operate.logs.judging import CLUSTERS, FAULTS, read_cluster
from tests.operate.logs.wrappings import WRAPPINGS

pytestmark = pytest.mark.patience(60)  # the page starts its own Python

LOGS = sorted((STATIC / "logs").glob("*.log"))
STORED_HAS = """async text => {
  for (let tries = 0; tries < 600; tries++) {
    const cache = await caches.open('quorumscope-module');
    const [request] = await cache.keys();
    if (request) return (await (await cache.match(request)).text()).includes(text);
    await new Promise(done => setTimeout(done, 200));
  }
  throw new Error('no snapshot was stored');
}"""


def test_files_become_a_story_and_nothing_is_uploaded(open_page: OpenPage) -> None:
    page = open_page("/logs", ready=False)
    sent: list[str] = []
    page.on("request", lambda request: request.method != "GET" and sent.append(request.url))
    page.locator(".l-drop input[type=file]").set_input_files([str(file) for file in LOGS])
    expect(page.locator(".l-answer")).to_contain_text("etcd2, froze.")
    cluster = page.get_by_role("link", name="Try them on this cluster").get_attribute("href") or ""
    assert '"electionTimeout":"1000ms..1900ms"' in unquote(cluster)
    expect(page.locator('.l-next a[href$="/museum#24-namenode-pauses"]')).to_be_visible()
    page.get_by_role("button", name="etcd3 became leader in term 3").click()
    expect(page.locator(".l-clock")).to_contain_text("12:38:33.1")
    expect(page.locator(".l-story .now")).to_contain_text("etcd3 became leader in term 3")
    expect(page.locator(".l-stage .e-words")).to_contain_text("etcd3 became leader in term 3")
    page.locator(".l-story .now summary").click()
    expect(page.locator(".l-story .now .l-lines")).to_contain_text("became leader at term 3")
    page.get_by_label("Hide names").check()
    expect(page.locator(".l-answer")).to_contain_text(re.compile(r"n\d, froze"))
    page.set_viewport_size(viewport(PHONE))
    page.locator(".l-story button").last.click()
    expect(page.locator(".l-stage .e-words"), "what one has asked for is in sight").to_be_in_viewport()
    assert not sent


@pytest.mark.slow
def test_what_is_no_log_is_one_sentence(open_page: OpenPage) -> None:
    page = open_page("/logs", ready=False)
    page.get_by_text("Or paste lines", exact=True).click()
    page.locator(".l-drop textarea").fill("eggs\nmilk")
    page.get_by_role("button", name="Read these lines").click()
    expect(page.locator("#problem")).to_contain_text("None of these lines was recognised")
    expect(page.locator(".l-drop h2")).to_be_visible()


@pytest.mark.slow
def test_the_diagnosis_comes_first_also_from_a_stored_reader(open_page: OpenPage) -> None:
    """A damaged archive gets a sentence, and the page goes on. What the browser stores has no logs in it."""
    page = open_page("/logs", ready=False)
    archive = FAULTS / "etcd-expired.tar.xz"
    damaged = {
        "name": "a.xz",
        "mimeType": "application/x-xz",
        "buffer": archive.read_bytes()[:40] + bytes(900),
    }
    page.locator(".l-drop input[type=file]").set_input_files(damaged)
    expect(page.locator("#problem")).to_contain_text("a.xz is damaged")
    for _visit in range(2):
        page.locator(".l-drop input[type=file]").set_input_files(archive)
        expect(page.locator(".l-cause .l-answer")).to_contain_text("a certificate has expired")
        expect(page.locator(".l-cause .l-lines")).to_contain_text("x509: certificate has expired")
        expect(page.locator(".l-cause .l-check")).to_contain_text("openssl x509")
        expect(page.locator(".l-reasons text").first).to_have_text("certificate expired")
        assert "7089e8e9b55d958" in page.locator(".l-result").text_content()
        assert not page.evaluate(STORED_HAS, "7089e8e9b55d958")
        page.reload()


@pytest.mark.slow
def test_a_cluster_that_runs_is_shown_while_it_goes_on(open_page: OpenPage) -> None:
    """Its logs come through a pipe. What is new plays by itself, and the page outlives the last line."""
    (data,) = WRAPPINGS["compose"](read_cluster(CLUSTERS / "etcd34-crash")).values()
    until = data.rindex(b"\n", 0, data.index(b"is starting a new election at term 2")) + 1
    command = [sys.executable, "-m", "app", "logs", "--follow", "-"]
    with subprocess.Popen(
        command, stdin=subprocess.PIPE, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE
    ) as told:
        assert told.stdin
        assert told.stderr
        told.stdin.write(data[:until])
        told.stdin.flush()
        page = open_page("/healthz", ready=False)
        page.goto(told.stderr.readline().decode().split()[-1])
        expect(page.locator(".l-story")).to_contain_text("etcd2 became leader in term 2")
        expect(page.locator(".l-live")).to_contain_text("Live")
        told.stdin.write(data[until:])
        told.stdin.flush()
        expect(page.locator(".e-words")).to_contain_text("etcd2, crashed")
        expect(page.locator(".e-words")).to_contain_text("There was no leader for")
        told.stdin.close()
        expect(page.locator(".l-live")).to_contain_text("The logs have ended")
        assert b"stays until Ctrl+C" in told.stderr.readline()
        told.send_signal(signal.SIGINT)
        assert told.wait() == 0


@pytest.mark.slow
def test_what_is_given_while_the_reader_starts_is_read_too(open_page: OpenPage) -> None:
    page = open_page("/logs", ready=False)
    expect(page.locator(".l-drop h2")).to_be_visible()
    page.evaluate(
        """([first, second, third]) => {
          const give = (type, field, fill) => {
            const data = new DataTransfer();
            fill(data);
            document.body.dispatchEvent(Object.assign(new Event(type, {bubbles: true}), {[field]: data}));
          };
          for (const text of [first, second]) give('paste', 'clipboardData', it => it.setData('text', text));
          give('drop', 'dataTransfer', it => it.items.add(new File([third], 'third.log')));
        }""",
        [file.read_text() for file in LOGS],
    )
    expect(page.locator(".l-result")).to_contain_text("logs from etcd1, etcd2, etcd3")
