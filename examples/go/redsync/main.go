// Redlock from redsync, on go-redis.
package main

import (
	"context"
	"errors"

	"github.com/go-redsync/redsync/v4"
	pools "github.com/go-redsync/redsync/v4/redis"
	"github.com/go-redsync/redsync/v4/redis/goredis/v9"
	"github.com/redis/go-redis/v9"
	"lockstep.invalid/lockstep.git/adapters/go/lockstep"
)

func main() {
	lockstep.Serve(func(client lockstep.Client) (lockstep.Lock[*redsync.Mutex], error) {
		var nodes []pools.Pool
		for _, address := range client.Nodes {
			nodes = append(nodes, goredis.NewPool(redis.NewClient(&redis.Options{Addr: address})))
		}
		locks := redsync.New(nodes...)
		return lockstep.Lock[*redsync.Mutex]{
			Acquire: func(ctx context.Context, lease *lockstep.Lease) (*redsync.Mutex, error) {
				mutex := locks.NewMutex(lease.Name, redsync.WithExpiry(client.TTL))
				return mutex, mutex.LockContext(ctx)
			},
			Release:    func(ctx context.Context, m *redsync.Mutex) error { return lockstep.Confirmed(m.UnlockContext(ctx)) },
			Extend:     func(ctx context.Context, m *redsync.Mutex) error { return lockstep.Confirmed(m.ExtendContext(ctx)) },
			ValidUntil: (*redsync.Mutex).Until,
			IsRefusal:  func(err error) bool { return !errors.As(err, new(*redsync.RedisError)) },
		}, nil
	})
}
