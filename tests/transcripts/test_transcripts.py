"""The same presses, at the same sentences, give the same transcript at any delay, and after a reload."""

from itertools import cycle, product

import pytest

from tests.sweeping import sampled
from tests.transcripts.play import FILES, WAYS, difference, play

TURNS = ("reload", "250ms", "1000ms", "250ms", "0ms")
"""CI plays each file in one way. The files take these in turn, so those of a family differ."""


@pytest.mark.parametrize(("name", "way"), sampled(product(FILES, WAYS), [*zip(FILES, cycle(TURNS))]))
def test_a_transcript_is_as_its_file_says(browsers, name, way):
    expected = FILES[name].read_text(encoding="utf-8")
    changes = difference(expected, play(expected, WAYS[way], browsers), way)
    if changes:
        raise AssertionError(changes)


def test_no_file_records_an_error_or_a_failed_press():
    assert [name for name, path in FILES.items() if "\n    ? " in path.read_text(encoding="utf-8")] == []
