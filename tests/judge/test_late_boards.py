"""A page that arrives late, reloads or was offline has the board of one that watched, or marks the gap."""

import json
import subprocess

import pytest

from app.sim.scenario import shipped_files
from app.sim.trace import encode
from tests.judge.runs import NODE, scenario_run
from tests.judge.test_boards import HOME, JUDGED
from tests.sweeping import sampled


@pytest.mark.ci
@pytest.mark.parametrize("service", sampled(JUDGED, ["3pc"]))
def test_a_late_page_has_the_same_board_or_marks_the_gap(service):
    names = [name for name, path in shipped_files().items() if path.parent.name == service]
    assert names
    runs = encode({name: scenario_run(name, 1000) for name in names})
    done = subprocess.run([NODE, HOME / "late.js"], input=runs, stdout=subprocess.PIPE, check=True)
    errors = json.loads(done.stdout)
    assert not errors, "\n".join(errors)
