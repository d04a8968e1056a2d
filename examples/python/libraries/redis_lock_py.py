"""redis-lock-py, on the first node. A waiter subscribes to the release."""
from lockstep_adapter import Client, Lease, serve
from redis import Redis
from redis_lock import RedisLock
from redis_lock.exceptions import AcquireFailedError, LockNotOwnedError


class RedisLockPy:
    def __init__(self, client: Client) -> None:
        self.redis = Redis(client.nodes[0].host, client.nodes[0].port)
        self.ttl = int(client.ttl)

    def hold(self, lease: Lease) -> RedisLock:
        return RedisLock(self.redis, lease.name, expire_timeout=self.ttl)


serve(RedisLockPy, refusals=(AcquireFailedError, LockNotOwnedError))
