# The adapter for Node.js as it was released still drives a lock.
. "$(dirname "$0")/released_support.sh"
. "$here/adapters_support.sh"
needs_released_runtimes
needs_node

for release in $(releases_with adapters); do
  enter "$release"
  link_packages_of_releases
  ln -sfn ../adapters/node node_modules/lockstep-adapter
  status 0 node -p 'require.resolve("lockstep-adapter", { paths: ["examples/node"] })'
  says out "$release/adapters/node/"

  renews_and_releases "node examples/node/redlock-5.js"
  two_workers 1 '{"name": "set-token", "ttl": "1s", "retry_delay": "300ms"}' >calm.json
  search 1 calm.json --faults pause --check foreign_release --first --lock-command "node examples/node/plain-del.js"
  says out '"foreign_release"'
done
