// Package lockstep lets the Lockstep simulator run a Redis lock that is written in Go.
//
// A lock file is a main package that calls [Serve]. The program lockstep-go compiles it to WebAssembly and starts it
// once for each client of each run, with virtual clocks, seeded randomness and connections to simulated nodes:
//
//	lockstep explore scenario.json --lock-command 'go tool lockstep-go ./mylock'
//
// For `lockstep confirm` it compiles the same file natively, and runs it against real servers.
package lockstep

import (
	"cmp"
	"context"
	"errors"
	"sync"
	"time"
)

// Version is the version of Lockstep that this adapter belongs to.
const Version = "0.9.0"

// ErrRefused is the error that means "no": the lock is taken, or is no longer ours.
var ErrRefused = errors.New("lockstep: refused")

// Confirmed turns the results of a function that returns (ok, err) into one error: nil if ok, or else err, or
// else [ErrRefused].
func Confirmed(ok bool, err error) error {
	if ok {
		return nil
	}
	return cmp.Or(err, ErrRefused)
}

// Forever is the end of the validity time of a lock that does not expire.
var Forever = time.Date(9999, 1, 1, 0, 0, 0, 0, time.UTC)

// Client describes the simulated client that this process is.
type Client struct {
	Name  string
	Nodes []string      // the addresses of the Redis nodes, such as "n1:6379"
	TTL   time.Duration // from the scenario
}

// Lock is the lock of one client. H is the type of the handle that Acquire returns and the other functions get.
// Each call has a goroutine of its own, and calls may overlap. A nil error means "yes", a refusal "no", and any
// other error "unknown".
type Lock[H any] struct {
	Acquire func(ctx context.Context, lease *Lease) (H, error)
	Release func(ctx context.Context, handle H) error

	// Extend is needed if the scenario renews the lock.
	Extend func(ctx context.Context, handle H) error
	// ValidUntil is optional. By default a lease is valid for the TTL from the request that set or renewed the key.
	ValidUntil func(handle H) time.Time
	// FencingToken is optional, and must return a positive number.
	FencingToken func(handle H) int64
	// IsRefusal is optional. It tells which errors mean "no", besides [ErrRefused].
	IsRefusal func(err error) bool
}

// Lease stands for one call of Acquire, and for the lock that it is granted.
type Lease struct {
	Name   string // of the lock
	Shared bool   // a reader asks; only a lock with the term [Shared] has readers

	id       int64
	held     bool // granted, and neither released nor lost
	lost     bool
	validity func() string
	release  func() error
	extend   func() error
}

// leasing guards the table of leases and their flags. No code of the lock runs under it.
var leasing sync.Mutex

// Renewed reports that the library has renewed the lease by itself. It does nothing unless the lease is held.
func (l *Lease) Renewed() {
	leasing.Lock()
	held := l.held
	leasing.Unlock()
	if held {
		act(`"do":"renewed","lease":%d%s`, l.id, l.validity())
	}
}

// Lost reports the library's loss signal. It does nothing once the release has begun.
func (l *Lease) Lost() {
	leasing.Lock()
	defer leasing.Unlock()
	l.reportLoss()
}

func (l *Lease) reportLoss() {
	if l.held {
		act(`"do":"lost","lease":%d`, l.id)
	}
	l.held, l.lost = false, true
}

// Serve calls setup, and then serves the simulator's calls. It does not return. If setup fails because of a fault,
// the next call repeats it. The terms are what the lock promises, such as Permits(2).
func Serve[H any](setup func(client Client) (Lock[H], error), terms ...Term) {
	if process.serving {
		fail("Serve is called twice")
	}
	process.serving = true
	declare(terms)
	beginServing()
	server := &server[H]{setup: setup, leases: map[int64]*Lease{}}
	go server.start()
	for call := range process.calls {
		go server.run(call)
	}
}
