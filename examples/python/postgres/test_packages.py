"""Published packages that lock or queue in PostgreSQL, unmodified: pip install procrastinate django-pglock"""
import pglock
import procrastinate
import pytest

from lockstep_pytest import Failure
from store.models import Product


@pytest.mark.django_db
def test_pglock(sim):
    def restock():
        with pglock.advisory("stock"):
            product = Product.objects.get()
            product.stock += 1
            product.save()

    Product.objects.create(stock=0)
    sim.processes(restock, count=2)
    sim.at_end(lambda: Product.objects.get().stock == 2)
    sim.explore("pause", max_runs=100)


def test_procrastinate(sim):
    """Each job runs once. That of a crashed worker stays `doing`, unless the application retries stalled jobs."""
    app = procrastinate.App(connector=procrastinate.PsycopgConnector(conninfo=sim.postgres_url, min_size=1))
    mail = sim.recorder()

    @app.task(name="send")
    def send(to):
        mail.record(to)

    with app.open():
        app.schema_manager.apply_schema()
        send.defer(to="ada")
    sim.processes(lambda: app.run_worker(wait=False), count=2, restart=True)
    sim.at_end(lambda: mail.calls == ["ada"])
    sim.explore("", max_runs=30, caveats=["untried_races"])
    with pytest.raises(Failure, match="The final check fails after a crash"):
        sim.explore("crash")
