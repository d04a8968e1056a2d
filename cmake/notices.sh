#!/bin/sh
# Usage: cmake/notices.sh FOLDER [PACKAGE]...
#
# Copies the notices of these Debian packages to FOLDER, with those of the header-only libraries, and the texts of the
# licences that the notices in FOLDER refer to. It fails if one is missing, since a download must not lack it.
set -eu
folder=$1
shift
mkdir -p "$folder"
for header in boost/version.hpp nlohmann/json.hpp CLI/CLI.hpp; do
  set -- "$@" "$(dpkg -S "/usr/include/$header" | sed 's/:.*//; q')"
done
for package in "$@"; do cp -L "/usr/share/doc/$package/copyright" "$folder/$package"; done
for text in /usr/share/common-licenses/*; do
  if grep -qwF "${text##*/}" "$folder"/[[:lower:]]*; then cp -L "$text" "$folder"; fi
done
