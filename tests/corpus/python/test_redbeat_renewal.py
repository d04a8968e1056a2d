"""https://github.com/sibson/redbeat/issues/127"""
import sys
from contextlib import suppress
from types import ModuleType

import celery.utils.time
import pytz
from celery import Celery
from celery.beat import Service
from lockstep_pytest import Simulation
from redis.exceptions import LockNotOwnedError

# These releases of RedBeat import two helpers of Celery 4, whose metadata pip rejects.
celery.utils.time.FixedOffset = pytz.FixedOffset
vars(sys.modules.setdefault("celery.five", ModuleType("celery.five"))).update(values=dict.values)
from redbeat import RedBeatScheduler  # noqa: E402


def test_a_scheduler_renews_only_its_own_lock(sim: Simulation) -> None:
    """Lockstep itself checks who renews a lock."""
    app = Celery(broker=sim.redis_url)
    app.conf.update(redbeat_redis_url=sim.redis_url, redbeat_lock_timeout=10, result_expires=None)

    def beat() -> None:
        with suppress(LockNotOwnedError):  # This ends a scheduler that has lost the lock.
            Service(app, max_interval=5, scheduler_cls=RedBeatScheduler).start()

    sim.processes(beat, count=2, daemon=True)
    sim.explore()
