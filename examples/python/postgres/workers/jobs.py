"""A job queue, with psycopg. Two claims that overlap pick the same job, although each is a single statement."""
from typing import Callable

import psycopg

CLAIM = "UPDATE jobs SET taken = true WHERE id = (SELECT id FROM jobs WHERE NOT taken LIMIT 1 {}) RETURNING id"


def _work(url: str, claim: str, run: Callable[[int], object]) -> None:
    with psycopg.connect(url, autocommit=True) as db:
        while job := db.execute(claim).fetchone():
            run(job[0])


def broken(url: str, run: Callable[[int], object]) -> None:
    _work(url, CLAIM.format(""), run)


def fixed(url: str, run: Callable[[int], object]) -> None:
    _work(url, CLAIM.format("FOR UPDATE SKIP LOCKED"), run)
