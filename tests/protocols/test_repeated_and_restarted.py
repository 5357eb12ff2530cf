"""Nodes of TCC, Saga, Ricart-Agrawala and the snapshot, one input at a time: doubled and stale messages, and
restarts from nothing but the last save."""

from protocols.client import ClientReply, ClientRequest
from protocols.key_value import Command
from protocols.ricart_agrawala.actor import Mutex, MutexOptions
from protocols.ricart_agrawala.messages import Reply, Request
from protocols.saga.actor import SagaNode, SagaOptions
from protocols.saga.messages import Compensate, Compensated, Release, Released, Step, Stepped
from protocols.snapshot.actor import BankOptions, Branch, Record
from protocols.snapshot.messages import Marker, Money
from protocols.tcc import Tcc, TccOptions
from protocols.tcc.messages import Cancel, Confirm, Finished, Tried, Try
from tests.protocols.one_node import SAVE, Node


class Coordinator(Node):
    def is_asked(self, client="c1", serial=1):
        return self.hears(client, ClientRequest(Command("transfer", "", "10", client, serial)))


def to_both(message):
    return [("n2", message), ("n3", message)]


def told(result, client="c1"):
    return client, ClientReply(1, "ok", result)


def test_tcc_counts_each_answer_once_and_repeats_its_decision_to_those_missing():
    n1, confirm = Coordinator(Tcc, "n1", TccOptions()), Confirm("t1", 10)
    assert n1.is_asked() == [SAVE, *to_both(Try("t1", 10))]
    assert n1.is_asked() == n1.hears("n2", Tried("t1", True)) == n1.hears("n2", Tried("t1", True)) == []
    assert n1.hears("n3", Tried("t1", True)) == [SAVE, told("committed"), *to_both(confirm)]
    assert n1.timers == {"retry": True, "try": False}
    assert n1.hears("n3", Tried("t1", False)) == []
    assert (n1.restarts(), n1.is_asked()) == (to_both(confirm), [told("committed")])
    assert n1.hears("n2", Finished("t1")) == n1.hears("n2", Finished("t1")) == []
    assert (n1.rings("retry"), n1.timers) == ([("n3", confirm)], {"retry": True})
    assert (n1.hears("n3", Finished("t1")), n1.timers) == ([SAVE], {"retry": False})
    assert n1.restarts() == n1.hears("n3", Finished("t1")) == []
    assert n1.is_asked(serial=2) == [SAVE, *to_both(Try("t2", 10))]
    assert n1.restarts() == [SAVE, ("c1", ClientReply(2, "ok", "aborted")), *to_both(Cancel("t2", 10))]


def test_a_later_tcc_transaction_neither_puts_off_the_timers_nor_is_cut_short():
    n1 = Coordinator(Tcc, "n1", TccOptions())
    n1.is_asked()
    n1.is_asked("c2")
    assert n1.timers == {}
    assert n1.rings("try") == [SAVE, told("aborted"), *to_both(Cancel("t1", 10))]
    assert n1.timers == {"retry": True, "try": True}
    assert n1.rings("retry") == to_both(Cancel("t1", 10))
    assert n1.hears("n2", Tried("t2", False)) == [SAVE, told("aborted", "c2"), *to_both(Cancel("t2", 10))]
    assert n1.timers == {"try": False}
    n1.hears("n2", Finished("t1"))
    assert (n1.hears("n3", Finished("t1")), n1.timers) == ([SAVE], {})


def test_a_tcc_participant_reserves_all_that_it_has_and_never_forgets_a_reservation():
    n2 = Node(Tcc, "n2", TccOptions(balance=10, fence_limit=2))
    assert n2.hears("n1", Try("t1", 11)) == [("n1", Tried("t1", False))]
    assert n2.hears("n1", Try("t2", 10)) == [SAVE, ("n1", Tried("t2", True))]
    for txn in ("t3", "t4", "t5"):
        assert n2.hears("n1", Cancel(txn, 1)) == [SAVE, ("n1", Finished(txn))]
    n2.restarts()
    assert n2.hears("n1", Confirm("t2", 10)) == [SAVE, ("n1", Finished("t2"))]
    n2.restarts()
    assert (n2.state.forgotten, list(n2.state.fence), n2.state.accounts["A"].spent) == (3, ["t4", "t5"], 10)
    assert n2.hears("n1", Confirm("t2", 10)) == [("n1", Finished("t2"))]
    assert n2.hears("n1", Try("t3", 0)) == []


def test_a_saga_takes_only_the_answer_to_the_step_that_is_under_way():
    n1, second, undo = (
        Coordinator(SagaNode, "n1", SagaOptions()),
        Step("t1", 2, 10, 0),
        Compensate("t1", 1, 10),
    )
    assert n1.is_asked() == [SAVE, ("n2", Step("t1", 1, 10, 0))]
    assert n1.hears("n2", Compensated("t1", 1)) == n1.hears("n2", Released("t1")) == []
    assert n1.hears("n2", Stepped("t1", 1, True)) == [SAVE, ("n3", second)]
    assert (n1.hears("n2", Stepped("t1", 1, True)), n1.restarts()) == ([], [("n3", second)])
    assert n1.hears("n3", Stepped("t1", 2, False)) == [SAVE, ("n2", undo)]
    assert n1.hears("n2", Stepped("t1", 1, True)) == n1.hears("n3", Compensated("t1", 2)) == []
    assert n1.restarts() == n1.rings("retry") == [("n2", undo)]
    assert (n1.hears("n2", Compensated("t1", 1)), n1.timers) == ([SAVE, told("aborted")], {"retry": False})
    assert n1.restarts() == []
    assert (n1.is_asked("c2"), n1.timers) == ([SAVE, ("n2", Step("t2", 1, 10, 1))], {"retry": True})
    assert (n1.is_asked("c3"), n1.timers) == ([SAVE, ("n2", Step("t3", 1, 10, 1))], {})
    assert (n1.hears("n2", Stepped("t3", 1, False)), n1.timers) == ([SAVE, told("aborted", "c3")], {})


def test_a_saga_with_locks_ends_when_each_participant_has_released():
    n1 = Coordinator(SagaNode, "n1", SagaOptions(lock=True))
    n1.is_asked()
    n1.hears("n2", Stepped("t1", 1, True))
    assert n1.hears("n3", Stepped("t1", 2, True)) == [SAVE, told("committed"), *to_both(Release("t1"))]
    assert n1.restarts() == to_both(Release("t1"))
    assert n1.hears("n2", Released("t1")) == n1.hears("n2", Released("t1")) == []
    assert n1.rings("retry") == [("n3", Release("t1"))]
    assert (n1.hears("n3", Released("t1")), n1.restarts()) == ([SAVE], [])


def test_a_sagas_participant_does_each_thing_once_though_it_restarts_after_each():
    n2 = Node(SagaNode, "n2", SagaOptions(balance=10, lock=True))
    for message, saves, answer, balance in (
        (Step("t1", 1, 10), True, Stepped("t1", 1, True), 0),
        (Step("t1", 1, 10), False, Stepped("t1", 1, True), 0),
        (Release("t2"), False, Released("t2"), 0),
        (Step("t2", 1, 1), False, None, 0),
        (Release("t1"), True, Released("t1"), 0),
        (Step("t2", 1, 1), True, Stepped("t2", 1, False), 0),
        (Compensate("t2", 1, 1), False, Compensated("t2", 1), 0),
        (Compensate("t1", 1, 10), True, Compensated("t1", 1), 10),
        (Compensate("t1", 1, 10), False, Compensated("t1", 1), 10),
        (Step("t1", 1, 10), False, Stepped("t1", 1, True), 10),
        (Step("t2", 1, 1), False, Stepped("t2", 1, False), 10),
    ):
        assert n2.hears("n1", message) == [SAVE] * saves + [("n1", answer)] * bool(answer), message
        n2.restarts()
        assert n2.state.accounts == {"A": balance}, message


def test_mutual_exclusion_orders_equal_numbers_by_node_and_ignores_old_messages():
    n2 = Node(Mutex, "n2", MutexOptions())
    assert [n2.hears("n1", Request(it)) for it in (4, 2)] == [[("n1", Reply(it))] for it in (4, 2)]
    assert (n2.rings("want"), n2.rings("want")) == ([("n1", Request(5)), ("n3", Request(5))], [])
    assert (n2.hears("n1", Request(5)), n2.hears("n3", Request(5))) == ([("n1", Reply(5))], [])
    for src, number in (("n1", 5), ("n1", 5), ("n3", 4)):
        n2.hears(src, Reply(number))
    assert not n2.state.inside
    n2.hears("n3", Reply(5))
    assert n2.state.inside
    assert n2.hears("n3", Request(1)) == n2.hears("n1", Request(3)) == []
    assert n2.rings("leave") == [("n3", Reply(5)), ("n1", Reply(3))]
    assert (n2.state.inside, n2.state.deferred, n2.timers) == (False, {}, {"want": True})


def test_a_snapshot_counts_for_a_channel_only_what_was_sent_before_its_marker():
    n1 = Node(Branch, "n1", BankOptions())
    n1.hears("n3", Money(1, 1))
    assert n1.hears("n2", Marker(1, 1)) == to_both(Marker(1, 1))
    overtaking = [Money(4, 400), Marker(3, 1), Marker(3, 1), Money(1, 1), Money(2, 20), Money(2, 20)]
    for src, message in (("n2", Money(2, 5000)), ("n2", Marker(1, 1)), *(("n3", it) for it in overtaking)):
        assert n1.hears(src, message) == []
    record = Record(1001, {"n2": 0, "n3": 0}, {"n2": 0, "n3": 1}, {"n2": 0, "n3": 20}, ())
    assert (n1.state.records, n1.state.balance, n1.state.early) == ({1: record}, 6421, {})
    for snapshot in range(2, 7):
        n1.hears("n2", Marker(snapshot + 1, snapshot))
    assert (n1.hears("n3", Marker(5, 1)), list(n1.state.records)) == ([], [2, 3, 4, 5, 6])
