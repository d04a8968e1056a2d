# The script ./lockstep, in a copy of the tree's outline, with every tool it calls replaced by one that only notes
# how it was called. So nothing is installed, built or asked of the network.
. "$(dirname "$0")/support.sh"
rm -rf tree tools calls installed catch2 xdotool environment
unset LOCKSTEP_QUICK CONDA_PREFIX
export STATE="$PWD"
mkdir -p tree/sim tree/extras tree/cmake tree/tests tools
cp "$source_folder/lockstep" tree/lockstep
cp -R "$source_folder/cmake/bookworm-backports.awk" "$source_folder/cmake/entry" "$source_folder/cmake/venv.sh" tree/cmake/
echo pytest==1 >tree/tests/requirements.txt
touch tree/CMakeLists.txt tree/CMakePresets.json tree/sim/one.cpp

# tool NAME: a command that notes its arguments in ./calls and then does what standard input says.
tool() {
  { printf '#!/bin/sh\necho "%s $*" >>"%s/calls"\n' "$1" "$PWD"; cat; } >"tools/$1"
  chmod +x "tools/$1"
}
# What the script may use as it is.
for name in sh chmod dirname readlink id env find head sed grep tail tee mkdir mv ln rm cat awk touch nproc flock uname; do
  path=$(command -v "$name") && ln -s "$path" "tools/$name"
done
entry() { PATH="$PWD/tools" /bin/sh tree/lockstep "$@"; }
called() { says calls "$1"; }
not_called() { if grep -q "^$1" calls 2>/dev/null; then cat calls >&2; fail "$1 was called"; fi; }
forget() { rm -f calls; : >calls; }

# Building makes the program, which says what it was called with.
build_works() {
  tool cmake <<'TOOL'
case $1 in
  --preset)
    mkdir -p build/$2/bin
    : >build/$2/build.ninja
    for option; do case $option in -D*=*) option=${option#-D}; echo "${option%%=*}:BOOL=${option#*=}" ;; esac; done >>build/$2/CMakeCache.txt
    grep -q CMAKE_COMMAND build/$2/CMakeCache.txt || echo "CMAKE_COMMAND:INTERNAL=$0" >>build/$2/CMakeCache.txt
    [ ! -e "$STATE/tree/no-imgui" ] || ! grep -q GUI:BOOL=ON build/$2/CMakeCache.txt
    ;;
  --build)
    echo "[1/2] Building CXX object one.o"
    for target; do
      case $target in lockstep* | test-*) ;; *) continue ;; esac
      { echo '#!/bin/sh'; echo "echo \"$target: \$*\"; exit 5"; } >"$2/bin/$target"
      chmod +x "$2/bin/$target"
    done
    ;;
esac
TOOL
}
tool ninja </dev/null
tool ctest <<'TOOL'
echo "quick: ${LOCKSTEP_QUICK:-0}"
command -v python3
TOOL
tool sudo <<'TOOL'
exec "$@"
TOOL

# With a CMake that is too old for the presets: it says what is needed, and stops.
echo 'exit 1' | tool cmake
status 2 entry run
says err "CMake 4.4"
says err "environment.yml"
not_called "cmake --preset"
build_works

# So it does without apt-get and without ninja.
mv tools/ninja ninja-hidden
status 2 entry run
says err "libboost-graph-dev"
says err "environment.yml"
mv ninja-hidden tools/ninja

# With apt-get: it names what is missing, installs it, builds, and runs the program with the same arguments.
tool dpkg-query <<'TOOL'
cd "$STATE"
case $* in
  *libfmt-dev*) [ -e installed ] && echo installed || { echo "not here" >&2; exit 1; } ;;
  *libcatch2-dev*) cat catch2 2>/dev/null ;;
  *xdotool*) [ -e xdotool ] && echo installed ;;
  *) echo installed ;;
esac
TOOL
tool apt-get <<'TOOL'
cd "$STATE"
case $* in *install*libfmt-dev*) : >installed ;; *install*xdotool*) : >xdotool ;; esac
TOOL
forget
status 5 entry run "two words" --seed 7
says out "lockstep-plain: run two words --seed 7"
says err "missing packages: libfmt-dev"
called "apt-get -q install -y --no-install-recommends libfmt-dev"
called "cmake --preset quick -DLOCKSTEP_TESTS=OFF"
called "--target lockstep-plain"
for made in xdotool tree/build/venv; do [ ! -e $made ] || fail "only the tests need $made"; done
[ "$(readlink tree/build/bin)" = quick/bin ] || fail "build/bin does not lead to quick/bin"

# The second time there is nothing to do, and nothing is said.
forget
status 5 entry list
says out "lockstep-plain: list"
is_empty err
is_empty calls

# A viewer that cannot be configured does not spoil the tree.
touch tree/no-imgui
status 2 entry view
rm tree/build/quick/bin/lockstep-plain
status 5 entry list
rm tree/no-imgui

# Help never builds, whether or not there is a program.
forget
status 0 entry sweep --help
says out "./lockstep view"
not_called cmake

# The viewer is added to the same build, and so is what a program says that it needs.
forget
status 5 entry --needs=sweeps run one.json
says out "lockstep: run one.json"
status 5 entry view one.json
says out "lockstep: view one.json"
called "-DLOCKSTEP_GUI=ON"
status 5 entry export one.json --out slide.png
is_empty err
forget
status 5 entry confirm one.json
says out "lockstep: confirm one.json"
called "--target lockstep lockstep-real"
not_called "cmake --preset"
[ ! -e tree/build/release ] || fail "something was compiled a second time"

# Once asked for, the optimised build stays in use.
status 5 entry view --optimised one.json
says out "lockstep: view one.json"
called "cmake --preset release -DLOCKSTEP_TESTS=OFF"
rm -r tree/build/quick
status 5 entry view
is_empty err
[ "$(readlink tree/build/bin)" = release/bin ] || fail "build/bin does not lead to release/bin"
rm -r tree/build

# A search needs the whole program.
status 5 entry explore one.json
says out "lockstep: explore"
rm tree/build/quick/bin/lockstep

# So does an export. From then on, that program does everything.
forget
status 5 entry export one.json
says out "lockstep: export one.json"
called "--target lockstep"
not_called "cmake --preset"
status 5 entry list
says out "lockstep: list"
rm tree/build/quick/bin/lockstep
status 5 entry run one.json --trace=out.svg
says out "lockstep: run"

# A picture in pixels is drawn by the viewer, which is built for it.
forget
status 5 entry export one.json --for slide --out slide.png
says out "lockstep: export one.json"
called "--target lockstep lockstep-viz"
called "-DLOCKSTEP_GUI=ON"
forget

# A newer source is built; the build folder stays configured.
touch -d "+1 minute" tree/sim/one.cpp 2>/dev/null || touch -t 203001010000 tree/sim/one.cpp
status 5 entry list
called "cmake --build"
not_called "cmake --preset"
not_called "apt-get"
status 5 entry list
[ "$(cat tree/build/quick/edited-sources.txt)" = sim/one.cpp ] || fail "the edited source is not listed once"

# A failing build shows its log and stops before the program.
tool cmake <<'TOOL'
echo "[1/2] Building CXX object one.o"
echo "one.cpp:1: error: expected a semicolon"
[ "$1" = --list-presets ]
TOOL
status 2 entry list
says err "expected a semicolon"
says err "the build failed"
is_empty out

# Without a terminal there is a line a minute. Here the first minute passes within a step, and each other with one.
tool cmake <<'TOOL'
printf '[%s/3] Building CXX object one.o\n' 1 2 3
echo "the last line"
TOOL
tool timeout <<'TOOL'
case $(grep -c '^timeout' calls) in
  1) ;;
  2 | 3) read -r line && echo "$line" ;;
  *) shift && exec "$@" ;;
esac
exit 124
TOOL
forget
status 5 entry list
called "timeout 60 "
grep ' min$' err >progress
printf 'lockstep: building %s/3 after %s min\n' 1 1 2 2 3 3 | diff - progress || fail "other lines of progress"
[ "$(wc -l <tree/build/quick/lockstep-build.log)" -eq 4 ] || fail "the log is not whole"
ln -sf "$(command -v timeout)" tools/timeout
build_works

# The tests need Python 3.15, which here is not python3. If pip fails, the next call tries again.
rm -r tree/build
forget
echo 'exit 1' | tool python3
status 2 entry test
says err "Python 3.15 on PATH"
not_called "cmake --preset"
tool python3.15 <<'TOOL'
case $1:$2 in
  -c:*) echo "$0" ;;
  -m:venv) mkdir -p "$4/bin" && ln -sf "$0" "$4/bin/python3" ;;
  -m:pip) [ ! -e "$STATE/tree/no-index" ] ;;
esac
TOOL
touch tree/no-index
status 2 entry test
says err PyPI
rm tree/no-index

# They need Catch2 3: here the release has it. They include the viewer.
forget
tool dpkg <<'TOOL'
[ "${2%%.*}" -ge 3 ]
TOOL
tool apt-cache <<'TOOL'
printf 'libcatch2-dev:\n  Candidate: 3.4.0-1\n'
TOOL
status 0 entry test -R redlock
called "--requirement $(readlink -f tree)/tests/requirements.txt"
called "apt-get -q install -y --no-install-recommends xdotool"
says err "Catch2 3"
called "apt-get -q install -y --no-install-recommends libcatch2-dev"
called "cmake --preset quick -DLOCKSTEP_TESTS=ON -DLOCKSTEP_GUI=ON"
says err xdotool
called "ctest --test-dir"
called "--target quick-tests lockstep"
called '--no-tests=error --output-on-failure -LE ^long$ -R redlock'
says err "--all adds the long ones"
says out "quick: 1"
says out build/venv/quick/bin/python3

# --all, wherever it stands, builds everything and leaves nothing out.
forget
status 0 entry test -R "two words" --all -V
called "--target all lockstep"
called "--output-on-failure -R two words -V"
says out "quick: 0"

# Excluding another label does not bring the long tests back.
forget
status 0 entry test -LE other
called '--output-on-failure -LE ^long$|other'

# And here it is installed already.
forget
echo 3.7.1-0.4 >catch2
status 0 entry test
not_called "apt-get"
not_called "cmake --preset"
not_called python3

# Other pins are installed.
echo pytest==2 >tree/tests/requirements.txt
status 0 entry test
called "-m pip install"

# One test program is built alone.
mkdir -p tree/build/quick/tests
cp "$source_folder/tests/CMakeLists.txt" tree/tests/
status 5 entry test algorithms "redlock*"
says out "test-algorithms: redlock*"
step grep -e '--target test-algorithms$' calls
status 2 entry test algorithm
says err viz_model

# From another folder, through a link, the tree is still found.
forget
ln -sf "$PWD/tree/lockstep" link-to-lockstep
found=0
(cd / && PATH="$OLDPWD/tools" /bin/sh "$OLDPWD/link-to-lockstep" list) >out 2>err || found=$?
[ "$found" -eq 5 ] || fail "expected exit status 5 through a link, found $found"

# A conda environment without the build tools changes nothing.
mkdir -p environment/conda-meta environment/bin environment/include/CLI
export CONDA_PREFIX="$PWD/environment"
forget
status 5 entry list
called dpkg-query

# That of environment.yml replaces the system's tools, and stays in use in another shell.
cp tools/cmake environment/bin/cmake
cp tools/ninja environment/bin/c++
echo "CMAKE_COMMAND:INTERNAL=/usr/bin/cmake" >tree/build/quick/CMakeCache.txt
forget
status 5 entry list
says err "the build starts again"
says tree/build/quick/CMakeCache.txt environment/bin/cmake
unset CONDA_PREFIX
rm tools/cmake
status 0 entry test
not_called dpkg-query
not_called apt-get
