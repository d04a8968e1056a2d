"""The recipe of Redis's documentation, without a mistake: SET NX PX, and scripts that compare the token."""
import uuid

from lockstep_adapter import Client, Lease, serve
from redis import Redis

IF_OWNER = "if redis.call('get', KEYS[1]) ~= ARGV[1] then return 0 end return "


class Recipe:
    def __init__(self, client: Client) -> None:
        self.redis = Redis(client.nodes[0].host, client.nodes[0].port)
        self.ttl_ms = client.ttl_ms

    def acquire(self, lease: Lease) -> tuple[str, str] | None:
        token = uuid.uuid4().hex
        return (lease.name, token) if self.redis.set(lease.name, token, nx=True, px=self.ttl_ms) else None

    def release(self, held: tuple[str, str]) -> object:
        return self.redis.eval(IF_OWNER + "redis.call('del', KEYS[1])", 1, *held)

    def extend(self, held: tuple[str, str]) -> object:
        return self.redis.eval(IF_OWNER + "redis.call('pexpire', KEYS[1], ARGV[2])", 1, *held, self.ttl_ms)


serve(Recipe)
