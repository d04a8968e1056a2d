"""A further migration for examples/python/postgres/store. It counts how often it runs."""
import ctypes
import os
import random
from typing import Any

from django.db import migrations
from redis import Redis


def fill(apps: Any, editor: object) -> None:
    # Through native code, since a second run would otherwise write a private copy.
    with open(ctypes.CDLL(None).open(b"migrated.txt", os.O_WRONLY | os.O_APPEND), "a") as file:
        print("migrated", file=file)
    apps.get_model("store", "Product").objects.create(stock=random.randrange(1000, 10**9))
    Redis().set("migrated", "yes")


class Migration(migrations.Migration):
    dependencies = [("store", "0001_initial")]
    operations = [migrations.RunPython(fill)]
