#!/bin/sh
# Installs the tools of pack.sh in build/package-tools, unless they are there.
set -eu
here=$(dirname "$(readlink -f "$0")")
exec "$here/../venv.sh" "$here/../../build/package-tools" "$here/requirements.txt"
