// The gateway of one NATS server. All data is in one JetStream stream, with subjects for each key.
package main

import (
	"context"
	"crypto/tls"
	"flag"
	"fmt"
	"log"
	"os"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
	"labrys/gateway"
)

var (
	listen      = flag.String("listen", "", "the address of the line protocol")
	node        = flag.String("node", "", "the client address of the server")
	direct      = flag.String("direct", "", "the client address for admin requests")
	monitor     = flag.String("monitor", "", "the HTTP monitoring address of the server")
	monitorPort = flag.String("monitor-port", "", "without -monitor, the monitoring port on the server's host")
	reads       = flag.String("reads", "linearizable", "linearizable, or direct from any replica")
	maxMessages = flag.Int64("max-messages", -1, "the number of messages that the stream retains")
	autoAck     = flag.Bool("auto-ack", false, "acknowledge each message of a queue on delivery")
)

func main() {
	flag.Parse()
	config, err := gateway.TLS()
	if err != nil {
		log.Fatal(err)
	}
	login := nats.UserInfo(os.Getenv("LABRYS_USER"), os.Getenv("LABRYS_PASSWORD"))
	log.Fatal(gateway.ListenAndServe(*listen, func(ctx context.Context) gateway.Handlers {
		c := &client{lifetime: ctx, address: *node, tls: config, login: login}
		a := &admin{
			client: &client{lifetime: ctx, address: *direct, tls: config, login: login},
			system: &client{lifetime: ctx, address: *direct, tls: config, login: systemLogin},
		}
		return gateway.Handlers{
			"get":                c.connected(gateway.Words(1, c.get)),
			"put":                c.connected(gateway.Words(2, c.put)),
			"cas":                c.connected(gateway.Words(3, c.cas)),
			"access":             c.connected(c.access),
			"clear":              c.connected(c.clear),
			"stream.publish":     c.connected(gateway.Operation(c.append)),
			"stream.poll":        c.connected(gateway.Operation(c.poll)),
			"stream.read":        c.connected(gateway.Operation(c.readLog)),
			"work-queue.enqueue": c.connected(gateway.Operation(c.enqueue)),
			"work-queue.receive": c.connected(gateway.Operation(c.receive)),
			"work-queue.ack":     c.connected(gateway.Operation(c.ack)),
			"work-queue.requeue": c.connected(gateway.Operation(c.requeue)),
			"work-queue.read":    c.connected(gateway.Operation(c.readQueue)),
			"status":             a.status,
			"groups":             groups,
			"hash":               hash,
			"setup":              a.connected(gateway.Words(-1, a.setup)),
			"transfer":           a.connected(gateway.Words(1, a.transfer)),
			"snapshot":           a.connected(a.snapshot),
			"remove":             a.connected(a.system.connected(gateway.Words(2, a.remove))),
			"add":                a.add,
			"promote":            a.connected(gateway.Words(2, a.promote)),
		}
	}))
}

// A client is a connection to the server that lasts no longer than one of the line protocol.
type client struct {
	lifetime context.Context
	address  string
	tls      *tls.Config
	login    nats.Option

	// These handles belong to the current connection.
	js            jetstream.JetStream
	stream        jetstream.Stream
	subscriptions map[string]*subscription
	consumers     map[string]jetstream.Consumer
	held          map[string][]jetstream.Msg
}

// connected returns a handler that first connects if necessary. The library must not reconnect by
// itself, because it would buffer requests and move to other servers.
func (c *client) connected(handle gateway.Handler) gateway.Handler {
	return func(ctx context.Context, args string) (string, error) {
		if c.js == nil || !c.js.Conn().IsConnected() {
			if err := c.connect(); err != nil {
				return "", gateway.Fail(fmt.Errorf("not connected: %w", err))
			}
		}
		return handle(ctx, args)
	}
}

func (c *client) connect() error {
	options := []nats.Option{nats.NoReconnect(), c.login}
	if c.tls != nil {
		options = append(options, nats.Secure(c.tls))
	}
	conn, err := nats.Connect(c.address, options...)
	if err != nil {
		return err
	}
	context.AfterFunc(c.lifetime, conn.Close)
	c.stream = nil
	c.subscriptions = map[string]*subscription{}
	c.consumers = map[string]jetstream.Consumer{}
	c.held = map[string][]jetstream.Msg{}
	c.js, err = jetstream.New(conn, jetstream.WithDefaultTimeout(requestTimeout))
	return err
}
