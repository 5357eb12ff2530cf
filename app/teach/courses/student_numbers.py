"""A student's number, after a spreadsheet or a data frame has treated it as a quantity."""

from __future__ import annotations

import re
from decimal import Decimal

from app.learn.tasks.free_answers import comparison_key

GROUPED = re.compile(r"[0-9]{1,3}([.,'’ ])[0-9]{3}(?:\1[0-9]{3})*")
"""With thousands separators, as in 20,240,001."""
ZERO_FRACTION = re.compile(r"(.+)[.,]0+")
SCIENTIFIC = re.compile(r"[1-9][.,](?P<fraction>[0-9]+)E(?P<plus>\+?)(?P<exponent>[0-9]{1,2})", re.IGNORECASE)


def as_integer(number: str) -> str:
    """Return 20240001 for 20240001.0 and for 2.0240001E+07. Anything else stays as it is."""
    if found := SCIENTIFIC.fullmatch(number):
        missing = int(found["exponent"]) - len(found["fraction"].rstrip("0"))
        # Spreadsheets write E+7, and round to fit the column. Java writes E7, and leaves out only zeros.
        is_exact = len(found["fraction"]) >= int(found["exponent"]) or not found["plus"]
        return str(int(Decimal(number.replace(",", ".")))) if is_exact and missing >= 0 else number
    found = None if GROUPED.fullmatch(number) else ZERO_FRACTION.fullmatch(number)
    return found[1] if found and (found[1].isdecimal() or GROUPED.fullmatch(found[1])) else number


def digits_of(number: str) -> str:
    """Return a number also without its thousands separators. A roster keeps them, because some registrars
    write their numbers so."""
    whole = as_integer(number)
    return re.sub("[^0-9]", "", whole) if GROUPED.fullmatch(whole) else whole


def number_key(number: str) -> str:
    """Return what is equal for all ways to write a number: also with and without leading zeros, which
    spreadsheets drop, and with and without a sign before it, which students don't type."""
    return digits_of(comparison_key(number)).replace(" ", "").lstrip("#@0")
