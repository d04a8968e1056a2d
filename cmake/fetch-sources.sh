#!/bin/sh
# Usage: cmake/fetch-sources.sh FOLDER [glfw3] [libzip]
#
# Unpacks Debian's source packages of the libraries that are not header-only into FOLDER/NAME, since their binary
# packages are for this system alone. It uses the system's apt mirrors with lists of its own, and needs no root.
set -eu
mkdir -p "$1"
cd "$1"
shift
packages="imgui lua5.1 fmtlib libcsv zlib $*"

missing=
for package in $packages; do [ -d "$package" ] || missing="$missing $package"; done
[ -n "$missing" ] || exit 0

mkdir -p apt/parts apt/lists/partial
for file in /etc/apt/sources.list /etc/apt/sources.list.d/*.list /etc/apt/sources.list.d/*.sources; do
  if [ -f "$file" ] && grep -qE 'debian|ubuntu' "$file"; then
    sed -e 's/^deb /deb-src /' -e 's/^Types:.*/Types: deb-src/' "$file" >"apt/parts/${file##*/}"
  fi
done
own_apt() {
  tool=$1
  shift
  "apt-$tool" -qq -o Dir::Etc::SourceList=/dev/null -o Dir::Etc::SourceParts="$PWD/apt/parts" \
    -o Dir::State::Lists="$PWD/apt/lists" -o Dir::Cache::pkgcache= -o Dir::Cache::srcpkgcache= \
    -o APT::Sandbox::User="$(id -un)" -o Acquire::Languages=none "$@"
}
own_apt get update || echo "lockstep: apt-get update had problems; going on with what is there" >&2

# The installed version's own source, so that both builds have the same library. A mirror may list a version whose
# files it lacks; then the newest that it has.
for package in $missing; do
  case $package in
    imgui) binary=libimgui-dev ;;
    lua5.1) binary=liblua5.1-0-dev ;;
    fmtlib) binary=libfmt-dev ;;
    libcsv) binary=libcsv-dev ;;
    zlib) binary=zlib1g-dev ;;
    glfw3) binary=libglfw3-dev ;;
    libzip) binary=libzip-dev ;;
  esac
  fetched=
  for version in "$(dpkg-query -W -f='${source:Version}' "$binary")" \
    $(own_apt cache showsrc --only-source "$package" | sed -n 's/^Version: //p' | sort -rV); do
    rm -f ./*.dsc
    if own_apt get source --download-only "$package=$version"; then fetched=1 && break; fi
  done
  [ -n "$fetched" ]
  rm -rf unpacked
  dpkg-source --no-check --no-copy -q -x ./*.dsc unpacked
  mv unpacked "$package"
done
