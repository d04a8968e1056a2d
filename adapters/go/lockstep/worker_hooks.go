//go:build lockstep_worker

// The boundary to what internal/compile adds to the standard library of a worker.

package lockstep

import "net"

func init() {
	net.LockstepRedirect, net.LockstepLookup = redirect, lookup
	openWorker()
}
