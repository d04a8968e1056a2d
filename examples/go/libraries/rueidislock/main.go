// The lock of rueidis, which renews itself and cancels a context when it is lost.
// Its client-side cache is off, since the simulated Redis has no CLIENT TRACKING.
package main

import (
	"context"
	"errors"
	"time"

	"github.com/redis/rueidis"
	"github.com/redis/rueidis/rueidislock"
	"lockstep.invalid/lockstep.git/adapters/go/lockstep"
)

func main() {
	lockstep.Serve(func(client lockstep.Client) (lockstep.Lock[context.CancelFunc], error) {
		locker, err := rueidislock.NewLocker(rueidislock.LockerOption{
			ClientOption: rueidis.ClientOption{InitAddress: client.Nodes[:1], DisableCache: true},
			KeyValidity:  client.TTL,
		})
		return lockstep.Lock[context.CancelFunc]{
			Acquire: func(ctx context.Context, lease *lockstep.Lease) (context.CancelFunc, error) {
				held, unlock, err := locker.TryWithContext(ctx, lease.Name)
				if err == nil {
					context.AfterFunc(held, lease.Lost)
				}
				return unlock, err
			},
			Release:    func(_ context.Context, unlock context.CancelFunc) error { unlock(); return nil },
			ValidUntil: func(context.CancelFunc) time.Time { return lockstep.Forever }, // until the context is done
			IsRefusal:  func(err error) bool { return errors.Is(err, rueidislock.ErrNotLocked) },
		}, err
	})
}
