// A lock for the tests of a worker. The lock's name says what Acquire does.
package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"strings"
	"time"

	"lockstep.invalid/lockstep.git/adapters/go/lockstep"
)

func init() { fmt.Println("1 no") }

type grant struct {
	lease *lockstep.Lease
	until time.Time
	token int64
}

func acquire(client lockstep.Client, lease *lockstep.Lease) (*grant, error) {
	held := &grant{lease, time.Now().Add(client.TTL), 1}
	switch words := strings.Fields(lease.Name); words[0] {
	case "taken":
		return nil, lockstep.ErrRefused
	case "down":
		return nil, errors.New("no\nroute")
	case "wall":
		held.until = held.until.Round(0)
	case "bug":
		return nil, errors.New(words[1])
	case "panic":
		panic("giving up")
	case "dial":
		held.until = lockstep.Forever
		connection, err := net.Dial(words[1], words[2])
		if err != nil {
			return nil, err
		}
		greeting, err := io.ReadAll(connection)
		held.token = int64(len(greeting))
		return held, err
	}
	return held, nil
}

func main() {
	lockstep.Serve(func(client lockstep.Client) (lockstep.Lock[*grant], error) {
		return lockstep.Lock[*grant]{
			Acquire: func(_ context.Context, lease *lockstep.Lease) (*grant, error) { return acquire(client, lease) },
			Release: func(context.Context, *grant) error { return nil },
			Extend: func(_ context.Context, held *grant) error {
				held.lease.Renewed()
				held.lease.Lost()
				return lockstep.ErrRefused
			},
			ValidUntil:   func(held *grant) time.Time { return held.until },
			FencingToken: func(held *grant) int64 { return held.token },
		}, nil
	})
}
