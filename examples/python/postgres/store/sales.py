"""A commit after the release: the next holder of the lock reads the old stock."""
from django.db import transaction
from redis import Redis

from store.models import Product, Sale


def _sell(product_id: int) -> None:
    product = Product.objects.get(id=product_id)
    if product.stock > 0:
        product.stock -= 1
        product.save()
        Sale.objects.create(product=product)


def broken(product_id: int) -> None:
    with transaction.atomic(), Redis().lock(f"product:{product_id}", timeout=10, sleep=0.5):
        _sell(product_id)


def fixed(product_id: int) -> None:
    with Redis().lock(f"product:{product_id}", timeout=10, sleep=0.5), transaction.atomic():
        _sell(product_id)
