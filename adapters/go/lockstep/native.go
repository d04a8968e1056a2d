//go:build !lockstep

// Lets editors, go vet and go build work on a lock file as on any other program.

package lockstep

import (
	"fmt"
	"os"
)

func requireSimulator() {
	fmt.Fprintln(os.Stderr, "Run this program through Lockstep: lockstep run SCENARIO --lock-command 'go tool lockstep-go PACKAGE'")
	os.Exit(2)
}

func runMain()                { requireSimulator() }
func hostAct(string)          { requireSimulator() }
func hostWrite(int64, string) { requireSimulator() }
func hostFail(string)         { requireSimulator() }
