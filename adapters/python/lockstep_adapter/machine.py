"""What a process can learn about the machine, and must not depend on."""

import os
import platform
import resource
import sys

from .patching import replace


def install() -> None:
    replace(os, cpu_count=lambda: 8, process_cpu_count=lambda: 8, getloadavg=lambda: (0.0, 0.0, 0.0),
            getppid=lambda: 1, times=lambda: os.times_result((0.0,) * 5))
    replace(resource, getrusage=lambda who: resource.struct_rusage((0.0, 0.0) + (0,) * 14))
    # These would start a child process to ask.
    vars(platform.uname())["processor"] = ""
    replace(platform, architecture=lambda *args, **kwargs: (f"{sys.maxsize.bit_length() + 1}bit", "ELF"))
