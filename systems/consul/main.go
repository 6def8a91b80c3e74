// The gateway of the key/value API of one Consul agent.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"log"
	"net/http"
	"net/url"
	"os"
	"regexp"

	"labrys/gateway"
)

// refused matches the errors that guarantee that a request never reached a leader's log.
var refused = regexp.MustCompile("No cluster leader|node is not the leader|No path to datacenter")

type agent struct {
	*gateway.HTTP
	reads string
}

type entry struct {
	Value       []byte
	ModifyIndex uint64
}

func main() {
	listen := flag.String("listen", "", "the address of the line protocol")
	node := flag.String("node", "", "the HTTP address of the agent")
	reads := flag.String("reads", "consistent", "consistent, default or stale")
	flag.Parse()
	client, err := gateway.NewHTTP(*node)
	if err != nil {
		log.Fatal(err)
	}
	if token := os.Getenv("LABRYS_PASSWORD"); token != "" {
		client.Header.Set("X-Consul-Token", token)
	}
	a := agent{client, *reads}
	log.Fatal(gateway.ListenAndServe(*listen, func(context.Context) gateway.Handlers {
		return gateway.Handlers{
			"get":    gateway.Words(1, a.get),
			"put":    gateway.Words(2, a.put),
			"cas":    gateway.Words(3, a.cas),
			"status": a.status,
		}
	}))
}

func (a agent) get(ctx context.Context, args []string) (string, error) {
	found, err := a.read(ctx, args[0], a.reads)
	return string(found.Value), err
}

func (a agent) put(ctx context.Context, args []string) (string, error) {
	return "", a.call(ctx, http.MethodPut, keyPath(args[0]), args[1], new(bool))
}

func (a agent) cas(ctx context.Context, args []string) (string, error) {
	found, err := a.read(ctx, args[0], "consistent")
	isSwapped := false
	if err == nil && string(found.Value) == args[1] {
		path := fmt.Sprintf("%s?cas=%d", keyPath(args[0]), found.ModifyIndex)
		err = a.call(ctx, http.MethodPut, path, args[2], &isSwapped)
	}
	return fmt.Sprint(isSwapped), err
}

func (a agent) read(ctx context.Context, key, mode string) (entry, error) {
	entries := [1]entry{{Value: []byte("-")}}
	err := a.call(ctx, http.MethodGet, keyPath(key)+"?"+mode, "", &entries)
	return entries[0], gateway.Fail(err)
}

// status returns the role and the term. Consul does not read them atomically, so a claim to lead
// needs two consecutive responses that agree.
func (a agent) status(ctx context.Context, _ string) (string, error) {
	for ledTerm := ""; ; {
		var self struct {
			Stats struct{ Raft struct{ State, Term string } }
		}
		err := a.call(ctx, http.MethodGet, "agent/self", "", &self)
		raft := self.Stats.Raft
		if err != nil || raft.State != "Leader" {
			return "follower " + raft.Term, gateway.Fail(err)
		} else if raft.Term == ledTerm {
			return "leader " + raft.Term, nil
		}
		ledTerm = raft.Term
	}
}

func keyPath(key string) string {
	return (&url.URL{Path: "kv/" + key}).EscapedPath()
}

// call leaves the result unchanged if it reads something that does not exist.
func (a agent) call(ctx context.Context, method, path, value string, result any) error {
	code, body, err := a.Send(ctx, method, "/v1/"+path, value)
	switch {
	case err != nil, code == http.StatusNotFound && method == http.MethodGet:
		return err
	case code == http.StatusOK:
		return json.Unmarshal([]byte(body), result)
	case refused.MatchString(body):
		return gateway.NotLeader(body)
	}
	return errors.New(body)
}
