// The worker for the Mutex of etcd's concurrency package.
package main

import (
	"context"
	"errors"
	"fmt"
	"math"
	"os"
	"strings"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

var (
	ttlSeconds  = int(math.Ceil(duration(os.Getenv("LOCKSTEP_TTL_MS")).Seconds()))
	nodeTimeout = duration(os.Getenv("LOCKSTEP_OPTION_NODE_TIMEOUT"))
)

type lease struct {
	mutex        *concurrency.Mutex
	stopWatching func() bool
}

type worker struct {
	client  *clientv3.Client
	session *concurrency.Session
	leases  map[string]lease
}

func main() {
	serve(&worker{client: connect(), leases: map[string]lease{}})
}

func connect() *clientv3.Client {
	client, err := clientv3.New(clientv3.Config{Endpoints: strings.Split(os.Getenv("LOCKSTEP_NODES"), ",")})
	must(err)
	client.ActiveConnection().Connect()
	return client
}

func within(limit time.Duration) (context.Context, context.CancelFunc) {
	if limit == forever {
		return context.WithCancel(context.Background())
	}
	return context.WithTimeout(context.Background(), limit)
}

// open starts a session unless the present one lives.
func (w *worker) open() error {
	if w.session != nil && w.session.Ctx().Err() == nil {
		return nil
	}
	// A deadline given to NewSession would end the keep-alives too.
	ctx, cancel := within(nodeTimeout)
	defer cancel()
	granted, err := w.client.Grant(ctx, int64(ttlSeconds))
	if err != nil {
		return err
	}
	w.session, err = concurrency.NewSession(w.client, concurrency.WithLease(granted.ID), concurrency.WithTTL(ttlSeconds))
	return err
}

func (w *worker) acquire(call string, wait time.Duration, name string) {
	if err := w.open(); err != nil {
		answer(call, err)
		return
	}
	mutex := concurrency.NewMutex(w.session, "/locks/"+name)
	lock, limit := mutex.Lock, wait
	if wait == 0 {
		lock, limit = mutex.TryLock, nodeTimeout
	}
	ctx, cancel := within(limit)
	defer cancel()
	switch err := lock(ctx); {
	case err == nil:
		owner := mutex.IsOwner()
		fmt.Printf("%s yes valid=unknown token=%d\n", call, owner.GetCompare().GetCreateRevision())
		// The session's context ends when Done() is closed.
		w.leases[call] = lease{mutex, context.AfterFunc(w.session.Ctx(), func() { fmt.Println("lost", call) })}
	case errors.Is(err, concurrency.ErrLocked), errors.Is(err, concurrency.ErrSessionExpired),
		errors.Is(err, rpctypes.ErrLeaseNotFound), wait > 0 && ctx.Err() != nil:
		fmt.Println(call, "no")
	default:
		answer(call, err)
	}
}

// release cannot tell whether the key was still there, because Unlock does not.
func (w *worker) release(number string) error {
	held, known := w.leases[number]
	if !known {
		return errors.New("no such lease")
	}
	held.stopWatching()
	ctx, cancel := within(nodeTimeout)
	defer cancel()
	return held.mutex.Unlock(ctx)
}

func (w *worker) close() (err error) {
	for _, held := range w.leases {
		held.stopWatching()
	}
	if w.session != nil && w.session.Ctx().Err() == nil {
		err = w.session.Close()
	}
	// A client's keep-alive loop ticks from its first session on. With a new client, the warm-up leaves no phase behind.
	w.client.Close()
	w.client, w.session = connect(), nil
	return err
}
