"""These fail on purpose. Each secret has QZQZ at both ends, so that a search finds any part that is left."""
import os

import psycopg
import requests

from lockstep_pytest import Simulation


def hidden(name: str) -> str:
    return f"QZQZ-{name}-0123456789-QZQZ"


def test_services(sim: Simulation) -> None:
    bank = sim.http("bank.example", lambda request: (
        200, {"access_token": hidden("response")}, {"Set-Cookie": f"id={hidden('cookie')}; Path=/"}))
    mail = sim.recorder()
    sim.redis.set("stripe:api_key", hidden("stored"))
    psycopg.connect(sim.postgres_url, autocommit=True).execute(
        f"CREATE TABLE users AS SELECT 'ann' AS name, '{hidden('row')}' AS password")

    def work() -> None:
        sim.redis.get("stripe:api_key")
        sim.redis.hset("user:1", mapping={"name": "ann", "oauth_refresh_token": hidden("field")})
        sim.redis.setex("access_token:1", 60, hidden("cached"))
        db = psycopg.connect(sim.postgres_url, autocommit=True)
        db.execute("SELECT * FROM users")
        db.execute("INSERT INTO users (name, password) VALUES (concat('b', 'ob'), %s)", [hidden("insert")])
        db.execute("UPDATE users SET password = %s", [hidden("update")])
        db.execute("INSERT INTO users VALUES ('cy', %s)", [hidden("positional")])
        sim.redis.eval("redis.call('hset', KEYS[1], 'password', ARGV[1])", 1, "user:2", hidden("script"))
        sim.redis.eval("return redis.call('get', KEYS[1]) == ARGV[1]", 1, "stripe:api_key", hidden("compared"))
        sim.redis.sadd("api_keys", hidden("member"))
        sim.redis.set("id", hidden("cookie"))
        mail.record(os.environ["MAIL_API_KEY"], password="QZQZ-literal", token=1234567890, lock_token="holder-a1b2c3")
        requests.post("https://bank.example/token", params={"api_key": hidden("query")},
                      data={"client_secret": hidden("body")}, headers={"Authorization": "Bearer " + hidden("header")})

    sim.processes(work)

    @sim.at_end
    def check() -> None:
        values = [call.headers["authorization"][7:] for call in bank.calls]
        assert values == []

    sim.explore("")


def test_lock(sim: Simulation) -> None:
    """Only the lock's obligations fail, so the replay needs its key."""
    def work() -> None:
        key = "lock:" + os.environ["MAIL_API_KEY"]
        if sim.redis.set(key, os.getpid(), nx=True, ex=5):
            sim.redis.delete(key)

    sim.processes(work, count=2)
    sim.explore("pause")
