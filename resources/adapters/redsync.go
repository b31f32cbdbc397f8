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

func main() {
	var masters []pools.Pool
	var mutex *redsync.Mutex
	var request struct {
		ID      int64
		Op, Key string
		TTL     time.Duration `json:"ttl_ms"`
		Servers []struct{ URL string }
	}
	for input := json.NewDecoder(os.Stdin); input.Decode(&request) == nil; {
		var err error
		reply := map[string]any{"id": request.ID}
		switch request.Op {
		case "init":
			for _, server := range request.Servers {
				url := server.URL
				dial := func() (redis.Conn, error) { return redis.DialURL(url) }
				masters = append(masters, redigo.NewPool(&redis.Pool{MaxIdle: 1, Dial: dial}))
			}
			reply["ok"], reply["name"] = true, "Redsync"
		case "acquire":
			mutex = redsync.New(masters...).NewMutex(request.Key, redsync.WithExpiry(request.TTL*time.Millisecond))
			err = mutex.TryLock()
			reply["ok"], reply["token"] = err == nil, mutex.Value()
		case "extend":
			reply["ok"], err = mutex.Extend()
		case "release":
			reply["ok"], err = mutex.Unlock()
		}
		if failure := new(redsync.RedisError); errors.As(err, &failure) {
			reply["error"] = err.Error()
		}
		json.NewEncoder(os.Stdout).Encode(reply)
	}
}
