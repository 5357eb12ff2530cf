"""The law of the transcripts also holds for presses that nobody has thought of."""

import pytest

from tests.sweeping import sampled
from tests.transcripts.at_random import random_transcript
from tests.transcripts.play import WAYS, difference, play


@pytest.mark.parametrize("seed", sampled(range(60), [0]))
def test_random_presses_give_one_transcript_in_every_way(browsers, seed):
    expected = random_transcript(seed, browsers)
    for way in [it for it in WAYS if it != "0ms"]:
        if changes := difference(expected, play(expected, WAYS[way], browsers), way):
            raise AssertionError(f"Keep this in tests/transcripts/testdata:\n\n{expected}\n{changes}")
