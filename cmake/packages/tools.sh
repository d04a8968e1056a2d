#!/bin/sh
# Installs the tools of pack.sh in build/package-tools, unless they are there. Needs python3-venv.
set -eu
here=$(dirname "$(readlink -f "$0")")
tools=$here/../../build/package-tools
if cmp -s "$here/requirements.txt" "$tools/requirements.txt"; then exit 0; fi
python3 -m venv --clear "$tools"
"$tools/bin/pip" install --quiet --disable-pip-version-check --requirement "$here/requirements.txt"
cp "$here/requirements.txt" "$tools"
