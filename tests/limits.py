"""Limits on words and controls. They are a reason to look at a page, and never fail a test."""

import warnings
from collections.abc import Sequence


def report_over(most: int, what: str, counted: Sequence[str]) -> None:
    """If there are too many, list them in the warnings at the end of the run (see pyproject.toml)."""
    if len(counted) > most:
        warnings.warn(f"Over the limit: {len(counted)} {what}, not {most}: {list(counted)}", stacklevel=2)
