"""The RedisLock of portalocker, on the first node. It has no key and no TTL: a subscription holds it."""
import math

from lockstep_adapter import Client, Lease, serve
from portalocker import RedisLock
from portalocker.exceptions import LockException
from redis import Redis


class Portalocker:
    def __init__(self, client: Client) -> None:
        self.redis = Redis(client.nodes[0].host, client.nodes[0].port, decode_responses=True)

    def hold(self, lease: Lease) -> RedisLock:
        return RedisLock(lease.name, self.redis, on_lost=lease.lost, interrupt_on_lost=False)

    def valid_until(self, lock: RedisLock) -> float:
        return math.inf


serve(Portalocker, refusals=LockException)
