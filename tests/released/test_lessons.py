"""A teacher's lessons from 1.2.0, which together use every key of the format and every kind of target.

`lessons-1.2.0.json.gz` is what that release answered after their upload into `classes-1.2.0.db.gz`.
"""

import gzip
import json

import pytest

from tests.released.programs import command
from tests.released.stored import HERE, serving_classes
from tests.released.test_programs import lost

UPLOADED = json.loads(gzip.decompress((HERE / "lessons-1.2.0.json.gz").read_bytes()))


@pytest.mark.parametrize("name", UPLOADED)
def test_the_folder_is_still_a_right_lesson(name):
    code, printed = command("lesson", "check", str(HERE / "lessons-1.2.0" / name))
    assert code == 0, printed


@pytest.mark.ci
def test_the_uploaded_lessons_have_their_steps_words_and_targets(tmp_path):
    with serving_classes("1.2.0", tmp_path) as served:
        for then in UPLOADED.values():
            now = served.http.get(f"/api/lessons/{then['name']}").json()
            assert list(lost(then, now)) == []
