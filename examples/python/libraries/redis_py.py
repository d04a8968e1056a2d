"""The Lock of redis-py, on the first node."""
from lockstep_adapter import Client, Lease, serve
from redis import Redis
from redis.exceptions import LockError
from redis.lock import Lock


class RedisPyLock:
    def __init__(self, client: Client) -> None:
        self.redis = Redis(client.nodes[0].host, client.nodes[0].port)
        self.ttl = client.ttl

    def acquire(self, lease: Lease) -> Lock | None:
        lock = self.redis.lock(lease.name, timeout=self.ttl)
        return lock if lock.acquire() else None

    def release(self, lock: Lock) -> None:
        lock.release()

    def extend(self, lock: Lock) -> None:
        lock.reacquire()


serve(RedisPyLock, refusals=LockError)
