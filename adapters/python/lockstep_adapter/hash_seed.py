"""The order of a set of strings depends on a seed that can only be fixed before the interpreter starts."""

import os
import sys

if os.environ.get("PYTHONHASHSEED", "random") in ("random", "") and os.path.isfile(sys.argv[0]):
    os.execve(sys.executable, [sys.executable, *sys.orig_argv[1:]], {**os.environ, "PYTHONHASHSEED": "0"})
