// A lock test for go test. It fails: a holder that pauses for longer than the TTL overwrites the next holder's update.
package locktest

import (
	"os/exec"
	"testing"
)

func TestNoUpdateIsLostWhenAWorkerPauses(t *testing.T) {
	run(t, "lockstep", "explore", "../../../docs/examples/two-workers.json", "--with", "/nodes/count=1",
		"--faults", "pause", "--max-faults", "1", "--check", "lost_update", "--first",
		"--lock-command", "go tool lockstep-go ../redislock")
}

func run(t *testing.T, program string, args ...string) {
	t.Helper()
	if output, err := exec.Command(program, args...).CombinedOutput(); err != nil {
		t.Fatalf("%s: %v\n%s", program, err, output)
	}
}
