# Included by the tests of the documentation, after support.sh.

# Every page, relative to the source folder.
pages() { (cd "$source_folder" && find README.md CONTRIBUTING.md assignments docs -name '*.md' | sort); }

# settle PAGE FILE: the page equals the file. With LOCKSTEP_UPDATE_DOCS=1 it is made so.
settle() {
  diff -u "$source_folder/$1" "$2" >&2 && return 0
  if [ "${LOCKSTEP_UPDATE_DOCS:-}" != 1 ]; then
    echo "$1 is out of date; LOCKSTEP_UPDATE_DOCS=1 rewrites it" >&2
    return 1
  fi
  cat "$2" >"$source_folder/$1"
}
