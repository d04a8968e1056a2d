# A release's saved failures with SQL and HTTP open and replay: with today's adapters, and with the release's own.
# shellcheck disable=SC2086 # $pytest is a command
. "$(dirname "$0")/released_support.sh"
. "$here/adapters_support.sh"
needs_packages
needs_node
needs_postgres
not_under_sanitizers
export LOCKSTEP_JOBS=1

shows_both_services() { for text in "SELECT" "POST"; do says out "$text"; done; }

# replays COMMAND...
replays() {
  status 1 "$@"
  says out "The final check fails after a crash"
  shows_both_services
}

for release in $(releases_with services | sample 10); do
  enter "$release"
  for saved in services/*.json; do
    status 0 "$lockstep" export "$saved" --format svg
    shows_both_services
  done
  link_packages_of_releases
  for adapters in "$source_folder/adapters" "$PWD/adapters"; do
    export PYTHONPATH="$adapters/python"
    ln -sfn "$adapters/node" node_modules/lockstep-adapter
    replays $pytest --rootdir . --lockstep-replay=services/python.json test_charge.py
    replays env LOCKSTEP_REPLAY=services/node.json node --test charge.test.js
  done
done
