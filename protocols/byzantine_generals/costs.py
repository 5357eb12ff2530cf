"""What an order costs with one traitor, OM(1) or SM(1): everybody tells everybody what the commander said."""

from __future__ import annotations

from protocols.byzantine_generals.actor import GeneralOptions
from protocols.cost import Costs, CostUnderOptions, Formula

MESSAGES = Formula(1, less=1, power=2)


def cost_under_options(options: GeneralOptions) -> CostUnderOptions | None:
    """OM(0) is the order alone; OM(2) and beyond have no short formula. SM(m) is always the same."""
    if options.traitors == 0:
        return CostUnderOptions(Formula(1, less=1))
    return CostUnderOptions(MESSAGES) if options.signed or options.traitors == 1 else None


COSTS = Costs(
    "majority", survives="traitors", cap="none", messages=MESSAGES, delays=(2, 2), here=cost_under_options
)
