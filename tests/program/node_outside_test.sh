# zod, axios, BullMQ and the replaced parts of Node.js give the same results in a simulated process as with a real Redis.
. "$(dirname "$0")/support.sh"
. "$here/adapters_support.sh"
needs_node
not_under_sanitizers
command -v redis-server >/dev/null || exit 77
export LOCKSTEP_PROGRAM="$lockstep" LOCKSTEP_JOBS=1
ln -sfn "$node_examples/node_modules" node_modules
cp "$source_folder"/adapters/node/test/application/* .
rm -rf .lockstep redis.sock

redis-server --port 0 --unixsocket redis.sock --save '' >redis.log &
server=$!
trap 'kill $server' EXIT
for _ in $(seq 100); do [ -S redis.sock ] || sleep 0.1; done
status 0 node jobs.js redis.sock
mv out outside.json
says outside.json flaky

status 0 node --test --test-reporter=tap as-outside.js
says out "as outside: BullMQ"
