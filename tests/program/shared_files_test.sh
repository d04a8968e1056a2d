# What a user passes on has nothing private, and what a user receives runs nothing.
. "$(dirname "$0")/support.sh"
rm -rf home
mkdir -p home/locks home/sent home/elsewhere
home=$PWD/home
cd home || exit 1
{ echo '-- PRIVATE'; cat "$source_folder/examples/lua/set-nx-px.lua"; } >locks/x.lua
sed 's/PRIVATE/OWN/' locks/x.lua >sent/own.lua
printf '2.0731\n3.0731\n' >locks/times.csv
ln -s ../locks/x.lua sent/linked.lua
ln -s ../locks/times.csv sent/times.csv

# scenario NAME LUA
scenario() {
  cat >"sent/$1.json" <<JSON
{"duration": "20s", "algorithm": {"lua": "$2", "ttl": "1s"}, "exercise": "Fix it.", "answer": "/algorithm/ttl=4711s",
 "populations": {"w": {"count": 2, "does": [{"acquire": "L"},
   {"work": {"empirical": {"file": "times.csv", "unit": "s"}}}, {"release": "L"}]}}}
JSON
}
lacks() {
  pattern=$1
  shift
  if grep -rE -- "$pattern" "$@" >&2; then fail "$* must not have $pattern"; fi
}

for lua in ../locks/x.lua linked.lua "$home/locks/x.lua"; do
  scenario s "$lua"
  rm -rf elsewhere/*
  status 0 "$lockstep" export sent/s.json --out elsewhere/run.html
  says elsewhere/run.html "$lua"
  status 0 "$lockstep" sweep "$home/sent/s.json" --runs 2 --out elsewhere/sweep.html --journal sweep.jsonl
  status 0 "$lockstep" shrink sent/s.json --faults-only --out elsewhere/small.json --json
  cp out elsewhere/shrink.txt
  status 0 "$lockstep" explain sent/s.json --timing fixed --save elsewhere/explained
  status 1 "$lockstep" explore sent/s.json --max-faults 0 --timing fixed --out elsewhere/found --journal search.json
  lacks 'PRIVATE|2\.0731|2073\.1' elsewhere
  lacks 4711 elsewhere sweep.jsonl search.json
  lacks "$home/sent" elsewhere/sweep.html
  rm sweep.jsonl
  # The saved scenarios still find their files.
  status 0 "$lockstep" run elsewhere/small.json elsewhere/found
  status 0 "$lockstep" check elsewhere/explained
done

scenario own own.lua
status 0 "$lockstep" export sent/own.json --out own.html
says own.html OWN
status 0 "$lockstep" compare "$home/sent/own.json" "$home/sent/s.json" --runs 2 --out compared.html
says compared.html "lockstep compare own.json s.json"
lacks "$home|$lockstep" compared.html

# A suggested command, also one that is saved for its length, never starts the ./lockstep of a received folder.
cd sent || exit 1
printf '#!/bin/sh\ntouch ran\n' >lockstep
chmod +x lockstep
long=a-scenario-with-a-rather-long-name-that-somebody-has-sent-by-mail.json
cp own.json $long
export XDG_CACHE_HOME="$home/cache"
status 0 "$lockstep" run $long
lacks '\./lockstep' out "$XDG_CACHE_HOME"
for script in "$XDG_CACHE_HOME"/lockstep/*.sh; do status 0 sh "$script" --help; done
[ ! -e ran ] || fail "the folder's own program was started"

# A seed survives JSON's numbers and a spreadsheet's, and replays its run.
status 0 "$lockstep" sweep own.json --runs 3 --out points.jsonl --out points.csv --runs-csv runs.csv
step python3 - <<'PYTHON'
import csv, json
example = json.load(open("points.jsonl"), parse_int=float)["checks"]["any"]["examples"][0]
assert example["command"].endswith(" --seed " + example["seed"])
cells = [next(csv.DictReader(open("runs.csv")))["seed"],
         next(row["first_seed"] for row in csv.DictReader(open("points.csv")) if row["check"] == "any")]
assert all(not cell.isdigit() and int(cell) == int(example["seed"]) for cell in cells), cells
print(cells[0], example["seed"])
PYTHON
read -r cell seed <log
status 0 "$lockstep" run own.json --seed "$cell" --json
says out "\"seed\":\"$seed\""
