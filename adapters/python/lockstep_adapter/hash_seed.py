"""The order of a set of strings depends on a seed that can only be fixed before the interpreter starts."""

import os
import sys

_is_random = os.environ.get("PYTHONHASHSEED", "random") in ("random", "")
if _is_random and os.path.isfile(sys.argv[0]) and not os.environ.get("LOCKSTEP_WORKER"):
    os.execve(sys.executable, [sys.executable, *sys.orig_argv[1:]], {**os.environ, "PYTHONHASHSEED": "0"})
