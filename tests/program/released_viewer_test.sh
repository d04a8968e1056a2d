# Moves, puzzles and experiments that a released viewer has saved open whole, and its script writes the same files.
. "$(dirname "$0")/released_support.sh"
viewer=$(dirname "$lockstep")/lockstep-viz
[ -x "$viewer" ] || exit 77

# same_runs RELEASED OTHER
same_runs() {
  case $1 in
    experiment*) set -- "$@" sweep '"(variant|violations|runs)":("[^"]*"|[0-9]+)' ;;
    *) set -- "$@" run '"digest":"[0-9a-f]*"' ;;
  esac
  "$lockstep" "$3" "$1" --json | grep -oE "$4" >expected || fail "$release: $1 has no result"
  "$lockstep" "$3" "$2" --json | grep -oE "$4" | cmp -s - expected || fail "$release: $2 differs from $1"
}

for release in $(releases_with viewer); do
  rm -rf "${work:?}/$release"
  mkdir "$work/$release"
  cd "$work/$release" || exit
  tar -xzf "$released/$release/viewer.tar.gz" --strip-components=1
  stored=$(ls moves.* puzzle.* experiment.*)
  for file in $stored; do printf 'do file.open %s\nwait\nexpect status showing\ndo lab.save from-%s.json\n' "$file" "$file"; done >again.script
  printf 'do file.open puzzle.view.json\nwait\nclick puzzle/fix/1\n' >>again.script
  status 0 "$viewer" overrun.json --gui-script again.script
  for file in $stored; do same_runs "${file%%.*}.json" "from-$file.json"; done
  for file in puzzle.json puzzle.link; do status 0 "$lockstep" grade setnx-then-expire.json "$file"; done

  mkdir now
  cp overrun.json fencing.json setnx-then-expire*.json now
  (cd now && "$viewer" --gui-script "$released/inputs/viewer.script" overrun.json) || fail "$release: its script stops"
  [ "$(cd now && printf '%s\n' * | sort)" = "$(sort files.txt)" ] || fail "$release: its script now writes $(ls now)"
  cmp overrun.json now/overrun.json || fail "$release: its script now replaces the open file"
  for file in moves.json puzzle.json overrun-edited.json; do same_runs "$file" "now/$file"; done
done
