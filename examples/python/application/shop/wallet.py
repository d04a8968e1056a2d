"""Adds to a balance, and writes a receipt in the same transaction."""
from redis import Redis


def broken(url: str, amount: int) -> None:
    redis = Redis.from_url(url)
    transaction = redis.pipeline()
    with redis.lock("lock:wallet", timeout=10, sleep=0.5):
        transaction.set("balance", int(redis.get("balance") or 0) + amount)
        transaction.rpush("receipts", amount)
    transaction.execute()


def fixed(url: str, amount: int) -> None:
    """The write comes before the release."""
    redis = Redis.from_url(url)
    transaction = redis.pipeline()
    with redis.lock("lock:wallet", timeout=10, sleep=0.5):
        transaction.set("balance", int(redis.get("balance") or 0) + amount)
        transaction.rpush("receipts", amount)
        transaction.execute()
