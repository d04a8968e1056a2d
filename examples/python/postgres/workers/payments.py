"""A charge over HTTP, with psycopg2 and requests. A crash before the commit rolls back all but the charge."""
from typing import Callable

import psycopg2
import requests


def _charge_all(url: str, headers: Callable[[int], dict[str, str]]) -> None:
    with psycopg2.connect(url) as db, db.cursor() as cursor:
        cursor.execute("SELECT id FROM orders WHERE NOT paid FOR UPDATE")
        for order, in cursor.fetchall():
            response = requests.post("https://bank.example/charges", json={"order": order}, headers=headers(order))
            response.raise_for_status()
            cursor.execute("UPDATE orders SET paid = true WHERE id = %s", [order])


def broken(url: str) -> None:
    _charge_all(url, lambda order: {})


def fixed(url: str) -> None:
    _charge_all(url, lambda order: {"Idempotency-Key": f"order-{order}"})
