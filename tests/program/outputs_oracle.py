"""Usage: outputs_oracle.py PROGRAM SOURCE_FOLDER SPELLINGS

Points every output option of every command at every file of a user's folder, under SPELLINGS names of that file.
Nothing may change, unless the file is an earlier output of the same kind and no input. The oracle is the files' bytes.
"""
import os
import pathlib
import random
import re
import shutil
import subprocess
import sys

PROGRAM, SOURCE, SPELLINGS = sys.argv[1], pathlib.Path(sys.argv[2]), int(sys.argv[3])
WORK = pathlib.Path("user").absolute()
SCENARIO = """{"duration": "20s", "algorithm": {"lua": "my.lua", "ttl": "1s"}, "storage": {"name": "disk"},
 "populations": {"w": {"count": 2, "does": [{"acquire": "L"},
   {"work": {"empirical": {"file": "jobs.csv", "unit": "s"}}}, {"release": "L"}]}},
 "expect": {"sometimes": ["two_holders"]}}"""
SWEEP = "sweep mine.json --runs 2 --jobs 1"
EXPLORE = "explore saved.json --max-faults 0 --timing fixed --jobs 1"
EXPLAIN = "explain saved.json --timing fixed"
CHOOSE = "choose system.json"
GRADE = "grade overrun homework"

# The command, its option, the extension of its output, and the kind: outputs of one kind may replace each other.
OUTPUTS = [
    ("run mine.json saved.json", "--junit", "xml", "junit"),
    ("run mine.json", "--trace", "jsonl", "trace"),
    *[(f"export mine.json --format {kind}", "--out", extension, kind) for kind, extension in
      [("text", "txt"), ("perfetto", "json"), ("mermaid", "mmd"), ("dot", "dot"), ("svg", "svg"), ("html", "html"),
       ("csv", "csv")]],
    (SWEEP, "--out", "csv", "rows"),
    (SWEEP, "--out", "jsonl", "points"),
    (SWEEP, "--runs-csv", "csv", "rows"),
    (SWEEP, "--acquires-csv", "csv", "rows"),
    (SWEEP, "--junit", "xml", "junit"),
    (SWEEP, "--journal", "jsonl", "journal"),
    ("merge sweep.jsonl", "--out", "svg", "svg"),
    ("merge sweep.jsonl", "--runs-csv", "csv", "rows"),
    ("merge sweep.jsonl", "--acquires-csv", "csv", "rows"),
    ("merge sweep.jsonl", "--junit", "xml", "junit"),
    ("merge sweep.jsonl", "--journal", "jsonl", None),
    ("compare mine.json saved.json --runs 2", "--out", "html", "html"),
    (EXPLORE, "--junit", "xml", "junit"),
    (EXPLORE, "--journal", "json", "search"),
    (EXPLORE, "--out", "d", None),
    ("explore --merge search.json", "--junit", "xml", "junit"),
    ("shrink saved.json --faults-only", "--out", "json", "scenario"),
    (EXPLAIN, "--out", "txt", "explanation"),
    (EXPLAIN + " --json", "--out", "json", "explanation"),
    (EXPLAIN, "--save", "d", None),
    ("matrix --show my.lua/holder-pause", "--save", "json", "scenario"),
    (CHOOSE, "--out", "html", "html"),
    (CHOOSE + " --show 2", "--save", "json", "scenario"),
    (GRADE, "--csv", "csv", "grades"),
    (GRADE, "--junit", "xml", "junit"),
    (GRADE, "--out", "d", None),
]
# These write too, but need real servers or the viewer. confirm_test.sh and output_files_test.sh try them.
ELSEWHERE = {("confirm", "--out"), ("view", "--screenshot"), ("view", "--export"), ("schema", "--reference")}
READS = {"--merge", "--real", "--view", "--open", "--font", "--gui-script", "--replay", "--course", "--server"}


def call(command, *more):
    return subprocess.run([PROGRAM, *command.split(), *more], cwd=WORK, capture_output=True, text=True, input="")


def contents():
    return {path: path.read_bytes() for path in WORK.rglob("*") if path.is_file()}


def check_that_no_option_is_missing():
    listed = {(command.split()[0], option) for command, option, _, _ in OUTPUTS} | ELSEWHERE
    commands = re.findall(r"^  ([a-z]+) {2,}", call("--help").stdout, re.M)
    found = {(command, option) for command in commands
             for option in re.findall(r"(--[a-z-]+) (?:OUT|FILE|DIR|FOLDER)\b", call(command, "--help").stdout)
             if option not in READS and not option.startswith(("--takes", "--pause"))}
    assert len(found) > 20 and found <= listed, f"not tried: {found - listed}"


def spellings_of(name):
    extension = pathlib.Path(name).suffix
    symbolic, hard = WORK / f"links/symbolic{extension}", WORK / f"links/hard{extension}"
    yield lambda: name
    yield lambda: str(WORK / "homework/.." / name)
    yield lambda: symbolic.symlink_to(WORK / name) or str(symbolic)
    yield lambda: os.link(WORK / name, hard) or str(hard)


shutil.rmtree(WORK, ignore_errors=True)
(WORK / "homework").mkdir(parents=True)
(WORK / "mine.json").write_text(SCENARIO)
(WORK / "other.json").write_text(SCENARIO.replace("20s", "30s"))
(WORK / "jobs.csv").write_text("2\n3\n")
(WORK / "unread.csv").write_text("seconds\n4\n")
(WORK / "notes.txt").write_text("Causes\n\n1.5 s\n")
(WORK / "index.html").write_text("<!DOCTYPE html>\n<p>mine</p>\n")
(WORK / "system.json").write_text('{"ttl": "30s", "takes": "2s..40s", "jobs": "20/min"}')
shutil.copy(SOURCE / "examples/lua/set-nx-px.lua", WORK / "my.lua")
for setup in ["shrink mine.json --faults-only --out saved.json", SWEEP + " --journal sweep.jsonl",
              EXPLORE + " --journal search.json", "shrink overrun --faults-only --out homework/ada.json"]:
    call(setup)
    assert (WORK / setup.split()[-1]).is_file(), setup
kinds = {"saved.json": "scenario", "sweep.jsonl": "journal", "search.json": "search", "homework/ada.json": "scenario"}
check_that_no_option_is_missing()

# Each output replaces itself, and keeps its mode.
for number, (command, option, extension, kind) in enumerate(OUTPUTS):
    if kind is None or (command.startswith("choose") and SPELLINGS < 4):  # its search takes seconds
        continue
    path = WORK / f"earlier-{number}.{extension}"
    first = call(command, option, path.name)
    assert first.returncode in (0, 1) and path.stat().st_size > 0, (command, option, first.stderr)
    path.chmod(0o600)
    second = call(command, option, path.name)
    assert second.returncode == first.returncode, (command, option, second.stderr)
    assert path.stat().st_mode & 0o777 == 0o600, (command, option)
    if kind in kinds.values():
        path.unlink()
    else:
        kinds[path.name] = kind

before = contents()
generator = random.Random(1)
pairs = 0
for command, option, _, kind in OUTPUTS:
    for path in sorted(before):
        name = str(path.relative_to(WORK))
        is_input = name in command.split() or name.split("/")[0] in command.split()
        # These options take their kind from the extension.
        may_be = {kind}
        if option == "--out" and command.startswith(("sweep", "merge")):
            may_be |= {"rows", "points", "svg", "html"}
        if option == "--trace":
            may_be |= {"text", "csv", "svg", "html", "mermaid", "dot", "perfetto"}
        if name in kinds and kinds[name] in may_be and not is_input:
            continue
        for spelling in generator.sample(list(spellings_of(name)), SPELLINGS):
            (WORK / "links").mkdir()
            result = call(command, option, target := spelling())
            shutil.rmtree(WORK / "links")
            assert contents() == before, f"{command} {option} {target} has changed files"
            assert result.returncode == 2 and result.stderr and not result.stdout, (command, option, target, result)
            pairs += 1
print(f"{pairs} pairs of an output option and a file")
assert pairs > 700
