"""Each job gives in a process what it gives outside Lockstep. Run outside.py first."""
import json
from pathlib import Path

import jobs


def test_same_results(sim):
    outside = json.loads(Path("outside.json").read_text())
    results = sim.recorder()
    for job in jobs.JOBS:
        sim.processes(lambda job: results.record(job.__name__, json.dumps(job())), job, name=job.__name__, start=0)
    sim.processes(jobs.celery_worker, daemon=True, start=0)

    @sim.at_end
    def check():
        assert {name: json.loads(result) for name, result in results.calls} == outside

    sim.explore("", max_runs=1, budget="10min", caveats=["untried_races"])
