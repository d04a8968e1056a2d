#!/bin/sh
# Usage: cmake/archive.sh BUILD FOLDER
#
# Packs the programs of a finished build, with the catalogue and the manual, as FOLDER/lockstep-VERSION-MACHINE.tar.gz.
# It runs from wherever it is unpacked, on this release of Debian and later ones. Libraries whose names change from
# release to release are inside. Needs patchelf.
set -eu
[ $# -eq 2 ] || { echo "usage: cmake/archive.sh BUILD FOLDER" >&2 && exit 2; }
name=lockstep-$("$1/bin/lockstep" --version | cut -d ' ' -f 2)-$(uname -m)
stage=$(mktemp -d)
trap 'rm -rf "$stage"' EXIT
prefix=$stage/$name
"${LOCKSTEP_CMAKE:-cmake}" --install "$1" --component programs --strip --prefix "$prefix" >/dev/null
mkdir -p "$prefix/lib/bundled" "$prefix/share/doc/lockstep/licences" "$2"

# The C and C++ runtimes are the system's, and so is what talks to its display.
of_system='^(ld-linux.*|lib(c|m|dl|rt|pthread|util|resolv|stdc\+\+|gcc_s|GL|GLX|OpenGL|GLdispatch|X11|xcb|Xau|Xdmcp))\.so'
for program in "$prefix"/bin/*; do
  ldd "$program" | awk '$2 == "=>" { print $1, $3 }' | grep -Ev "$of_system" | while read -r library path; do
    cp -L "$path" "$prefix/lib/bundled/$library"
    package=$(dpkg -S "*/$(basename "$(readlink -f "$path")")" | sed 's/:.*//; q')
    cp -L "/usr/share/doc/$package/copyright" "$prefix/share/doc/lockstep/licences/$package"
  done
done
licences=$prefix/share/doc/lockstep/licences
"$(dirname "$0")/notices.sh" "$licences"
[ ! -e "$prefix/bin/lockstep-viz" ] || "$(dirname "$0")/viewer-files.sh" "$prefix/share/lockstep/fonts" "$licences"
# shellcheck disable=SC2016 # the loader expands it
patchelf --set-rpath '$ORIGIN/../lib/bundled' "$prefix"/bin/*
# shellcheck disable=SC2016
patchelf --set-rpath '$ORIGIN' "$prefix"/lib/bundled/*
tar -C "$stage" --owner=0 --group=0 -czf "$2/$name.tar.gz" "$name"
echo "$2/$name.tar.gz"
