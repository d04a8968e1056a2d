"""https://github.com/bbangert/beaker/pull/164"""
from beaker.cache import Cache
from lockstep_pytest import Simulation


def test_a_restarted_server_fills_the_cache(sim: Simulation) -> None:
    responses = sim.recorder()

    def server() -> None:
        cache = Cache("pages", type="ext:redis", url=sim.redis_url)
        responses.record(cache.get("home", createfunc=lambda: "Welcome"))

    sim.processes(server, restart=True)

    @sim.at_end
    def check() -> None:
        assert "Welcome" in responses.calls

    sim.explore()
