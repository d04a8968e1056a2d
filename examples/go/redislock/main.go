// The lock of bsm/redislock, on go-redis and one node.
package main

import (
	"context"
	"errors"

	"github.com/bsm/redislock"
	"github.com/redis/go-redis/v9"
	"lockstep.invalid/lockstep.git/adapters/go/lockstep"
)

func main() {
	lockstep.Serve(func(client lockstep.Client) (lockstep.Lock[*redislock.Lock], error) {
		locks := redislock.New(redis.NewClient(&redis.Options{Addr: client.Nodes[0]}))
		return lockstep.Lock[*redislock.Lock]{
			Acquire: func(ctx context.Context, lease *lockstep.Lease) (*redislock.Lock, error) {
				return locks.Obtain(ctx, lease.Name, client.TTL, nil)
			},
			Release: func(ctx context.Context, lock *redislock.Lock) error { return lock.Release(ctx) },
			Extend:  func(ctx context.Context, lock *redislock.Lock) error { return lock.Refresh(ctx, client.TTL, nil) },
			IsRefusal: func(err error) bool {
				return errors.Is(err, redislock.ErrNotObtained) || errors.Is(err, redislock.ErrLockNotHeld)
			},
		}, nil
	})
}
