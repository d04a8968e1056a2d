"""What the server itself does in virtual time, what a fault does to it, and what stops a test."""
import time
from datetime import datetime, timedelta, timezone

import psycopg
import pytest

from lockstep_pytest import Failure, NoVerdict


def test_each_run_has_the_initial_data(sim, connect, sql):
    sql("""CREATE SCHEMA s; CREATE TABLE s.big (id serial PRIMARY KEY, twice int GENERATED ALWAYS AS (2 * id) STORED);
           INSERT INTO s.big SELECT FROM generate_series(1, 500); CREATE UNLOGGED TABLE cache AS SELECT 1 AS n;
           CREATE TABLE emptied AS SELECT 1; CREATE TABLE dropped AS SELECT 1""")

    def worker():
        run = connect()
        assert run("INSERT INTO s.big SELECT FROM generate_series(1, 20000) RETURNING twice")[0] == 1002
        assert run("UPDATE cache SET n = n + 1 RETURNING n") == [2]
        assert run("TABLE emptied UNION ALL TABLE dropped") == [1, 1]
        run("TRUNCATE emptied; DROP TABLE dropped; CREATE TABLE made AS SELECT 5; CREATE ROLE made")
        assert run("TABLE made") == [5]

    sim.processes(worker)
    assert sim.explore("crash", max_runs=10).runs == 10


def test_rewritten_catalogs_come_back(another, connect, sql):
    sql("CREATE TABLE t AS SELECT 1 AS n")

    def worker(statement: str) -> None:
        assert connect()("UPDATE t SET n = n + 1 RETURNING n") == [2]
        connect()(statement)
        assert connect()("TABLE t") == [2]

    for statement in ("VACUUM FULL pg_class", "REINDEX TABLE pg_database", "VACUUM FULL pg_index"):
        sim = another()
        sim.processes(worker, statement)
        sim.explore("", max_runs=2, budget="10min")


def test_time_is_virtual(sim, connect, sql):
    sql("CREATE TABLE t AS SELECT 1 AS n")

    def worker():
        run, holder, start = connect(), connect(), time.time()
        run("SELECT pg_sleep(100)")
        assert run("SELECT extract(epoch FROM now())::float")[0] == pytest.approx(start + 100, abs=0.1)
        holder("SET idle_in_transaction_session_timeout = '60s'; BEGIN; UPDATE t SET n = 2")
        with pytest.raises(psycopg.errors.LockNotAvailable):
            run("SET LOCAL lock_timeout = '20s'; UPDATE t SET n = 3")
        assert time.time() == pytest.approx(start + 120, abs=0.1)
        assert run("UPDATE t SET n = n + 10 RETURNING n") == [11]
        assert time.time() == pytest.approx(start + 160, abs=0.1)

    sim.processes(worker)
    assert sim.explore("", max_runs=3).runs == 3


def test_findings(another, connect, sql):
    sql("CREATE TABLE t AS SELECT generate_series(1, 2) AS id, 0 AS n")

    def update(*rows):
        run = connect()
        for statement in ["BEGIN", *(f"UPDATE t SET n = n + 1 WHERE id = {row}" for row in rows), "COMMIT"]:
            run(statement)

    def retrying():
        try:
            update(1)
        except psycopg.OperationalError:
            update(1)

    def insert_if_absent(seconds):
        time.sleep(seconds)
        connect()("INSERT INTO t SELECT 3, 0 WHERE NOT EXISTS (SELECT FROM t WHERE id = 3)")

    sim = another()
    sim.processes(update, 1, 2)
    sim.processes(update, 2, 1)
    with pytest.raises(Failure, match=r"(?s)deadlock detected.*id = 2 -> waits for a lock"):
        sim.explore("")

    sim = another()
    sim.processes(retrying)
    sim.at_end(lambda: sql("SELECT sum(n) FROM t") == [1])
    with pytest.raises(Failure, match="loses its connection after COMMIT, and the reply with it"):
        sim.explore("disconnect")

    sim = another()
    sim.processes(insert_if_absent, 0, start=0)
    sim.processes(insert_if_absent, 0.06, start=0)
    sim.processes(insert_if_absent, 0.03, start=0)
    sim.at_end(lambda: sql("SELECT count(*) FROM t") == [3])
    with pytest.raises(Failure, match="its INSERT commits"):
        sim.explore("")

    sim = another()
    sim.processes(update, 1, 2)
    sim.at_end(lambda: sql("SELECT sum(n) FROM t") in ([0], [2]))
    assert "4 SQL statements" in sim.explore("crash", max_runs=10).report
    sim.at_end(lambda: sql("SELECT sum(n) FROM t") == [2])
    with pytest.raises(Failure, match="after a crash"):
        sim.explore("crash")

    sim = another()
    sim.processes(pytest.raises, psycopg.ProgrammingError, sql, "TABLE absent")
    report = sim.explore("", max_runs=1, caveats=["no_writes"]).report
    assert 'got ERROR: relation "absent" does not exist' in report.splitlines()[0]


def test_no_verdict(another, sql):
    sql("CREATE TABLE t (n int)")
    for prepare, work, message in [
        ("", lambda: sql("SELECT txid_current()"), r"test_server.py:\d+: PostgreSQL's reply to .* does not repeat"),
        ("", lambda: sql("CREATE DATABASE d"), "would outlast its run"),
        ("", lambda: psycopg.connect("host=db sslmode=require"), "has no TLS"),
        ("", lambda: psycopg.connect("host=/nonexistent port=6432"), "port 6432"),
        ("SELECT pg_advisory_lock(1)", lambda: None, "holds an advisory lock"),
        ("SELECT pg_advisory_unlock(1); BEGIN", lambda: sql("TABLE t"), "in a transaction that the test has begun"),
        ("INSERT INTO t VALUES (1)", lambda: None, "a transaction that is still open"),
    ]:
        sql(prepare)
        sim = another()
        sim.processes(work)
        with pytest.raises(NoVerdict, match=message):
            sim.explore()


def test_digest(sim, connect, sql):
    """The script compares it between numbers of jobs."""
    sql("""CREATE TABLE t AS SELECT generate_series(1, 3) AS id, 0.5::float AS n;
           CREATE TABLE log (id serial, at timestamptz DEFAULT clock_timestamp(), token uuid DEFAULT gen_random_uuid(),
                             pid int DEFAULT pg_backend_pid())""")

    def worker(row):
        try:
            run = connect()
            run("LISTEN done; BEGIN")
            for one in row, row % 3 + 1:
                run("UPDATE t SET n = n + random() WHERE id = %s RETURNING n", one)
            run("INSERT INTO log DEFAULT VALUES RETURNING log::text")
            run("NOTIFY done; COMMIT")
        except psycopg.OperationalError:
            pass

    for row in 1, 2, 3:
        sim.processes(worker, row, restart=True)
    sim.at_end(lambda: len(sql("SELECT ctid || t::text FROM t")) == 3)
    result = sim.explore("crash,pause,disconnect", max_runs=300, budget="10min")
    assert result.runs == 300
    print("digest", result.digest)


def test_pause_outlasts_a_lease(another, sql):
    sql("CREATE TABLE lease AS SELECT '2000-01-01'::timestamptz AS until, false AS done")
    lease = timedelta(minutes=5)

    def worker(until, values, send):
        if until:
            is_holder = sql(f"UPDATE lease SET until = {until} WHERE until < now() AND NOT done", *values())
        else:
            earlier = sql("WITH was AS (TABLE lease FOR UPDATE) "
                          "UPDATE lease SET until = now() FROM was WHERE NOT was.done RETURNING was.until")
            is_holder = earlier and earlier[0] + lease < datetime.now(timezone.utc)
        if is_holder:
            send()
            sql("UPDATE lease SET done = true")

    for until, values in [("now() + interval '5 minutes'", list), ("now() + %s", lambda: [lease]),
                          ("%s", lambda: [datetime.now(timezone.utc) + lease]), (None, None)]:
        sim = another()
        mail = sim.recorder()
        sim.processes(worker, until, values, mail.record, count=2)
        sim.at_end(lambda: len(mail.calls) == 1)
        with pytest.raises(Failure, match="after a pause"):
            sim.explore("pause", budget="5min")
