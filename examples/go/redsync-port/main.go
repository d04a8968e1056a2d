// redsync on go-redis as the port redsync models it, for `lockstep confirm`. An acquire is one attempt, which Lockstep
// repeats. If retry_count is forever, the library does so itself, and keeps its value across the attempts.
package main

import (
	"context"
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"regexp"
	"strconv"
	"time"

	"github.com/go-redsync/redsync/v4"
	pools "github.com/go-redsync/redsync/v4/redis"
	"github.com/go-redsync/redsync/v4/redis/goredis/v9"
	"github.com/redis/go-redis/v9"
	"lockstep.invalid/lockstep.git/adapters/go/lockstep"
)

var (
	uniform  = regexp.MustCompile(`^\{\s*"uniform":\s*\[\s*"?([^",]+)"?,\s*"?([^"\s\]]+)"?\s*\]\s*\}$`)
	duration = regexp.MustCompile(`^([\d.]+)(us|ms|s|min)?$`)
	units    = map[string]time.Duration{
		"": time.Millisecond, "us": time.Microsecond, "ms": time.Millisecond, "s": time.Second, "min": time.Minute,
	}
)

// parse takes a number of milliseconds, or a duration such as "1.5s".
func parse(text string) (time.Duration, error) {
	match := duration.FindStringSubmatch(text)
	if match == nil {
		return 0, fmt.Errorf("%s is neither a duration nor a uniform distribution", text)
	}
	number, err := strconv.ParseFloat(match[1], 64)
	return time.Duration(number * float64(units[match[2]])), err
}

func options(ttl time.Duration) ([]redsync.Option, error) {
	tries := 1
	if os.Getenv("LOCKSTEP_OPTION_RETRY_COUNT") == "forever" {
		tries = math.MaxInt
	}
	all := []redsync.Option{redsync.WithExpiry(ttl), redsync.WithTries(tries)}
	if text := os.Getenv("LOCKSTEP_OPTION_NODE_TIMEOUT"); text == "forever" {
		all = append(all, redsync.WithTimeoutFactor(float64(math.MaxInt64/2)/float64(ttl)))
	} else if text != "" {
		timeout, err := parse(text)
		if err != nil {
			return nil, err
		}
		all = append(all, redsync.WithTimeoutFactor(float64(timeout)/float64(ttl)))
	}
	if text := os.Getenv("LOCKSTEP_OPTION_RETRY_DELAY"); text != "" && tries > 1 {
		from, to := text, text
		if match := uniform.FindStringSubmatch(text); match != nil {
			from, to = match[1], match[2]
		}
		least, errLeast := parse(from)
		most, errMost := parse(to)
		delay := func(int) time.Duration { return least + rand.N(most-least+1) }
		return append(all, redsync.WithRetryDelayFunc(delay)), errors.Join(errLeast, errMost)
	}
	return all, nil
}

func main() {
	lockstep.Serve(func(client lockstep.Client) (lockstep.Lock[*redsync.Mutex], error) {
		var nodes []pools.Pool
		for _, address := range client.Nodes {
			nodes = append(nodes, goredis.NewPool(redis.NewClient(&redis.Options{Addr: address})))
		}
		locks := redsync.New(nodes...)
		settings, err := options(client.TTL)
		return lockstep.Lock[*redsync.Mutex]{
			Acquire: func(ctx context.Context, lease *lockstep.Lease) (*redsync.Mutex, error) {
				mutex := locks.NewMutex(lease.Name, settings...)
				return mutex, mutex.LockContext(ctx)
			},
			Release:    func(ctx context.Context, m *redsync.Mutex) error { return lockstep.Confirmed(m.UnlockContext(ctx)) },
			Extend:     func(ctx context.Context, m *redsync.Mutex) error { return lockstep.Confirmed(m.ExtendContext(ctx)) },
			ValidUntil: (*redsync.Mutex).Until,
			IsRefusal:  func(err error) bool { return !errors.As(err, new(*redsync.RedisError)) },
		}, err
	})
}
