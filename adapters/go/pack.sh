#!/bin/sh
# Usage: pack.sh FOLDER
# Writes this module as a module zip, in the layout that GOPROXY=file://FOLDER serves. Needs cmake for the zip.
set -eu
[ $# -eq 1 ] || { echo "usage: $0 FOLDER" >&2; exit 2; }
source=$(cd "$(dirname "$0")" && pwd)
module=$(sed -n 's/^module //p' "$source/go.mod")
version=v$(sed -n 's/^const Version = "\(.*\)"$/\1/p' "$source/lockstep/lockstep.go")
mkdir -p "$1/$module/@v"
proxy=$(cd "$1/$module/@v" && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

mkdir -p "$work/$module@$version"
cp -R "$source/." "$work/$module@$version"
cd "$work"
find "$module@$version" -type f | sort >files
cmake -E tar cf "$proxy/$version.zip" --format=zip --files-from=files
cp "$source/go.mod" "$proxy/$version.mod"
printf '{"Version": "%s"}\n' "$version" >"$proxy/$version.info"
echo "$version" >"$proxy/list"
echo "$proxy/$version.zip"
