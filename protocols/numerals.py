"""Numbers in what people type."""

MAX_DIGITS = 300
"""Python refuses to read thousands of digits, and no float has more than 309."""


def whole_number(text: str) -> int | None:
    """Return the number that these digits spell, or None if they are no digits, or too many."""
    return int(text) if text.isdecimal() and len(text) <= MAX_DIGITS else None
