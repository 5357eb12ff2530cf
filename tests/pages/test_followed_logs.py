"""The page of a cluster that runs, whose logs come through a pipe into `quorumscope logs --follow -`."""

import asyncio
import signal
import subprocess
import sys

import httpx

from tests.operate.logs.judging import CLUSTERS, read_cluster
from tests.operate.logs.wrappings import WRAPPINGS
from tests.simulated.expect import expect

COMMAND = [sys.executable, "-m", "app", "logs", "--follow", "-"]


def answer_with(client, token, words):
    """Ask the command as a page does, until it says these words."""
    known = 0
    while words not in (answer := client.get(f"/api/followed-logs/{token}?known={known}")).text:
        assert not answer.json()["over"]
        known = answer.json()["version"]
    return httpx.Response(200, json=answer.json())


def test_what_is_new_plays_by_itself_and_the_page_outlives_the_last_line(open_page, served):
    (data,) = WRAPPINGS["compose"](read_cluster(CLUSTERS / "etcd34-crash")).values()
    until = data.rindex(b"\n", 0, data.index(b"is starting a new election at term 2")) + 1
    pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.DEVNULL, "stderr": subprocess.PIPE}
    with subprocess.Popen(COMMAND, **pipes) as command:
        try:
            command.stdin.write(data[:until])
            command.stdin.flush()
            address, _, token = command.stderr.readline().decode().split()[-1].partition("/logs#follow=")
            with httpx.Client(base_url=address, trust_env=False, timeout=None) as client:
                first = answer_with(client, token, "etcd2 became leader in term 2")
                command.stdin.write(data[until:])
                command.stdin.close()
                last = answer_with(client, token, '"over":true')
            assert b"stays until Ctrl+C" in command.stderr.readline()
        finally:
            command.send_signal(signal.SIGINT)
    assert command.returncode == 0

    page, answers = open_page("/healthz", ready=False), asyncio.Queue()
    answers.put_nowait(first)
    with page.routed("/api/followed-logs/", lambda _: answers.get()):
        page.goto(f"/logs#follow={token}")
        expect(page.locator(".l-story")).to_contain_text("etcd2 became leader in term 2")
        expect(page.locator(".l-live")).to_contain_text("Live")
        served.inside(lambda: answers.put_nowait(last))
        expect(page.locator(".e-words")).to_contain_text("etcd2, crashed")
        expect(page.locator(".e-words")).to_contain_text("There was no leader for")
        expect(page.locator(".l-live")).to_contain_text("The logs have ended")
