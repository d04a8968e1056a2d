import os

from psycopg_pool import ConnectionPool

pool = ConnectionPool(os.environ["DATABASE_URL"], open=True)


def count(statement):
    with pool.connection() as db:
        return db.execute(statement).rowcount
