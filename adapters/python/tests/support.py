"""Each test starts a lock file as Lockstep would, and plays the simulator by hand."""

import json
import os
import subprocess
import sys
import tempfile
import textwrap
import unittest
from pathlib import Path

EPOCH_US = 1_700_000_000_000_000
HEADER = """from time import monotonic as imported_early
from lockstep_adapter import serve
import asyncio, datetime, math, os, queue, random, secrets, socket, subprocess, threading, time, uuid, _socket
class Taken(Exception): pass
class Base:
    def __init__(self, client): self.client = client
    def release(self, handle): pass
"""
FIRST_LINE = HEADER.count("\n") + 2


def returned(outcome, call=1, **more):
    return {"do": "return", "call": call, "outcome": outcome, **more}


class Child:
    def __init__(self, test, source, **modules):
        folder = tempfile.TemporaryDirectory()
        test.addCleanup(folder.cleanup)
        for name, text in {"lock": source, **modules}.items():
            Path(folder.name, f"{name}.py").write_text(textwrap.dedent(text))
        environment = {**os.environ, "PYTHONPATH": str(Path(__file__).resolve().parents[1])}
        environment.pop("PYTHONHASHSEED", None)
        self.process = subprocess.Popen([sys.executable, "lock.py"], cwd=folder.name, env=environment, text=True,
                                        stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE)
        test.addCleanup(self.process.__exit__, None, None, None)
        test.addCleanup(self.process.kill)
        self.hello = json.loads(self.process.stdout.readline())

    def send(self, event, us=0, **fields):
        message = {"event": event, "client": 1, "monotonic_us": us, "wall_us": EPOCH_US + us, **fields}
        print(json.dumps(message), file=self.process.stdin, flush=True)
        return json.loads(self.process.stdout.readline())

    def start(self, seed=7, name="alice", **fields):
        return self.send("start", name=name, seed=seed, ttl_ms=5000, nodes=[{"host": "n1", "port": 6379}], **fields)

    def acquire(self, lock="job", **fields):
        return self.send("acquire", call=1, lock=lock, **fields)

    def finish(self):
        return self.process.communicate()[1]


class ChildTest(unittest.TestCase):
    def started(self, methods, module="", **files):
        body = textwrap.indent(textwrap.dedent(methods).strip(), "    ")
        module = textwrap.dedent(module)
        child = Child(self, f"{HEADER}{module}class Lock(Base):\n{body}\nserve(Lock, key_prefix='p:', refusals=Taken)",
                      **files)
        self.assertEqual(child.hello.get("protocol"), 1, child.hello)
        self.assertEqual(child.start()["key_prefix"], "p:")
        return child
