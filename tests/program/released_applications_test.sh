# A release's application tests find their bugs and replay the failures that they saved: with today's adapters, and
# with the release's own.
# shellcheck disable=SC2086 # $pytest is a command
. "$(dirname "$0")/released_support.sh"
. "$here/adapters_support.sh"
needs_pytest
needs_node
not_under_sanitizers
export LOCKSTEP_JOBS=1

# finds_and_replays: the tests of $release, with $adapters.
finds_and_replays() {
  enter "$release"
  PYTHONPATH=$adapters/python
  cp test_keys.py examples/python/application
  cd "$work/$release/examples/python/application" || exit
  for saved in "$work/$release"/failures/python/*.json; do
    status 1 $pytest "--lockstep-replay=$saved"
    says out "Replay    pytest --lockstep-replay="
  done
  status 1 $pytest -k 'billed and broken'
  says out "The final check fails after a crash"

  cd "$work/$release" || exit
  link_packages_of_releases
  ln -sfn "$adapters/node" node_modules/lockstep-adapter
  cd examples/node/application || exit
  for saved in "$(echo "$work/$release"/failures/node/*.json)" ""; do
    status 1 env LOCKSTEP_REPLAY="$saved" node --test --test-name-pattern=broken test/billing.test.js
    says out "The final check fails after a crash"
  done
}

for release in $(releases_with applications | sample 2); do
  adapters=$source_folder/adapters
  finds_and_replays
done

PYTHONPATH=$source_folder/adapters/python
for release in $(releases_with fields); do
  enter "$release"
  for saved in fields/*.json; do
    status 1 $pytest --rootdir . "--lockstep-replay=$saved"
    says out "Replay    pytest --lockstep-replay="
  done
done

needs_released_runtimes
for release in $(releases_with applications | sample 2); do
  adapters=$work/$release/adapters
  finds_and_replays
done
