# Part of ./lockstep: builds and runs the tests.
# shellcheck shell=sh disable=SC2154,SC2034 # the parts of ./lockstep share their variables

# build_tests TARGET...
build_tests() {
  options=
  if option_is GUI OFF; then
    say "the viewer is not tested, since $build is configured with LOCKSTEP_GUI=OFF"
    need_packages "$test_packages"
  else
    need_packages "$viewer_packages $test_packages"
    option_is GUI ON || options=-DLOCKSTEP_GUI=ON
  fi
  need_catch2
  option_is TESTS ON || options="-DLOCKSTEP_TESTS=ON $options"
  # shellcheck disable=SC2086 # a list of words
  build_targets "$@" -- $options
}

need_python() {
  (use_conda_tools && "$root/cmake/venv.sh" "$root/build/venv/quick" "$root/tests/requirements.txt") ||
    stop "the tests need Python 3.15, and the packages of tests/requirements.txt from PyPI"
}

# run_tests [--all] [NAME [CASE] | ARGUMENT OF CTEST...]
run_tests() {
  all='' excludes='' previous=''
  for argument in "$@"; do
    shift
    if [ "$argument" = --all ]; then all=1; else set -- "$@" "$argument"; fi
  done
  case ${1:--} in
    -*) ;;
    *)
      names=$(sed -n 's/^ *lockstep_tests(\([a-z_]*\).*/\1/p' "$root/tests/CMakeLists.txt")
      echo "$names" | grep -qxF -- "$1" || stop "there is no test program \"$1\". These exist:
$names"
      program=test-$1
      shift
      build_tests "$program"
      [ -n "$all" ] || export LOCKSTEP_QUICK="${LOCKSTEP_QUICK:-1}"
      [ -n "$all" ] || [ $# -gt 0 ] || set -- '~[long]~[exhaustive]'
      cd "$build/tests" && exec "$build/bin/$program" "$@"
      ;;
  esac
  need_python
  if [ -n "$all" ]; then
    build_tests all lockstep
  else
    build_tests quick-tests lockstep
    say "running the quick tests; --all adds the long ones"
    export LOCKSTEP_QUICK="${LOCKSTEP_QUICK:-1}"
    # Of several -LE, ctest excludes only what matches them all. So each of them has to match the long tests.
    for argument in "$@"; do
      shift
      case $previous in -LE | --label-exclude) argument="^long\$|$argument" excludes=1 ;; esac
      set -- "$@" "$argument"
      previous=$argument
    done
    [ -n "$excludes" ] || set -- -LE '^long$' "$@"
  fi
  use_conda_tools
  export PATH="$root/build/venv/quick/bin:$PATH"
  # One more than there are processors: some tests mostly wait.
  exec ctest --test-dir "$build" -j "$(($(nproc 2>/dev/null || getconf _NPROCESSORS_ONLN) + 1))" --no-tests=error --output-on-failure "$@"
}
