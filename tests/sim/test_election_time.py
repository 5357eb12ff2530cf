"""How long elections take, against the published measurement (app/operate/outage/published.py says how it was
made).

The 8 ms that a winner needed weigh more the shorter the timeouts are; so the shorter ones are compared less
strictly.
"""

from statistics import mean, median

import pytest

from app.operate.outage.published import CURVES, ELECTIONS, MEDIANS, curve, election
from tests.sweeping import sampled


@pytest.mark.parametrize(("low", "high"), sampled(MEDIANS, [(150, 300)]))
def test_elections_take_as_long_as_published(low: int, high: int) -> None:
    timeout = (low, high)
    took = [election(*timeout, seed) for seed in range(ELECTIONS)]
    wanted, wanted_mean = MEDIANS[timeout]
    print(f"{timeout}: median {median(took):.1f} ({wanted}), mean {mean(took):.1f} ({wanted_mean})")
    tolerance = 0.10 if timeout[0] >= 100 else 0.15
    assert median(took) == pytest.approx(wanted, rel=tolerance)
    assert mean(took) == pytest.approx(wanted_mean, rel=tolerance)
    assert curve(took) == list(CURVES[timeout])


@pytest.mark.ci
def test_more_spread_means_fewer_split_votes() -> None:
    """Chapter 9: "the top graph shows that a small amount of randomization in the election timeout is
    enough to avoid split votes": hardly any spread costs a second round.
    """
    narrow, wide = (median(election(150, high, seed) for seed in range(100)) for high in (155, 200))
    assert narrow > wide + 50
