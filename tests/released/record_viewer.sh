#!/bin/sh
# record_viewer.sh RELEASE PREFIX: writes RELEASE/viewer.tar.gz and the drafts with that release's viewer in PREFIX.
# Only a window keeps drafts, so this needs xvfb-run.
set -eu
[ -n "${LOCKSTEP_HAS_OWN_DISPLAY:-}" ] || exec xvfb-run -a env LOCKSTEP_HAS_OWN_DISPLAY=1 "$0" "$@"
here=$(dirname "$(readlink -f "$0")")
release=$1
out=$here/$release
viewer=$(readlink -f "$2")/bin/lockstep-viz
work=$(mktemp -d)
window=
trap '[ -z "$window" ] || kill "$window"; rm -rf "$work"' EXIT
mkdir -p "$out" "$work/viewer"
git -C "$here/../.." archive "$release" scenarios courses | tar -xC "$work"

cd "$work/viewer"
cp ../scenarios/*/overrun.json ../scenarios/*/fencing.json ../courses/locks/puzzles/setnx-then-expire*.json .
"$viewer" --gui-script "$here/inputs/viewer.script" overrun.json
ls >../files.txt
mv ../files.txt .
rm ./*.svg ./*.html
tar -cC .. --sort=name --mtime=@0 --owner=0 --group=0 --numeric-owner viewer | gzip -9n >"$out/viewer.tar.gz"

# The edits of a view file are unsaved, so each window adds a draft.
export XDG_STATE_HOME="$work/state" LIBGL_ALWAYS_SOFTWARE=1
drafts() { cat "$XDG_STATE_HOME"/lockstep/drafts-v1.txt "$XDG_STATE_HOME"/lockstep/drafts/* 2>/dev/null || true; }
count=0
for name in moves puzzle experiment overrun; do
  count=$((count + 1))
  "$viewer" --view "$name.view.json" &
  window=$!
  for _ in $(seq 60); do [ "$(drafts | wc -l)" -ge "$count" ] || sleep 1; done
  kill "$window"
  wait "$window" || true
  window=
done
[ "$(drafts | wc -l)" -eq "$count" ]
drafts | sed "s|$work|/recorded|g" >"$out/drafts-v1.txt"
