import random

import pytest
from django.core.cache import cache
from django.db.models import F
from django.test import TestCase
from store.models import Product

from lockstep_pytest import Failure, Simulation


@pytest.mark.parametrize("turn", ["first", "second"])
def test_migrated(sim: Simulation, db: None, turn: str) -> None:
    Product.objects.create(stock=random.randrange(1000, 10**9))
    assert len({product.stock for product in Product.objects.all()}) == 2 and sim.redis.get("migrated") == "yes"
    sim.processes(lambda: list(Product.objects.all()))
    print("digest", sim.explore("", max_runs=2, caveats=["no_writes"]).digest)


@pytest.mark.usefixtures("sim")
class Stock(TestCase):
    @classmethod
    def setUpTestData(cls) -> None:
        cls.product = Product.objects.create(stock=2)

    def tearDown(self) -> None:
        Product.objects.all().delete()

    def test_cache_lock(self) -> None:
        def sell() -> None:
            if cache.add("lock", 1):
                Product.objects.filter(id=self.product.id).update(stock=F("stock") - 1)

        self.sim.processes(sell, count=2)
        self.sim.at_end(lambda: self.assertEqual(Product.objects.get(id=self.product.id).stock, 1))
        with pytest.raises(Failure, match=r"(?s)0 != 1.*LocMemCache"):
            self.sim.explore("")
        with self.settings(CACHES={"default": {"BACKEND": "django.core.cache.backends.redis.RedisCache",
                                               "LOCATION": self.sim.redis_url}}):
            self.sim.explore("", max_runs=10)
