#!/bin/sh
# Makes a virtual environment in venv/ for each major version of redis-py. PYTHON names the interpreter, by default python3.
set -eu
cd "$(dirname "$0")"
for list in requirements/*.txt; do
  folder=venv/$(basename "$list" .txt)
  "${PYTHON:-python3}" -m venv "$folder"
  "$folder/bin/pip" install --quiet --requirement "$list" --editable ../../../adapters/python
done
