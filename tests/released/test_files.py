"""The files that users of 1.5.0 have saved.

Pages read the plan, the znodes and the progress: see tests/pages/test_released_files.py and
tests/javascript/released-progress.test.js.
"""

import gzip
import json

import pytest

from tests.released.programs import command, digests
from tests.released.stored import HERE
from tests.released.test_programs import lost
from tests.serving import serving
from tests.teach.courses.term import Term

FILES = HERE / "files-1.5.0"
SCENARIO_DIGEST = "ee68ded0bed58caa7bffce0cb6ceda5a102f1e4cfec784ca7e1a93056a1aedd7"


@pytest.fixture(scope="module")
def served():
    with serving(live=False) as served:
        yield served


def test_a_course_file_opens_with_its_plan_image_and_questions(served):
    file = json.loads((FILES / "course.json").read_text(encoding="utf-8"))
    assert list(lost(file, Term.from_file(served, file).get("/file"))) == []


@pytest.mark.parametrize("release", ["1.4.0", "1.5.0"])
def test_a_trace_opens_as_the_same_run(served, release):
    trace = json.loads(gzip.decompress((HERE / f"trace-{release}.json.gz").read_bytes()))
    seq, time, *_ = trace["events"][-1]
    journal = {"config": trace["config"], "commands": trace["journal"], "seq": seq, "time": time}
    room = served.make(journal=journal)["id"]
    again = served.http.get(f"/api/rooms/{room}/branches/b1/trace.json").json()
    assert (again["hash"], again["events"]) == (trace["hash"], trace["events"])


def test_an_interruptible_scenario_has_the_same_run():
    code, printed = command("simulate", str(FILES / "scenario.toml"), "--text")
    assert (code, digests(printed)) == (0, [SCENARIO_DIGEST])
