"""Refuses writes to SQLite, which is not simulated: a file outlasts its run, and no other process sees memory.

A process may read any database, and write one that it has created in memory.
"""

import gc
import os
import sys
from contextlib import suppress
from functools import partial, wraps
from typing import Any

from lockstep_adapter.errors import refuse
from lockstep_adapter.patching import replace
from lockstep_adapter.process import Running

# Each change of a schema is also one of the table sqlite_master.
_WRITES = ("SQLITE_INSERT", "SQLITE_UPDATE", "SQLITE_DELETE")
_INSTEAD = "use sim.postgres_url, or sim.recorder() in its place"


class Databases:
    def __init__(self) -> None:
        self.allows_memory = False
        self._is_guarding = False
        self._is_connecting = False
        self._own: set[object] = set()

    def on_import(self, name: str, module: Any) -> None:
        if name in ("sqlite3.dbapi2", "sqlite3") and not hasattr(module.connect, "__wrapped__"):
            real = module.connect
            replace(module, connect=wraps(real)(lambda *args, **kwargs: self._connect(real, *args, **kwargs)))

    def start_guarding(self) -> None:
        self._is_guarding = True
        sys.addaudithook(self._audit)
        for found in gc.get_objects() if "sqlite3" in sys.modules else ():
            if issubclass(type(found), sys.modules["sqlite3"].Connection):
                with suppress(sys.modules["sqlite3"].Error):  # it is closed
                    self._guard(found, None)

    def _audit(self, event: str, arguments: tuple[Any, ...]) -> None:
        if event != "sqlite3.connect" or (name := os.fsdecode(arguments[0])) in ("", ":memory:"):
            return
        path, _, query = name.removeprefix("file:").partition("?")
        is_in_memory = path == ":memory:" or "mode=memory" in query.split("&")
        if "mode=ro" not in query.split("&") and not (self._is_connecting and (is_in_memory or os.path.exists(path))):
            refuse(f"SQL is not simulated, so a write to the database {name} cannot be tested: {_INSTEAD}")

    def _connect(self, real: Any, *args: Any, **kwargs: Any) -> Any:
        self._is_connecting = True
        try:
            connection = real(*args, **kwargs)
        finally:
            self._is_connecting = False
        if self._is_guarding:
            self._guard(connection, args[0] if args else kwargs["database"])
        return connection

    def _guard(self, connection: Any, name: object) -> None:
        """`name` is None for a connection of the setup."""
        sqlite3 = sys.modules["sqlite3"]
        cursor = sqlite3.Cursor(connection)
        file = cursor.execute("PRAGMA database_list").fetchall()[0][2]
        if name is not None and not file and not cursor.execute("SELECT 1 FROM sqlite_master").fetchall():
            self._own.add(name)
        writes = [getattr(sqlite3, write) for write in _WRITES]
        connection.set_authorizer(partial(self._authorize, writes, file, name in self._own))

    def _authorize(self, writes: list[int], file: str, is_own: bool, action: int, table: object, column: object,
                   schema: str, *context: object) -> int:
        if action in writes and schema != "temp" and not Running.process.has_ended:
            if file or schema != "main":
                refuse(f"SQL is not simulated, so a write to the database {file if schema == 'main' else schema} "
                       f"cannot be tested: {_INSTEAD}")
            if not is_own and not self.allows_memory:
                refuse("SQL is not simulated and processes share no memory, so a write to the test's in-memory "
                       f"database cannot be tested: {_INSTEAD}")
        return 0
