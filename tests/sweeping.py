"""How a rule is tried on many inputs, and how a sample of them is chosen.

CI runs the sample, and `make test-long` the further inputs (tests/suites.py). Plain `pytest FILE` runs all.

    @pytest.mark.parametrize("name", sampled(LESSONS, 2))       # a test for each input, two of them in CI
    @pytest.mark.parametrize("seeds", split(range(200), 10))    # two tests: ten seeds, and the other 190
    @for_each("seed", range(200), sample=10)                    # the same, without a loop in the test

A sample is a number of inputs, spread evenly from the first on, or a list of the inputs themselves.
"""

import inspect
from collections.abc import Callable, Collection, Iterable
from functools import wraps
from typing import Any

import pytest
from hypothesis import settings

Test = Callable[..., None]
Sample = int | Collection[Any]


def examples(few: int) -> settings:
    """Draw `few` examples, always the same. The exploring profile draws a hundred times as many new ones."""
    return settings(max_examples=few if settings.default.derandomize else 100 * few)


def sampled(inputs: Iterable[Any], sample: Sample) -> list[Any]:
    """Return the inputs for `parametrize`, those outside the sample marked `long`. A plain tuple holds the
    values of several arguments."""
    return [
        pytest.param(*(each if type(each) is tuple else [each]), marks=[] if chosen else pytest.mark.long)
        for each, chosen in _choose(inputs, sample)
    ]


def split(inputs: Iterable[Any], sample: Sample) -> list[Any]:
    """Return two lists for `parametrize`: the sample, and the other inputs, marked `long`."""
    choices = _choose(inputs, sample)
    first = pytest.param([each for each, chosen in choices if chosen], id="sample")
    rest = [each for each, chosen in choices if not chosen]
    return [first, pytest.param(rest, id="rest", marks=pytest.mark.long)] if rest else [first]


def _choose(inputs: Iterable[Any], sample: Sample) -> list[tuple[Any, bool]]:
    """Return each input with whether it is in the sample."""
    listed = list(inputs)
    assert listed, "nothing would be tried"
    assert sample, "an empty sample: every test function runs in CI"
    if isinstance(sample, int):
        places = {len(listed) * step // sample for step in range(sample)}
        return [(each, place in places) for place, each in enumerate(listed)]
    unknown = [each for each in sample if each not in listed]
    assert not unknown, f"the sample names what is no input: {unknown}"
    return [(each, each in sample) for each in listed]


def for_each(
    names: str | tuple[str, ...], inputs: Iterable[Any], sample: Sample | None = None
) -> Callable[[Test], Test]:
    """Like `pytest.mark.parametrize`, but one test tries all inputs and names each that fails: where an input
    takes no time, hundreds of tests would take longer to collect and report than to run. Fixtures are made
    once. With a sample, a second test tries the other inputs in the long suite."""
    known = names.replace(" ", "").split(",") if isinstance(names, str) else names
    listed = list(inputs)
    assert listed, "nothing would be tried"
    part = "_".join(["part", *known])

    def over(test: Test) -> Test:
        @wraps(test)
        def tried(**fixtures: Any) -> None:
            failed = []
            for each in fixtures.pop(part, listed):
                row = dict(zip(known, each if len(known) > 1 else [each], strict=True))
                try:
                    test(**row, **fixtures)
                except Exception as wrong:
                    wrong.add_note(", ".join(f"{name} = {value!r:.200}" for name, value in row.items()))
                    failed.append(wrong)
            if failed:
                raise failed[0] if len(failed) == 1 else ExceptionGroup("these inputs fail", failed)

        kept = [p for name, p in inspect.signature(test).parameters.items() if name not in known]
        if sample is None:
            tried.__dict__["__signature__"] = inspect.Signature(kept)
            return tried
        added = inspect.Parameter(part, inspect.Parameter.KEYWORD_ONLY)
        tried.__dict__["__signature__"] = inspect.Signature([*kept, added])
        return pytest.mark.parametrize(part, split(listed, sample))(tried)

    return over
