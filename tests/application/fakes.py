"""State in memory, outside the test's file."""
import os

from redis import Redis

sent = []
_connection = None


def send():
    sent.append(1)


def count_sent():
    return len(sent)


def counter(total=0):
    def add(amount):
        nonlocal total
        return (total := total + amount)
    return add


def connection():
    global _connection
    _connection = _connection or Redis.from_url(os.environ["REDIS_URL"], decode_responses=True)
    return _connection


class Bank:
    charges = 0

    def charge(self):
        self.charges += 1

    def __len__(self):
        return self.charges


class Service:
    def __init__(self, redis):
        self.redis, self.last = redis, 0

    def work(self):
        self.last = connection().incr("n")

    def total(self):
        return self.redis.get("n")
