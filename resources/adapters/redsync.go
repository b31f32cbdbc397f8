// SPDX-License-Identifier: GPL-3.0-or-later
// Redsync with Redigo. Build it inside your module with `go build redsync.go`, then run:
// lockscope-cli stress --uri 'sandbox:?masters=3' --adapter -- ./redsync
package main

import (
	"encoding/json"
	"errors"
	"os"
	"time"

	"github.com/go-redsync/redsync/v4"
	pools "github.com/go-redsync/redsync/v4/redis"
	"github.com/go-redsync/redsync/v4/redis/redigo"
	"github.com/gomodule/redigo/redis"
)

type request struct {
	ID, Thread int64
	Op, Key    string
	TTL        time.Duration `json:"ttl_ms"`
	Wait       int           `json:"wait_ms"`
	Servers    []struct{ URL string }
}

var masters []pools.Pool

// Each of the lab's threads is a goroutine with its own mutex.
func serve(requests <-chan request) {
	var mutex *redsync.Mutex
	for request := range requests {
		var err error
		reply := map[string]any{"id": request.ID}
		switch request.Op {
		case "init":
			for _, server := range request.Servers {
				url := server.URL
				dial := func() (redis.Conn, error) { return redis.DialURL(url) }
				masters = append(masters, redigo.NewPool(&redis.Pool{MaxIdle: 1, Dial: dial}))
			}
			reply["ok"], reply["name"], reply["features"] = true, "Redsync", []string{"wait", "threads"}
		case "acquire":
			mutex = redsync.New(masters...).NewMutex(request.Key, redsync.WithExpiry(request.TTL*time.Millisecond),
				redsync.WithTries(1+request.Wait/50), redsync.WithRetryDelay(50*time.Millisecond))
			err = mutex.Lock()
			reply["ok"], reply["token"] = err == nil, mutex.Value()
		case "extend":
			reply["ok"], err = mutex.Extend()
		case "release":
			reply["ok"], err = mutex.Unlock()
		}
		if failure := new(redsync.RedisError); errors.As(err, &failure) {
			reply["error"] = err.Error()
		}
		json.NewEncoder(os.Stdout).Encode(reply) // one write, so that replies do not mix
	}
}

func main() {
	threads := map[int64]chan request{}
	for input := json.NewDecoder(os.Stdin); ; {
		var next request
		if input.Decode(&next) != nil {
			return
		}
		if threads[next.Thread] == nil {
			threads[next.Thread] = make(chan request, 16)
			go serve(threads[next.Thread])
		}
		threads[next.Thread] <- next
	}
}
