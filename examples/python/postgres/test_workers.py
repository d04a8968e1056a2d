"""`pytest` fails for each broken worker, and passes for each fixed one.

pip install pytest-django django redis sqlalchemy 'psycopg[binary]' psycopg2-binary asyncpg requests
"""
import psycopg
import pytest
from sqlalchemy import create_engine

from store import sales
from store.models import Product, Sale
from workers import jobs, payments, signup, wallet


@pytest.fixture
def sql(sim):
    with psycopg.connect(sim.postgres_url, autocommit=True) as connection:
        yield connection.execute


@pytest.mark.django_db
@pytest.mark.parametrize("sell", [sales.broken, sales.fixed])
def test_never_oversold(sim, sell):
    product = Product.objects.create(stock=1)
    sim.processes(sell, product.id, name="seller", count=2)

    @sim.at_end
    def check():
        assert Sale.objects.count() == 1

    sim.explore(faults="crash,pause<=4s")


@pytest.mark.parametrize("deposit", [wallet.broken, wallet.fixed])
def test_no_lost_update(sim, sql, deposit):
    engine = create_engine(sim.postgres_url)
    wallet.Base.metadata.create_all(engine)
    sql("INSERT INTO accounts VALUES (1, 0)")
    sim.processes(deposit, engine, 10, name="teller", count=2)

    @sim.at_end
    def check():
        assert sql("SELECT balance FROM accounts").fetchone() == sql("SELECT 10 * count(*) FROM receipts").fetchone()

    sim.explore()


@pytest.mark.parametrize("sign_up", [signup.broken, signup.fixed])
def test_one_user(sim, sql, sign_up):
    sql("CREATE TABLE users (email text)")
    sim.processes(sign_up, sim.postgres_url, "ada@example.com", name="request", count=2)

    @sim.at_end
    def check():
        assert sql("SELECT count(*) FROM users").fetchone() == (1,)

    sim.explore()


@pytest.mark.parametrize("work", [jobs.broken, jobs.fixed])
def test_no_job_runs_twice(sim, sql, work):
    sql("CREATE TABLE jobs AS SELECT generate_series(1, 2) AS id, false AS taken")
    job = sim.recorder()
    sim.processes(work, sim.postgres_url, job.record, name="worker", count=2)

    @sim.at_end
    def check():
        assert len(job.calls) == len(set(job.calls))

    sim.explore()


@pytest.mark.parametrize("charge_all", [payments.broken, payments.fixed])
def test_charged_once(sim, sql, charge_all):
    sql("CREATE TABLE orders AS SELECT 7 AS id, false AS paid")
    bank = sim.http("bank.example", lambda request: {"charge": request.number}, idempotent=True)
    sim.processes(charge_all, sim.postgres_url, name="worker", count=2, restart=True)

    @sim.at_end
    def check():
        assert [request.json for request in bank.calls] == [{"order": 7}]

    sim.explore()
