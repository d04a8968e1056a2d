"""The cases of tests/corpus/README.md, and the verdict that each must get."""
from dataclasses import dataclass, replace

RACE = ("no fault",)
CRASH = ("crash",)
PAUSE = ("pause",)


@dataclass(frozen=True)
class Failure:
    reason: str  # a regular expression for the headline and the schedule, joined by spaces
    faults: tuple[str, ...] = RACE  # the saved schedule has exactly one of these


@dataclass(frozen=True)
class Search:
    case: str
    variant: str
    file: str
    package: str
    version: str
    failure: Failure | None
    is_reversed: bool = False  # the order of its calls of sim.processes


def bug(case: str, file: str, package: str, before: str, after: str, failure: Failure,
        remaining: Failure | None = None) -> list[Search]:
    return [Search(case, "before", file, package, before, failure),
            Search(case, "after", file, package, after, remaining)]


def queue(case: str, file: str, package: str, version: str) -> list[Search]:
    return [Search(case, "plain", file, package, version, Failure("charged 2 times", CRASH + PAUSE)),
            Search(case, "idempotent", file, package, version, None)]


SEARCHES = [
    *bug("redis-py-lock", "python/test_redis_py_lock.py", "redis", "2.10.6", "3.0.0",
         Failure("does not end.* crashes before PEXPIRE report", CRASH)),
    *bug("beaker-lock", "python/test_beaker_lock.py", "beaker", "1.10.0", "1.10.1",
         Failure("does not end.* crashes before PEXPIRE beaker_lock", CRASH)),
    *bug("redbeat-renewal", "python/test_redbeat_renewal.py", "celery-redbeat", "1.0.0", "2.0.0",
         Failure("`ownership`: beat-. renewed the key that beat-. held", PAUSE)),
    *bug("rq-lost-job", "python/test_rq_lost_job.py", "rq", "1.14.1", "1.15.0",
         Failure("the job has left the queue without a trace", CRASH)),
    *bug("resque-leader", "node/resque-leader.mjs", "node-resque", "5.5.3", "5.5.4",
         Failure("no scheduler became the leader.* crashes before EXPIRE", CRASH)),
    *bug("rq-dependency", "python/test_rq_dependency.py", "rq", "1.10.1", "1.11.0",
         Failure("the job waits for one that has finished")),
    *bug("arq-retry", "python/test_arq_retry.py", "arq", "0.26.1", "0.26.3",
         Failure("the retry ran early")),
    *bug("dramatiq-join", "python/test_dramatiq_join.py", "dramatiq", "1.12.3", "1.13.0",
         Failure("join returned before the job ran", RACE + PAUSE)),
    *bug("saq-sweep", "python/test_saq_sweep.py", "saq", "0.24.11", "0.24.12",
         Failure("swept before its timeout")),
    *bug("pgqueuer-limit", "python/test_pgqueuer_limit.py", "pgqueuer", "1.3.2", "1.6.0",
         Failure("2 jobs are picked")),
    *bug("bullmq-scheduler", "node/bullmq-scheduler.mjs", "bullmq", "5.34.5", "5.34.6",
         Failure("2 delayed jobs")),
    *bug("graphile-install", "node/graphile-install.mjs", "graphile-worker", "0.16.6", "0.17.2",
         Failure("pg_namespace_nspname_index")),
    *bug("sequelize-create", "node/sequelize-create.mjs", "sequelize", "6.7.0", "6.8.0",
         Failure("current transaction is aborted")),
    *bug("knex-lock-row", "node/knex-lock-row.mjs", "knex", "0.95.11", "0.95.12",
         Failure("2 lock rows"), remaining=Failure("2 lock rows")),
    *queue("arq-charge", "python/test_arq_charge.py", "arq", "0.26.3"),
    *queue("bullmq-charge", "node/bullmq-charge.mjs", "bullmq", "6.9.0"),
    *queue("pg-boss-charge", "node/pg-boss-charge.mjs", "pg-boss", "12.40.0"),
]
# The others call sim.processes once.
SEARCHES += [replace(search, variant=f"{search.variant}-reversed", is_reversed=True) for search in SEARCHES
             if search.case in ("rq-dependency", "dramatiq-join", "saq-sweep", "bullmq-scheduler")]
