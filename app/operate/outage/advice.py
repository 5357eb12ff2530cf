"""What should I set? Each of the time-outs that a product's manual allows is tried: how long outages are
then, and how long a healthy leader may be silent before the others replace it."""

from __future__ import annotations

from math import ceil
from typing import Any

import msgspec

from app.operate.configs.advice import keeps_rules, options_with, possible_settings
from app.operate.outage.crashes import crash_leaders, is_replaced, no_garbage, run_to
from app.operate.outage.setup import Setup, begin_cluster, read_setup, reign_of, servers_of
from app.operate.outage.sites import delays_of
from app.sim.trace import encode

SEEDS = range(501, 509)
"""200 crashes, others than those of the page."""
MOMENTS, HALVINGS = 10, 6
"""At so many moments a silence is tried, and its length is narrowed down so often."""


class Choice(msgspec.Struct, rename="camel"):
    """A cluster with these `settings`, none if it has others than those that are tried; `proper` if they are
    as the manual asks. Times are in microseconds: until a write is answered, in the middle and in 99 of 100
    outages, and how long its leader may be silent. If most outages do not end, there are none. `lost` says
    how many leaders lost their office in an hour of normal work."""

    settings: dict[str, int]
    config: dict[str, Any]
    median: int | None = None
    most: int | None = None
    silence: int | None = None
    lost: int = 0
    proper: bool = True


def advise(config: bytes, product: str, number: int) -> bytes:
    """Return the choice with this number and what came out of it, or null behind the last."""
    found = choices(msgspec.json.decode(config), product)
    return encode(try_choice(found[number]) if number < len(found) else None)


def choices(config: dict[str, Any], product: str) -> list[Choice]:
    """Return them untried: the cluster as it is, and then with each other setting that its manual allows."""
    setup = read_setup(config)
    trip = 2 * max(delays_of(setup).values(), default=0) / 1_000
    timeout = setup.options.election_timeout.low / 1_000 if setup.service == "raft" else 0
    found = [Choice({}, config, proper=keeps_rules(product, trip, timeout))]
    for values in possible_settings(product, trip):
        options = config.get("options", {})
        own = options.get(setup.service, {}) | options_with(product, values)
        if own == options.get(setup.service, {}):
            found[0].settings = values
            continue
        changed = options | {setup.service: own}
        patience = read_setup(config | {"options": changed}).patience // 10_000
        client = {
            "timeout": f"{patience // 2}ms..{patience}ms",
            "backoff": f"{patience // 4}ms..{patience // 2}ms",
        }
        found.append(Choice(values, config | {"options": changed | {"client": client}}))
    return found


def try_choice(choice: Choice) -> Choice:
    """Return it with what came out."""
    setup = read_setup(choice.config)
    found = crash_leaders(setup, SEEDS)
    over = sorted(outage.answered for outage in found.outages if outage.answered is not None)
    hours = found.observed / 3.6e9
    lost = ceil(found.lost / hours) if hours else 0
    if 2 * len(over) < len(found.outages) + found.leaderless:
        return msgspec.structs.replace(choice, lost=lost)
    return msgspec.structs.replace(
        choice,
        median=over[len(over) // 2],
        most=over[len(over) * 99 // 100],
        silence=shortest_fatal_silence(setup),
        lost=lost,
    )


def shortest_fatal_silence(setup: Setup) -> int | None:
    """Return the shortest pause of a leader's machine that cost it the office, of those tried at some
    moments. None if nobody leads for long."""
    cluster = begin_cluster(setup, SEEDS[0])
    if cluster is None:
        return None
    fatal = 2 * setup.patience
    with no_garbage():
        for number in range(MOMENTS):
            run_to(cluster, cluster.now + setup.period + number * setup.period // MOMENTS)
            reign = reign_of(servers_of(cluster))
            if reign is None:
                return None
            low, high = 0, fatal
            if not is_replaced(cluster, reign, high):
                continue
            for _ in range(HALVINGS):
                middle = (low + high) // 2
                low, high = (low, middle) if is_replaced(cluster, reign, middle) else (middle, high)
            fatal = high
    return fatal
