"""A node of any protocol by hand. It restarts from nothing but its last save."""

from protocols.actor import Effects, durable_fields

SAVE = "save"


class Node:
    """Each input returns the saves and sends in order, and leaves the timers that it has set (True) or
    cancelled (False)."""

    def __init__(self, kind, me, options, count=3):
        self.actor, self.disk = kind(me, tuple(f"n{n + 1}" for n in range(count)), options), {}
        self.state = self.actor.initial({})
        self._run(self.actor.start)

    def _run(self, handler, *args):
        handler(self.state, *args, out := Effects())
        for to, what in out.outbox:
            if to is None:
                self.disk = dict(zip(durable_fields(type(self.state)), what, strict=True))
        self.timers = {name: span is not None for name, span in out.timers}
        return [(to, what) if to else SAVE for to, what in out.outbox]

    def hears(self, src, message):
        return self._run(self.actor.handlers[type(message)], src, message)

    def rings(self, timer):
        return self._run(self.actor.timeouts[timer])

    def restarts(self):
        self.state = type(self.state)(**self.disk)
        return self._run(self.actor.restart)
