"""redis-py's Lock as the port `redis-py-lock` models it, for `lockstep confirm`. An acquire is one attempt."""
import os
from typing import Any

from lockstep_adapter import Client, Lease, serve
from redis import Redis
from redis.exceptions import LockError
from redis.lock import Lock

NODE_TIMEOUT = os.environ.get("LOCKSTEP_OPTION_NODE_TIMEOUT", "5000")
RENEWAL_ADDS = os.environ.get("LOCKSTEP_OPTION_RENEWAL", "add") == "add"


class RedisPyLock:
    def __init__(self, client: Client) -> None:
        seconds = None if NODE_TIMEOUT == "forever" else float(NODE_TIMEOUT) / 1000
        options: dict[str, Any] = {"socket_timeout": seconds, "socket_connect_timeout": seconds}
        if seconds is None:  # the port then stands for redis-py 5, which repeats no command
            options["retry"] = None
        self.redis = Redis(client.nodes[0].host, client.nodes[0].port, **options)
        self.ttl = client.ttl
        self.expires = os.environ.get("LOCKSTEP_TTL_MS") != "forever"

    def acquire(self, lease: Lease) -> Lock | None:
        lock = self.redis.lock(lease.name, timeout=self.ttl if self.expires else None)
        return lock if lock.acquire(blocking=False) else None

    def release(self, lock: Lock) -> None:
        lock.release()

    def extend(self, lock: Lock) -> None:
        lock.extend(self.ttl, replace_ttl=not RENEWAL_ADDS)


serve(RedisPyLock, refusals=LockError)
