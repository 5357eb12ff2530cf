"""A teacher's released lessons, which together use every key of the format and every kind of target.

`lessons-RELEASE.json.gz` is what that release answered after their upload into `classes-RELEASE.db.gz`.
"""

import gzip
import json

import pytest

from tests.released.programs import command
from tests.released.stored import HERE, serving_classes
from tests.released.test_programs import lost

UPLOADED = {
    release: json.loads(gzip.decompress((HERE / f"lessons-{release}.json.gz").read_bytes()))
    for release in ("1.2.0", "1.3.0", "1.4.0")
}


@pytest.mark.parametrize(("release", "name"), [(it, name) for it in UPLOADED for name in UPLOADED[it]])
def test_the_folder_is_still_a_right_lesson(release, name):
    code, printed = command("lesson", "check", str(HERE / f"lessons-{release}" / name))
    assert code == 0, printed


@pytest.mark.ci
@pytest.mark.parametrize("release", UPLOADED)
def test_the_uploaded_lessons_have_their_steps_words_and_targets(tmp_path, release):
    with serving_classes(release, tmp_path) as served:
        for then in UPLOADED[release].values():
            now = served.http.get(f"/api/lessons/{then['name']}").json()
            assert list(lost(then, now)) == []
