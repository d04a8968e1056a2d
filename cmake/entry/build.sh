# Part of ./lockstep: builds a program when its sources have changed.
# shellcheck shell=sh disable=SC2154,SC2034 # the parts of ./lockstep share their variables

# lockstep-plain does single runs, and is ready sooner. The program lockstep adds the other commands to the same libraries.
is_plain_enough() {
  [ ! -x "$build/bin/lockstep" ] && [ -z "$needs" ] || return 1
  case ${1:-}:$# in run:1) return 1 ;; run:* | check:* | list:* | schema:*) ;; *) return 1 ;; esac
  for argument in "$@"; do
    case $argument in --trace*) return 1 ;; esac
    [ ! -p "$argument" ] || return 1 # it could not be read again after a hand-over
  done
}

# As old as the newest source that a program was built from.
stamp_of() { echo "$build/.built-$1"; }

# The stories are read when the program runs, so a changed one is no reason to build.
up_to_date() {
  stamp=$(stamp_of "$1")
  [ -e "$stamp" ] && [ -x "$build/bin/$1" ] || return 1
  set --
  for source in CMakeLists.txt CMakePresets.json cmake include sim algorithms lab viz extras cli; do
    if [ -e "$root/$source" ]; then set -- "$@" "$root/$source"; fi
  done
  [ -z "$(find "$@" -newer "$stamp" -print | head -n 1)" ]
}

# cmake compiles the sources of this list outside their units. Many changes at once come from git, and empty it.
note_edits() {
  [ "$preset" = quick ] && [ -e "$build/.started" ] || return 0
  list=$build/edited-sources.txt
  # shellcheck disable=SC2046 # the names of sources have no blanks
  set -- $(cd "$root" && find sim algorithms lab viz extras cli tests -name '*.cpp' -newer "$build/.started" 2>/dev/null)
  if [ $# -gt 8 ]; then
    [ ! -s "$list" ] || : >"$list"
    return 0
  fi
  for source in "$@"; do grep -qsxF "$source" "$list" || echo "$source" >>"$list"; done
}

# Copies the rest of the input to the log, and says once a minute how far the build is, also if no step has ended.
report_each_minute() {
  has timeout || return 0
  minutes=0
  until timeout 60 cat >&3; do
    minutes=$((minutes + 1))
    # [0/2] is only the check for new files.
    say "building $(sed -n 's|^\[\([1-9][0-9]*/[0-9]*\)\].*|\1 |p' "$log" | tail -n 1)after $minutes min"
  done
}

# Keeps everything in the log, and shows how far it is: on a terminal at each step, elsewhere once a minute.
show_progress() {
  said=
  while IFS= read -r line; do
    printf '%s\n' "$line" >&3
    case $line in
      '['[0-9]*/[0-9]*']'*)
        step=${line%%]*}
        if [ -t 2 ]; then
          printf '\r\033[Klockstep: building %s' "${step#?}" >&2
          said=line
        elif [ -z "$said" ]; then
          say "building; this can take some minutes (log: $log)"
          said=sentence
          report_each_minute
        fi
        ;;
    esac
  done 3>>"$log"
  if [ "$said" = line ]; then printf '\r\033[K' >&2; fi
}

# With huge pages for malloc, the compiler is about a tenth faster.
logged() {
  { status=0; use_conda_tools; export GLIBC_TUNABLES="${GLIBC_TUNABLES:-glibc.malloc.hugetlb=1}"; "$@" 2>&1 || status=$?; printf '%s\n' "$status" >"$build/.status"; } </dev/null | show_progress
  read -r status <"$build/.status"
  [ "$status" -eq 0 ] && return 0
  tail -n 60 "$log" >&2
  stop "the build failed; the whole log is in $log"
}

# One at a time, as two builds in one folder disturb each other.
enter_build_folder() {
  mkdir -p "$build"
  if has flock; then
    exec 9>"$root/build/.lock"
    flock 9
  fi
  : >"$log"
  if [ -n "$configured_in" ] && { [ ! -d "$configured_in" ] || [ "${conda:-$configured_in}" != "$configured_in" ]; }; then
    say "the tools are no longer those of $configured_in, so the build starts again"
    rm -rf "$build/CMakeCache.txt" "$build/CMakeFiles" "$build/build.ninja" "$build"/.built-*
  fi
}

leave_build_folder() {
  ln -sfn "$preset/bin" "$root/build/bin"
  if has flock; then exec 9>&-; fi
}

# Presets belong to the folder that cmake is called in. Options that fail are not kept, or every later build would fail.
configure() {
  cache=$(cat "$build/CMakeCache.txt" 2>/dev/null || true)
  (cd "$root" && cmake --preset "$preset" "$@") && return
  rm -f "$build/CMakeCache.txt" "$build/build.ninja"
  [ -z "$cache" ] || printf '%s\n' "$cache" >"$build/CMakeCache.txt"
  return 1
}
option_is() { grep -qs "^LOCKSTEP_$1:[A-Z]*=$2" "$build/CMakeCache.txt"; }

# build_targets TARGET... -- [OPTION...]: options of cmake that call for configuring again.
build_targets() {
  targets=
  while [ "${1:---}" != -- ]; do targets="$targets $1"; shift; done
  [ $# -eq 0 ] || shift
  # Test runners start it through build/bin/lockstep, without this script, so it must not fall behind.
  case "$targets " in *' lockstep '*) [ ! -x "$build/bin/lockstep-real" ] || [ ! -d "$root/extras" ] || targets="$targets lockstep-real" ;; esac
  enter_build_folder
  note_edits
  : >"$build/.started"
  if [ ! -f "$build/build.ninja" ] || [ $# -gt 0 ]; then
    say "configuring in $build"
    case " $*" in
      *-DLOCKSTEP_TESTS=*) ;;
      *) option_is TESTS ON || set -- -DLOCKSTEP_TESTS=OFF "$@" ;;
    esac
    # In depend mode, ccache does not preprocess a source that it has not seen.
    if has ccache; then set -- "$@" "-DCMAKE_CXX_COMPILER_LAUNCHER=env;CCACHE_DEPEND=1;ccache"; fi
    logged configure "$@"
  fi
  # shellcheck disable=SC2086 # a list of words
  logged cmake --build "$build" --target $targets
  for target in $targets; do touch -r "$build/.started" "$(stamp_of "$target")"; done
  leave_build_folder
}

# build_viewer TARGET...: elsewhere than on Debian and Ubuntu, cmake says what is missing.
build_viewer() {
  need_packages "$viewer_packages"
  if option_is GUI ON; then build_targets "$@"; else build_targets "$@" -- -DLOCKSTEP_GUI=ON; fi
}
