"""What the hub and the database's writer have counted, in Prometheus' words."""

from collections.abc import Iterator

from prometheus_client import CollectorRegistry, generate_latest
from prometheus_client.core import CounterMetricFamily, GaugeMetricFamily, Metric, SummaryMetricFamily
from prometheus_client.registry import Collector

from app.rooms.hub import Hub
from app.rooms.quotas import QUOTAS, Quotas
from app.storage.writer import Writer

COUNTERS = {
    "events": "Events that happened in watched rooms.",
    "batches": "Batches of events encoded for viewers.",
    "commands": "Commands asked for.",
    "refusals": "Messages from viewers that were refused.",
    "behind": "Times that a viewer fell behind (counted when it leaves).",
    "rooms_made": "Rooms made.",
}


class HubCollector(Collector):
    def __init__(self, hub: Hub) -> None:
        self._hub = hub

    def collect(self) -> Iterator[Metric]:
        done = self._hub.metrics
        yield GaugeMetricFamily("quorumscope_rooms", "Rooms now.", len(self._hub.rooms))
        yield GaugeMetricFamily("quorumscope_viewers", "Viewers now.", self._hub.viewers)
        held = "1 while no other server can have taken over the rooms that run here."
        yield GaugeMetricFamily("quorumscope_holds_its_rooms", held, int(self._hub.is_sole_owner))
        for name, text in COUNTERS.items():
            yield CounterMetricFamily(f"quorumscope_{name}", text, getattr(done, name))
        yield SummaryMetricFamily(
            "quorumscope_tick_seconds", "Time that ticks of the pump took.", done.ticks, done.tick_seconds
        )


class StorageCollector(Collector):
    def __init__(self, database: Writer) -> None:
        self._database = database

    def collect(self) -> Iterator[Metric]:
        database = self._database
        trouble = "1 while the database refuses writes, or some of them."
        yield GaugeMetricFamily("quorumscope_storage_trouble", trouble, int(bool(database.trouble)))
        waiting = "Writes that are not committed yet."
        yield GaugeMetricFamily("quorumscope_storage_waiting_writes", waiting, database.waiting_writes)
        yield CounterMetricFamily("quorumscope_storage_commits", "Transactions committed.", database.commits)
        yield CounterMetricFamily(
            "quorumscope_storage_failures", "Transactions that failed.", database.failed_transactions
        )


class QuotaCollector(Collector):
    def __init__(self, quotas: Quotas) -> None:
        self._quotas = quotas

    def collect(self) -> Iterator[Metric]:
        quotas, labels = self._quotas, ["kind"]
        used = GaugeMetricFamily("quorumscope_quota_used", "What is stored; images in bytes.", labels=labels)
        limit = GaugeMetricFamily("quorumscope_quota_limit", "What may be stored.", labels=labels)
        refusals = CounterMetricFamily(
            "quorumscope_quota_refusals", "Requests refused at a limit or a share of it.", labels=labels
        )
        for quota in QUOTAS:
            used.add_metric([quota.name], quotas.used.get(quota, 0))
            limit.add_metric([quota.name], quota.limit(quotas.settings))
            refusals.add_metric([quota.name], quotas.refusals[quota])
        yield from (used, limit, refusals)


def exposition(hub: Hub, database: Writer, quotas: Quotas) -> bytes:
    registry = CollectorRegistry(auto_describe=False)
    registry.register(HubCollector(hub))
    registry.register(StorageCollector(database))
    registry.register(QuotaCollector(quotas))
    return generate_latest(registry)
