"""Django's `migrate` runs once for a pytest session. Later setups send their new server the SQL that it has made."""

import hashlib
import json
import os
import sys
from contextlib import suppress
from functools import partial, wraps
from importlib import import_module
from importlib.util import find_spec
from pathlib import Path
from typing import Any, Callable, Iterator

import pytest

from .overlay import Overlay
from .process import ApplicationProcess
from .transcript import Transcript, record, send_again

_FORMAT = 1
_KEPT_MAX = 8


def _sources() -> Iterator[str | Path]:
    """What decides the schema: the installed apps, their models, and all in their packages of migrations."""
    loader = import_module("django.db.migrations.loader").MigrationLoader
    for app in import_module("django.apps").apps.get_app_configs():
        package, models = loader.migrations_module(app.label)[0], list(app.get_models())
        yield f"{app.name} {package} {[(model._meta.db_table, model._meta.managed) for model in models]}"
        for module in sorted({base.__module__ for kind in (type(app), *models) for base in kind.__mro__}):
            yield Path(getattr(sys.modules.get(module), "__file__", None) or os.devnull)
        with suppress(ImportError):
            for folder in package and getattr(find_spec(package), "submodule_search_locations", None) or ():
                yield from sorted(path for path in Path(folder).rglob("*") if "__pycache__" not in path.parts)


class Migrations:
    def __init__(self, process: ApplicationProcess, overlay: Overlay, order: dict[str, Any]) -> None:
        self._process, self._overlay = process, overlay
        self._of_session = Path(order["session_folder"])
        self._kept = Path(".lockstep/migrations").absolute()
        self._keeps: bool = order["reuse_db"]
        self._renews: bool = order["create_db"]

    def on_import(self, name: str, module: Any) -> None:
        if name != "django.db.backends.base.creation":
            return
        real = module.BaseDatabaseCreation.create_test_db

        @wraps(real)
        def create_test_db(creation: Any, *args: object, **kwargs: object) -> object:
            management: Any = import_module("django.core.management")
            call = management.call_command

            def call_command(command: object, *args: object, **options: object) -> object:
                management.call_command = call
                run = partial(call, command, *args, **options)
                return self._migrate(creation.connection, run) if command == "migrate" else run()

            management.call_command = call_command
            try:
                return real(creation, *args, **kwargs)
            finally:
                management.call_command = call

        module.BaseDatabaseCreation.create_test_db = create_test_db

    def _name_for(self, connection: Any) -> str:
        settings = import_module("django.conf").settings
        digest = hashlib.sha256(repr([
            _FORMAT, self._process.monotonic_us, sys.modules["django"].__version__, connection.alias,
            os.environ.get("DJANGO_SETTINGS_MODULE"), os.environ.get("LOCKSTEP_POSTGRES"), settings.AUTH_USER_MODEL,
            *map(connection.settings_dict.get, ("ENGINE", "NAME", "USER"))]).encode())
        for source in dict.fromkeys(_sources()):
            if isinstance(source, str):
                digest.update(source.encode())
            elif source.is_file():
                digest.update(os.fsencode(source.name) + source.read_bytes())
        return digest.hexdigest()[:24] + ".transcript"

    def _migrate(self, connection: Any, migrate: Callable[[], object]) -> object:
        connections = import_module("django.db").connections
        if any(one.vendor not in ("postgresql", "unknown") for one in connections.all()):
            return migrate()  # a fork could not change a database in memory
        connections.close_all()
        name = self._name_for(connection)
        files = [self._of_session / name, *[self._kept / name] * self._keeps]
        if transcript := next(filter(None, map(_load, files[:1] if self._renews else files)), None):
            if not send_again(self._process, transcript):
                with self._overlay.bypassed():
                    for file in files:
                        file.unlink(missing_ok=True)
                pytest.fail("PostgreSQL has rejected the recorded SQL of the migrations. The recording is removed: "
                            "run the test again.", pytrace=False)
        elif transcript := record(self._process, migrate):
            with self._overlay.bypassed(), suppress(OSError):
                self._save(transcript, files)
        return None

    def _save(self, transcript: Transcript, files: list[Path]) -> None:
        for file in files:
            if file.parent == self._kept and not self._kept.parent.exists():
                self._kept.parent.mkdir(exist_ok=True)
                (self._kept.parent / ".gitignore").write_text("*\n")
            file.parent.mkdir(exist_ok=True)
            (unfinished := file.with_suffix("." + os.readlink("/proc/self"))).write_text(json.dumps(transcript))
            unfinished.replace(file)
        for old in sorted(self._kept.glob("*.transcript"), key=os.path.getmtime)[:-_KEPT_MAX]:
            old.unlink()


def _load(file: Path) -> Transcript | None:
    with suppress(OSError, ValueError):
        transcript: Transcript = json.loads(file.read_bytes())
        return transcript
    return None
