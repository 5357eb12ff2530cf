"""The controller of Kafka, before KRaft (KafkaZkClient): one broker decides for all who leads each partition.

`/controller` is ephemeral, and says who it is; `/controller_epoch` stays, and rises with each. Whatever the
controller writes goes together with a check that nobody has raised the epoch since: one that was paused, and
does not know that it was replaced, writes nothing more. Brokers refuse its requests by the same number.
"""

from __future__ import annotations

import json

from protocols.numerals import whole_number
from protocols.zookeeper.errors import Code, ZooKeeperError
from protocols.zookeeper.operations import EPHEMERAL, OPEN, Check, Create, Operation, SetData
from protocols.zookeeper.programs import PAUSE, Zk
from protocols.zookeeper.recipes.retrying import create_if_missing, disown
from protocols.zookeeper.recipes.waiting import until_gone

CONTROLLER, EPOCH = "/controller", "/controller_epoch"
PARTITION = "/brokers/topics/logs/partitions/0"
EVERY = 300_000
"""Virtual microseconds between two decisions."""


async def kafka_controller(zk: Zk, broker: int, decisions: int = 10) -> None:
    """Broker number `broker` stands for controller. As the controller it says so often who leads the
    partition `logs-0`, then resigns."""
    await zk.retry(zk.ensure, PARTITION)
    await create_if_missing(zk, f"{PARTITION}/state")
    await create_if_missing(zk, EPOCH, b"0")
    while True:
        try:
            epoch, version = await elect(zk, broker)
            if epoch and await control(zk, broker, epoch, version, decisions):
                return
            await until_gone(zk, CONTROLLER)
        except ZooKeeperError as e:
            if e.code != Code.SESSION_EXPIRED:
                raise


async def elect(zk: Zk, broker: int) -> tuple[int, int]:
    """Stand for controller, and return the new epoch and the version of its znode, or zeros if another broker
    was quicker. Both steps need the version that was read first."""
    data, stat = await zk.retry(zk.get, EPOCH)
    epoch = (whole_number((data or b"").decode(errors="replace")) or 0) + 1  # anybody may have written it
    me = json.dumps({"version": 1, "brokerid": broker}).encode()
    try:
        await zk.multi(Check(EPOCH, stat.version), Create(CONTROLLER, me, OPEN, EPHEMERAL))
        raised = await zk.set(EPOCH, str(epoch).encode(), stat.version)
    except ZooKeeperError as e:
        if e.code not in (Code.NODE_EXISTS, Code.BAD_VERSION, Code.CONNECTION_LOSS):
            raise
        await zk.retry(zk.sync, CONTROLLER)
        there = await zk.retry(zk.exists, CONTROLLER)
        if there is not None and there.ephemeral_owner == zk.session:
            await disown(zk, CONTROLLER)  # half of it was done: from the beginning
        return 0, 0
    zk.say(f"broker {broker} is the controller, epoch {epoch}")
    return epoch, raised.version


async def control(zk: Zk, broker: int, epoch: int, version: int, decisions: int) -> bool:
    """Make the controller's decisions, and return whether all were made before another controller came."""
    for number in range(decisions):
        state = {"controller_epoch": epoch, "leader": broker, "leader_epoch": number, "isr": [broker]}
        write = SetData(f"{PARTITION}/state", json.dumps(state).encode())
        if not await retry_until_done(zk, Check(EPOCH, version), write):
            zk.say(f"broker {broker} is refused: there is a controller of a later epoch than {epoch}")
            return False
        zk.say(f"epoch {epoch}: broker {broker} leads logs-0")
        await zk.sleep(EVERY)
    await disown(zk, CONTROLLER)
    zk.say(f"broker {broker} resigns")
    return True


async def retry_until_done(zk: Zk, *operations: Operation) -> bool:
    """Repeat the operations, on a new session too, until they are done or the epoch has risen
    (retryRequestUntilConnected)."""
    while True:
        try:
            await zk.multi(*operations)
        except ZooKeeperError as e:
            if e.code == Code.BAD_VERSION:
                return False
            if e.code not in (Code.CONNECTION_LOSS, Code.SESSION_EXPIRED):
                raise
        else:
            return True
        await zk.sleep(PAUSE)
