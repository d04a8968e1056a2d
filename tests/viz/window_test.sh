#!/bin/sh
# The real window under Xvfb: it opens, takes keys, saves a picture, costs nothing while nothing happens, and quits.
#   window_test.sh LOCKSTEP_VIZ SCENARIO
# Exit status 77: Xvfb or xdotool is not installed.
set -eu
viewer=$1
scenario=$2
for tool in Xvfb xdotool; do
  command -v "$tool" >/dev/null 2>&1 || {
    echo "skipped: $tool is not installed"
    exit 77
  }
done
work=$(mktemp -d)
cd "$work"
export XDG_STATE_HOME="$work/state"  # the tour has been seen
mkdir -p "$XDG_STATE_HOME/lockstep" && : >"$XDG_STATE_HOME/lockstep/viewer-tour-seen"
finish() {
  [ -z "${viewer_pid:-}" ] || kill "$viewer_pid" 2>/dev/null || true
  [ -z "${server_pid:-}" ] || kill "$server_pid" 2>/dev/null || true
  rm -rf "$work"
}
trap finish EXIT
fail() {
  echo "$*"
  [ ! -s log ] || cat log
  exit 1
}

# Without -noreset the server restarts whenever its last client leaves, and refuses a viewer that connects just then.
Xvfb -noreset -fbdir . -displayfd 3 -screen 0 1600x1000x24 -nolisten tcp 3>display >/dev/null 2>&1 &
server_pid=$!
tries=0
while [ ! -s display ]; do
  tries=$((tries + 1))
  [ "$tries" -lt 100 ] || { echo "skipped: Xvfb does not start"; exit 77; }
  sleep 0.1
done
DISPLAY=:$(cat display)
export DISPLAY LIBGL_ALWAYS_SOFTWARE=1

"$viewer" "$scenario" >log 2>&1 &
viewer_pid=$!
window=
tries=0
while [ -z "$window" ]; do
  tries=$((tries + 1))
  [ "$tries" -lt 200 ] || fail "no window appeared"
  kill -0 "$viewer_pid" 2>/dev/null || fail "the viewer ended"
  sleep 0.1
  window=$(xdotool search --onlyvisible --name '^Lockstep$' 2>/dev/null | head -n 1 || true)
done
sleep 2
xdotool mousemove 700 500 click 1
sleep 0.5
xdotool key n
sleep 0.3
xdotool key l
sleep 0.3
xdotool click 4
sleep 0.3
# A busy machine may show the window late: what came too early is asked for again.
tries=0
while ! ls ./*.png >/dev/null 2>&1; do
  [ $((tries % 20)) -ne 0 ] || xdotool key ctrl+e
  tries=$((tries + 1))
  [ "$tries" -lt 300 ] || fail "Ctrl+E saved no picture"
  sleep 0.1
done
[ -z "${3:-}" ] || cp ./*.png "$3"

# Nothing happens: no more than a twentieth of a processor.
ticks() { awk '{print $14 + $15}' "/proc/$viewer_pid/stat"; }
sleep 1
# On a loaded machine the last frames may take longer than that second.
for _ in 1 2 3; do
  before=$(ticks)
  sleep 5
  after=$(ticks)
  echo "idle: $((after - before)) ticks of a hundredth of a second in 5 s"
  [ $((after - before)) -gt 25 ] || break
done
[ $((after - before)) -le 25 ] || fail "it is busy while nothing happens"

# A window that was hidden is drawn again, although its frame is the same. Xvfb keeps the screen in a file.
is_drawn() { [ "$(tr -d '\0' <Xvfb_screen0 | wc -c)" -gt 1000000 ]; }
is_black() { ! is_drawn; }
await() {
  tries=0
  until "$1"; do
    tries=$((tries + 1))
    [ "$tries" -lt 100 ] || fail "$2"
    sleep 0.1
  done
}
xdotool mousemove 0 0 # beside the window, so that nothing in it lights up
for _ in 1 2; do
  xdotool windowunmap --sync "$window"
  await is_black "the window cannot be hidden"
  xdotool windowmap --sync "$window"
  await is_drawn "the window stays black when it is shown again"
done
xdotool mousemove 700 500

xdotool key ctrl+q
tries=0
while kill -0 "$viewer_pid" 2>/dev/null; do
  tries=$((tries + 1))
  [ "$tries" -lt 100 ] || fail "Ctrl+Q does not end it"
  sleep 0.1
done
wait "$viewer_pid" || fail "it ended with status $?"
viewer_pid=
if grep -q imgui-error log; then fail "Dear ImGui reports an error"; fi
echo "the window opened, took keys, saved a picture and closed"
