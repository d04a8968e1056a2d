"""What drivers need to use the test's PostgreSQL."""

import os
import sys
from importlib.util import find_spec
from typing import Any

POSTGRES_URL = "postgresql://lockstep@lockstep:5432/lockstep"
_DRIVERS = ("psycopg", "psycopg2", "asyncpg", "pg8000")


def set_environment() -> None:
    """DATABASE_URL keeps its driver, as in postgresql+asyncpg. It stays as it is in a project without PostgreSQL."""
    scheme = os.environ.get("DATABASE_URL", "").partition(":")[0] or "postgresql"
    if scheme.startswith(("postg", "pgsql", "psql")) and any(map(_is_installed, _DRIVERS)):
        os.environ["DATABASE_URL"] = POSTGRES_URL.replace("postgresql", scheme)
    os.environ.pop("PGSERVICE", None)
    # psycopg's default waits in native code, where timeouts and signals are real.
    os.environ.update(PGPORT="5432", PGSSLMODE="disable", PGGSSENCMODE="disable", PSYCOPG_WAIT_FUNC="wait_poll")


def _is_installed(name: str) -> bool:
    return name in sys.modules or find_spec(name) is not None


def on_import(name: str, module: Any) -> None:
    """While psycopg waits for a lock, it looks for Ctrl-C ten times a second. That would only slow the search."""
    for kind in (module.Connection, module.AsyncConnection) if name == "psycopg" else ():
        if defaults := getattr(getattr(kind, "wait", None), "__defaults__", None):
            kind.wait.__defaults__ = tuple(3600.0 if value == 0.1 else value for value in defaults)
