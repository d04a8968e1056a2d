"""The CPU time of this process and its descendants. getrusage() would leave out the forks that nobody waits for."""
import ctypes
import os
import platform
import struct

PERF_EVENT_OPEN = {"x86_64": 298, "aarch64": 241}
PERF_TYPE_SOFTWARE = PERF_COUNT_SW_TASK_CLOCK = 1
INHERIT, EXCLUDE_KERNEL = 1 << 1, 1 << 5  # The second avoids the need for privileges; this clock ignores it.


class CpuClock:
    def __init__(self) -> None:
        attributes = struct.pack("=IIQ24xQ16x", PERF_TYPE_SOFTWARE, 64, PERF_COUNT_SW_TASK_CLOCK,
                                 INHERIT | EXCLUDE_KERNEL)
        number = PERF_EVENT_OPEN.get(platform.machine())
        self._counter: int = ctypes.CDLL(None).syscall(number, attributes, 0, -1, -1, 0) if number else -1
        self.counts_forks = self._counter >= 0

    def seconds(self) -> float:
        if self.counts_forks:
            return float(struct.unpack("Q", os.read(self._counter, 8))[0]) / 1e9
        return sum(os.times()[:4])
