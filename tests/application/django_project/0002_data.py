"""A further migration for examples/python/postgres/store. It counts how often it runs."""
import random
from typing import Any

from django.db import migrations
from redis import Redis


def fill(apps: Any, editor: object) -> None:
    with open("migrated.txt", "a") as file:
        print("migrated", file=file)
    apps.get_model("store", "Product").objects.create(stock=random.randrange(1000, 10**9))
    Redis().set("migrated", "yes")


class Migration(migrations.Migration):
    dependencies = [("store", "0001_initial")]
    operations = [migrations.RunPython(fill)]
