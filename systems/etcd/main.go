// The gateway of etcd translates the line protocol into calls of clientv3. It keeps no data: every
// answer comes from the node.
package main

import (
	"context"
	"flag"
	"log"
	"runtime"
	"runtime/debug"

	clientv3 "go.etcd.io/etcd/client/v3"

	"labrys/gateway"
)

func main() {
	listen := flag.String("listen", "", "the address of the line protocol")
	node := flag.String("node", "", "the client address of the node")
	direct := flag.String("direct", "", "its address for status and admin requests")
	gofail := flag.String("gofail", "", "the address of its failpoints")
	reads := flag.String("reads", "linearizable", "linearizable or local")
	learners := flag.Bool("learners", false, "whether members join as learners")
	bug := flag.String("canary", "", "a deliberate misuse of etcd")
	flag.Parse()

	// A gateway shares its machine with the nodes. Its heap is tiny, and its threads mostly wait, so
	// Go's defaults would spend their processor time on collections and wake-ups.
	debug.SetGCPercent(800)
	runtime.GOMAXPROCS(max(1, runtime.NumCPU()/4))

	dialer, err := newDialer()
	if err != nil {
		log.Fatal(err)
	}
	a := &admin{
		client:   dialer.dial(context.Background(), *direct),
		web:      dialer.httpClient(),
		url:      dialer.url(*direct),
		gofail:   "http://" + *gofail,
		learners: *learners,
	}
	clients := gateway.NewShared(func(ctx context.Context) *clientv3.Client { return dialer.dial(ctx, *node) })
	log.Fatal(gateway.ListenAndServe(*listen, func(conn context.Context) gateway.Handlers {
		s := &session{
			conn:         conn,
			client:       clients.For(conn),
			hasLogin:     dialer.user != "",
			readsLocally: *reads == "local",
			canary:       canary(*bug),
		}
		return handlers(s, a)
	}))
}

func handlers(s *session, a *admin) gateway.Handlers {
	return gateway.Handlers{
		"get":       gateway.Words(1, s.get),
		"local-get": gateway.Words(1, s.localGet),
		"put":       gateway.Words(2, s.put),
		"cas":       gateway.Words(3, s.cas),
		"access":    gateway.Words(1, s.access),
		"clear":     gateway.Words(1, s.clear),

		"list-append.txn":  gateway.Operation(s.appendLists),
		"revision.read":    gateway.Operation(s.read),
		"revision.update":  gateway.Operation(s.update),
		"revision.compact": gateway.Operation(s.compact),
		"watch.read":       gateway.Operation(s.read),
		"watch.update":     gateway.Operation(s.update),
		"watch.compact":    gateway.Operation(s.compact),
		"watch.open":       gateway.Operation(s.openWatch),
		"watch.poll":       gateway.Operation(s.pollWatch),
		"lease.grant":      gateway.Operation(s.grant),
		"lease.attach":     gateway.Operation(s.attach),
		"lease.renew":      gateway.Operation(s.renew),
		"lease.revoke":     gateway.Operation(s.revoke),
		"lease.read":       gateway.Operation(s.attached),

		"status":   gateway.Words(0, a.status),
		"hash":     gateway.Words(0, a.hash),
		"transfer": gateway.Words(1, a.transfer),
		"add":      gateway.Words(2, a.add),
		"promote":  gateway.Words(2, a.promote),
		"remove":   gateway.Words(2, a.remove),

		"defragment":      gateway.Words(0, a.defragment),
		"compact":         gateway.Words(0, a.compact),
		"failpoint":       gateway.Words(2, a.failpoint),
		"downgrade":       gateway.Words(1, a.downgrade),
		"cluster-version": gateway.Words(1, a.requireClusterVersion),
	}
}
