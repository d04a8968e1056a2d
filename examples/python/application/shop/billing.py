"""Bills each order in a list."""
from typing import Callable

from redis import Redis


def broken(url: str, charge: Callable[..., object]) -> None:
    redis = Redis.from_url(url, decode_responses=True)
    with redis.lock("lock:billing", timeout=10, sleep=0.5):
        while order := redis.lindex("orders", 0):
            charge(order)
            redis.lpop("orders")


def fixed(url: str, charge: Callable[..., object]) -> None:
    """No lock makes the charge and the LPOP atomic, so the bank must recognise a repeat."""
    redis = Redis.from_url(url, decode_responses=True)
    with redis.lock("lock:billing", timeout=10, sleep=0.5):
        while order := redis.lindex("orders", 0):
            charge(order, idempotency_key=order)
            redis.lpop("orders")
