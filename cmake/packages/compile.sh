#!/bin/sh
# Usage: cmake/packages/compile.sh [PREFIX]
#
# Compiles the program for pip and npm in build/packages, without tests, viewer and MPI. Unlike ./lockstep, it never
# installs a system package. With PREFIX, it installs the program there, unless that exists, and removes the build.
set -eu
cd "$(dirname "$(readlink -f "$0")")/../.."
build=build/packages
prefix=${1:-}

name_missing_packages() {
  echo "lockstep: compiling needs GCC 16 and CMake 4.4" >&2
  packages=$(sed -n "s/^packages='\(.*\)'/\1/p" cmake/entry/install.sh)
  missing=
  for package in $packages; do
    [ "$(dpkg-query -W -f='${db:Status-Status}' "$package" 2>/dev/null)" = installed ] || missing="$missing $package"
  done
  [ -z "$missing" ] || echo "lockstep: compiling needs more packages. On Debian or Ubuntu: apt-get install$missing" >&2
}

# Test files run in parallel, and each may ask for the program.
mkdir -p "$(dirname "${prefix:-$build}")"
exec 9>"${prefix:-$build}.lock"
flock 9
[ ! -d "$prefix" ] || exit 0

echo "lockstep: compiling the program${prefix:+ for $prefix}; the first time takes several minutes" >&2
# With relative paths, ccache knows the sources again in each folder that pip or npm puts them in.
export CCACHE_BASEDIR="$PWD"
cmake --preset release -B $build -DLOCKSTEP_TESTS=OFF -DLOCKSTEP_GUI=OFF -DLOCKSTEP_MPI=OFF \
  -DCMAKE_CXX_COMPILER_LAUNCHER="$(command -v ccache)" -DCMAKE_CXX_FLAGS="${CXXFLAGS:-} \"-ffile-prefix-map=$PWD/=\"" \
  -UCMAKE_MAKE_PROGRAM >/dev/null || {
  rm -f $build/CMakeCache.txt
  name_missing_packages
  exit 2
}
cmake --build $build --target lockstep

if [ -n "$prefix" ]; then
  cmake --install $build --component programs --strip --prefix "$prefix.partial" >/dev/null
  mv "$prefix.partial" "$prefix"
  rm -r $build
fi
