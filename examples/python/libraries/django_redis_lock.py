"""The lock of django-redis's cache, on the first node."""
from lockstep_adapter import Client, Lease, serve
from django.conf import settings
from django.core.cache import cache
from redis.exceptions import LockError
from redis.lock import Lock

settings.configure(CACHES={"default": {"BACKEND": "django_redis.cache.RedisCache", "LOCATION": "redis://n1:6379/0"}})


class CacheLock:
    def __init__(self, client: Client) -> None:
        self.ttl = client.ttl

    def hold(self, lease: Lease) -> Lock:
        return cache.lock(lease.name, timeout=self.ttl)

    def extend(self, lock: Lock) -> None:
        lock.reacquire()


serve(CacheLock, refusals=LockError, key_prefix=":1:")
