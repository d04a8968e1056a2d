"""The hooks in the user's own pytest."""

import os
import re
import unittest
from typing import Any, Generator, Literal

import pytest

from .launch import launch, saved_test
from .project_hooks import ProjectHooks
from .simulation import Simulation
from .warning import warn

_used_fixtures: set[Any] = set()  # of a wider scope than the function


def pytest_addoption(parser: pytest.Parser) -> None:
    group = parser.getgroup("lockstep")
    group.addoption("--lockstep-replay", metavar="FILE", default=os.environ.get("LOCKSTEP_REPLAY"),
                    help="run only this saved failure, with the processes' output and breakpoints")
    group.addoption("--lockstep-confirm", action="store_true", default=os.environ.get("LOCKSTEP_CONFIRM") == "1",
                    help="repeat each failure on a real redis-server")
    group.addoption("--lockstep-jobs", metavar="N", type=int, help="runs at a time (default: one per core)")


def pytest_configure(config: pytest.Config) -> None:
    if config.option.lockstep_replay:
        config.args = [saved_test(config.option.lockstep_replay).partition("::")[0]]


def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    if config.option.lockstep_replay:
        name = re.sub(r" #\d+$", "", saved_test(config.option.lockstep_replay)).partition("::")[2]
        items[:] = [item for item in items if item.nodeid.partition("::")[2] == name]


def _child(config: pytest.Config) -> Any:
    return config.pluginmanager.get_plugin("lockstep_child")


@pytest.fixture
def sim(pytestconfig: pytest.Config, request: pytest.FixtureRequest) -> Simulation:
    """Runs functions as processes on a simulated Redis, and searches for races and faults that break them."""
    if not _child(pytestconfig):
        pytest.fail("`sim` must be a parameter of the test or of one of its fixtures", pytrace=False)
    simulation = Simulation(_child(pytestconfig))
    if isinstance(request.instance, unittest.TestCase) and not hasattr(request.instance, "sim"):
        setattr(request.instance, "sim", simulation)  # its methods take no fixtures
    return simulation


class _CollectedInSimulation(pytest.Item):
    def runtest(self) -> None:
        """pytest_runtest_protocol runs it."""

    def reportinfo(self) -> tuple[Any, int, str]:
        return self.path, 0, self.name


@pytest.hookimpl(hookwrapper=True)
def pytest_make_collect_report(collector: pytest.Collector) -> Generator[None, Any, None]:
    """A file whose imports need a Redis gets the simulated one."""
    report = (yield).get_result()
    if (report.failed and isinstance(collector, pytest.Module) and not _child(collector.config)
            and collector.path.is_file() and b"sim.explore(" in collector.path.read_bytes()):
        names, _, error, _ = launch(collector.config, collector.path, "", None)
        if error:
            report.sections.append(("With the simulated Redis", error))
        if names:
            report.outcome, report.longrepr = "passed", None
            report.result = [_CollectedInSimulation.from_parent(collector, name=name) for name in names]


def _is_simulated(item: Any) -> bool:
    """A project may have a fixture `sim` of its own."""
    for fixture in reversed(item._fixtureinfo.name2fixturedefs.get("sim", ()) if hasattr(item, "_fixtureinfo") else ()):
        if "sim" not in fixture.argnames:
            return bool(fixture.func.__module__ == __name__)
    return isinstance(item, _CollectedInSimulation)


@pytest.hookimpl(tryfirst=True)
def pytest_fixture_setup(fixturedef: Any) -> None:
    if fixturedef.scope != "function":
        _used_fixtures.add(fixturedef)


def _shared_fixtures(item: pytest.Item) -> list[str]:
    """Those that this pytest sets up, before or after the item, for an ordinary test of the same scope."""
    scopes: dict[str, Any] = {"session": pytest.Session, "package": pytest.Package, "module": pytest.Module,
                              "class": pytest.Class}
    around = {scope: item.getparent(kind) for scope, kind in scopes.items()}
    names = {fixture.argname for fixture in _used_fixtures if fixture.cached_result}
    for other in item.session.items:
        if hasattr(other, "_fixtureinfo") and not _is_simulated(other):
            names.update(name for name, (*_, fixture) in other._fixtureinfo.name2fixturedefs.items()
                         if name not in names and fixture.scope in scopes
                         and other.getparent(scopes[fixture.scope]) is around[fixture.scope])
    return sorted(names)


def _report(item: pytest.Item, when: Literal["setup", "call", "teardown"], call: Any) -> pytest.TestReport:
    return pytest.TestReport.from_item_and_call(item, pytest.CallInfo.from_call(call, when))


def _project_hooks(config: pytest.Config) -> Any:
    if not config.pluginmanager.has_plugin("lockstep_hooks"):
        config.pluginmanager.register(ProjectHooks(config), "lockstep_hooks")
    return config.pluginmanager.get_plugin("lockstep_hooks")


@pytest.hookimpl(optionalhook=True)
def pytest_configure_node(node: Any) -> None:
    """The controller of xdist calls hooks for each test too, but only its workers know which use `sim`."""
    channel = node.workerinput["lockstep"] = node.gateway.newchannel()
    channel.setcallback(_project_hooks(node.config).application_tests.update)


def pytest_collection_finish(session: pytest.Session) -> None:
    if not _child(session.config) and (tests := [item.nodeid for item in session.items if _is_simulated(item)]):
        _project_hooks(session.config).application_tests.update(tests)
        if controller := getattr(session.config, "workerinput", {}).get("lockstep"):
            controller.send(tests)


def pytest_runtest_setup(item: pytest.Item) -> None:
    """Comes before pytest's own, which would run the fixtures on real servers."""
    if not _child(item.config) and _is_simulated(item):
        pytest.fail("another plugin keeps Lockstep from running this test", pytrace=False)


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_protocol(item: pytest.Item, nextitem: pytest.Item | None) -> bool | None:
    if not _is_simulated(item):
        return None
    config, name = item.config, item.nodeid.partition("::")[2]
    item.ihook.pytest_runtest_logstart(nodeid=item.nodeid, location=item.location)
    try:
        answer, results, error, doubts = launch(config, item.path, name, config.option.lockstep_replay,
                                                _shared_fixtures(item))
    except (OSError, pytest.fail.Exception) as stopped:  # such as by pytest-timeout
        answer, results, error, doubts = [], [], str(stopped), []
    reports = [config.hook.pytest_report_from_serializable(config=config, data=data) for data in answer]
    for report in reports:
        report.nodeid, report.location = item.nodeid, tuple(report.location)
        report.longrepr = tuple(report.longrepr) if isinstance(report.longrepr, list) else report.longrepr
    if error:
        reports = [_report(item, "setup", lambda: None), _report(item, "call", lambda: pytest.fail(error, False))]
    # The fixtures that earlier tests have left here.
    teardown = _report(item, "teardown", lambda: item.session._setupstate.teardown_exact(nextitem))
    for report in reports + ([teardown] if error or teardown.failed else []):
        report.user_properties += [("lockstep", one["report"]) for one in results if one["outcome"] == "passed"]
        if report.when == "call" and config.getoption("capture", "") == "no":
            print(report.capstdout, end="")
        item.ihook.pytest_runtest_logreport(report=report)
    for place, message in dict.fromkeys((doubt["at"], doubt["message"]) for doubt in doubts):
        warn(config, item.nodeid, place or f"{item.path}:{(item.location[1] or 0) + 1}", message)
    if config.getoption("usepdb", False) and not config.option.lockstep_replay and results and "saved" in results[-1]:
        launch(config, item.path, name, results[-1]["saved"], is_repeated=True)
    item.ihook.pytest_runtest_logfinish(nodeid=item.nodeid, location=item.location)
    return True


def pytest_terminal_summary(terminalreporter: Any) -> None:
    passes = [(report.nodeid, str(text)) for report in terminalreporter.stats.get("passed", ())
              for name, text in getattr(report, "user_properties", ()) if name == "lockstep"]
    if passes:
        terminalreporter.section("Lockstep")
    for test, text in passes:
        terminalreporter.line(f"{test}: {text.rstrip() if terminalreporter.verbosity >= 0 else text.splitlines()[0]}")
