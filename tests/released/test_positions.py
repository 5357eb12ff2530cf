"""Values that a release takes by their positions keep them: new fields come last."""

from __future__ import annotations

from dataclasses import fields

import pytest

from protocols.protocol import Protocol
from protocols.trial import Trial

RELEASED = {
    Trial: "options faults traitors requests orders nodes clients linearizable client_options",
    Protocol: "actor state options rules laws mutants client costs need answers inbox room beside demo "
    "trials lies forgives",
}


@pytest.mark.parametrize("kind", RELEASED, ids=lambda kind: kind.__name__)
def test_fields_stay_where_they_were(kind: type) -> None:
    first = RELEASED[kind].split()
    assert [field.name for field in fields(kind)][: len(first)] == first
