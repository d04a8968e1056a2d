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

# same_figures RELEASED.csv: now.csv has the same rows, apart from columns that were added at the end and
# the underscores in long seeds.
same_figures() {
  cut -d, -f"1-$(awk -F, '{print NF; exit}' "$1")" now.csv | sed 's/_\([0-9]\)/\1/g' >figures
  sed 's/_\([0-9]\)/\1/g' "$1" | diff - figures >&2 || fail "$release: $1 differs"
  rm now.csv
}
