"""Each driver loses an update, shown with the test's own line, and what it offers beyond queries works."""
import asyncio
import io
import os
import select
import threading
from concurrent.futures import ThreadPoolExecutor

import asyncpg
import psycopg
import psycopg2
import psycopg_pool
import pytest
import sqlalchemy
from sqlalchemy.ext.asyncio import create_async_engine

from lockstep_pytest import Failure, NoVerdict

READ = "SELECT n FROM t"


def with_psycopg2(url, read):
    with psycopg2.connect(dbname="any", user="anyone") as db, db.cursor() as cursor:
        cursor.execute(read)
        cursor.execute("UPDATE t SET n = %s", [cursor.fetchone()[0] + 1])


def with_pool_and_thread(url, read):
    def job():
        with pool.connection() as db:
            db.execute("UPDATE t SET n = %s", [db.execute(read).fetchone()[0] + 1])

    with psycopg_pool.ConnectionPool(url, min_size=2) as pool, ThreadPoolExecutor() as threads:
        threads.submit(job).result()


async def with_async_psycopg(url, read):
    async with await psycopg.AsyncConnection.connect(url) as db:
        await db.execute("UPDATE t SET n = %s", [(await (await db.execute(read)).fetchone())[0] + 1])


async def with_asyncpg(url, read):
    async with asyncpg.create_pool(url, min_size=2, ssl="prefer") as pool, pool.acquire() as db, db.transaction():
        await (await asyncpg.connect(host="/socket/folder", user="anyone")).close()
        await db.execute("UPDATE t SET n = $1", await db.fetchval(read) + 1)


async def with_async_sqlalchemy(url, read):
    async with create_async_engine(url.replace(":", "+asyncpg:", 1)).begin() as db:
        await db.execute(sqlalchemy.text("UPDATE t SET n = :n"), {"n": await db.scalar(sqlalchemy.text(read)) + 1})


def test_lost_update(another, sql):
    sql("CREATE TABLE t AS SELECT 0 AS n")
    for worker in with_psycopg2, with_pool_and_thread, with_async_psycopg, with_asyncpg, with_async_sqlalchemy:
        broken, fixed = another(), another()
        for sim, read in (broken, READ), (fixed, READ + " FOR UPDATE"):
            sim.processes(worker, os.environ["DATABASE_URL"], read, count=2)
            sim.at_end(lambda: sql(READ) == [2])
        with pytest.raises(Failure, match=r"test_drivers.py:\d+ +UPDATE t SET n = 1 -> waits for a lock"):
            broken.explore("")
        assert fixed.explore("", max_runs=6, caveats=["untried_races"]).runs == 6


def test_copy_cancel_notify_and_inherited_sessions(sim, sql):
    sql("CREATE SCHEMA s; SET search_path = s; CREATE TABLE public.t (n int); CREATE TABLE own AS SELECT 1")
    for _ in range(10):  # psycopg prepares it
        sql("SELECT %s FROM own", 1)

    async def time_out():
        db = await asyncpg.connect(sim.postgres_url)
        with pytest.raises(asyncio.TimeoutError):
            await db.fetch("SELECT pg_sleep($1)", 1000, timeout=1)
        return await db.fetchval("SELECT sum(n) FROM t")

    def worker():
        assert sql("SELECT %s FROM own", 2) == [2]
        old, new = psycopg2.connect(sim.postgres_url), psycopg.connect(sim.postgres_url)
        old.autocommit = new.autocommit = True
        old.cursor().copy_from(io.StringIO("1\n" * 200_000), "t")
        new.cursor().executemany("INSERT INTO t VALUES (%s)", [[2], [3]])
        for db, error in (old, psycopg2.errors.QueryCanceled), (new, psycopg.errors.QueryCanceled):
            threading.Timer(1, db.cancel).start()
            with pytest.raises(error):
                db.cursor().execute("SELECT pg_sleep(1000)")
        old.cursor().execute("LISTEN news")
        new.execute("NOTIFY news, 'hello'")
        assert select.select([old], [], [], 5)[0]
        old.poll()
        assert [(one.payload, one.pid) for one in old.notifies] == [("hello", new.info.backend_pid)]
        assert asyncio.run(time_out()) == 200_005

    sim.processes(worker)
    assert "races between" in " ".join(sim.explore("", max_runs=2, caveats=["untried_races"]).report.split())


def test_pool_that_opens_at_import(sim):
    from pooled import count

    count("CREATE TABLE t (n int)")
    sim.processes(lambda: [count("INSERT INTO t VALUES (1)") for _ in range(5)])
    sim.at_end(lambda: count("TABLE t") == 5)
    assert sim.explore("", max_runs=2).runs == 2


def test_async_pool_of_the_test(sim, another):
    engine = create_async_engine(sim.postgres_url.replace(":", "+asyncpg:", 1))

    async def count(statement):
        async with engine.begin() as db:
            return (await db.execute(sqlalchemy.text(statement))).rowcount

    async def check():
        assert await count("TABLE t") == 2

    def explore():
        sim = another()
        sim.processes(count, "INSERT INTO t VALUES (1)", count=2)
        sim.at_end(check)
        return sim.explore("", max_runs=2, caveats=["untried_races"]).runs

    async def on_the_same_loop():
        await count("CREATE TABLE t (n int)")
        assert explore() == 2

    asyncio.run(on_the_same_loop())
    with pytest.raises(NoVerdict, match="engine.dispose"):
        explore()
    asyncio.run(engine.dispose(close=False))
    assert explore() == 2  # lockstep: ignore
