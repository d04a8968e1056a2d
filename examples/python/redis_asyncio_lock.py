"""The Lock of redis.asyncio, on the first node, with `async with`."""
from lockstep_adapter import Client, Lease, serve
from redis.asyncio import Redis
from redis.asyncio.lock import Lock
from redis.exceptions import LockError


class AsyncLock:
    def __init__(self, client: Client) -> None:
        self.redis = Redis(host=client.nodes[0].host, port=client.nodes[0].port)
        self.ttl = client.ttl

    def hold(self, lease: Lease) -> Lock:
        return self.redis.lock(lease.name, timeout=self.ttl)

    async def extend(self, lock: Lock) -> None:
        await lock.reacquire()


serve(AsyncLock, refusals=LockError)
