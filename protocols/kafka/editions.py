"""Kafka in earlier editions, before each correction (see `protocols/edition.py`)."""

from __future__ import annotations

from protocols.actor import Effects
from protocols.edition import BUSY_TIMERS_RUN_OUT
from protocols.kafka.client import KafkaClient
from protocols.kafka.state import KafkaClientState


class PostponesRefresh(KafkaClient):
    """Each request restarts the timer after which it asks who leads."""

    def refresh_soon(self, s: KafkaClientState, out: Effects) -> None:
        out.set_timer("refresh", self.options.refresh)


BEFORE = {PostponesRefresh: BUSY_TIMERS_RUN_OUT}
ADDED_FIELDS = {KafkaClientState: {"refreshing": BUSY_TIMERS_RUN_OUT}}
