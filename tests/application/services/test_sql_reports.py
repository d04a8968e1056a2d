"""What a report shows of SQL."""
import re

import pytest
from lockstep_pytest import Failure


def test_both_sides_of_a_deadlock_are_shown(sim, connect, sql):
    sql("CREATE TABLE account AS SELECT generate_series(1, 2) AS id")
    others = ", ".join(map(str, range(1000, 1500)))

    def transfer(*accounts):
        run = connect()
        run("BEGIN")
        for account in accounts:
            for number in range(4):
                run(f"SELECT {number} FROM account WHERE id = {account}")
            run(f"SELECT id FROM account WHERE id IN ({account}, {others}) FOR UPDATE")
        run("COMMIT")

    sim.processes(transfer, 1, 2)
    sim.processes(transfer, 2, 1)
    with pytest.raises(Failure, match="deadlock") as found:
        sim.explore("")
    steps = str(found.value).partition("\nSteps (")[2]
    assert len(re.findall("FOR UPDATE -> waits for a lock", steps)) == 2  # lockstep: ignore
