# Sourced by the launchers beside it. Builds a worker once, in the user's cache folder, and starts it.
# A launcher sets $here to this folder and $port to its algorithm. With --build, it only builds and prints the folder.
set -eu
mode=${1:-}

fail() {
  echo "error $*"
  exit 2
}

need() { command -v "$1" >/dev/null || fail "$1 is not installed: $2"; }

if [ "$mode" != --build ]; then
  if [ -z "${LOCKSTEP_WORKER:-}" ]; then
    echo "{\"protocol\": 1, \"error\": \"this is a worker for \`lockstep confirm\`; explore its port, $port, without --lock-command\"}"
    exit 2
  fi
  case ${LOCKSTEP_OPTION_NAME:-$port} in
    "$port"*) ;;
    *) fail "this worker runs the library of $port, but the scenario's algorithm is $LOCKSTEP_OPTION_NAME" ;;
  esac
fi

# Usage: once FILE WHAT COMMAND... Unless FILE exists, runs COMMAND to make it. Other workers wait meanwhile.
once() {
  file=$1 what=$2
  shift 2
  [ ! -e "$file" ] || return 0
  mkdir -p "$cache" || fail "cannot create $cache; set XDG_CACHE_HOME to a writable folder"
  # The line is repeated so that Lockstep keeps waiting.
  (flock 9 && { [ -e "$file" ] || "$@" >"$cache/log" 2>&1 || tail -n 20 "$cache/log" >&2; }) 9>"$cache/lock" </dev/null &
  ticks=0
  while kill -0 $! 2>/dev/null; do
    [ $((ticks % 150)) -ne 0 ] || echo "lockstep: building $what in $cache" >&2
    ticks=$((ticks + 1))
    sleep 0.2
  done
  [ -e "$file" ] || fail "could not build $what; see $cache/log"
}

# Usage: cache_for LANGUAGE FILE... Each version of the files has a folder of its own.
cache_for() {
  language=$1
  shift
  cache=${XDG_CACHE_HOME:-$HOME/.cache}/lockstep-workers/$language-$(cat "$here/launch.sh" "$@" | sha256sum | cut -c -16)
}

build_java() {
  cp "$here/java/pom.xml" "$cache" && rm -rf "$cache/lib" &&
    mvn -B -q -f "$cache/pom.xml" validate dependency:copy-dependencies -DoutputDirectory=lib &&
    javac --release 25 -cp "$cache/lib/*" -d "$cache/classes" "$here"/java/src/*.java &&
    jar cf "$cache/new.jar" -C "$cache/classes" . && mv "$cache/new.jar" "$cache/workers.jar"
}

# Usage: java_worker CLASS
java_worker() {
  cache_for java "$here/java/pom.xml" "$here"/java/src/*.java
  need java "install JDK 25 or newer, such as the package openjdk of conda-forge"
  if [ ! -e "$cache/workers.jar" ]; then
    need javac "install JDK 25 or newer, such as the package openjdk of conda-forge"
    need mvn "install Maven 3.10 or newer"
  fi
  once "$cache/workers.jar" "the Java workers" build_java
  [ "$mode" != --build ] || exec echo "$cache"
  exec java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData -Xshare:auto \
    -Dorg.slf4j.simpleLogger.defaultLogLevel=warn -cp "$cache/workers.jar:$cache/lib/*" "$1"
}

build_go() {
  go -C "$here/go" build -buildvcs=false -o "$cache/new" . && mv "$cache/new" "$cache/worker"
}

go_worker() {
  cache_for go "$here"/go/go.* "$here"/go/*.go
  [ -e "$cache/worker" ] || need go "install Go 1.27 or newer, such as the package go of conda-forge"
  once "$cache/worker" "the Go worker" build_go
  [ "$mode" != --build ] || exec echo "$cache"
  exec "$cache/worker"
}
