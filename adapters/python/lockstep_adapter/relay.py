"""A program of its own, for lock files whose imports draw an identity, such as `OWNER = uuid4()` in a module.

Clients that started from one import would all be that owner. So this starts its arguments, the lock's command, once for
each client's name and number of restarts, and passes every event to the right one. They exit when their input ends.
"""

import json
import os
import subprocess
import sys
from collections import Counter

Worker = subprocess.Popen[bytes]


def _read(worker: Worker) -> bytes:
    assert worker.stdout
    return worker.stdout.readline() or sys.exit(worker.wait() or 1)


def _exchange(worker: Worker, line: bytes) -> bytes:
    assert worker.stdin
    worker.stdin.write(line)
    worker.stdin.flush()
    return _read(worker)


def _send(line: bytes) -> None:
    sys.stdout.buffer.write(line)
    sys.stdout.buffer.flush()


def main() -> None:
    workers: dict[str, Worker] = {}
    clients: dict[int, Worker] = {}
    starts: Counter[str] = Counter()
    _send(b'{"protocol":1}\n')
    for line in sys.stdin.buffer:
        event = json.loads(line)
        if event["event"] == "reset":
            for worker in clients.values():
                _exchange(worker, line)
            clients.clear()
            starts.clear()
            _send(b"{}\n")
            continue
        if event["event"] == "start":
            starts[event["name"]] += 1
            identity = f'{event["name"]} {starts[event["name"]]}'
            if identity not in workers:
                workers[identity] = subprocess.Popen(sys.argv[1:], stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                                     env={**os.environ, "LOCKSTEP_IMPORT_AS": identity})
                if "error" in json.loads(greeting := _read(workers[identity])):
                    _send(greeting)
                    break
            clients[event["client"]] = workers[identity]
        _send(_exchange(clients[event["client"]], line))
    for worker in workers.values():
        worker.communicate()


if __name__ == "__main__":
    main()
