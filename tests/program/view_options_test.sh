# `lockstep view` takes every option of lockstep-viz, and passes it on.
. "$(dirname "$0")/support.sh"
viewer=$(dirname "$lockstep")/lockstep-viz
[ -x "$viewer" ] || exit 77

options_in() { "$@" --help | grep -E '^ +-' | grep -oE -e '--[a-z-]+' | sort -u; }
options_in "$lockstep" view >taken
options_in "$viewer" >known
grep -q -e --scale known || fail "the viewer's help has changed its form"
[ -z "$(comm -13 taken known)" ] || fail "view lacks $(comm -13 taken known)"

echo 'do lanes.toggle' >script
set -- gc-pause --size 400x300 --scale 2 --theme light --at 3s --gui-script script --screenshot
status 0 "$viewer" "$@" direct.png
status 0 "$lockstep" view "$@" passed.png
cmp direct.png passed.png || fail "view draws another picture"
[ "$("$lockstep" view --key-table)" = "$("$viewer" --key-table)" ] || fail "view prints another table of keys"
