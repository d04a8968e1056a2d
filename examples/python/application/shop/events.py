"""Ships each order in a stream, as a consumer of the group "shipping"."""
from typing import Any, Callable, Iterator

from redis import Redis


def orders(redis: Redis) -> Iterator[tuple[str, str]]:
    """First those that this consumer left unacknowledged before a restart, then the new ones."""
    for start in ("0", ">"):
        streams: Any = redis.xreadgroup("shipping", "shipper", {"events": start})
        for _, entries in streams:
            for entry_id, fields in entries:
                yield entry_id, fields["order"]


def broken(url: str, ship: Callable[..., object]) -> None:
    redis = Redis.from_url(url, decode_responses=True)
    for entry_id, order in orders(redis):
        redis.xack("events", "shipping", entry_id)
        ship(order)


def fixed(url: str, ship: Callable[..., object]) -> None:
    """The entry stays pending until the order is shipped. It may come again, so the warehouse must recognise it."""
    redis = Redis.from_url(url, decode_responses=True)
    for entry_id, order in orders(redis):
        ship(order, idempotency_key=order)
        redis.xack("events", "shipping", entry_id)
