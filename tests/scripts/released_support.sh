# Included by the tests of the files in tests/released.
. "$(dirname "$0")/support.sh"
released=$source_folder/tests/released
work=$PWD
releases=$(cd "$released" && dirname -- */scenarios.tar.gz)

# enter RELEASE: changes to a fresh folder with the files that a user of that release has.
enter() {
  rm -rf "${work:?}/$1"
  mkdir "$work/$1"
  cd "$work/$1"
  cp "$released/$1"/* "$released"/inputs/* .
  tar -xzf scenarios.tar.gz
  cp scenarios/*/gc-pause.json scenarios/*/gc-pauses.json .
}
