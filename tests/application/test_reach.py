"""The search reaches the outcomes that an enumeration of all interleavings gives, for generated programs."""
import ast
import os
import random

import pytest

SEEDS = range(int(os.environ.get("LOCKSTEP_SEEDS", "4")))


def generate(seed, processes, steps, kinds):
    draw = random.Random(seed)
    return [[(draw.choice(kinds), draw.choice("xxy")) for _ in range(steps)] for _ in range(processes)]


def program(number, steps):
    """Yields commands, and gets their results. It ends by storing all that it has seen."""
    seen = number + 1
    for kind, key in steps:
        if kind != "set if odd" or seen % 2:
            seen = (seen * 31 + (yield kind, "lease" if kind == "claim" else key, seen)) % 10007
    yield "set", f"seen{number}", seen


def on_redis(redis, kind, key, value):
    if kind == "claim":
        return int(bool(redis.set(key, value, nx=True, ex=2)))
    return int(redis.get(key) or 0) if kind == "get" else redis.incr(key) if kind == "add" else +redis.set(key, value)


def on_dict(data, kind, key, value):
    if kind == "get" or kind == "claim" and key in data:
        return data.get(key, 0) if kind == "get" else 0
    data[key] = data.get(key, 0) + 1 if kind == "add" else value
    return data[key] if kind == "add" else 1


KEYS = ["x", "y", "seen0", "seen1", "seen2"]


def enumerate_outcomes(programs, fault, turns=()):
    """A turn is a process's step, or None for the expiry of the lease."""
    data, running = {}, [program(number, steps) for number, steps in enumerate(programs)]
    pending = [next(one) for one in running]
    # A lease expires only if its owner pauses, and the other starts so late that it needs no pause too.
    can_expire = False
    for index, turn in enumerate(turns):
        if turn is None:
            del data["lease"]
            continue
        can_expire |= pending[turn][0] == "claim" and set(turns[:index + 1]) == {turn}
        try:
            pending[turn] = running[turn].send(on_dict(data, *pending[turn]))
        except StopIteration:
            pending[turn] = None
    left = [number for number, command in enumerate(pending) if command]
    outcomes = {tuple(data.get(key, 0) for key in KEYS)} if len(left) <= (fault == "crash") else set()
    for turn in left + [None] * (fault == "pause" and can_expire and None not in turns):
        outcomes |= enumerate_outcomes(programs, fault, (*turns, turn))
    return outcomes


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("processes, steps, fault", [(2, 4, ""), (3, 2, ""), (2, 3, "crash"), (2, 3, "pause")])
def test_outcomes(sim, tmp_path, seed, processes, steps, fault):
    kinds = ["get", "set", "add", "set if odd"] + ["claim"] * 3 * (fault == "pause")
    programs, redis = generate(seed, processes, steps, kinds), sim.redis
    log = os.open(tmp_path / "outcomes", os.O_WRONLY | os.O_CREAT | os.O_APPEND)

    def worker(number):
        commands, result = program(number, programs[number]), None
        with pytest.raises(StopIteration):
            while True:
                result = on_redis(redis, *commands.send(result))

    for number in range(processes):
        sim.processes(worker, number)
    sim.at_end(lambda: os.write(log, f"{tuple(int(value or 0) for value in redis.mget(KEYS))}\n".encode()))
    assert sim.explore(fault, budget="5min").complete

    reached = set(map(ast.literal_eval, (tmp_path / "outcomes").read_text().splitlines()))
    expected = enumerate_outcomes(programs, fault)
    assert expected - reached == set()
    assert reached == expected or fault == "pause"  # the enumeration has only some of the expiries
