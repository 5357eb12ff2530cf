"""The same presses, at the same sentences, give the same transcript at any delay, and after a reload."""

import pytest

from tests.transcripts.play import FILES, WAYS, difference, play


@pytest.mark.parametrize("way", WAYS)
@pytest.mark.parametrize("name", FILES)
def test_a_transcript_is_as_its_file_says(browsers, name, way):
    expected = FILES[name].read_text(encoding="utf-8")
    changes = difference(expected, play(expected, WAYS[way], browsers), way)
    if changes:
        raise AssertionError(changes)


def test_no_file_records_an_error_or_a_failed_press():
    assert [name for name, path in FILES.items() if "\n    ? " in path.read_text(encoding="utf-8")] == []
