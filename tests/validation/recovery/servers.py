"""The real Redis servers of a schedule. What the scenario does not set has Redis's default."""
import signal
import subprocess
import time
from collections.abc import Callable
from pathlib import Path

from hosts import Hosts
from resp import PORT, Connection, ErrorReply
from schedules import Json, seconds, servers_of

SLOTS = {"m": (0, 5460), "m2": (5461, 10922), "m3": (10923, 16383)}
PROMOTIONS = ("MASTER MODE enabled", "Failover election won")


def wait_until(what: str, holds: Callable[[], object]) -> None:
    deadline = time.monotonic() + 90
    while time.monotonic() < deadline:
        try:
            if holds():
                return
        except (OSError, ErrorReply):
            pass
        time.sleep(0.2)
    raise TimeoutError(what)


class Servers:
    def __init__(self, scenario: Json, hosts: Hosts, folder: Path) -> None:
        self.scenario, self.hosts, self.folder = scenario, hosts, folder
        self.nodes: list[str] = scenario["nodes"]["names"]
        self.processes: dict[str, subprocess.Popen[bytes]] = {}
        for name in servers_of(scenario):
            (folder / name).mkdir()
            lines = [f"port {PORT}", "protected-mode no", "logfile log", *self.configuration(name)]
            (folder / name / "redis.conf").write_text("\n".join(lines) + "\n")

    def setting(self, node: str, key: str) -> object:
        return self.scenario["nodes"]["override"].get(node, {}).get(key, self.scenario["nodes"].get(key))

    def configuration(self, name: str) -> list[str]:
        master = f"{self.hosts.addresses['m']} {PORT}"
        if name not in self.nodes:
            down_after, timeout = (round(1000 * seconds(self.scenario["sentinels"][key]))
                                   for key in ("down_after", "failover_timeout"))
            return [f"sentinel monitor group {master} 2", f"sentinel down-after-milliseconds group {down_after}",
                    f"sentinel failover-timeout group {timeout}"]
        lines = ['save ""', f"appendonly {'yes' if self.setting(name, 'persistence') else 'no'}",
                 f"min-replicas-to-write {self.setting(name, 'min_replicas_to_write') or 0}",
                 f"replica-priority {self.setting(name, 'priority') or 100}"]
        if "cluster" in self.scenario:
            timeout = round(1000 * seconds(self.scenario["cluster"]["node_timeout"]))
            return [*lines, "cluster-enabled yes", f"cluster-node-timeout {timeout}"]
        return lines if name == "m" else [*lines, f"replicaof {master}"]

    def ask(self, name: str, *words: object) -> str:
        return str(Connection(self.hosts.addresses[name], 2).call(*words))

    def wait_for(self, name: str, answer: str, *words: object) -> None:
        wait_until(f"{name}: {answer}", lambda: answer in self.ask(name, *words))

    def start(self, name: str) -> None:
        """After its predecessor has ended, which SIGTERM may delay."""
        if name in self.processes:
            self.processes[name].wait()
        mode = [] if name in self.nodes else ["--sentinel"]
        words = ["redis-server", str(self.folder / name / "redis.conf"), *mode]
        # In the caller's process group, job control could resume a paused server.
        self.processes[name] = subprocess.Popen(self.hosts.command(name, words), cwd=self.folder / name,
                                                start_new_session=True)

    def send(self, name: str, number: signal.Signals) -> None:
        self.processes[name].send_signal(number)

    def form_cluster(self) -> None:
        for epoch, (master, slots) in enumerate(SLOTS.items(), 1):
            self.ask(master, "CLUSTER", "ADDSLOTSRANGE", *slots)
            self.ask(master, "CLUSTER", "SET-CONFIG-EPOCH", epoch)
        for name in self.nodes[1:]:
            self.ask(name, "CLUSTER", "MEET", self.hosts.addresses["m"], PORT)
        for name in self.nodes:
            if master := str(self.setting(name, "replica_of") or ""):
                self.wait_for(name, "OK", "CLUSTER", "REPLICATE", self.ask(master, "CLUSTER", "MYID"))
        for name in self.nodes:
            wait_until("all roles", lambda: self.ask(name, "CLUSTER", "NODES").count("slave") == len(SLOTS))
            self.wait_for(name, "cluster_state:ok", "CLUSTER", "INFO")

    def start_all(self) -> None:
        for name in self.nodes:
            self.start(name)
            self.wait_for(name, "PONG", "PING")
        if "cluster" in self.scenario:
            self.form_cluster()
        for name in self.nodes:
            if name not in SLOTS:
                self.wait_for(name, "master_link_status:up", "INFO", "replication")
        sentinels = servers_of(self.scenario)[len(self.nodes):]
        for name in sentinels:
            self.start(name)
        for name in sentinels:
            self.wait_for(name, "slaves=2,sentinels=3", "INFO", "sentinel")

    def failovers(self) -> int:
        return sum((self.folder / name / "log").read_text().count(words) for name in self.nodes for words in PROMOTIONS)

    def masters(self) -> list[str]:
        """Among m and those that replicate it at the start."""
        group = [name for name in self.nodes if name == "m" or self.setting(name, "replica_of") == "m"]
        return [name for name in group if "role:master" in self.ask(name, "INFO", "replication")]
