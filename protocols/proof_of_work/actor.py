"""Proof of work: Nakamoto, "Bitcoin: A Peer-to-Peer Electronic Cash System" (2008), sections cited.

Miners collect payments into blocks, and look for a proof of work: pure luck, so the time until one is found
is exponential, and shorter the more `power` a miner has (section 4). Whoever finds a block broadcasts it, and
all go on from the longest chain that they know; of two that are as long, from the one that came first, and
they keep the other in case it becomes longer (section 5). Then the blocks of the shorter one are undone,
payments and all. So a payment is never final, only ever less likely to go: the receiver waits for
`confirmations` blocks.

A miner may keep its blocks to itself. With `selfish` one follows Eyal & Sirer, "Majority is not enough"
(2014): it publishes only as much as makes the others' work worthless. `tell n1 attack coin` begins the attack
of section 11: it spends a coin once more, on a secret branch, until `tell n1 publish`.

Left out: the adjustment of the difficulty, rewards, signatures, scripts, and Merkle trees. Blocks that are
buried under `KEPT` others are settled, and what they spent is forgotten: who was away for longer cannot catch
up.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Annotated, Any, Literal

import msgspec

from protocols.actor import Actor, Effects, Exponential, Impossible, Persistent, Span, State, Volatile
from protocols.client import ClientReply, ClientRequest
from protocols.key_value import Command
from protocols.proof_of_work.messages import GENESIS, Block, Found, GetBlocks, NewPayment, Payment, next_block

KEPT = 200
"""Blocks of its chain, and others, that a miner keeps at least."""

# --- state --------------------------------------------------------------------------------------------------


class MinerState(State):
    role: Volatile[Literal["", "miner", "selfish", "attacker"]] = ""
    chain: Persistent[tuple[Block, ...]] = (GENESIS,)
    others: Volatile[dict[str, Block]] = {}
    """Blocks that are not on its chain, or not yet."""
    pool: Volatile[tuple[Payment, ...]] = ()
    asked: Volatile[tuple[Payment, ...]] = ()
    """What its clients wait for."""
    hidden: Volatile[int] = 0
    """How many of its latest blocks nobody else has been told of."""
    public: Volatile[int] = 0
    """The greatest height that everybody knows."""
    undone: Volatile[int] = 0


class MinerOptions(msgspec.Struct, frozen=True, rename="camel", forbid_unknown_fields=True):
    """`interval`: between two blocks of all miners together, on average. `power`: of each miner, 1 unless it
    is told."""

    interval: Span = Span(250_000)
    power: dict[str, Annotated[int, msgspec.Meta(ge=0, le=1000)]] = {}
    confirmations: Annotated[int, msgspec.Meta(ge=1, le=20)] = 2
    selfish: str = ""


class Miner(Actor[MinerState, MinerOptions]):
    """One miner."""

    messages = (NewPayment, Found, GetBlocks, ClientRequest)
    timers = ("mine",)
    work_timers = timers
    operations = {"pay": ("key", "value")}
    orders = {"attack": ("coin",), "publish": ()}

    @classmethod
    def check(cls, members: tuple[str, ...], options: MinerOptions) -> None:
        for name in (*options.power, *([options.selfish] if options.selfish else [])):
            if name not in members:
                raise Impossible("unknown-miner", name=name[:60], known=", ".join(members))
        if not any(options.power.get(name, 1) for name in members):
            raise Impossible("no-power")

    @classmethod
    def workload(cls, number: int) -> Command:
        return Command("pay", f"coin{number}", ("ann", "bob")[number % 2])

    def initial(self, durable: Mapping[str, Any]) -> MinerState:
        return msgspec.convert(dict(durable), MinerState, strict=True)

    def start(self, s: MinerState, out: Effects) -> None:
        s.role = "selfish" if self.me == self.options.selfish else "miner"
        s.public = s.chain[-1].height
        self.set_mining_timer(out)

    # --- mining (section 4) -------------------------------------------------------------------------------

    def set_mining_timer(self, out: Effects) -> None:
        """Set the timer for the next block. Mining has no memory, so nothing is lost when the block to build
        on changes."""
        total = sum(self.options.power.get(name, 1) for name in self.members)
        power = self.options.power.get(self.me, 1)
        if power:
            out.set_timer("mine", Exponential(self.options.interval.low * total / power))

    def on_mine_timeout(self, s: MinerState, out: Effects) -> None:
        self.set_mining_timer(out)
        block = next_block(s.chain[-1], self.me, self.unspent_payments(s))
        out.explain("found", block=block.id, height=block.height, payments=len(block.payments))
        racing = s.role == "selfish" and s.hidden == 0 and s.chain[-1].miner == self.me
        self.extend(s, s.chain, (block,), out)
        s.hidden += 1
        if s.role == "miner" or (racing and block.height == s.public + 1 and self.rival(s, s.public)):
            self.publish(s, s.hidden, out)
        else:
            out.explain("withhold", block=block.id, hidden=s.hidden)

    def unspent_payments(self, s: MinerState) -> tuple[Payment, ...]:
        """Return the waiting payments whose coin is not spent yet, either on the chain or by an earlier one
        of them."""
        coins = {p.coin for block in s.chain for p in block.payments} if s.pool else set[str]()
        chosen = []
        for payment in s.pool:
            if self.is_valid(payment, coins):
                chosen.append(payment)
                coins.add(payment.coin)
        return tuple(chosen)

    def is_valid(self, payment: Payment, spent: set[str]) -> bool:
        """Return whether the payment's coin is not spent yet: the earliest payment of a coin is the one that
        counts (section 2)."""
        return payment.coin not in spent

    def publish(self, s: MinerState, count: int, out: Effects) -> None:
        """Broadcast the oldest `count` of the blocks that it has kept."""
        first = len(s.chain) - s.hidden
        blocks = s.chain[first : first + count]
        s.hidden -= count
        s.public = max(s.public, blocks[-1].height)
        out.explain("publish", block=blocks[-1].id, height=blocks[-1].height, count=count)
        for name in self.peers:
            out.send(name, Found(blocks))

    # --- the longest chain (section 5) --------------------------------------------------------------------

    def on_found(self, s: MinerState, src: str, m: Found, out: Effects) -> None:
        last = m.blocks[-1]
        before, s.public = s.public, max(s.public, last.height)
        highest = s.public == last.height and not any(block.parent == last.id for block in s.others.values())
        if last.parent == s.chain[-1].id and highest and s.role != "attacker" and not s.hidden:  # as most are
            self.adopt(s, [last], out)
            return
        mine = {block.id for block in s.chain}
        new = {block.id: block for block in m.blocks if block.id not in mine and block.id not in s.others}
        if not new:
            out.explain("known", sender=src)
            return
        s.others = {**s.others, **new}
        branch = self.branch(s, last)
        s.public = before  # until it has all blocks up to there
        if branch is not None:
            branch = self.longest_branch(s, branch)
            last = branch[-1]
            s.public = max(before, last.height)
        self.choose_chain(s, src, last, branch, before, out)

    def choose_chain(
        self, s: MinerState, src: str, last: Block, branch: list[Block] | None, before: int, out: Effects
    ) -> None:
        """Act on the branch that leads to `last`, which is None while a block of it is missing. `before` is
        the height that everybody knew until now."""
        if branch is None:
            out.explain("missing", sender=src, block=last.id)
            out.send(src, GetBlocks(tuple(block.id for block in s.chain[-KEPT:])))
        elif s.role == "attacker":
            out.explain("ignore", block=last.id, height=last.height)
        elif s.hidden and last.height > before:
            self.respond(s, branch, before, out)
        elif self.is_better((branch := self.longest_branch(s, branch))[-1], s.chain[-1]):
            self.adopt(s, branch, out)
        else:
            out.explain("keep-first", block=last.id, miner=last.miner, height=last.height)

    def longest_branch(self, s: MinerState, branch: list[Block]) -> list[Block]:
        """Return the longest branch of which the miner knows every block, if that is longer than `branch`;
        else `branch`. A block may have come before its parent, and waited for it."""
        higher = [block for block in s.others.values() if block.height > branch[-1].height]
        for block in sorted(higher, key=lambda block: -block.height):
            if (found := self.branch(s, block)) is not None:
                return found
        return branch

    def is_better(self, new: Block, old: Block) -> bool:
        """Return whether the new chain is longer. If both are equally long, the first one stays."""
        return new.height > old.height

    def branch(self, s: MinerState, last: Block) -> list[Block] | None:
        """Return the blocks that lead from the miner's own chain to `last`, or None if one is missing."""
        mine, found = {block.id for block in s.chain}, [last]
        while found[0].parent not in mine:
            parent = s.others.get(found[0].parent)
            if parent is None:
                return None
            found.insert(0, parent)
        return found

    def adopt(self, s: MinerState, branch: list[Block], out: Effects) -> None:
        """Switch to a longer branch. Blocks of the old branch alone are undone, and their payments wait
        again."""
        at = next(i for i in reversed(range(len(s.chain))) if s.chain[i].id == branch[0].parent)
        undone, last = s.chain[at + 1 :], branch[-1]
        if undone:
            back = tuple(p for block in undone for p in block.payments)
            out.explain("reorganise", block=last.id, count=len(undone), payments=back)
            s.undone += len(undone)
            s.others = {**s.others, **{block.id: block for block in undone}}
            s.pool = (*back, *s.pool)
            s.hidden = 0
        else:
            out.explain("adopt", block=last.id, miner=last.miner, height=last.height)
        self.extend(s, s.chain[: at + 1], tuple(branch), out)

    def extend(
        self, s: MinerState, chain: tuple[Block, ...], blocks: tuple[Block, ...], out: Effects
    ) -> None:
        s.chain = (*chain, *blocks)
        if len(s.chain) > 2 * KEPT and not s.hidden:
            s.chain = s.chain[-KEPT:]
        if s.pool:
            spent = {p.coin for block in blocks for p in block.payments}
            s.pool = tuple(p for p in s.pool if p.coin not in spent)
        if s.others:
            ids = {block.id for block in blocks}
            s.others = {name: block for name, block in s.others.items() if name not in ids}
        if len(s.others) > 2 * KEPT:
            s.others = dict(list(s.others.items())[-KEPT:])
        out.save(s)
        self.answer(s, out)

    def on_get_blocks(self, s: MinerState, src: str, m: GetBlocks, out: Effects) -> None:
        """Send all published blocks after the latest one that both miners know."""
        common = max((i for i, block in enumerate(s.chain) if block.id in m.have), default=0)
        blocks = s.chain[common + 1 : len(s.chain) - s.hidden]
        out.explain("send-blocks", peer=src, count=len(blocks))
        if blocks:
            out.send(src, Found(blocks))

    # --- payments -----------------------------------------------------------------------------------------

    def on_client_request(self, s: MinerState, src: str, m: ClientRequest, out: Effects) -> None:
        c = m.command
        payment = Payment(c.key, c.value, c.client, c.serial)
        if payment not in s.asked:
            s.asked += (payment,)
            out.explain("pay", client=src, coin=c.key, to=c.value, confirmations=self.options.confirmations)
            if self.wait(s, payment):
                for name in self.peers:
                    out.send(name, NewPayment(payment))
        self.answer(s, out)

    def on_new_payment(self, s: MinerState, src: str, m: NewPayment, out: Effects) -> None:
        out.explain("collect", coin=m.payment.coin, to=m.payment.to)
        self.wait(s, m.payment)

    def wait(self, s: MinerState, payment: Payment) -> bool:
        """Add a payment to those that wait for a block, and return whether it is new here."""
        known = payment in s.pool or any(payment in block.payments for block in s.chain)
        s.pool = s.pool if known else (*s.pool, payment)
        return not known

    def answer(self, s: MinerState, out: Effects) -> None:
        """Answer the clients whose payments are settled: when enough blocks confirm the payment, or another
        payment of the same coin."""
        deep = s.chain[-1].height + 1 - self.options.confirmations
        for payment in s.asked:
            old = (p for block in s.chain if block.height <= deep for p in block.payments)
            found = next((p for p in old if p.coin == payment.coin), None)
            if found is not None:
                s.asked = tuple(p for p in s.asked if p != payment)
                result = "paid" if found == payment else "spent already"
                out.explain("confirmed", client=payment.client, coin=payment.coin, result=result)
                out.send(payment.client, ClientReply(payment.serial, "ok", result))

    # --- miners that keep blocks to themselves ------------------------------------------------------------

    def respond(self, s: MinerState, branch: list[Block], public: int, out: Effects) -> None:
        """Answer, as the selfish pool, a block that others have found (Eyal & Sirer, algorithm 1). What it
        does depends on how many blocks it led by. It answers several blocks that come together as if they had
        come one by one."""
        lead, news = s.chain[-1].height - public, branch[-1].height - public
        if lead < news:
            self.adopt(s, branch, out)
        else:
            out.explain("respond", lead=lead)
            self.publish(s, s.hidden if lead - news < 2 else news, out)

    def rival(self, s: MinerState, height: int) -> bool:
        """Return whether others know another block of that height: a tie."""
        return any(block.height == height for block in s.others.values())

    def order_attack(self, s: MinerState, args: tuple[str, ...], out: Effects) -> None:
        """Spend a coin once more, on a branch that nobody sees (section 11)."""
        (coin,) = args
        if s.role == "attacker":
            raise Impossible("already-attacking", node=self.me)
        at = self.parting(s, coin)
        out.explain("attack", coin=coin)
        s.role = "attacker"
        left, s.chain = s.chain[at:], s.chain[:at]
        s.hidden = max(s.hidden - len(left), 0)
        s.others = {**s.others, **{block.id: block for block in left}}
        waiting = (*(p for block in left for p in block.payments), *s.pool)
        s.pool = (Payment(coin, self.me), *(p for p in waiting if p.coin != coin))

    def parting(self, s: MinerState, coin: str) -> int:
        """Return the height at which the secret branch begins: before the block with the payment that it
        takes back."""
        spent = (i for i, block in enumerate(s.chain) if any(p.coin == coin for p in block.payments))
        at = next(spent, len(s.chain))
        if at == 0:
            raise Impossible("coin-settled", coin=coin[:60])
        return at

    def order_publish(self, s: MinerState, args: tuple[str, ...], out: Effects) -> None:
        """Publish the secret branch, and end the attack. The branch counts if it is longer by now; else the
        attack has failed."""
        if s.role != "attacker":
            raise Impossible("not-attacking", node=self.me)
        s.role = "miner"
        if s.hidden:
            self.publish(s, s.hidden, out)
        best = max(s.others.values(), key=lambda block: block.height, default=GENESIS)
        branch = self.branch(s, best) if self.is_better(best, s.chain[-1]) else None
        branch = self.longest_branch(s, branch or [s.chain[-1]])
        if branch[0] != s.chain[0] and self.is_better(branch[-1], s.chain[-1]):  # the root has no parent
            self.adopt(s, branch, out)
