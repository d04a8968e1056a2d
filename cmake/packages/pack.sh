#!/bin/sh
# Usage: cmake/packages/pack.sh FOLDER [BUILD]
#
# Puts a manylinux wheel and an npm package in FOLDER, each with its adapter and the program. That is compiled, or taken
# from a finished BUILD. Needs Debian or Ubuntu, Python 3.15 and Node.js 26.
set -eu
case $#:${1:-} in [12]:[!-]*) ;; *) echo "usage: cmake/packages/pack.sh FOLDER [BUILD]" >&2 && exit 2 ;; esac
command -v npm >/dev/null || { echo "npm is missing. It comes with Node.js 26" >&2 && exit 2; }
here=$(dirname "$(readlink -f "$0")")
root=${here%/cmake/packages}
"$here/tools.sh"
[ $# -eq 2 ] || "$here/compile.sh" >&2
build=$(realpath -e "${2:-$root/build/packages}")
PATH=$root/build/package-tools/bin:$PATH
mkdir -p "$1"
folder=$(realpath "$1")
stage=$(mktemp -d)
trap 'rm -rf "$stage"' EXIT
cd "$stage"

archive=$("$root/cmake/archive.sh" "$build" .)
adapter=$(npm pack --silent "$root/adapters/node")
tar -xzf "$adapter"
mkdir package/program finished
tar -xzf "$archive" -C package/program --strip-components 1 --exclude '*/bin/lockstep-viz' --exclude '*/lockstep/manual' \
  --exclude '*/lockstep/fonts' --exclude '*/share/applications' --exclude '*/share/icons'
cpu=$(node -p process.arch)
(cd package && npm pkg set 'os[]=linux' "cpu[]=$cpu" 'libc[]=glibc' 'files[]=program')
# npm pack would leave out the examples' .npmrc.
tar --owner=0 --group=0 -czf "finished/${adapter%.tgz}-linux-$cpu.tgz" package

pip wheel --quiet --no-index --no-deps --no-build-isolation --check-build-dependencies "$root" \
  --config-settings "cmake.define.LOCKSTEP_BUILD=$build" \
  --config-settings "cmake.define.LOCKSTEP_LICENCES=$stage/package/program/share/doc/lockstep/licences"
auditwheel repair --wheel-dir finished ./*.whl 2>log || { cat log >&2 && exit 1; }

for file in finished/*; do
  mv "$file" "$folder"
  echo "$folder/${file##*/}"
done
