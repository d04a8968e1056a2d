"""aioredlock. With the argument `watchdog`, a task renews the lock."""
import sys

from lockstep_adapter import Client, Lease, serve
from aioredlock import Aioredlock, Lock, LockError

RENEWS = "watchdog" in sys.argv


class AioredlockLock:
    def __init__(self, client: Client) -> None:
        self.manager = Aioredlock([(node.host, node.port) for node in client.nodes], internal_lock_timeout=client.ttl)
        self.ttl = client.ttl

    async def hold(self, lease: Lease) -> Lock:
        return await self.manager.lock(lease.name, lock_timeout=None if RENEWS else self.ttl)

    async def extend(self, lock: Lock) -> bool:
        if lock.valid:
            await lock.extend()
        return lock.valid

    def is_lost(self, lock: Lock) -> bool:
        return not lock.valid


serve(AioredlockLock, refusals=LockError)
