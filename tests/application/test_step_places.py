"""A step has the line that has chosen its command."""
from typing import Any, Callable

import counting
import pytest

from lockstep_pytest import Failure, Simulation


def spreading(redis: Any, *command: object) -> Any:
    return redis.execute_command(*command)


def in_several_lines(redis: Any, name: str, *values: object) -> Any:
    if reply := redis.execute_command(
            name, *values):
        return reply


def by_name(redis: Any, name: str, *values: object) -> Any:
    return getattr(redis, name)(*values)


def nested(redis: Any, *command: object) -> Any:
    return spreading(redis, *command)


def bump(redis: Any, send: Callable[..., Any]) -> None:
    value = int(send(redis, "get", "n") or 0)
    send(redis, "set", "n", value + 1)


def bump_key(redis: Any, key: str) -> None:
    value = int(redis.get(key) or 0)
    redis.set(key, value + 1)


def test_lines_of_a_lost_update(another: Callable[[], Simulation]) -> None:
    for function, *args in [*((bump, send) for send in (spreading, in_several_lines, by_name, nested)),
                            (bump_key, "n"), (counting.bump,)]:
        sim = another()
        sim.processes(lambda: function(sim.redis, *args), count=2)
        sim.at_end(lambda: sim.redis.get("n") == "2")
        file, line = f"{function.__module__}.py", function.__code__.co_firstlineno
        with pytest.raises(Failure, match=rf"(?si){file}:{line + 1} +GET n.*{file}:{line + 2} +SET n"):
            sim.explore("")
