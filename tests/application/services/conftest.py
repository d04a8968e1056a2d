import psycopg
import pytest


@pytest.fixture
def connect(sim):
    """Gives a function that runs SQL on a new connection, and returns the first column or the count of rows."""
    def connect():
        connection = psycopg.connect(sim.postgres_url, autocommit=True)

        def run(text, *values):
            cursor = connection.execute(text, values or None)
            return [row[0] for row in cursor] if cursor.description else cursor.rowcount

        return run

    return connect


@pytest.fixture
def sql(connect):
    return connect()
