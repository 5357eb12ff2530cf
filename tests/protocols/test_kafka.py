"""Kafka's replication, rule by rule and under random faults. The known cases are in scenarios/kafka."""

from dataclasses import replace
from itertools import takewhile
from random import Random
from typing import Any

import pytest

from app.check.explore.every.limits import Limits, cluster_of
from app.check.explore.judge import hunt
from app.sim.config import read_config
from app.sim.errors import Refused
from protocols.actor import Effects
from protocols.kafka import PROTOCOL, Kafka, KafkaOptions
from protocols.kafka.messages import Fetch, LeaderAndIsr, Partition, Record
from protocols.kafka.trials import QUICK_ELECTIONS
from protocols.kafka.znodes import STATE
from protocols.registry import PROTOCOLS
from tests.sim.kafka_chaos import Cluster, brokers, too_few_after_append
from tests.sweeping import for_each, sampled

NODES = ("n1", "n2", "n3", "zk")
ALL = "['n1', 'n2', 'n3']"


def broker(name: str, log: list[int], partition: Partition, kind: Any = Kafka) -> tuple[Kafka, Any]:
    """A broker alone, which has been told the partition's state."""
    actor = kind(name, NODES, KafkaOptions(first_epoch=partition.leader_epoch))
    s = actor.initial({"log": log})
    actor.start(s, Effects())
    s.broker_epoch = 1
    actor.on_leader_and_isr(s, "n3", LeaderAndIsr(1, 1, 1, partition, NODES[:3]), Effects())
    return actor, s


def sent(out: Effects) -> list[Any]:
    return [message for to, message in out.outbox if to is not None]


# --- fetching -----------------------------------------------------------------------------------------------


def test_the_next_fetch_acknowledges_and_a_followers_watermark_lags() -> None:
    k = Cluster()
    k.do("request c1 produce x")
    k.until("len(n2.log) == 1 and len(n3.log) == 1")
    assert k["n1"].high_watermark == 0
    k.until("c1.answered == 1")
    assert [k[n].high_watermark for n in NODES[:3]] == [1, 0, 0]
    k.until("n2.highWatermark == 1")


@for_each(("epoch", "error"), [(1, "FENCED_LEADER_EPOCH"), (2, ""), (3, "UNKNOWN_LEADER_EPOCH")])
def test_only_a_fetch_of_the_leaders_epoch_counts(epoch: int, error: str) -> None:
    leader, s = broker("n1", [1, 1], Partition("n1", 2, ("n1", "n2")))
    leader.on_fetch(s, "n2", Fetch(1, 1, epoch), out := Effects())
    assert (sent(out)[0].error, s.high_watermark) == (error, 0 if error else 1)


def test_a_follower_takes_over_a_new_leaders_lower_watermark() -> None:
    k = Cluster(4, minInsyncReplicas=4, firstController="n2")
    k.do("request c1 produce x")
    k.until("c1.answered == 1")
    k.do("drop every FetchResponse n1 -> n2")
    k.until("n3.highWatermark == 1")
    k.do("crash n1")
    k.until("n3.leader == 'n2' and n3.highWatermark == 0")
    assert not k.broken


# --- writing and reading ------------------------------------------------------------------------------------


def test_the_minimum_refuses_only_acks_all_and_hides_the_others_from_consumers() -> None:
    k = Cluster(firstIsr=["n1"], config={"script": [{"at": "0ms", "do": ["drop every Fetch * -> n1"]}]})
    results = []
    for acks in ("all", "1", "0"):
        k.do(f"tell c1 acks {acks}")
        results.append(k.ask(f"produce with-{acks}"))
    k.wait(100)
    assert (results, k.values("n1")) == (["NOT_ENOUGH_REPLICAS", "ok", "sent"], "with-1 with-0")
    assert k.holds("sent('ProduceResponse') == 2")
    assert k.ask("consume") == ""
    k.do("heal")
    k.until("n1.highWatermark == 2")
    assert (k.ask("consume"), k.ask("consume")) == ("with-1 with-0", "")


def test_a_minimum_above_the_number_of_replicas_means_all_of_them() -> None:
    k = Cluster(minInsyncReplicas=5)
    assert k.ask("produce x") == "ok"
    k.do("crash n2")
    k.until("len(n1.isr) == 2")
    assert k.ask("produce y") == "NOT_ENOUGH_REPLICAS"


def test_a_waiting_write_times_out_below_the_minimum_and_is_committed_later() -> None:
    k = Cluster()
    k.do("drop every Fetch * -> n1")
    assert (k.ask("produce x"), k["n1"].isr) == ("REQUEST_TIMED_OUT", ("n1",))
    k.do("heal")
    k.until("n1.highWatermark == 1")


def test_before_3_7_the_watermark_goes_on_below_the_minimum() -> None:
    k = too_few_after_append()
    assert (k["c1"].answers[0].result, k.ask("consume")) == ("NOT_ENOUGH_REPLICAS_AFTER_APPEND", "x")


@for_each(("idempotence", "log"), [(True, "x"), (False, "x x")])
def test_a_write_that_is_sent_again_to_a_new_leader(idempotence: bool, log: str) -> None:
    k = Cluster(config={"options": {"client-kafka": {"idempotence": idempotence}}})
    k.do("request c1 produce x")
    k.until("len(n2.log) == 1")
    k.do("crash n1")
    k.until("c1.answered == 1")
    assert k.values("n2") == log


def test_without_retries_a_deposed_leaders_error_is_reported_though_the_record_survives() -> None:
    k = Cluster(config={"options": {"client-kafka": {"retries": False}}})
    k.do("drop every FetchResponse n1 -> n3", "request c1 produce x")
    k.until("len(n2.log) == 1")
    k.do("tell n3 elect n2")
    k.until("n2.highWatermark == 1 and c1.answered == 1")
    assert (k["c1"].answers[0].result, k.ask("consume")) == ("NOT_LEADER_OR_FOLLOWER", "x")


def test_a_consumer_beyond_the_log_is_told_so_and_can_seek() -> None:
    k = Cluster()
    k.ask("produce x")
    k.do("tell c1 seek 2")
    assert (k.ask("consume"), k["c1"].position) == ("OFFSET_OUT_OF_RANGE", 1)
    k.do("tell c1 seek 0")
    assert k.ask("consume") == "x"


# --- the ISR ------------------------------------------------------------------------------------------------


def test_a_silent_follower_stays_in_sync_until_it_lacks_a_record() -> None:
    k = Cluster()
    k.do("drop every Fetch n2 -> n1")
    k.wait(2500)
    assert len(k["n1"].isr) == 3
    assert (k.ask("produce x"), k["n1"].isr, k["n1"].leader_epoch) == ("ok", ("n1", "n3"), 0)


def test_a_follower_that_is_always_one_fetch_behind_stays_in_sync() -> None:
    k = Cluster(replicaLagTime="200ms")
    k.do("tell c1 acks 0", "load c1 10ms")
    k.wait(600)
    assert k.holds("rule('propose-shrink') == 0 and len(n2.log) < len(n1.log)")


@for_each(("offset", "alive", "joins"), [(2, NODES, True), (1, NODES, False), (2, ("n1", "n3"), False)])
def test_joining_takes_the_start_of_the_epoch_and_a_live_broker(offset: int, alive: Any, joins: bool) -> None:
    leader, s = broker("n1", [1, 1], Partition("n1", 2, ("n1", "n3")))
    s.alive = alive
    leader.on_fetch(s, "n2", Fetch(offset, 1, 2), Effects())
    assert (s.high_watermark, s.proposal is not None) == (0, joins)


def test_the_watermark_waits_for_a_caught_up_follower_that_cannot_be_proposed_yet() -> None:
    leader, s = broker("n1", [], Partition("n1", 0, ("n1",)))
    for follower in ("n2", "n3"):
        leader.on_fetch(s, follower, Fetch(0, None, 0), Effects())
    leader.append(s, (Record(0, "x"),), Effects())
    leader.on_fetch(s, "n2", Fetch(1, 0, 0), Effects())
    assert (leader.maximal_isr(s), s.high_watermark) == (("n1", "n2"), 0)


def test_a_leaving_replica_counts_until_the_answer_comes_and_a_repeated_request_changes_nothing() -> None:
    k = Cluster()
    k.do("drop every FetchResponse n1 -> n2", "drop every AlterPartitionResponse n3 -> n1")
    k.do("request c1 produce x")
    k.until("dropped('AlterPartitionResponse') == 2")
    assert (k["n3"].partition.isr, k["n1"].high_watermark) == (("n1", "n3"), 0)
    k.do("allow every AlterPartitionResponse n3 -> n1")
    k.until("n1.highWatermark == 1")
    assert k.holds(f"znode(zk, '{STATE}').version == 1 and n1.version == 1")


def test_a_new_controller_confirms_the_change_whose_answer_the_old_one_took_along() -> None:
    k = Cluster()
    k.do("drop every FetchResponse n1 -> n2", "drop every AlterPartitionResponse n3 -> n1")
    k.do("request c1 produce x")
    k.until("dropped('AlterPartitionResponse') == 1")
    k.do("drop every Call n3 -> zk", "tell c2 zk 'delete /controller'")
    k.until("n1.controllerEpoch == 2 and n1.proposal is none")
    assert "n2" not in k["n1"].isr
    assert not k.broken


def test_a_joining_replica_that_has_died_is_refused_and_counts_no_more() -> None:
    k = Cluster(
        firstIsr=["n1", "n3"], config={"script": [{"at": "0ms", "do": ["drop every AlterPartition * -> *"]}]}
    )
    k.until("n1.proposal is not none")
    k.do("crash n2", "request c1 produce x")
    k.until("'n2' not in n1.alive")
    assert k["n1"].high_watermark == 0
    k.do("heal")
    k.until("c1.answered == 1")
    assert (k["c1"].answers[0].result, k["n1"].isr) == ("ok", ("n1", "n3"))


# --- the controller -----------------------------------------------------------------------------------------


def test_the_first_live_member_of_the_isr_is_elected_not_the_longest_log() -> None:
    k = Cluster()
    k.do("drop every FetchResponse n1 -> n2", "request c1 produce x")
    k.until("len(n3.log) == 1")
    k.do("crash n1")
    k.until("n2.role == 'leader'")
    assert (k["n2"].leader_epoch, k["n2"].isr, k.values("n2")) == (1, ("n2", "n3"), "")


def test_an_operators_unclean_election_happens_only_without_a_leader() -> None:
    k = Cluster(minInsyncReplicas=1)
    k.do("drop every FetchResponse n1 -> *", "tell c2 elect-unclean")
    assert (k.ask("produce x"), k["n1"].leader_epoch) == ("ok", 0)
    k.do("crash n1")
    k.until("rule('no-leader') == 2")
    k.do("tell c2 elect-unclean")
    k.until("leader == n2")
    assert "kafka-promises-kept" in k.broken


def test_one_replica_of_three_goes_on_with_a_minimum_of_one() -> None:
    k = Cluster(minInsyncReplicas=1)
    k.do("crash n1", "crash n3")
    assert (k.ask("produce x"), k["n2"].isr) == ("ok", ("n2",))


def test_restarting_a_follower_raises_the_leader_epoch_however_quick_it_is() -> None:
    """As in Kafka's EpochDrivenReplicationProtocolAcceptanceTest."""
    k = Cluster(2, firstController="n1")
    k.do("crash n2", "restart n2")
    k.until("n2.role == 'follower' and len(n1.isr) == 2")
    assert k["n1"].leader_epoch == 1
    assert k.holds("rule('old-session') > 0")


def test_a_leader_whose_session_has_ended_leads_until_it_is_told() -> None:
    k = Cluster()
    k.do("cut n1 -- zk")
    k.until("n2.role == 'leader'")
    assert k["n1"].role == "leader"
    k.do("heal")
    k.until(f"n1.role == 'follower' and n2.isr == {ALL}")


def test_without_zookeeper_writes_go_on_but_the_isr_cannot_shrink() -> None:
    k = Cluster()
    k.do("crash zk")
    k.wait(1000)
    assert k.ask("produce x") == "ok"
    k.do("crash n2")
    assert k.ask("produce y") == "REQUEST_TIMED_OUT"
    k.do("restart zk")
    k.until("n1.highWatermark == 2")


@for_each("line", [f"set {STATE} junk", f"delete {STATE}", "deleteall /brokers", "set /controller_epoch -x"])
def test_znodes_that_are_changed_by_hand_raise_nothing(line: str) -> None:
    k = Cluster()
    k.do(f"tell c1 zk '{line}'")
    k.wait(300)
    k.do("crash n1")
    k.wait(1200)
    assert k.holds("sent('Call') < 200")


# --- disks --------------------------------------------------------------------------------------------------


@for_each(
    ("fault", "options", "left"),
    [("crash", {}, "x y"), ("powerloss", {}, "x"), ("powerloss", {"flushEveryWrite": True}, "x y")],
)
def test_only_a_power_loss_takes_what_is_not_flushed(fault: str, options: dict[str, Any], left: str) -> None:
    k = Cluster(**options)
    k.ask("produce x")
    k.do("tell n2 flush")
    k.ask("produce y")
    k.do(f"{fault} n2", "restart n2")
    assert k.values("n2") == left
    k.until("n1.leaderEpoch == 1 and len(n1.isr) == 3")
    assert (k.values("n2"), k.broken) == ("x y", set())


# --- eligible leader replicas -------------------------------------------------------------------------------


def last_two_down(first: str) -> Cluster:
    """x is committed on n1 and n2. Then n2 goes down by this command, and n1 loses power."""
    k = Cluster(eligibleLeaderReplicas=True)
    k.do("drop every FetchResponse n1 -> n3")
    k.ask("produce x")
    k.do(first)
    k.until("n1.isr == ['n1']")
    assert (k["n3"].partition.elr, k["n1"].leader_epoch) == (("n2",), 0)
    k.do("powerloss n1", "heal")
    k.until("n3.partition.isr == [] and n3.partition.elr == ['n1', 'n2']")
    return k


def test_an_eligible_replica_that_was_shut_down_cleanly_is_waited_for() -> None:
    k = last_two_down("tell n2 stop-broker")
    k.do("restart n1")
    k.until("n1.role == 'follower'")
    assert (k["n1"].leader, k["n3"].partition.elr) == (None, ("n2",))
    k.do("tell n2 start-broker")
    k.until(f"n2.isr == {ALL}")
    assert (k["n3"].partition.elr, k.values("n1"), k.broken) == ((), "x", set())


def test_after_as_many_unclean_shutdowns_as_the_minimum_the_last_leader_is_elected() -> None:
    k = last_two_down("crash n2")
    k.do("restart n2", "restart n1")
    k.until("n1.role == 'leader'")
    assert "kafka-promises-kept" in k.broken


@pytest.mark.parametrize("seed", sampled(range(40), 3))
def test_eligible_replicas_survive_fewer_power_losses_than_the_minimum(seed: int) -> None:
    chaos = brokers(
        seed, ("pause", "cut", "partition", "loss"), eligibleLeaderReplicas=True, minInsyncReplicas=2
    )
    chaos.aimed = False
    chaos.run(60)
    chaos.execute("powerloss leader")
    chaos.run(40)
    chaos.recover()
    assert not any(chaos.sim.cluster.broken.values())


# --- truncation ---------------------------------------------------------------------------------------------


def reconcile(
    follower_log: list[int], leader_log: list[int], epoch: int, kind: Any = Kafka
) -> tuple[int, int]:
    """Return how many records the follower keeps, and how often it cuts."""
    partition = Partition("n1", epoch, ("n1",))
    leader, led = broker("n1", leader_log, partition, kind)
    follower, s = broker("n2", follower_log, partition, kind)
    cuts = 0
    while True:
        leader.on_fetch(led, "n2", follower.next_fetch(s), out := Effects())
        diverged = [m for m in sent(out) if getattr(m, "diverging", None)]
        if not diverged:
            return len(s.log), cuts
        follower.on_fetch_response(s, "n1", diverged[0], Effects())
        cuts += 1


@for_each(
    ("follower", "leader", "epoch", "keeps", "cuts", "asking_once_keeps"),
    [
        ([1, 1], [1, 1, 1], 2, 2, 0, 2),
        ([1, 1, 1, 1], [1, 1], 2, 2, 1, 2),
        ([0, 0], [0, 1], 1, 1, 1, 1),
        ([1, 1, 2], [1, 1, 1, 3], 3, 2, 1, 3),
        ([0, 1, 3], [0, 2, 2, 2, 4, 4], 4, 1, 2, 3),
        ([2, 2], [1, 3], 3, 0, 1, 1),
        ([1, 3], [0, 2, 4], 4, 0, 2, 2),
    ],
)
def test_what_a_follower_keeps(
    follower: list[int], leader: list[int], epoch: int, keeps: int, cuts: int, asking_once_keeps: int
) -> None:
    assert reconcile(follower, leader, epoch) == (keeps, cuts)
    assert reconcile(follower, leader, epoch, PROTOCOL.actor_named("kafka-cuts-once"))[0] == asking_once_keeps


def test_a_follower_keeps_exactly_the_common_prefix_after_any_unclean_elections() -> None:
    rng = Random(1)
    for _ in range(300):
        logs: list[list[int]] = [[], [], []]
        for epoch in range(rng.randint(1, 8)):
            leader = rng.randrange(3)
            logs[leader] = logs[leader] + [epoch] * rng.randint(0, 3)
            if rng.random() < 0.5:
                other = (leader + 1) % 3
                logs[other] = logs[leader][: rng.randint(0, len(logs[leader]))]
        follower, led = logs[(leader + 2) % 3], logs[leader]
        common = len([*takewhile(lambda pair: pair[0] == pair[1], zip(follower, led, strict=False))])
        assert reconcile(follower, led, epoch)[0] == common, (follower, led)


@for_each(("mutant", "agree"), [(None, True), ("kafka-cuts-to-watermark", False)])
def test_without_epochs_two_logs_differ_for_ever_after_a_power_loss(mutant: str | None, agree: bool) -> None:
    mutants = {"mutants": {"kafka": mutant} if mutant else {}}
    k = Cluster(2, mutants, minInsyncReplicas=1, checkpointInterval="100ms")
    k.ask("produce m1")
    k.do("tell n2 flush")
    k.ask("produce m2")
    k.until("n1.checkpoint == 2 and n2.checkpoint > 0")
    k.do("tell n1 flush", "powerloss n1", "powerloss n2", "restart n2")
    k.ask("produce m3")
    k.do("restart n1")
    k.until("len(n2.isr) == 2")
    assert (k.values("n2"), k.values("n1")) == ("m1 m3", "m1 m3" if agree else "m1 m2")


# --- the cluster --------------------------------------------------------------------------------------------


def test_zookeeper_runs_apart_and_another_protocol_on_the_brokers_machines() -> None:
    k = Cluster(config={"services": ["kafka", "raft"]})
    running = {name: [p.service for p in k.sim.cluster.machines[name].processes] for name in ("n1", "zk")}
    assert running == {"n1": ["kafka", "raft"], "zk": ["kafka", "zookeeper"]}
    k.do("request c1 put x 1", "request c1 produce x")
    k.until("n1.highWatermark == 1 and n3.data.x == '1'")
    for command in ("request c1 put x 1 at zk", "tell c1 connect n1"):
        with pytest.raises(Refused, match="zk"):
            k.do(command)


@for_each(
    ("values", "code"),
    [
        ({"nodes": 1}, "no-brokers"),
        ({"options": {"kafka": {"firstIsr": ["n5"]}}}, "not-a-broker"),
        ({"options": {"kafka": {"eligibleLeaderReplicas": True, "strictMinIsr": False}}}, "elr-needs-strict"),
        ({"initial": {"n1": {"kafka": {"log": [0, 1]}}}}, "initial-value"),
        ({"initial": {"n1": {"zookeeper": {}}}}, "service-not-here"),
    ],
)
def test_a_cluster_that_cannot_be_is_refused(values: dict[str, Any], code: str) -> None:
    with pytest.raises(Refused) as refused:
        read_config({"services": ["kafka"]} | values)
    assert refused.value.code == code


def test_every_schedule_is_not_searched() -> None:
    with pytest.raises(Refused, match="zookeeper"):
        cluster_of("kafka", Limits(3, (), 0, 0))


def test_an_order_that_makes_no_sense_is_refused() -> None:
    k = Cluster()
    for command, code in {
        "tell n1 elect n2": "not-the-controller", "tell n3 elect n1": "not-electable",
        "tell zk flush": "no-broker-runs", "tell n1 start-broker": "broker-not-stopped",
        "tell c1 acks 2": "bad-acks", "tell c1 seek -1": "bad-offset",
    }.items():  # fmt: skip
        with pytest.raises(Refused) as refused:
            k.do(command)
        assert refused.value.code == code


@pytest.mark.parametrize("seed", sampled(range(60), 3))
def test_the_laws_hold_under_random_faults_and_all_replicas_recover(seed: int) -> None:
    chaos = brokers(seed)
    chaos.run(chaos.rounds)
    chaos.recover()
    assert not any(chaos.sim.cluster.broken.values())


@pytest.mark.ci
@pytest.mark.parametrize("mutant", sampled(PROTOCOL.mutants, 1))
def test_a_hunt_finds_the_known_bug(mutant: str, monkeypatch: pytest.MonkeyPatch) -> None:
    if mutant in ("kafka-cuts-once", "kafka-fetches-unfenced"):  # the other trials would only take time
        monkeypatch.setitem(PROTOCOLS, "kafka", replace(PROTOCOL, trials=(QUICK_ELECTIONS,)))
    assert any(progress.found for progress in hunt("kafka", mutant=mutant, runs=1000))
