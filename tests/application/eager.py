"""Connects, draws an identity and starts a thread when it is imported."""
import os
import threading
import time
from uuid import uuid4

from redis import Redis

NAME = uuid4().hex
redis = Redis.from_url(os.environ["REDIS_URL"]).client()
redis.ping()


def heartbeat():
    while True:
        redis.sadd("alive", NAME)
        time.sleep(1)


threading.Thread(target=heartbeat, daemon=True).start()
