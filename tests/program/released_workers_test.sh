# The workers of a release, and its lock files as workers, repeat its real runs with the same result. Each is left out
# where its server or its compiler is missing.
. "$(dirname "$0")/released_support.sh"
. "$here/adapters_support.sh"
. "$here/confirm_support.sh"
not_under_sanitizers
needs_released_runtimes

has_java() { command -v javac >/dev/null && command -v mvn >/dev/null; }
can_run() {
  case $1 in
    redis-py) ;;
    redisson) has_java ;;
    curator) has_java && [ -e /usr/share/java/zookeeper.jar ] ;;
    advisory | shedlock) has_java && [ -d /usr/lib/postgresql ] ;;
    etcd) command -v etcd >/dev/null && command -v go >/dev/null ;;
    *) fail "what does $1 need?" ;;
  esac
}

for release in $(releases_with workers); do
  enter "$release"
  PYTHONPATH=$PWD/adapters/python
  while read -r name command; do
    can_run "$name" || { echo "left out: $name" && continue; }
    result=agreed
    if head -n 1 "real/$name/real.jsonl" | grep -q '"check":'; then result=confirmed; fi
    status 0 "$lockstep" confirm "real-$name.json" --lock-command "$command" --repeat 1 --json
    says out "\"result\":\"$result\""
  done <real-runs.txt
done
