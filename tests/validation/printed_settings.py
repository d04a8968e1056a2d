"""Runs the code that `lockstep choose` reads and prints with the real libraries, and compares the counts.

Usage: printed_settings.py LOCKSTEP SYSTEMS [LIBRARY...]
Every host starts a process at every tick, as cron does. There are no faults.
"""
import json
import math
import random
import re
import shlex
import subprocess
import sys
import zlib
from collections import Counter
from dataclasses import dataclass
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[2]
TICKS = 48
SCHEDULES = {"every 10s": [10], "every 30s": [30], "* * * * *": [60], "0,15 * * * * *": [15, 45],
             "*/25 * * * * *": [25, 25, 10]}


@dataclass
class System:
    library: str
    code: list[str]
    schedule: str
    takes: tuple[float, float]
    hosts: int
    skew: float

    def options(self) -> list[str]:
        return ["--lock", self.library, "--settings", "\n".join(self.code), "--jobs", self.schedule,
                "--takes", f"{self.takes[0]}s..{self.takes[1]}s", "--hosts", str(self.hosts), "--skew", f"{self.skew}s",
                "--shape", "scheduled", "--phase", "same", "--servers", "one",
                "--pauses", "never", "--crashes", "never", "--partitions", "never"]


def generate(library: str, draw: random.Random) -> System:
    schedule = draw.choice(list(SCHEDULES))
    shortest = round(min(SCHEDULES[schedule]) * draw.choice([0.004, 0.03, 0.11, 0.37, 0.8, 1.3]), 3)
    ttl = draw.choice([3, 7, 19, 43, 130])
    if library == "redis-py":
        waiting = draw.choice(["", "blocking=False", "blocking_timeout=2"])
        code = [f"lock = r.lock(name, timeout={ttl})", f"if not lock.acquire({waiting}): return"]
    elif library == "node-redlock":
        waiting = draw.choice(["", ", { retryCount: 0 }", ", { retryCount: 3 }"])
        code = [f"let lock = await redlock.acquire([key], {ttl * 1000}{waiting});"]
    else:
        waiting = draw.choice(["", ", redsync.WithTries(1)", ", redsync.WithTries(8)"])
        code = [f"rs.NewMutex(name, redsync.WithExpiry({ttl} * time.Second){waiting})"]
    return System(library, code, schedule, (shortest, round(shortest * draw.choice([1.1, 2]), 3)),
                  draw.choice([1, 2, 2, 3, 3]), draw.choice([0.02, 0.02, 0.5]))


def replaced(example: str, old: str, new: str) -> str:
    text, count = re.subn(old, lambda _: new, (ROOT / "examples" / example).read_text(), count=1, flags=re.S)
    assert count == 1, f"{example} has changed"
    return text


def lock_command(library: str, code: list[str]) -> str:
    """The library's example adapter, with this code in its acquire."""
    if library == "redis-py":
        lines = ["r, name = self.redis, lease.name", *code,
                 "return lock if lock.local.token or lock.acquire() else None"]
        Path("lock.py").write_text(
            replaced("python/redis_py_lock.py", r"lock = self.*?else None", "\n        ".join(lines)))
        return shlex.join([sys.executable, "lock.py"])
    if library == "node-redlock":
        acquire = "acquire: async (key) => { " + " ".join(code) + " return lock; },"
        Path("lock.js").write_text(replaced("node/redlock-5-retrying.js", r"acquire:[^\n]*", acquire))
        return shlex.join(["env", f"NODE_PATH={ROOT}/examples/node/node_modules", "node", "lock.js"])
    # Compiling is slow, so the numbers come with the lock's name.
    call = " ".join(code)
    call = re.sub(r"WithExpiry\(\d+", 'WithExpiry(time.Duration(number(name, 1))', call)
    call = re.sub(r"WithTries\(\d+", 'WithTries(number(name, 2)', call)
    folder = Path(f"go-{zlib.crc32(call.encode())}")
    folder.mkdir(exist_ok=True)
    source = replaced("go/redsync/main.go", r"mutex := [^\n]*", "rs, name := locks, lease.Name; mutex := " + call)
    source += "func number(s string, i int) int { n, _ := strconv.Atoi(strings.Split(s, `-`)[i]); return n }\n"
    (folder / "main.go").write_text(source.replace('"errors"', '"errors"; "strconv"; "strings"; "time"'))
    for name in ("go.mod", "go.sum"):
        (folder / name).write_text((ROOT / "examples/go" / name).read_text().replace("../..", str(ROOT)))
    return shlex.join(["go", "-C", str(folder), "tool", "lockstep-go", "."])


def observe(lockstep: str, system: System, settings: list[str], ttl: str) -> dict[str, float]:
    """The share of ticks that are repeated, that another run overlaps, and that are skipped."""
    algorithm: dict[str, Any] = {"name": "set-token", "ttl": ttl, "retry_count": 0}
    code, hold = [], 0.0
    for line in settings:
        if found := re.match(r"release no sooner than ([\d.]+) s", line):
            hold = float(found[1])
        elif found := re.match(r"every ([\d.]+) s", line):
            algorithm["extension"] = {"every": f"{found[1]}s"}
        else:
            code.append(line)
    key = "-".join(["job", *re.findall(r"\d+", " ".join(code))])
    draw, gaps = random.Random(1), SCHEDULES[system.schedule]
    clients, lengths, at = {}, {}, 1.0
    for tick in range(TICKS):
        for host in range(system.hosts):
            name = f"t{tick}-{host}"
            lengths[name] = draw.uniform(*system.takes)
            start = at + system.skew * host / max(system.hosts - 1, 1) + draw.uniform(0, 0.002)
            work = {"work": f"{max(lengths[name], hold):.4f}s"}
            clients[name] = {"starts": f"{start:.4f}s", "does": [{"acquire": key}, work, {"release": key}]}
        at += gaps[tick % len(gaps)]
    Path("ticks.json").write_text(json.dumps({
        "duration": f"{math.ceil(at + sum(lengths.values()) + 300)}s", "nodes": {"count": 1},
        "network": {"one_way_delay": "350us"}, "algorithm": algorithm, "clients": clients}))
    command = [lockstep, "export", "ticks.json", "--format", "jsonl",
               "--lock-command", lock_command(system.library, code)]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as export:
        grants = [json.loads(line) for line in export.stdout or [] if '"kind":"granted"' in line]
    assert export.returncode == 0 and grants, system
    runs = [(grant["process"].split("-")[0], grant["at_ns"] / 1e9, lengths[grant["process"]]) for grant in grants]
    by_tick = Counter(tick for tick, _, _ in runs)
    repeated = {tick for tick, count in by_tick.items() if count > 1}
    firsts = {run[0]: run for run in reversed(runs)}.values()
    overlapped = {tick for tick, begin, length in firsts if any(begin < other < begin + length for _, other, _ in runs)}
    return {"doubled": len(repeated | overlapped) / TICKS, "overlapping": len(overlapped) / TICKS,
            "skipped": 1 - len(by_tick) / TICKS}


def has_backlog(system: System) -> bool:
    """Waiters pile up without end, and the real library would poll for hours."""
    blocks = system.code[-1].endswith("acquire(): return")
    return blocks and system.hosts * system.takes[1] > min(SCHEDULES[system.schedule])


def main(lockstep: str, count: int, libraries: list[str]) -> int:
    seen: Counter[str] = Counter()
    for number in range(count):
        draw, library = random.Random(number), libraries[number % len(libraries)]
        while has_backlog(system := generate(library, draw)):
            pass
        answer = json.loads(subprocess.check_output([lockstep, "choose", *system.options(), "--json"]))
        today, advised = next(lock for lock in answer["locks"] if lock["in_use"]), answer["locks"][0]
        assert not answer["no_verdict"] and advised["lock"] == today["lock"], system
        cases = [(today, system.code), (today, today["settings"]), (advised, advised["settings"])]
        for lock, settings in (case for i, case in enumerate(cases) if case not in cases[:i]):
            seen["runs"] += 1
            for kind, real in observe(lockstep, system, settings, lock["ttl"]).items():
                monthly = lock[f"{kind}_a_month"]
                predicted = min(1, (monthly["value"] if kind == "doubled" else monthly) / answer["jobs_a_month"])
                # Three standard errors, and the ticks at the ends. "None" has to be none.
                error = 3 * math.sqrt(predicted * (1 - predicted) / TICKS) + 2.5 / TICKS if predicted else 0
                seen[kind] += real > 0
                if abs(real - predicted) > error:
                    seen["mismatches"] += 1
                    print(f"{number}: {kind} {real:.2f}, predicted {predicted:.2f}, with {settings}: {system}",
                          flush=True)
        print(f"{number + 1} systems: {dict(seen)}", flush=True)
    return int(seen["mismatches"] > 0 or not all(seen[kind] for kind in ("doubled", "overlapping", "skipped")))


if __name__ == "__main__":
    sys.exit(main(sys.argv[1], int(sys.argv[2]), sys.argv[3:] or ["redis-py", "node-redlock", "redsync"]))
