"""For generated transactions, the search reaches each outcome that the setup gets by timing every interleaving itself.

LOCKSTEP_OUTCOMES names a folder for the outcomes, so that those of the unreduced search can be compared.
"""
import itertools
import os
import random
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import psycopg
import pytest

SCHEMA = """
CREATE TABLE parent (id int PRIMARY KEY, n int); CREATE TABLE child (id int REFERENCES parent ON DELETE CASCADE);
CREATE TABLE other (n int); CREATE TABLE audited (n int); CREATE VIEW total AS SELECT sum(n) FROM parent;
CREATE FUNCTION audit() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN UPDATE other SET n = n * 2; RETURN NEW; END';
CREATE TRIGGER audit AFTER INSERT ON audited FOR EACH ROW EXECUTE FUNCTION audit(); CREATE SEQUENCE tickets"""
DATA = """DELETE FROM parent; DELETE FROM other; DELETE FROM audited; SELECT setval('tickets', 1);
INSERT INTO parent VALUES (1, 0), (2, 0); INSERT INTO child VALUES (1); INSERT INTO other VALUES (1)"""
STATE = "SELECT concat(array(SELECT n FROM parent ORDER BY id), array(TABLE child), array(TABLE other))"
# Within each, most statements depend on each other.
FAMILIES = [
    ["SELECT sum(n) FROM parent", "UPDATE parent SET n = n * 3 + {0} WHERE id = 1", "TABLE total",
     "UPDATE parent SET n = {0} WHERE id = 2", "UPDATE parent SET n = 9 WHERE n = 3 - {0}"],
    ["INSERT INTO child VALUES (1)", "DELETE FROM parent WHERE id = 1", "SELECT count(*) FROM child",
     "SELECT id FROM parent WHERE id = 1 FOR UPDATE SKIP LOCKED"],
    ["INSERT INTO audited VALUES (1)", "TABLE other", "UPDATE other SET n = n + {0}", "SELECT nextval('tickets')"],
    ["SELECT pg_try_advisory_lock(1)", "SELECT pg_advisory_unlock(1)", "SELECT pg_try_advisory_xact_lock(1)",
     "SELECT pg_advisory_xact_lock(1)", "UPDATE other SET n = {0}"],
    ["SELECT n FROM other FOR UPDATE NOWAIT", "UPDATE other SET n = {0}", "UPDATE parent SET n = {0}", "TABLE other",
     "INSERT INTO parent VALUES (3, {0})"],
]


def generate(seed, length):
    draw = random.Random(seed)
    programs = []
    for number in 1, 2:
        statements = [text.format(number) for text in draw.choices(FAMILIES[seed % len(FAMILIES)], k=length)]
        level = draw.choice([None, None, "READ COMMITTED", "READ COMMITTED", "REPEATABLE READ", "SERIALIZABLE"])
        end = draw.choice(["COMMIT", "COMMIT", "COMMIT", "ROLLBACK"])
        programs.append((f"BEGIN ISOLATION LEVEL {level}", [*statements, end]) if level else ("", statements))
    return programs


def play(run, program, times=()):
    if program[0]:
        run(program[0])
    results = []
    for statement, at in itertools.zip_longest(program[1], times):
        if at:
            time.sleep(max(at - time.time(), 0))
        try:
            results.append(run(statement))
        except psycopg.DatabaseError as error:
            results.append(error.sqlstate)
    if any("advisory" in statement for statement in program[1]):
        run("SELECT pg_advisory_unlock_all()")
    return results


def enumerated(programs, sql, runs):
    turns = range(1, 1 + sum(len(statements) for _, statements in programs))
    for first in itertools.combinations(turns, len(programs[0][1])):
        sql(DATA)
        times = [[time.time() + turn / 300 for turn in turns if (turn in first) == own] for own in (True, False)]
        with ThreadPoolExecutor(2) as pool:
            results = list(pool.map(play, runs, programs, times))
        yield f"{[[one] for one in results]} {sql(STATE)}"


def searched(sim, programs, connect, sql, path, faults):
    log = os.open(path, os.O_WRONLY | os.O_CREAT | os.O_APPEND)
    seen = [sim.recorder("first"), sim.recorder("second")]
    for number in 0, 1:
        sim.processes(lambda own: seen[own].record(play(connect(), programs[own])), number)
    sim.at_end(lambda: os.write(log, f"{[one.calls for one in seen]} {sql(STATE)}\n".encode()))
    assert sim.explore(faults, budget="10min").complete
    return set(path.read_text().splitlines())


@pytest.mark.parametrize("faults", ["", "crash"], ids=["races", "crashes"])
def test_outcomes(another, connect, sql, tmp_path, faults):
    sql(SCHEMA)
    runs = [connect(), connect()]
    for seed in range(int(os.environ.get("LOCKSTEP_SEEDS", "5"))):
        programs = generate(seed, 2 if faults else 3)
        expected = set(enumerated(programs, sql, runs))
        sql(DATA)
        reached = searched(another(), programs, connect, sql, tmp_path / str(seed), faults)
        assert expected - reached == set(), (seed, programs)
        Path(os.environ.get("LOCKSTEP_OUTCOMES", tmp_path), f"{faults}-{seed}").write_text("\n".join(sorted(reached)))
