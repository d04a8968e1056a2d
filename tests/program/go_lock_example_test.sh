# The example for go test passes: a complete search of a real library.
. "$(dirname "$0")/support.sh"
. "$here/adapters_support.sh"
needs_go
not_under_sanitizers

mkdir -p bin
ln -sf "$lockstep" bin/lockstep
status 0 env PATH="$PWD/bin:$PATH" go -C "$source_folder/examples/go" test -count=1 -v ./locktest
says out "PASS: TestTheLockKeepsItsContract"
