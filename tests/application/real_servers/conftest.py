"""A fixture of each scope, and each hook that pytest calls for a test."""
from typing import Any, Generator, Iterator

import pytest
from attempts import attempt
from ways import REDIRECTED


def fixture_of(scope: Any) -> object:
    @pytest.fixture(scope=scope, autouse=True, name=f"of_{scope}")
    def fixture(request: pytest.FixtureRequest) -> Iterator[None]:
        attempt(f"{scope} fixture")
        request.addfinalizer(lambda: attempt(f"{scope} finalizer"))
        yield
        attempt(f"{scope} teardown")

    return fixture


globals().update({f"of_{scope}": fixture_of(scope) for scope in ("session", "package", "module", "class", "function")})


def pytest_runtest_setup() -> None:
    attempt("runtest_setup")


def pytest_runtest_call() -> None:
    attempt("runtest_call")


def pytest_runtest_teardown() -> None:
    attempt("runtest_teardown")


def pytest_runtest_makereport(call: Any) -> None:
    if call.when == "teardown":
        attempt("runtest_makereport")


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_protocol(item: pytest.Item) -> Generator[None, object, None]:
    attempt("before runtest_protocol", item.name)
    yield
    attempt("after runtest_protocol", item.name)
    if "simulated" in item.name:
        REDIRECTED["redis REDIS_URL"]()  # with nothing around it that catches an exception


@pytest.hookimpl(wrapper=True)
def pytest_runtest_logstart(nodeid: str) -> Generator[None, object, object]:
    attempt("runtest_logstart", nodeid)
    if "simulated" in nodeid:
        REDIRECTED["postgres PGHOST"]()
    return (yield)


def pytest_runtest_logreport(report: pytest.TestReport) -> None:
    if report.when == "call":
        attempt("runtest_logreport", report.nodeid)


def pytest_runtest_logfinish(nodeid: str) -> None:
    attempt("runtest_logfinish", nodeid)
    if "simulated" in nodeid:
        REDIRECTED["postgres DATABASE_URL"]()
