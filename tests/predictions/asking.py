"""What a page would ask about commands."""

import json
from contextlib import contextmanager
from pathlib import Path

from app.sim.describe import describe_services
from app.sim.trace import encode
from tests.node import started


@contextmanager
def asking():
    with started(Path(__file__).with_name("ask.js")) as page:

        def ask(line, commands, is_checked=True):
            """Give the commands, and return what the page would ask."""
            before = line.view()
            events = [event for text in commands for event in line.execute(text)]
            moment = {"before": before, "events": events, "after": line.view()}
            about = {"services": describe_services(line.config), "show": line.config.services[0]}
            page.stdin.write(encode(moment | about) + b"\n")
            page.stdin.flush()
            asked = json.loads(page.stdout.readline())
            assert not (is_checked and asked and asked["untrue"]), (
                asked["untrue"],
                asked["words"],
                line.journal,
            )
            return asked

        yield ask
