"""A process that tells which lines of the lock have sent each request."""

import asyncio
import os
import sys
import traceback

from .channel import Message
from .patching import is_standard
from .process import Process

_TRANSPORT = {"lockstep_adapter", "redis", "valkey", "aioredis", "coredis", "async_timeout"}


def _is_of_lock(module: str) -> bool:
    return module.endswith(".lock") or not (is_standard(module) or module.partition(".")[0] in _TRANSPORT)


class TracedProcess(Process):
    def origin(self) -> Message:
        stack = []
        for frame, line in traceback.walk_stack(sys._getframe()):
            module = frame.f_globals.get("__name__", "")
            if module == "asyncio.events":  # what runs the event loop has not called this task
                break
            if _is_of_lock(module):
                path = frame.f_code.co_filename.split(os.sep)
                depth = module.count(".") + (2 if path[-1] == "__init__.py" else 1)
                stack.append(f"{'/'.join(path[-depth:])}:{line}")
        task = asyncio.current_task() if asyncio._get_running_loop() else None
        return {"stack": stack + getattr(task, "origin", {}).get("stack", [])[:6]}
