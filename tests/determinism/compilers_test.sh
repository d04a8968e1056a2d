# compilers_test.sh DIGESTS SOURCE COMPILER LEVEL [viewer|faults]: a build with this compiler and level, made below the
# working directory and kept for the next time, gives the whole catalogue the digests that the program DIGESTS does.
#
# With LOCKSTEP_SANITIZERS=1 the build of clang++ -O0, which is the fastest to make, has AddressSanitizer and
# UndefinedBehaviorSanitizer and also runs the tests of kernel, model, parsers, archives and Lua limits, and random
# faults on every lock. `faults` runs many more of those, and `viewer` gives random input to the viewer. These two have
# the sanitizers at any level, since each would take over an hour at -O0.
set -eu
digests=$1 source_folder=$2 compiler=$3 level=$4 what=${5:-catalogue}
cmake=${LOCKSTEP_CMAKE:-cmake}
catalogue=$source_folder/scenarios

fail() {
  printf 'FAILED: %s\n' "$*" >&2
  exit 1
}

command -v "$compiler" >/dev/null || exit 77
folder=$compiler$level sanitize=OFF
case ${LOCKSTEP_SANITIZERS:-}:$folder:$what in 1:clang++*-O0:* | 1:*:viewer | 1:*:faults) folder=$folder-sanitized sanitize=ON ;; esac
generator=
command -v ninja >/dev/null && generator=Ninja
launcher=
command -v ccache >/dev/null && launcher=-DCMAKE_CXX_COMPILER_LAUNCHER=ccache

# build TARGET...
build() {
  # shellcheck disable=SC2086 # an empty launcher is no argument
  if ! {
    "$cmake" ${generator:+-G "$generator"} -S "$source_folder" -B "$folder" -DCMAKE_CXX_COMPILER="$compiler" \
      -DCMAKE_BUILD_TYPE= -DCMAKE_CXX_FLAGS="$level" -DCMAKE_UNITY_BUILD=ON -DLOCKSTEP_TESTS=ON -DLOCKSTEP_MPI=OFF \
      -DLOCKSTEP_SANITIZE="$sanitize" -DLOCKSTEP_GUI="$sanitize" $launcher &&
      "$cmake" --build "$folder" --parallel 2 --target "$@"
  } >"$folder.log" 2>&1; then
    tail -n 30 "$folder.log" >&2
    fail "no build in $folder"
  fi
}

if [ "$what" = viewer ]; then
  [ $sanitize = ON ] || exit 77
  build test-viz
  exec "$folder/bin/test-viz" '[monkey]'
fi

if [ "$what" = faults ]; then
  [ $sanitize = ON ] || exit 77
  build random-faults
  exec "$folder/bin/random-faults" "$source_folder" 3
fi

"$digests" "$catalogue" >"$folder.expected" || fail "the present build could not run the catalogue"
[ -s "$folder.expected" ] || fail "the catalogue is empty"
build digests
"$folder/bin/digests" "$catalogue" --once >"$folder.found" || fail "$folder could not run the catalogue"
diff "$folder.expected" "$folder.found" >&2 || fail "$folder gives other digests than the present build"
[ $sanitize = ON ] || exit 0
build test-kernel test-model test-inputs freed-frame random-faults
"$folder/bin/freed-frame" 2>&1 | grep -q heap-use-after-free || fail "the use of a freed coroutine frame goes unnoticed"
"$folder/bin/random-faults" "$source_folder" 1 || fail "random faults under the sanitizers"
for tests in kernel model inputs; do "$folder/bin/test-$tests" '~[long]' || fail "test-$tests under the sanitizers"; done
