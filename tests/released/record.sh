#!/bin/sh
# record.sh RELEASE BIN: writes the journals and the view file of RELEASE/ with that release's programs in BIN.
set -eu
here=$(dirname "$(readlink -f "$0")")
out=$here/$1
bin=$(readlink -f "$2")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
tar -xzf "$out/scenarios.tar.gz"
cp scenarios/*/gc-pause.json scenarios/*/gc-pauses.json "$here"/inputs/* .

set -f
while read -r name options; do
  # shellcheck disable=SC2086 # a list of words
  "$bin/lockstep" sweep $options --jobs 1 --quiet --journal "$name.jsonl" --out "$name.csv"
  cp "$name.jsonl" "$name.csv" "$out"
done <sweeps.txt
for shard in 1 2; do
  # shellcheck disable=SC2046 # a list of words
  "$bin/lockstep" sweep $(sed -n 's/^grid //p' sweeps.txt) --jobs 1 --quiet --shard $shard/2 --journal shard-$shard.jsonl
  cp shard-$shard.jsonl "$out"
done

if [ "$1" = 2f03d8b ]; then
  sed -i s/details.toggle/messages.toggle/ view.script
  "$bin/lockstep-viz" defaults.json --gui-script defaults.script
fi
"$bin/lockstep-viz" gc-pause.json --gui-script view.script
find . -name '*.view.json' -exec cp {} "$out" \;
