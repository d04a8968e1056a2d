"""Hosts in network namespaces of their own, joined by a router that can drop their packets.

The calling process is the router. It must be alone in new network and mount namespaces, so that no packet can leave.
"""
import socket
import subprocess


def ip(commands: list[str], host: str | None = None) -> None:
    where = ["-netns", host] if host else []
    subprocess.run(["ip", *where, "-batch", "-"], input="\n".join(commands), text=True, check=True)


class Hosts:
    def __init__(self, names: list[str]) -> None:
        if [name for _, name in socket.if_nameindex()] != ["lo"]:
            raise RuntimeError("expected a new network namespace")
        subprocess.run(["mount", "-t", "tmpfs", "none", "/run"], check=True)  # where `ip netns` keeps its names
        with open("/proc/sys/net/ipv4/ip_forward", "w") as setting:
            setting.write("1")
        self.addresses = {name: f"10.0.{number}.2" for number, name in enumerate(names)}
        self.cuts: dict[tuple[str, str], int] = {}
        # Permanent neighbours: the kernel limits the others over all namespaces, and failed ARP would report errors.
        near, far = "02:00:00:00:00:01", "02:00:00:00:00:02"
        for number, (name, address) in enumerate(self.addresses.items()):
            router, link = f"10.0.{number}.1", f"to{number}"
            ip([f"netns add {name}",
                f"link add name {link} address {near} type veth peer name eth0 address {far} netns {name}",
                f"address add {router}/24 dev {link}", f"link set dev {link} up",
                f"neighbour add {address} lladdr {far} dev {link}"])
            ip([f"address add {address}/24 dev eth0", "link set dev eth0 up", "link set dev lo up",
                f"neighbour add {router} lladdr {near} dev eth0", f"route add default via {router}"], name)

    def command(self, host: str, words: list[str]) -> list[str]:
        return ["ip", "netns", "exec", host, *words]

    def partition(self, isolated: set[str], change: int) -> None:
        """`change` is 1 to begin it, and -1 to heal it. A black hole drops a packet without telling its sender."""
        commands = []
        for source, target in [(a, b) for a in self.addresses for b in self.addresses]:
            if (source in isolated) == (target in isolated):
                continue
            before = self.cuts.get((source, target), 0)
            self.cuts[source, target] = before + change
            if 0 in (before, before + change):
                commands.append(f"rule {'add' if change > 0 else 'delete'} from {self.addresses[source]} "
                                f"to {self.addresses[target]} blackhole")
        ip(commands)
