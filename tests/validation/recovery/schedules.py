"""Generates fault schedules. Each is a scenario, which Lockstep simulates and record.py enacts on real servers.

A prober acquires and releases one lock all the time. A holder acquires another one around the first fault and keeps it,
and a checker tries to acquire that at the end.
"""
import math
import random
from typing import Any

Json = dict[str, Any]

CLIENTS = ["prober", "holder", "checker"]
PROBED, HELD = "probe", "held"  # in a cluster, both have a slot of m
FIRST_FAULT = 20.0  # Sentinel replaces no connection that is younger than 15 s
SHIFT_MAX = 10.0  # a run delays its faults and the holder by up to this, so that they meet each phase of the timers
RECOVERY = 50.0  # after the last fault
NODE_TIMEOUT, SENTINEL_TIMEOUT, PROBE_PAUSE, PROBE_TTL = 0.3, 0.1, 0.25, 0.1


def text(length: float) -> str:
    return f"{round(length * 1000)}ms"


def seconds(length: str) -> float:
    return int(length.removesuffix("ms")) / 1000


def deployment(draws: random.Random) -> Json:
    kind = draws.choice(["nodes", "sentinels", "sentinels", "sentinels", "cluster", "cluster"])
    # Of equal replicas, real sentinels choose by a random run id.
    parts: Json = {"nodes": {"names": ["m", "r1", "r2"], "replica_of": "m", "override": {"r2": {"priority": 110}}}}
    place: Json = {"kind": kind}
    if kind == "sentinels":
        parts["sentinels"] = {"names": ["s1", "s2", "s3"], "down_after": text(draws.choice([3, 5, 5, 10])),
                              "failover_timeout": text(draws.choice([15, 180]))}
        place["sentinel_timeout"] = text(SENTINEL_TIMEOUT)
    if kind == "cluster":
        masters = {"r1": "m", "r2": "m2", "r3": "m3"}
        parts["nodes"] = {"names": [*masters.values(), *masters],
                          "override": {replica: {"replica_of": master} for replica, master in masters.items()}}
        parts["cluster"] = {"node_timeout": text(draws.choice([3, 5, 15]))}
    elif draws.random() < (0.7 if kind == "nodes" else 0.25):
        parts["nodes"]["min_replicas_to_write"] = 1
    if draws.random() < 0.4:
        parts["nodes"]["persistence"] = {"mode": "aof"}
    parts["algorithm"] = {"name": "set-blind-del", "ttl": "1h", "node_timeout": text(NODE_TIMEOUT),
                          "retry_count": 0, "place": place}
    return parts


def servers_of(scenario: Json) -> list[str]:
    return [*scenario["nodes"]["names"], *scenario.get("sentinels", {}).get("names", [])]


def fault(draws: random.Random, servers: list[str], at: float, spared: list[str]) -> Json:
    kind = draws.choice(["partition", "partition", "partition", "shutdown", "crash", "pause"])
    shortest, longest = (5, 120) if kind == "partition" else (1, 60)
    length = round(math.exp(draws.uniform(math.log(shortest), math.log(longest))), 1)
    target: str | list[list[str]]
    if kind == "partition":
        isolated: list[str] = []
        while not 0 < len(isolated) < len(servers):
            isolated = [name for name in servers if draws.random() < (0.75 if name == "m" else 0.25)]
        target = [isolated + (CLIENTS if draws.random() < 0.35 else [])]
    else:
        others = [name for name in servers if name not in spared]
        target = "m" if "m" in others and draws.random() < 0.7 else draws.choice(others)
    return {"at": text(at), kind: target, "for": text(length)}


def schedule(number: int) -> Json:
    draws = random.Random(number)
    scenario = deployment(draws)
    faults = [fault(draws, servers_of(scenario), FIRST_FAULT, [])]
    if draws.random() < 0.6:
        later = round(draws.uniform(2, min(seconds(faults[0]["for"]) + 15, 30)), 1)
        spared = [faults[0][kind] for kind in ("shutdown", "crash", "pause") if kind in faults[0]]
        faults.append(fault(draws, servers_of(scenario), FIRST_FAULT + later, spared))
    end = max(seconds(one["at"]) + seconds(one["for"]) for one in faults) + SHIFT_MAX + RECOVERY
    probe, check = ([{"sleep": text(PROBE_PAUSE)}, {"acquire": lock, "if_refused": "next_round"}, {"release": lock}]
                    for lock in (PROBED, HELD))
    clients: Json = {
        "prober": {"algorithm": {"ttl": text(PROBE_TTL)}, "does": [{"loop": probe}]},
        "holder": {"starts": text(FIRST_FAULT + draws.choice([-2, 1])), "does": [{"acquire": HELD}, {"sleep": "1h"}]},
        "checker": {"starts": text(end), "does": [{"loop": check}]}}
    return {"title": f"Schedule {number}", "duration": text(end + 5), **scenario,
            "network": {"one_way_delay": {"lognormal": {"median": "200us", "p99": "10ms"}}},  # a busy host
            "clients": {name: {**client, "if_server_dies": "fails"} for name, client in clients.items()},
            "faults": faults}
