#!/bin/sh
# Usage: cmake/windows/zip.sh [FOLDER]
#
# Cross-builds the programs for Windows, and packs them with fonts, catalogue, course and manual as
# FOLDER/lockstep-VERSION-windows-x86_64.zip. `./lockstep windows` installs the Debian packages and calls this.
set -eu
case $#:${1:-} in 0: | 1:[!-]*) ;; *) echo "usage: ./lockstep windows [FOLDER]" >&2 && exit 2 ;; esac
here=$(dirname "$(readlink -f "$0")")
root=${here%/cmake/windows}
work=$root/build/windows
folder=$(realpath -m "${1:-$work}")
mkdir -p "$folder"
"$root/cmake/fetch-sources.sh" "$work/sources" glfw3 libzip >&2

# configure SOURCE NAME OPTION...
configure() {
  source=$1 build=$work/$2
  shift 2
  [ -f "$build/build.ninja" ] || cmake -S "$source" -B "$build" -G Ninja --toolchain "$here/toolchain.cmake" --log-level WARNING \
    -DCMAKE_BUILD_TYPE=Release -DCMAKE_INSTALL_PREFIX="$work/prefix" -DBUILD_SHARED_LIBS=OFF "$@" >&2
}
# shellcheck disable=SC2046 # lists of words
{
  configure "$work/sources/glfw3" glfw3 $(printf ' -DGLFW_BUILD_%s=OFF' EXAMPLES TESTS DOCS)
  # Debian 12's libzip asks for a CMake older than any that CMake 4 imitates.
  configure "$work/sources/libzip" libzip -DCMAKE_POLICY_VERSION_MINIMUM=3.5 $(printf ' -DBUILD_%s=OFF' TOOLS REGRESS EXAMPLES DOC) \
    $(printf ' -DENABLE_%s=OFF' GNUTLS MBEDTLS OPENSSL BZIP2 LZMA ZSTD)
}
for library in glfw3 libzip; do cmake --build "$work/$library" --target install >"$work/$library.log" || { cat "$work/$library.log" >&2 && exit 2; }; done
configure "$root" cmake -DCMAKE_UNITY_BUILD=ON -DLOCKSTEP_TESTS=OFF -DLOCKSTEP_MPI=OFF -DCMAKE_INSTALL_BINDIR=. \
  -DLOCKSTEP_CROSS_SOURCES="$work/sources" -DCMAKE_CXX_COMPILER_LAUNCHER="$(command -v ccache)"
cmake --build "$work/cmake" --target lockstep lockstep-viz >&2

name=lockstep-$(sed -n 's/^CMAKE_PROJECT_VERSION:STATIC=//p' "$work/cmake/CMakeCache.txt")-windows-x86_64
cmake -DSOURCE="$root" -DSTAGING="$work/staging" -P "$root/cmake/StageInstallation.cmake"
mkdir -p "$work/staging/$name/share"
cd "$work/staging/$name"
mv ../data share/lockstep
cp "$work/cmake/bin/lockstep.exe" "$work/cmake/bin/lockstep-viz.exe" "$here/README.txt" .
"$root/cmake/viewer-files.sh" share/lockstep/fonts licences
"$root/cmake/notices.sh" licences liblua5.1-0-dev libcsv-dev zlib1g-dev libfmt-dev libglfw3-dev libzip-dev mingw-w64-common gcc-mingw-w64-base
tar -C "$work/sources" -czf licences/libcsv-source.tar.gz libcsv
cp "$root/cmake/notices.txt" licences/README.txt
cd ..
cmake -E tar cf "$folder/$name.zip" --format=zip "$name"
echo "$folder/$name.zip"
