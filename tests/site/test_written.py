"""What a written site holds: a snapshot from which Python goes on, and first pictures."""

import json
import lzma
import subprocess
from hashlib import sha256
from io import BytesIO
from pathlib import Path
from zipfile import ZipFile

import pytest

from app.resources import STATIC
from app.site.snapshot import node
from tests.site.written import written_site

pytestmark = pytest.mark.ci
GOES_ON = Path(__file__).with_name("goes_on.mjs")


@pytest.fixture
def site(common_folder):
    return written_site(common_folder)


def test_the_program_goes_on_from_its_snapshot_has_room_for_more_and_finds_what_is_not_in_it(site):
    (snapshot,), (sources,) = ([*site.glob(f"program-*.{kind}")] for kind in ("zst", "xz"))
    with ZipFile(BytesIO(lzma.decompress(sources.read_bytes()))) as archive:
        names = archive.namelist()
        files = sha256(b"".join(map(archive.read, names))).hexdigest()
    given = [snapshot, sources, json.dumps(names)]
    done = subprocess.run([str(node()), GOES_ON, STATIC, *given], capture_output=True, text=True)
    assert done.stdout, done.stderr[-2000:]
    assert json.loads(done.stdout) == {
        "toml 1.1": {"t": {"a": "x"}},
        "room": 100_000_000,
        "there": [False, False],
        "xml": "c",
        "files": files,
    }


def test_the_first_picture_of_the_live_room_is_the_beginning_of_its_recording(site):
    picture = (site / "live/index.html").read_text(encoding="utf-8").partition("first-picture")[2]
    assert "n5" in picture
    assert "no-op" not in picture
