"""Warnings in the user's own pytest."""

import warnings

import pytest


def warn(config: pytest.Config, nodeid: str, place: str, message: str) -> None:
    """Past the filters, since `-W error` must not fail the test."""
    file, _, line = place.rpartition(":")
    warning = warnings.WarningMessage(pytest.PytestWarning(message), pytest.PytestWarning,
                                      str(config.invocation_params.dir / file), int(line))
    config.hook.pytest_warning_recorded.call_historic(
        kwargs={"warning_message": warning, "when": "runtest", "nodeid": nodeid, "location": None})
