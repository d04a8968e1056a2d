# Included by the tests of the files in tests/released.
. "$(dirname "$0")/support.sh"
released=$source_folder/tests/released
work=$PWD

# releases_with ARCHIVE: the releases that have ARCHIVE.tar.gz.
releases_with() { (cd "$released" && dirname -- */"$1".tar.gz); }
releases=$(releases_with scenarios)

# enter RELEASE: changes to a fresh folder with the files that a user of that release has.
enter() {
  rm -rf "${work:?}/$1"
  mkdir "$work/$1"
  cd "$work/$1"
  cp "$released/$1"/* "$released"/inputs/* .
  for archive in ./*.tar.gz; do tar -xzf "$archive"; done
  cp scenarios/*/gc-pause.json scenarios/*/gc-pauses.json .
}

# same_figures RELEASED.csv: now.csv has each cell of the released report, apart from what docs/upgrading.md names.
same_figures() {
  python3 "$source_folder/tests/released/same_figures.py" "$1" now.csv || fail "$release: $1 differs"
  rm now.csv
}
