"""Writes outside.json: the jobs' results without Lockstep, with a redis-server and a Celery worker of its own."""
import json
import multiprocessing
import os
import socket
import subprocess
from pathlib import Path

import jobs

with socket.create_server(("127.0.0.1", 0)) as unused:
    port = unused.getsockname()[1]
os.environ["REDIS_URL"] = f"redis://127.0.0.1:{port}/0"
server = subprocess.Popen(["redis-server", "--bind", "127.0.0.1", "--port", str(port), "--save", ""],
                          stdout=subprocess.PIPE)
worker = multiprocessing.get_context("fork").Process(target=jobs.celery_worker)
try:
    assert any(b"Ready to accept" in line for line in server.stdout), "redis-server has not started"
    worker.start()
    Path("outside.json").write_text(json.dumps({job.__name__: job() for job in jobs.JOBS}))
finally:
    server.kill()
    if worker.is_alive():
        worker.kill()
