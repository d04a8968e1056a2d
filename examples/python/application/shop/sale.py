"""Sells one item, if any is left."""
from typing import Awaitable, Callable

from redis.asyncio import Redis


async def broken(url: str, ship: Callable[[str], Awaitable[object]]) -> None:
    redis = Redis.from_url(url)
    if int(await redis.get("stock") or 0) > 0:
        async with redis.lock("lock:stock", timeout=10, sleep=0.5):
            await redis.decr("stock")
            await ship("ticket")


async def fixed(url: str, ship: Callable[[str], Awaitable[object]]) -> None:
    """The check belongs in the critical section."""
    redis = Redis.from_url(url)
    async with redis.lock("lock:stock", timeout=10, sleep=0.5):
        if int(await redis.get("stock") or 0) > 0:
            await redis.decr("stock")
            await ship("ticket")
