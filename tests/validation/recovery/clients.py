"""The clients of a schedule. They find their node as Lockstep's do: see `place` in the scenario reference.

Reads the scenario, addresses, shift and monotonic start time as JSON, and prints what the clients saw.
"""
import json
import random
import sys
import threading
import time

from resp import Connection, ErrorReply
from schedules import HELD, NODE_TIMEOUT, PROBE_PAUSE, PROBE_TTL, PROBED, SENTINEL_TIMEOUT, Json, seconds


class Client:
    def __init__(self, scenario: Json, addresses: dict[str, str]) -> None:
        self.kind = scenario["algorithm"]["place"]["kind"]
        self.nodes = {addresses[name]: Connection(addresses[name], NODE_TIMEOUT) for name in scenario["nodes"]["names"]}
        self.sentinels = [Connection(addresses[name], SENTINEL_TIMEOUT)
                          for name in scenario.get("sentinels", {}).get("names", [])]
        self.master: str | None = None if self.sentinels else addresses["m"]

    def ask_sentinels(self) -> str:
        for _ in self.sentinels:
            try:
                return str(self.sentinels[0].call("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "group")[0])
            except OSError:
                self.sentinels.append(self.sentinels.pop(0))
        raise TimeoutError()

    def forget_master(self) -> None:
        if self.kind == "sentinels":
            self.master = None
        if self.kind == "cluster":
            self.master = random.choice([address for address in self.nodes if address != self.master])

    def call(self, *words: object) -> str:
        """Returns "granted", "refused" or "failed"."""
        for _ in range(16):
            try:
                self.master = self.master or self.ask_sentinels()
                return "granted" if self.nodes[self.master].call(*words) else "refused"
            except ErrorReply as error:
                if str(error).startswith("MOVED"):
                    self.master = str(error).split()[2].split(":")[0]
                    continue
                if str(error).startswith(("READONLY", "CLUSTERDOWN", "MASTERDOWN")):
                    self.forget_master()
            except OSError:
                self.forget_master()
            break
        return "failed"

    def try_lock(self, name: str, ttl: float, keeps: bool = False) -> str:
        result = self.call("SET", name, "owner", "NX", "PX", round(ttl * 1000))
        if result == "granted" and not keeps:
            self.call("DEL", name)
        return result


def main() -> None:
    given = json.load(sys.stdin)
    scenario, seen = given["scenario"], {"holder": "failed", "checker": "failed"}
    end = seconds(scenario["duration"])

    def now() -> float:
        return float(time.monotonic() - given["start"])

    def hold_and_check() -> None:
        holder = Client(scenario, given["addresses"])
        for connection in [*holder.nodes.values(), *holder.sentinels]:
            connection.connect()  # by default, the model has no handshake
        time.sleep(seconds(scenario["clients"]["holder"]["starts"]) + given["shift"] - now())
        seen["holder"] = holder.try_lock(HELD, 3600, keeps=True)
        time.sleep(seconds(scenario["clients"]["checker"]["starts"]) - now())
        checker = Client(scenario, given["addresses"])
        while seen["checker"] == "failed" and now() < end:
            seen["checker"] = checker.try_lock(HELD, 3600)
            time.sleep(PROBE_PAUSE)

    others = threading.Thread(target=hold_and_check)
    others.start()
    prober, grants = Client(scenario, given["addresses"]), []
    while now() < end:
        if prober.try_lock(PROBED, PROBE_TTL) == "granted":
            grants.append(now())
        time.sleep(PROBE_PAUSE)
    others.join()
    json.dump({**seen, "grants": grants}, sys.stdout)


if __name__ == "__main__":
    main()
