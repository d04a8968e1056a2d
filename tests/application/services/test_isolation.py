"""The search finds each anomaly at just the levels in the table of Martin Kleppmann's Hermitage.

It is given the transactions, but no order. Without transactions each must appear, which shows that its check can fail.
"""
import psycopg
import pytest

from lockstep_pytest import Failure

A, B, ANY = (f"SELECT coalesce(sum(n), 0) FROM cells WHERE {where}" for where in ("id = 'a'", "id = 'b'", "n > 0"))


def put(cell, value):
    return f"UPDATE cells SET n = {value} WHERE id = '{cell}'"


def add(cell):
    return f"INSERT INTO cells VALUES ('{cell}', 1)"


# The transactions, and the anomaly by what each committed one has read and by the final values.
ANOMALIES = {
    "G0": ([[put("a", 1), put("b", 1)], [put("a", 2), put("b", 2)]], lambda read, end: end[0] != end[1]),
    "G1a": ([[put("a", 1), "ROLLBACK"], [A]], lambda read, end: read.get(1) == [1]),
    "G1b": ([[put("a", 1), put("a", 2)], [A]], lambda read, end: read.get(1) == [1]),
    "G1c": ([[put("a", 1), B], [put("b", 1), A]], lambda read, end: read == {0: [1], 1: [1]}),
    "OTV": ([[put("a", 1), put("b", 1)], [put("a", 2), put("b", 2)], [A, B]],
            lambda read, end: 2 in read and read[2][0] == end[0] == end[1] != read[2][1]),
    "PMP": ([[ANY, ANY], [add("c")]], lambda read, end: read.get(0) == [0, 1]),
    "P4": ([[A, put("a", 1)], [A, put("a", 1)]], lambda read, end: read == {0: [0], 1: [0]}),
    "G-single": ([[A, B], [put("a", 1), put("b", 1)]], lambda read, end: read.get(0) == [0, 1]),
    "G2-item": ([[B, put("a", 1)], [A, put("b", 1)]], lambda read, end: read == {0: [0], 1: [0]}),
    "G2": ([[ANY, add("c")], [ANY, add("d")]], lambda read, end: read == {0: [0], 1: [0]}),
}
POSSIBLE = {
    "autocommit": list(ANOMALIES),
    "read committed": ["PMP", "P4", "G-single", "G2-item", "G2"],
    "repeatable read": ["G2-item", "G2"],
    "serializable": [],
}


def is_found(sim, connect, sql, level, transactions, is_anomaly):
    committed = [sim.recorder(f"committed{number}", optional=True) for number in range(len(transactions))]

    def transaction(number):
        run = connect()
        try:
            if level != "autocommit":
                run(f"BEGIN ISOLATION LEVEL {level}")
            results = [run(statement) for statement in [*transactions[number], "COMMIT"]]
        except psycopg.errors.SerializationFailure:
            return
        committed[number].record([rows[0] for rows in results if isinstance(rows, list)])

    for number in range(len(transactions)):
        sim.processes(transaction, number)
    sim.at_end(lambda: not is_anomaly({number: read for number, one in enumerate(committed) for read in one.calls},
                                      sql("SELECT n FROM cells ORDER BY id")))
    try:
        return not sim.explore("", budget="10min").complete and pytest.fail("the search is not complete")
    except Failure as failure:
        assert "the final check returned False" in str(failure)
        return True


@pytest.mark.parametrize("level", POSSIBLE)
def test_anomalies(another, connect, sql, level):
    sql("CREATE TABLE cells (id text PRIMARY KEY, n int); INSERT INTO cells VALUES ('a', 0), ('b', 0)")
    found = [name for name, case in ANOMALIES.items() if is_found(another(), connect, sql, level, *case)]
    assert found == POSSIBLE[level]  # lockstep: ignore
