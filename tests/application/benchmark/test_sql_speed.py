"""Two Django workers of ten statements each, for tests/bench/README.md. Run it in examples/python/postgres."""
import pytest
from django.db import transaction
from django.db.models import F

from store.models import Product, Sale


def worker():
    Product.objects.get(id=2)
    with transaction.atomic():
        Sale.objects.filter(product_id=1).exists()
        product = Product.objects.select_for_update().get(id=1)
        product.stock -= 1
        product.save()
        Sale.objects.create(product=product)
        Product.objects.filter(id=2).update(stock=F("stock") + 1)
    Sale.objects.count()
    product.refresh_from_db()


@pytest.mark.django_db
@pytest.mark.parametrize("rows", [10, 10_000])
def test_two_workers(sim, rows):
    Product.objects.bulk_create(Product(stock=5) for _ in range(rows))
    sim.processes(worker, count=2)
    sim.at_end(lambda: Product.objects.get(id=1).stock + Sale.objects.count() == 5)
    assert sim.explore(budget="10min").complete
