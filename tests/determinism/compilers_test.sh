# compilers_test.sh DIGESTS SOURCE BUILD: the whole catalogue has the same digests from g++ and clang++, at -O0
# and -O3. DIGESTS is the program of the present build, which BUILD describes ("GNU Release"); it is compared with
# one of each other kind, made below the working directory and kept for the next time.
#
# With LOCKSTEP_SANITIZERS=1 the build of clang++ -O0, which is the fastest to make, has AddressSanitizer and
# UndefinedBehaviorSanitizer. Beside the catalogue it runs the tests of kernel and model, and a monkey at the viewer.
set -eu
digests=$1
source_folder=$2
own=$3
cmake=${LOCKSTEP_CMAKE:-cmake}
catalogue=$source_folder/scenarios

fail() {
  printf 'FAILED: %s\n' "$*" >&2
  exit 1
}

"$digests" "$catalogue" >own.txt || fail "the present build ($own) could not run the catalogue"
[ -s own.txt ] || fail "the catalogue is empty"
printf '%s: %s scenarios\n' "present build ($own)" "$(wc -l <own.txt)"

generator=
command -v ninja >/dev/null && generator=Ninja
launcher=
command -v ccache >/dev/null && launcher=-DCMAKE_CXX_COMPILER_LAUNCHER=ccache

# build FOLDER COMPILER LEVEL SANITIZE NICENESS TARGET...
build() {
  folder=$1 cxx=$2 flags=$3 sanitize=$4 niceness=$5
  shift 5
  # shellcheck disable=SC2086 # an empty launcher is no argument
  if ! {
    "$cmake" ${generator:+-G "$generator"} -S "$source_folder" -B "$folder" -DCMAKE_CXX_COMPILER="$cxx" \
      -DCMAKE_BUILD_TYPE= -DCMAKE_CXX_FLAGS="$flags" -DCMAKE_UNITY_BUILD=ON -DLOCKSTEP_TESTS=ON -DLOCKSTEP_MPI=OFF \
      -DLOCKSTEP_SANITIZE="$sanitize" -DLOCKSTEP_GUI="$sanitize" $launcher &&
      nice -n "$niceness" "$cmake" --build "$folder" --parallel 2 --target "$@"
  } >"$folder.log" 2>&1; then
    tail -n 30 "$folder.log" >&2
    fail "no build in $folder"
  fi
}

# compare FOLDER
compare() {
  "$1/bin/digests" "$catalogue" >"$1.txt" || fail "$1 could not run the catalogue"
  diff own.txt "$1.txt" >&2 || fail "$1 gives other digests than the present build ($own)"
  printf '%s: the same digests\n' "$1"
}

# plain COMPILER LEVEL
plain() {
  build "$1$2" "$1" "$2" OFF 9 digests
  compare "$1$2"
}

# Built before the others, which then keep the second processor busy while these tests run.
sanitized() {
  in=clang++-O0-sanitized
  build "$in" clang++ -O0 ON 0 digests test-kernel test-model test-viz
  "$in/bin/test-viz" '[monkey]' &
  monkey=$!
  compare "$in"
  for tests in kernel model; do "$in/bin/test-$tests" || fail "test-$tests under the sanitizers"; done
  wait "$monkey" || fail "the monkey at the viewer under the sanitizers"
}

started=
if [ "${LOCKSTEP_SANITIZERS:-}" = 1 ]; then
  sanitized &
  started=$!
fi
for compiler in g++ clang++; do
  if ! command -v "$compiler" >/dev/null; then
    printf '%s is not installed: its digests are not compared\n' "$compiler"
    continue
  fi
  for level in -O0 -O3; do
    case "$own:$compiler$level" in
      "GNU Release:g++-O3" | "GNU Debug:g++-O0" | "Clang Release:clang++-O3" | "Clang Debug:clang++-O0")
        printf '%s %s: is the present build\n' "$compiler" "$level"
        continue
        ;;
    esac
    [ "${LOCKSTEP_SANITIZERS:-}:$compiler$level" != 1:clang++-O0 ] || continue
    plain "$compiler" "$level" &
    started="$started $!"
  done
done
status=0
for process in $started; do wait "$process" || status=1; done
exit "$status"
