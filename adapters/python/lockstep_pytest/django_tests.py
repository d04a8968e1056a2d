"""Lets Django's tests commit. By default they stay in one transaction, which no other process could see."""

import sys
from inspect import isfunction
from typing import Any

import pytest


def _vendors() -> set[str]:
    if "django.db" not in sys.modules or not sys.modules["django.conf"].settings.configured:
        return set()
    return {connection.vendor for connection in sys.modules["django.db"].connections.all()}


def let_commit(item: pytest.Item) -> None:
    marker = item.get_closest_marker("django_db")
    has_db = "pytest_django" in sys.modules and (marker or "_django_db_helper" in getattr(item, "fixturenames", ()))
    if not (has_db or "django.test" in sys.modules) or "postgresql" not in _vendors():
        return
    if has_db:
        options = {name: value for name, value in (marker.kwargs if marker else {}).items() if name != "transaction"}
        item.add_marker(pytest.mark.django_db(True, *(marker.args[1:] if marker else ()), **options), append=False)
    cases: Any = __import__("django.test").test.testcases
    cases.TestCase._enter_atomics = classmethod(lambda case: {})
    cases.TestCase._rollback_atomics = classmethod(lambda case, atomics: None)
    # It copies the objects of setUpTestData for each test on first use, but this interpreter runs only one.
    cases.TestData = lambda name, data: staticmethod(data) if isfunction(data) else data
    if _vendors() == {"postgresql"}:  # whose server is thrown away
        cases.TestCase._fixture_teardown = cases.TransactionTestCase._fixture_teardown = lambda case: None
    else:
        cases.TestCase._fixture_teardown = cases.TransactionTestCase._fixture_teardown
