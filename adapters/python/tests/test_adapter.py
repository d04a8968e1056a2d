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
    def __init__(self, test, source):
        folder = tempfile.TemporaryDirectory()
        test.addCleanup(folder.cleanup)
        Path(folder.name, "lock.py").write_text(source)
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

    def start(self, seed=7, **fields):
        return self.send("start", name="alice", seed=seed, ttl_ms=5000, nodes=[{"host": "n1", "port": 6379}], **fields)

    def acquire(self, lock="job", **fields):
        return self.send("acquire", call=1, lock=lock, **fields)

    def finish(self):
        return self.process.communicate()[1]


class AdapterTest(unittest.TestCase):
    def started(self, methods):
        body = textwrap.indent(textwrap.dedent(methods).strip(), "    ")
        child = Child(self, f"{HEADER}class Lock(Base):\n{body}\nserve(Lock, key_prefix='p:', refusals=Taken)")
        self.assertEqual(child.hello, {"protocol": 1, "isolated": True})
        self.assertEqual(child.start()["key_prefix"], "p:")
        return child

    def test_a_grant_carries_validity_and_token_and_extend_replaces_the_handle(self):
        child = self.started("""
            def acquire(self, lease): return [time.time() + self.client.ttl]
            def extend(self, held): return [math.inf]
            def release(self, held): return held != [math.inf]
            def valid_until(self, held): return held[0]
            def fencing_token(self, held): return 9""")
        self.assertEqual(child.acquire()["actions"], [returned("yes", valid_until_us=EPOCH_US + 5e6, fencing_token=9)])
        self.assertEqual(child.send("extend", call=1, lease=1)["actions"], [returned("yes", valid_until_us="forever")])
        self.assertEqual(child.send("release", call=1, lease=1)["actions"], [returned("no")])
        child.finish()
        self.assertEqual(child.process.returncode, 0)

    def test_an_exception_is_a_refusal_an_unknown_outcome_or_a_bug_with_its_line(self):
        child = self.started("def acquire(self, lease): raise eval(lease.name)")
        self.assertEqual(child.acquire("Taken")["actions"], [returned("no")])
        self.assertEqual(child.acquire("TimeoutError")["actions"], [returned("unknown")])
        self.assertEqual(child.acquire("TypeError('x')"), {"error": f"lock.py:{FIRST_LINE}: TypeError: x"})
        self.assertIn('counts as "unknown"', child.finish())

    def test_waits_follow_the_monotonic_clock_of_their_own_client(self):
        for wait in ["time.sleep(0.03)", "threading.Event().wait(0.03)", "threading.Semaphore(0).acquire(True, 0.03)"]:
            with self.subTest(wait):
                child = self.started(f"def acquire(self, lease): {wait}; return True")
                self.assertEqual(child.acquire(us=5), {"actions": [], "wake_us": 30005})
                child.start(client=2)
                self.assertEqual(child.send("timer", 10**6, client=2), {"actions": []})
                self.assertEqual(child.send("timer", 30005, wall_us=0), {"actions": [returned("yes")]})

    def test_clocks_are_virtual_even_if_imported_early_and_prints_go_to_standard_error(self):
        child = self.started("""
            def acquire(self, lease):
                print(imported_early(), time.time_ns(), datetime.datetime.utcnow())
                os.write(1, b"raw")""")
        child.acquire(us=1500000)
        self.assertEqual(child.finish(), "86401.5 1700000001500000000 2023-11-14 22:13:21.500000\nraw")

    def test_calls_overlap_and_report_renewal_and_loss(self):
        child = self.started("""
            def acquire(self, lease): return lease
            def extend(self, lease): lease.renewed(); lease.lost(); time.sleep(1); lease.renewed(); return False""")
        child.acquire()
        self.assertEqual(child.send("extend", call=2, lease=1)["actions"],
                         [{"do": "renewed", "lease": 1}, {"do": "lost", "lease": 1}])
        self.assertEqual(child.send("release", call=3, lease=1), {"actions": [returned("yes", 3)], "wake_us": 10**6})
        self.assertEqual(child.send("timer", 10**6), {"actions": [returned("no", 2)]})

    def test_randomness_depends_on_the_seed_alone(self):
        def draws(*seeds):
            child = self.started("""
                def acquire(self, lease):
                    print(hash("a"), threading.get_ident(), random.random(), random.Random().random(), uuid.uuid1(),
                          uuid.uuid4(), os.urandom(8).hex(), secrets.token_hex(), os.getpid())""")
            for seed in seeds:
                self.assertEqual(child.send("reset"), {})
                child.start(seed)
                child.acquire()
            return [line.split() for line in child.finish().splitlines()]

        other, first = draws(2, 1)
        self.assertEqual(draws(1), [first])
        self.assertEqual([a == b for a, b in zip(first, other)], [True, True] + [False] * 7)

    def test_a_socket_carries_every_byte_and_reports_refusal_timeout_and_the_servers_close(self):
        child = self.started("""
            def acquire(self, lease):
                with socket.create_connection(self.client.nodes[0], 0.05) as link, link.makefile("rb") as file:
                    while data := file.read(256):
                        link.sendall(data)
                return True""")
        self.assertEqual(child.acquire(), {"actions": [{"do": "connect", "socket": 1, "host": "n1"}], "wake_us": 50000})
        child.send("connected", socket=1)
        data = bytes(range(256)).decode("latin-1")
        self.assertEqual(child.send("data", socket=1, bytes=data[:9])["actions"], [])
        self.assertEqual(child.send("data", socket=1, bytes=data[9:])["actions"],
                         [{"do": "write", "socket": 1, "bytes": data}])
        self.assertEqual(child.send("closed", socket=1), {"actions": [returned("yes")]})
        child.acquire()
        self.assertEqual(child.send("closed", socket=2), {"actions": [returned("unknown")]})
        child.acquire()
        child.send("connected", socket=3)
        self.assertEqual(child.send("timer", 50000), {"actions": [{"do": "close", "socket": 3}, returned("unknown")]})

    def test_calls_wait_for_the_setup_and_repeat_one_that_a_fault_broke(self):
        child = self.started("""
            def __init__(self, client): self.link = socket.create_connection(client.nodes[0])
            def acquire(self, lease): return True""")
        self.assertEqual(child.acquire()["actions"], [])
        self.assertEqual(child.send("closed", socket=1)["actions"], [{"do": "connect", "socket": 2, "host": "n1"}])
        self.assertEqual(child.send("connected", socket=2)["actions"], [returned("yes")])

    def test_reset_frees_blocked_calls(self):
        child = self.started("""
            def __del__(self): print("freed")
            def acquire(self, lease):
                try: time.sleep(1)
                finally: time.sleep(1)""")
        child.acquire()
        self.assertEqual(child.send("reset"), {})
        self.assertEqual(child.finish(), "freed\n")

    def test_what_would_run_outside_virtual_time_is_an_error_that_cannot_be_caught(self):
        # Were a guard broken, the sockets would only reach a path in the test's own folder.
        for code, message in [
            ("subprocess.run('true')", "a child process is not allowed"),
            ("os.system('true')", "a child process is not allowed"),
            ("socket.socket(socket.AF_UNIX).connect('own.sock')", "a real socket to own.sock is not allowed"),
            ("socket.socket(socket.AF_UNIX).bind('own.sock')", "a real socket is not allowed"),
            ("_socket.socket()", "a real socket is not allowed"),
            ("socket.socketpair()", "a real socket is not allowed (socketpair). --lock-command simulates Redis only"),
        ]:
            with self.subTest(code):
                child = self.started(f"def acquire(self, lease):\n try: {code}\n except BaseException: pass")
                self.assertIn(f"lock.py:{FIRST_LINE + 1}: {message}", child.acquire()["error"])

    def test_a_file_that_fails_to_load_says_so_in_the_first_line(self):
        for source, message in [
            ("", "without calling serve"),
            ("import missing", f"lock.py:{FIRST_LINE - 1}: ModuleNotFoundError"),
            ("socket.socket(socket.AF_UNIX).connect('own.sock')", "outside any client"),
            ("time.sleep(1)", "outside any client"),
        ]:
            with self.subTest(source):
                self.assertIn(message, Child(self, HEADER + source).hello["error"])
