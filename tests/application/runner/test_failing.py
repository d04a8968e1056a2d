"""Each test must fail, and so must the replay of what it saves."""


def add_twice(sim):
    sim.processes(lambda: sim.redis.incr("n"), count=2)


def test_search_in_a_subtest(sim, subtests):
    add_twice(sim)
    sim.at_end(lambda: sim.redis.get("n") == "1")
    with subtests.test("no faults"):
        sim.explore("")


def test_subtest_in_the_check(sim, subtests):
    add_twice(sim)

    @sim.at_end
    def check():
        with subtests.test("count"):
            if sim.redis.get("n") != "1":
                raise ValueError("counted twice")

    sim.explore("")


def test_soft_assertion(sim, check):
    add_twice(sim)
    sim.at_end(lambda: [check.equal(sim.redis.get("n"), "1")])
    sim.explore("")
