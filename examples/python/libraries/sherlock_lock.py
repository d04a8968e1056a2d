"""sherlock, on the first node. The argument `no_expiry` passes expire=None."""
import sys

from lockstep_adapter import Client, Lease, serve
from redis import Redis
from sherlock import LockException, LockTimeoutException, RedisLock


class Sherlock:
    def __init__(self, client: Client) -> None:
        self.redis = Redis(client.nodes[0].host, client.nodes[0].port)
        self.expire = None if "no_expiry" in sys.argv else int(client.ttl)

    def hold(self, lease: Lease) -> RedisLock:
        return RedisLock(lease.name, client=self.redis, expire=self.expire)

    def extend(self, lock: RedisLock) -> object:
        return lock.renew()


serve(Sherlock, refusals=(LockException, LockTimeoutException))
