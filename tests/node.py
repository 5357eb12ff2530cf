"""The Node.js that runs the front end in tests."""

import json
import os
import subprocess
from pathlib import Path

from app.site.snapshot import node as find_node

NODE = Path(find_node() or "node")
COMMAND = (str(NODE), "--single-threaded-gc", "--min-semi-space-size=16")
"""Beside other tests, no core is free to help with garbage, and collecting it seldom saves a fifth."""
# Hundreds of processes load the same modules.
os.environ.setdefault("NODE_COMPILE_CACHE", str(Path(__file__).with_name("__pycache__") / "node"))


def node(arguments: list[str], **options) -> subprocess.CompletedProcess:
    return subprocess.run([*COMMAND, *arguments], check=False, **options)


def answer_of(script: Path, given: bytes):
    """Run a script on this input, and return the JSON that it prints."""
    done = subprocess.run([*COMMAND, script], input=given, stdout=subprocess.PIPE, check=True)
    return json.loads(done.stdout)


def started(script: Path, *options: str, text: bool = False) -> subprocess.Popen:
    """Start a script that answers line by line, until its input is closed."""
    command = [*COMMAND, *options, script]
    return subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=text)
