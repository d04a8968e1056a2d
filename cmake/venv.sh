#!/bin/sh
# Usage: cmake/venv.sh FOLDER REQUIREMENTS...
#
# Makes a virtual environment of Python 3.15 or later with the packages of these files, unless it is there.
set -eu
folder=$1
shift
pins=$(cat "$@")
if [ -x "$folder/bin/python3" ] && [ "$pins" = "$(cat "$folder/requirements.txt" 2>/dev/null)" ]; then exit 0; fi

# The real path, since a link to it may be in a home folder that other users cannot read.
real_path='import os, sys; sys.exit(1) if sys.version_info < (3, 15) else print(os.path.realpath(sys.executable))'
python=$(python3 -c "$real_path" 2>/dev/null || python3.15 -c "$real_path" 2>/dev/null) || {
  echo "lockstep: this needs Python 3.15 on PATH, as python3 or python3.15" >&2
  exit 2
}
echo "lockstep: installing Python packages in $folder" >&2
"$python" -m venv --clear "$folder"
for file in "$@"; do
  shift
  set -- "$@" --requirement "$file"
done
"$folder/bin/python3" -m pip install --quiet --disable-pip-version-check --no-input "$@"
printf '%s\n' "$pins" >"$folder/requirements.txt"
