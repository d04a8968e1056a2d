"""Generated workers have one race that matters among a hundred harmless steps. The report leads with both its sides.

The harmless steps use cells of the same table and the same lines, and they race too. LOCKSTEP_PLANTED lists the seeds.
"""
import itertools
import os
import random
import re
import time
from collections.abc import Callable
from typing import Any

import pytest

from lockstep_pytest import Failure, Simulation

Sql = Callable[..., Any]
KINDS = list(itertools.product(["", "crash", "pause"], ["redis", "sql"], ["key", "recorder", "exception"]))
CELLS = [f"cell{number}" for number in range(10, 70)]


class RedisCells:
    def __init__(self, sim: Simulation) -> None:
        self.redis = sim.redis

    def reset(self) -> None:
        self.redis.flushall()

    def get(self, cell: str) -> int:
        return int(self.redis.get(cell) or 0)

    def put(self, cell: str, value: int) -> None:
        self.redis.set(cell, value)

    def add(self, cell: str) -> int:
        return int(self.redis.incr(cell))


class SqlCells:
    def __init__(self, sql: Sql, has_transactions: bool) -> None:
        self.sql, self.has_transactions = sql, has_transactions

    def reset(self) -> None:
        self.sql("DROP TABLE IF EXISTS cells; CREATE TABLE cells (id text, n int)")
        self.sql("INSERT INTO cells SELECT unnest(%s::text[]), 0", CELLS)

    def get(self, cell: str) -> int:
        return int(self.sql(f"SELECT n FROM cells WHERE id = '{cell}'")[0])

    def put(self, cell: str, value: int) -> None:
        update = f"UPDATE cells SET n = {value} WHERE id = '{cell}'"
        for statement in ["BEGIN", update, "COMMIT"] if self.has_transactions else [update]:
            self.sql(statement)

    def add(self, cell: str) -> int:
        return int(self.sql(f"UPDATE cells SET n = n + 1 WHERE id = '{cell}' RETURNING n")[0])


def check_report(sim: Simulation, sql: Sql, seed: int) -> None:
    draw = random.Random(seed)
    fault, service, failure = KINDS[seed % len(KINDS)]
    cells = RedisCells(sim) if service == "redis" else SqlCells(sql, draw.random() < 0.5)
    done, sales, *others = draw.sample(CELLS, len(CELLS))
    bank, log = sim.recorder("bank", optional=True), sim.recorder("log", optional=True)
    count = 1 if fault == "crash" else draw.choice([2, 2, 3])

    def fill(cell: str) -> None:
        if not cells.get(cell):
            cells.put(cell, 1)

    def sell(cell: str) -> None:
        number = bank.record(cell) if failure == "recorder" else cells.add(cell)
        assert number == 1 or failure != "exception"

    harmless: list[Callable[[str], object]] = [
        cells.get, cells.add, fill, log.record, lambda cell: cells.put(cell, cells.get(cell) + 1)]
    program = [(draw.choice(harmless), draw.choice(others)) for _ in range(100 // count)]
    planted = [(sell, sales), (lambda cell: cells.put(cell, 7), done)]
    if fault != "crash":
        draw.shuffle(planted)
    test_at, *positions = sorted(draw.sample(range(len(program)), 3))
    for position, step in zip(positions, planted):
        program.insert(position, step)

    def worker() -> None:
        while fault == "pause" and not sim.redis.set("lock", 1, nx=True, ex=2):
            time.sleep(2.1)
        for position, (action, cell) in enumerate(program):
            if position == test_at and cells.get(done):
                return
            action(cell)

    cells.reset()
    sim.processes(worker, count=count, restart="100ms" if fault == "crash" else False)
    if failure != "exception":
        sim.at_end(lambda: (len(bank.calls) if failure == "recorder" else cells.get(sales)) == 1)
    with pytest.raises(Failure, match=f"fails after a {fault}" if fault else "without any fault") as found:
        sim.explore(fault, budget="10min")
    report = f"Seed {seed}: {found.value}"
    lead, _, rest = report.partition("\nSchedule\n")
    read, write = rf"(GET {done} -> \(nil\)|SELECT .*'{done}' -> 0)", rf"SET ({done} 7|n = 7 WHERE id = '{done}')"
    if fault == "crash":
        assert re.search(rf"(?s){sales}.*\.py:\d+ +CRASHES\n", lead), report
        assert re.search(write, lead) and re.search(read, rest), report
    else:
        reader, writer = (re.search(rf"(worker-\d) .*{side}", lead) for side in (read, write))
        assert reader and writer and reader[1] != writer[1], report
        assert f"Race on {done if service == 'redis' else 'the table cells'}\n" in lead, report
    assert set(re.findall(r"cell\d+", lead)) == ({done, sales} if fault == "crash" else {done}), report


def test_planted_races(another: Callable[[], Simulation], sql: Sql) -> None:
    for seed in os.environ.get("LOCKSTEP_PLANTED", "2 4 6").split():
        check_report(another(), sql, int(seed))
