// SPDX-License-Identifier: GPL-3.0-or-later

// The locks of redsync and rueidislock. The protocol is described in README.md.
package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"math"
	"net"
	"os"
	"strings"
	"time"

	"github.com/go-redsync/redsync/v4"
	"github.com/go-redsync/redsync/v4/redis/goredis/v9"
	"github.com/redis/go-redis/v9"
	"github.com/redis/rueidis"
	"github.com/redis/rueidis/rueidislock"
)

const timeout = 2 * time.Minute

type request struct {
	id, client, verb, uri, kind, name string
	leaseMs                           int64
}

// A mutex has connections of its own, which are closed when its context ends.
type mutex interface {
	lock() error
	tryLock() (bool, error)
	unlock() (bool, error)
}

type redsyncMutex struct {
	ctx   context.Context
	inner *redsync.Mutex
}

func (m *redsyncMutex) lock() error           { return m.inner.LockContext(m.ctx) }
func (m *redsyncMutex) unlock() (bool, error) { return m.inner.UnlockContext(m.ctx) }

func (m *redsyncMutex) tryLock() (bool, error) {
	err := m.inner.TryLockContext(m.ctx)
	var taken *redsync.ErrTaken
	if errors.As(err, &taken) || errors.Is(err, redsync.ErrFailed) {
		return false, nil
	}
	return err == nil, err
}

type rueidisMutex struct {
	ctx     context.Context
	locker  rueidislock.Locker
	name    string
	held    context.Context
	release context.CancelFunc
}

func (m *rueidisMutex) lock() (err error) {
	m.held, m.release, err = m.locker.WithContext(m.ctx, m.name)
	return err
}

func (m *rueidisMutex) tryLock() (acquired bool, err error) {
	m.held, m.release, err = m.locker.TryWithContext(m.ctx, m.name)
	if errors.Is(err, rueidislock.ErrNotLocked) {
		return false, nil
	}
	return err == nil, err
}

func (m *rueidisMutex) unlock() (bool, error) {
	wasHeld := m.held.Err() == nil
	m.release()
	return wasHeld, nil
}

func open(ctx context.Context, r request) (mutex, error) {
	address := strings.TrimPrefix(r.uri, "redis://")
	lease := time.Duration(r.leaseMs) * time.Millisecond
	if r.kind == "redsync" {
		client := redis.NewClient(&redis.Options{Addr: address, DialTimeout: timeout, ReadTimeout: timeout})
		context.AfterFunc(ctx, func() { client.Close() })
		locks := redsync.New(goredis.NewPool(client))
		if lease < 0 {
			return &redsyncMutex{ctx, locks.NewMutex(r.name)}, nil
		}
		return &redsyncMutex{ctx, locks.NewMutex(r.name, redsync.WithExpiry(lease), redsync.WithTries(math.MaxInt32))}, nil
	}
	if lease == 0 {
		lease = 30 * time.Second // a busy machine could miss a renewal of the default 5 s
	}
	lease = max(lease, 0) // 0 selects the default
	locker, err := rueidislock.NewLocker(rueidislock.LockerOption{
		ClientOption: rueidis.ClientOption{InitAddress: []string{address}, Dialer: net.Dialer{Timeout: timeout}},
		KeyValidity:  lease,
		TryNextAfter: timeout,
	})
	if err != nil {
		return nil, err
	}
	context.AfterFunc(ctx, locker.Close)
	return &rueidisMutex{ctx: ctx, locker: locker, name: r.name}, nil
}

func run(m mutex, verb string) (bool, error) {
	switch verb {
	case "lock":
		return true, m.lock()
	case "try":
		return m.tryLock()
	case "unlock":
		return m.unlock()
	}
	return false, fmt.Errorf("unknown verb %s", verb)
}

func serve(ctx context.Context, requests <-chan request) {
	var m mutex
	for r := range requests {
		var result bool
		var err error
		if m == nil {
			m, err = open(ctx, r)
		}
		if err == nil {
			result, err = run(m, r.verb)
		}
		if err != nil {
			fmt.Println(r.id, "error", strings.ReplaceAll(err.Error(), "\n", " "))
		} else {
			fmt.Println(r.id, result)
		}
	}
}

func main() {
	queues := map[string]chan request{}
	cancels := map[string]context.CancelFunc{}
	for input := bufio.NewScanner(os.Stdin); input.Scan(); {
		var r request
		if _, err := fmt.Sscan(input.Text(), &r.id, &r.client, &r.verb, &r.uri, &r.kind, &r.name, &r.leaseMs); err != nil {
			panic(err)
		}
		if queues[r.client] == nil {
			ctx, cancel := context.WithCancel(context.Background())
			queues[r.client], cancels[r.client] = make(chan request, 16), cancel
			go serve(ctx, queues[r.client])
		}
		if r.verb == "close" {
			cancels[r.client]()
			fmt.Println(r.id, true)
		} else {
			queues[r.client] <- r
		}
	}
}
