"""A lock with a mistake: a crash between SETNX and PEXPIRE leaves a key that never expires."""
import uuid

from lockstep_adapter import Client, Lease, serve
from redis import Redis

RELEASE = "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end return 0"


class SetnxLock:
    def __init__(self, client: Client) -> None:
        self.redis = Redis(client.nodes[0].host, client.nodes[0].port)
        self.ttl_ms = client.ttl_ms

    def acquire(self, lease: Lease) -> tuple[str, str] | None:
        token = uuid.uuid4().hex
        if not self.redis.setnx(lease.name, token):
            return None
        self.redis.pexpire(lease.name, self.ttl_ms)
        return lease.name, token

    def release(self, held: tuple[str, str]) -> object:
        return self.redis.eval(RELEASE, 1, *held)


serve(SetnxLock)
