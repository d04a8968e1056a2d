#!/bin/sh
# The real window under a window manager: keyboard layouts, fast typing, 200 %, minimising, and too old an OpenGL.
#   desktop_test.sh LOCKSTEP_VIZ SCENARIO
# Exit status 77: a tool is not installed.
set -eu
viewer=$1
scenario=$2
for tool in Xvfb xdotool setxkbmap xprop openbox; do
  command -v "$tool" >/dev/null 2>&1 || {
    echo "skipped: $tool is not installed"
    exit 77
  }
done
work=$(mktemp -d)
cd "$work"
export XDG_STATE_HOME="$work/state" XDG_CONFIG_HOME="$work" XDG_CACHE_HOME="$work" LIBGL_ALWAYS_SOFTWARE=1 LC_ALL=C.UTF-8
unset WAYLAND_DISPLAY
mkdir -p state/lockstep && : >state/lockstep/viewer-tour-seen
finish() {
  for pid in ${viewer_pid:-} ${manager_pid:-} ${server_pid:-}; do kill "$pid" 2>/dev/null || true; done
  rm -rf "$work"
}
trap finish EXIT
fail() {
  echo "$*"
  [ ! -s log ] || cat log
  exit 1
}
await() {
  for _ in $(seq 400); do
    if "$@" >/dev/null 2>&1; then return; fi
    sleep 0.1
  done
  return 1
}
has_focus() { xdotool windowactivate "$window" && [ "$(xdotool getwindowfocus)" = "$window" ]; }
has_ended() { ! kill -0 "$viewer_pid"; }
ticks() { awk '{print $14 + $15}' "/proc/$viewer_pid/stat"; }
is_asleep() {
  before=$(ticks)
  sleep 2
  [ $(($(ticks) - before)) -le 4 ]
}

Xvfb -noreset -displayfd 3 -screen 0 2000x1200x24 -nolisten tcp 3>display >/dev/null 2>&1 &
server_pid=$!
await test -s display || fail "Xvfb does not start"
DISPLAY=:$(cat display)
export DISPLAY
openbox --startup "touch $work/managed" >/dev/null 2>&1 &
manager_pid=$!
await test -e managed || fail "Openbox does not start"

if MESA_GL_VERSION_OVERRIDE=2.1 timeout 60 "$viewer" >log 2>&1; then fail "it runs with OpenGL 2.1"; fi
grep -q 'needs OpenGL 3' log || fail "it does not say that OpenGL is too old"

xprop -root -f RESOURCE_MANAGER 8s -set RESOURCE_MANAGER 'Xft.dpi: 192'
"$viewer" "$scenario" >log 2>&1 &
viewer_pid=$!
await xdotool search --onlyvisible --name '^Lockstep$' || fail "no window appeared"
window=$(xdotool search --onlyvisible --name '^Lockstep$' | head -n 1)
xdotool getwindowgeometry "$window" | grep -Eq '(19..|2000)x11..$' || fail "at 200 % the window does not use the screen"
xdotool windowsize "$window" 900 600 # small frames are cheaper
await has_focus || fail "the window gets no focus"
has_run() {
  xdotool key ctrl+shift+s sleep 0.5
  ls ./*.view.json
}
await has_run || fail "the scenario does not open"

# saves_as LAYOUT S A KEY NAME: Ctrl+S, Ctrl+A, KEY and Enter, by their key codes. All come within one frame.
saves_as() {
  setxkbmap "$1"
  kill -STOP "$viewer_pid"
  xdotool key "ctrl+$2" "ctrl+$3" "$4" Return
  kill -CONT "$viewer_pid"
  await test -s "$5.json" || fail "with the layout $1, the keys did not save $5.json"
  # A new scenario has no file, so Save asks again. It has opened when its view can be saved.
  rm -f untitled.view.json
  xdotool key ctrl+57
  await is_new || fail "with the layout $1, Ctrl+N does nothing"
}
is_new() {
  xdotool key ctrl+shift+39 sleep 0.5
  test -s untitled.view.json
}
saves_as de 39 38 29 z
saves_as ru 39 38 38 ф
saves_as fr 39 24 38 q

xdotool windowminimize --sync "$window"
is_asleep || is_asleep || is_asleep || is_asleep || fail "it is busy while minimised"
await has_focus || fail "it cannot be restored"
xdotool key ctrl+38
await has_ended || fail "the French Ctrl+Q does not end it"
wait "$viewer_pid" || fail "it ended with status $?"
viewer_pid=
