"""A failure with SQL and HTTP. Its made-up secrets are in the files of a release that did not mask them."""
from typing import Any

import psycopg2
import requests


def test_charged_once(sim: Any) -> None:
    with psycopg2.connect(sim.postgres_url) as db:
        db.cursor().execute("CREATE TABLE orders AS SELECT 7 AS id, false AS paid")
    db.close()
    bank = sim.http("bank.example", lambda request: {"access_token": f"made-up-{request.number}"})

    def worker() -> None:
        with psycopg2.connect(sim.postgres_url) as db, db.cursor() as cursor:
            cursor.execute("SELECT id FROM orders WHERE NOT paid FOR UPDATE")
            for order, in cursor.fetchall():
                requests.post("https://bank.example/charges?api_key=made-up-key", json={"order": order})
                cursor.execute("UPDATE orders SET paid = true WHERE id = %s", [order])

    sim.processes(worker, count=2, restart=True)
    sim.at_end(lambda: len(bank.calls) == 1)
    sim.explore("crash", budget="10min")
