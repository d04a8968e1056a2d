# FetchContent from a local git URL. The manual's recipe builds the library alone, and a test that runs. Without its option,
# a project still gets every target.
. "$(dirname "$0")/support.sh"
case "${CXXFLAGS:-}" in *sanitize*) exit 77 ;; esac # it does not use this build
command -v git >/dev/null && command -v ninja >/dev/null || exit 77
rm -rf origin project built
mkdir origin project

for part in CMakeLists.txt cmake include sim algorithms lab viz extras cli; do cp -R "$source_folder/$part" origin/; done
step git -C origin init
step git -C origin add .
step git -C origin -c user.name=test -c user.email=test@example.invalid -c commit.gpgsign=false commit -m sources

cp "$source_folder"/examples/cpp/* project/
cat >fetch.cmake <<CMAKE
include(FetchContent)
FetchContent_Declare(lockstep GIT_REPOSITORY "file://$PWD/origin" GIT_TAG $(git -C origin rev-parse HEAD))
FetchContent_MakeAvailable(lockstep)
CMAKE
sed -i -e '/^find_package(lockstep/{r fetch.cmake' -e 'd}' project/CMakeLists.txt

step "$LOCKSTEP_CMAKE" -S project -B built -G Ninja -DCMAKE_BUILD_TYPE=Release -DCMAKE_EXPORT_COMPILE_COMMANDS=ON
step ninja -C built CMakeFiles/my-lockstep.dir/main.cpp.o
grep '"command".*project/main.cpp' built/compile_commands.json >command.txt
says command.txt -ffp-contract=off
if grep -q -e -Wconversion command.txt; then fail "Lockstep's warning flags reach the user's target"; fi
step ninja -C built -t commands lock-test
says log liblockstep_lockstep.a

# The recipe, as on a machine without the programs' packages.
{
  sed -n 1,2p project/CMakeLists.txt
  sed -n '/^set(LOCKSTEP_LIBRARY_ONLY/,/^FetchContent_MakeAvailable/p' "$source_folder/docs/installing.md" |
    sed "s|^FetchContent_Declare.*|$(grep _Declare fetch.cmake)|"
  grep -e Catch2 -e lock-test project/CMakeLists.txt
} >recipe.cmake
mv recipe.cmake project/CMakeLists.txt
rm -rf built prefix
step "$LOCKSTEP_CMAKE" -S project -B built -G Ninja -DCMAKE_BUILD_TYPE=Release -DCMAKE_EXPORT_COMPILE_COMMANDS=ON \
  -DCMAKE_DISABLE_FIND_PACKAGE_CLI11=ON -DCMAKE_DISABLE_FIND_PACKAGE_ZLIB=ON
if grep -i -e libzip -e imgui_ built/CMakeCache.txt; then fail "the library looks for packages that it does not need"; fi
step ninja -C built
cat built/_deps/lockstep-build/*/CMakeFiles/*/Unity/*.cxx >sources
says sources lab/search/explore/
if grep -E 'src/(viz|extras|cli|lab/(teach/course|report/stage))/' sources; then fail "more than the library was built"; fi
status 0 built/lock-test
says out "All tests passed"
step "$LOCKSTEP_CMAKE" --install built --prefix prefix
[ ! -e prefix ] || fail "the project installs Lockstep"
