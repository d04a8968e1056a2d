"""Prints cases of consumer groups with the replies of a redis-server of its own, whose clock it sets."""
import argparse
import contextlib
import json
import os
import select
import shlex
import socket
import struct
import subprocess
import tempfile
import time
from pathlib import Path

from sequences import random_sequence


class Connection:
    def __init__(self, path):
        self.socket = socket.socket(socket.AF_UNIX)
        self.socket.connect(str(path))
        self.input = self.socket.makefile("rb")
        self.blocked = False

    def send(self, words):
        self.socket.sendall((f"*{len(words)}\r\n" + "".join(f"${len(w)}\r\n{w}\r\n" for w in words)).encode())

    def poll(self):
        self.blocked = not select.select([self.socket], [], [], 0)[0]
        return {"type": "none"} if self.blocked else self.read()

    def read(self):
        line = self.input.readline().decode()[:-2]
        kind, rest = line[0], line[1:]
        if line in ("$-1", "*-1", "_"):
            return {"type": "nil", "value": None, "wire": line}
        if kind in "+-":
            return {"type": "simple" if kind == "+" else "error", "value": rest}
        if kind == ":":
            return {"type": "int", "value": int(rest)}
        if kind == "$":
            return {"type": "bulk", "value": self.input.read(int(rest) + 2).decode()[:-2]}
        if kind == "%":
            return {"type": "array", "wire": "%", "value": [self.read() for _ in range(2 * int(rest))]}
        assert kind == "*", line
        return {"type": "array", "value": [self.read() for _ in range(int(rest))]}


class Server:
    def __init__(self, shim, stack):
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        self.path = folder / "socket"
        self.clock = stack.enter_context(open(folder / "clock", "wb"))
        self.set_clock(1_700_000_000_000)
        process = stack.enter_context(subprocess.Popen(
            ["redis-server", "--port", "0", "--unixsocket", self.path, "--save", ""], cwd=folder,
            env={**os.environ, "LD_PRELOAD": shim, "LOCKSTEP_CLOCK": self.clock.name}, stdout=subprocess.DEVNULL))
        stack.callback(process.kill)
        while process.poll() is None:
            with contextlib.suppress(OSError):
                self.control = Connection(self.path)
                return
            time.sleep(0.05)
        raise SystemExit("redis-server did not start")

    def set_clock(self, ms):
        self.now = ms
        os.pwrite(self.clock.fileno(), struct.pack("qq", 0, ms * 1_000_000), 0)

    def ask(self, *words):
        self.control.send(words)
        self.control.read()

    def settle(self):
        """After two turns of the event loop, every reply that is due has been sent."""
        self.ask("PING")
        self.ask("PING")


def record(server, lines):
    server.ask("CLIENT", "KILL", "TYPE", "normal")
    server.ask("FLUSHALL")
    connections = [Connection(server.path) for _ in range(4)]
    server.settle()
    start, steps = server.now, []

    def add(number, words, reply):
        if words and words[0] == "HELLO":
            reply["value"][7] = {"type": "int", "approx": 1, "tol": 10}  # the connection's id
        steps.append({"at_ms": server.now - start, "conn": number, "cmd": words, "reply": reply})

    for words in map(shlex.split, lines):
        number = int(words.pop(0)) if words[0].isdigit() else 0
        if words[0] == "sleep":
            server.set_clock(server.now + int(words[1]))
            server.settle()
        elif not connections[number].blocked:
            connections[number].send([str(start + int(w[3:])) if w.startswith("@ms") else w for w in words])
            server.settle()
            add(number, words, connections[number].poll())
        for number, connection in enumerate(connections):
            if connection.blocked and (reply := connection.poll())["type"] != "none":
                add(number, None, reply)
    for number, connection in enumerate(connections):
        if connection.blocked:
            add(number, None, connection.poll())
    return steps


def cases(seeds, length):
    for paragraph in Path(__file__).with_name("cases.txt").read_text().split("\n\n")[1:]:
        name, *lines = paragraph.splitlines()
        yield name, [command for line in lines for command in line.split("; ")]
    for seed in range(seeds):
        yield f"random-{seed}", random_sequence(seed, length)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("shim", type=lambda path: Path(path).resolve(strict=True), help="lockstep-clock.so")
    parser.add_argument("--seeds", type=int, default=6)
    parser.add_argument("--length", type=int, default=70)
    options = parser.parse_args()
    with contextlib.ExitStack() as stack:
        server = Server(options.shim, stack)
        for name, lines in cases(options.seeds, options.length):
            case = {"name": f"groups-{name}", "group": "streams", "steps": record(server, lines)}
            print(json.dumps(case, separators=(",", ":")))


if __name__ == "__main__":
    main()
