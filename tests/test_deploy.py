"""The examples in deploy/ fit the program, and the tools that run them."""

import re
from pathlib import Path

import pytest
import yaml

from app.jobs.process import BYTES
from app.jobs.queue import PROCESSES

ROOT = Path(__file__).parent.parent
SERVER_BYTES = 2_000_000_000
WORKERS = PROCESSES + 1
"""One more draws the pictures."""


def text_of(file: str) -> str:
    return (ROOT / file).read_text(encoding="utf-8")


@pytest.mark.parametrize(
    ("file", "gibibytes"),
    [
        ("deploy/compose.yaml", r"mem_limit: (\d+)g"),
        ("deploy/kubernetes.yaml", r"limits: { memory: (\d+)Gi"),
        ("deploy/quorumscope.service", r"MemoryMax=(\d+)G"),
        ("docs/deployment.md", r"--memory (\d+)g"),
    ],
)
def test_the_memory_limit_holds_the_server_and_all_its_workers(file: str, gibibytes: str) -> None:
    (limit,) = re.findall(gibibytes, text_of(file))
    assert int(limit) * 2**30 >= SERVER_BYTES + WORKERS * BYTES


def test_systemd_keeps_the_server_when_a_worker_is_killed() -> None:
    assert "OOMPolicy=continue" in text_of("deploy/quorumscope.service").splitlines()


def test_compose_builds_the_image_once_and_never_pulls_it() -> None:
    """A registry's image of that name is not ours."""
    services = yaml.safe_load(text_of("deploy/compose.yaml"))["services"].values()
    servers = [service for service in services if service["image"] == "quorumscope"]
    assert sum("build" in server for server in servers) == 1
    assert {server["pull_policy"] for server in servers} == {"never"}
