"""Lessons as people zip them: read however they were saved, refused in a sentence, kept with their run."""

from __future__ import annotations

import io
import json
import tracemalloc
from collections.abc import Callable
from pathlib import Path
from zipfile import ZIP_DEFLATED, ZIP_STORED, ZipFile, ZipInfo

import pytest

from app.learn.lessons import submitted
from app.learn.lessons.compiled import lesson_as_json, recording
from app.learn.lessons.lesson import read_lesson
from app.learn.lessons.runner import run_lesson
from app.learn.lessons.skeleton import FILES
from app.learn.lessons.submitted import examine, lesson_of, run_of
from app.learn.lessons.zipped import MOST_PACKED, MOST_UNPACKED, example, unzip_lesson
from app.sim.errors import Refused

Files = dict[str, bytes]
LESSON = {f"my-lesson/{name}": text.encode() for name, text in FILES.items()}


def zipped(files: Files, how: int = ZIP_DEFLATED) -> bytes:
    data = io.BytesIO()
    with ZipFile(data, "w", how) as archive:
        for name, content in files.items():
            archive.writestr(ZipInfo(name), content, how)
    return data.getvalue()


def in_gbk(files: Files) -> bytes:
    """As Windows in Chinese writes a folder's name: bytes of its code page, and nothing says so."""
    named = zipped({name.replace("my-lesson", "AAAAAAAA"): data for name, data in files.items()})
    return named.replace(b"AAAAAAAA", "我的课程".encode("gbk"))


def on_a_mac(files: Files) -> bytes:
    beside = {f"__MACOSX/{name.replace('/', '/._')}": b"\0\5\26\7" for name in files}
    return zipped(files | beside | {"my-lesson/.DS_Store": b"\0\0\0\1Bud1"})


def anew(change: Callable[[bytes], bytes]) -> Files:
    return {name: change(text) for name, text in LESSON.items()}


@pytest.mark.parametrize(
    "data",
    [
        zipped(LESSON, ZIP_STORED),
        in_gbk(LESSON),
        on_a_mac(LESSON),
        zipped({name.removeprefix("my-lesson/"): text for name, text in LESSON.items()}),
        zipped({f"Desktop\\{name.replace('/', chr(92))}": text for name, text in LESSON.items()}),
        zipped(anew(lambda text: b"\xef\xbb\xbf" + text.replace(b"\n", b"\r\n"))),
        zipped(anew(lambda text: text.decode().replace("—", "-").encode("gb18030"))),
        example(),
    ],
    ids=["stored", "gbk", "mac", "no folder", "backslashes", "notepad", "gbk text", "example"],
)
def test_a_lesson_is_the_same_however_it_was_zipped(data: bytes) -> None:
    text, problems = examine(data)
    assert [str(problem) for problem in problems] == []
    assert text == examine(zipped(LESSON))[0]


def locked() -> bytes:
    """Each entry says that it is encrypted."""
    data = bytearray(zipped(LESSON))
    for sign, flags in ((b"PK\3\4", 6), (b"PK\1\2", 8)):
        at = data.find(sign)
        while at >= 0:
            data[at + flags] |= 1
            at = data.find(sign, at + 4)
    return bytes(data)


@pytest.mark.parametrize(
    ("data", "code"),
    [
        (b"no zip", "zip-unreadable"),
        (zipped(LESSON)[:-300], "zip-unreadable"),
        (locked(), "zip-unreadable"),
        (bytes(MOST_PACKED + 1), "too-large"),
        (zipped({"my-lesson/en.toml": b""}), "zip-no-lesson"),
        (zipped(LESSON | {"another/lesson.toml": b""}), "zip-lessons"),
    ],
    ids=["other", "cut off", "locked", "large", "none", "several"],
)
def test_what_is_no_lesson_is_refused_in_a_sentence(data: bytes, code: str) -> None:
    text, problems = examine(data)
    assert (text, [problem.code for problem in problems]) == ("", [code])


def test_a_bomb_takes_no_more_memory_than_a_lesson() -> None:
    bomb = zipped({"a/lesson.toml": bytes(20_000_000)})
    assert "bytes in total" in str(examine(bomb)[1][0])  # which also loads the catalogues
    tracemalloc.start()
    try:
        with pytest.raises(Refused, match="bytes in total"):
            unzip_lesson(bomb)
        assert tracemalloc.get_traced_memory()[1] < 10 * MOST_UNPACKED
    finally:
        tracemalloc.stop()


def test_what_is_kept_has_the_same_run(tmp_path: Path) -> None:
    folder = tmp_path / "raft"
    folder.mkdir()
    for name, text in FILES.items():
        (folder / name).write_text(text, encoding="utf-8")
    run = run_lesson(read_lesson(folder, own=True))
    text, _ = examine(zipped(LESSON))
    again = run_of(lesson_of("raft", text), text)
    assert recording(again) == recording(run)
    assert lesson_as_json(again) == lesson_as_json(run)


@pytest.mark.parametrize("name", ["2pc-blocks", "raft-election"])
def test_a_lesson_is_kept_with_its_beats(name: str) -> None:
    folder = Path(submitted.__file__).parent / "content" / name
    text, _ = examine(zipped({f"{name}/{path.name}": path.read_bytes() for path in folder.iterdir()}))
    beats = [span.beats for span in run_lesson(read_lesson(folder, own=True)).spans]
    assert any(beats)
    assert [span.beats for span in run_of(lesson_of(name, text), text).spans] == beats


def test_a_lesson_that_was_kept_without_beats_opens() -> None:
    kept = json.loads(examine(zipped(LESSON))[0])
    text = json.dumps(kept | {"spans": [span[:3] for span in kept["spans"]]})
    assert len(run_of(lesson_of("raft", text), text).spans) == len(kept["spans"])


def test_a_run_that_would_keep_people_waiting_is_refused(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(submitted, "MOST_BYTES", 5_000)
    with pytest.raises(Refused, match="more time or memory"):
        examine(zipped(LESSON))
