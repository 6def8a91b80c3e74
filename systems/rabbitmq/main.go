// The gateway of one RabbitMQ node. Each key is a quorum queue, used as the reliability guide
// prescribes: with publisher confirms, mandatory routing and manual acknowledgments.
package main

import (
	"cmp"
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"log"
	"math"
	"net"
	"os"
	"strconv"
	"time"

	amqp "github.com/rabbitmq/amqp091-go"
	"labrys/gateway"
)

const (
	// maxReplicas exceeds the size of a cluster, so that a queue has a replica on each node.
	maxReplicas  = 9
	pollInterval = 50 * time.Millisecond
)

var (
	listen   = flag.String("listen", "", "the address of the line protocol")
	node     = flag.String("node", "", "the AMQP address of the node")
	confirms = flag.Bool("confirms", true, "wait for publisher confirms")
	autoAck  = flag.Bool("auto-ack", false, "acknowledge each message on delivery")
)

var errChanged = errors.New("the queue has changed")

func main() {
	flag.Parse()
	config, err := gateway.TLS()
	if err != nil {
		log.Fatal(err)
	}
	log.Fatal(gateway.ListenAndServe(*listen, func(ctx context.Context) gateway.Handlers {
		c := &client{lifetime: ctx, tls: config}
		return gateway.Handlers{
			"connect":            func(ctx context.Context, _ string) (string, error) { return "", c.connect(ctx) },
			"work-queue.enqueue": c.operation(c.enqueue),
			"work-queue.receive": c.operation(c.receive),
			"work-queue.ack":     c.operation(c.ack),
			"work-queue.requeue": c.operation(c.requeue),
			"work-queue.read":    c.operation(c.read),
		}
	}))
}

// A client is a connection to the node that lasts no longer than one of the line protocol.
type client struct {
	lifetime context.Context
	tls      *tls.Config

	socket   net.Conn
	conn     *amqp.Connection
	channel  *amqp.Channel
	returned chan amqp.Return

	// held has the unacknowledged deliveries of each queue that the channel has declared.
	held map[string][]amqp.Delivery
}

type operation func(ctx context.Context, queue string, input json.RawMessage) (any, error)

// operation returns a handler that first connects and declares the queue, if necessary.
func (c *client) operation(perform operation) gateway.Handler {
	return gateway.Operation(func(ctx context.Context, queue string, input json.RawMessage) (any, error) {
		if c.channel == nil || c.channel.IsClosed() {
			if err := c.connect(ctx); err != nil {
				return nil, gateway.Fail(fmt.Errorf("not connected: %w", err))
			}
		}
		if _, isDeclared := c.held[queue]; !isDeclared {
			if _, err := c.declare(queue); err != nil {
				return nil, gateway.Fail(err)
			}
			c.held[queue] = nil
		}
		return perform(ctx, queue, input)
	})
}

func (c *client) connect(ctx context.Context) error {
	if c.socket != nil {
		c.socket.Close()
	}
	socket, err := new(net.Dialer).DialContext(ctx, "tcp", *node)
	if err != nil {
		return err
	}
	// Most calls of the library take no context, and only closing the socket interrupts them.
	context.AfterFunc(c.lifetime, func() { socket.Close() })
	c.socket, c.channel = socket, nil
	scheme := "amqp://"
	config := amqp.Config{Dial: func(string, string) (net.Conn, error) { return socket, nil }}
	if c.tls != nil {
		scheme, config.TLSClientConfig = "amqps://", c.tls.Clone()
	}
	if user := os.Getenv("LABRYS_USER"); user != "" {
		config.SASL = []amqp.Authentication{&amqp.PlainAuth{Username: user, Password: os.Getenv("LABRYS_PASSWORD")}}
	}
	if c.conn, err = amqp.DialConfig(scheme+*node, config); err != nil {
		return err
	}
	if c.channel, err = c.conn.Channel(); err != nil {
		return err
	}
	c.held = map[string][]amqp.Delivery{}
	c.returned = c.channel.NotifyReturn(make(chan amqp.Return, 1))
	return c.channel.Confirm(false)
}

func (c *client) declare(queue string) (amqp.Queue, error) {
	return c.channel.QueueDeclare(queue, true, false, false, false, amqp.Table{
		amqp.QueueTypeArg:             amqp.QueueTypeQuorum,
		"x-quorum-initial-group-size": maxReplicas,
		// By default, a message is dropped after 20 deliveries.
		"x-delivery-limit": -1,
		// AMQP can't list queues, so an existing cluster must remove those of past runs itself.
		"x-expires": (24 * time.Hour).Milliseconds(),
	})
}

func (c *client) enqueue(ctx context.Context, queue string, value json.RawMessage) (any, error) {
	message := amqp.Publishing{DeliveryMode: amqp.Persistent, Body: value}
	confirmation, err := c.channel.PublishWithDeferredConfirm("", queue, *confirms, false, message)
	if err != nil || !*confirms {
		return nil, err
	}
	if isConfirmed, err := confirmation.WaitContext(ctx); !isConfirmed {
		return nil, errors.Join(errors.New("not confirmed"), err)
	}
	// A message that reaches no queue is confirmed too, after it has been returned.
	if len(c.returned) > 0 {
		delete(c.held, queue)
		return nil, gateway.Fail(errors.New((<-c.returned).ReplyText))
	}
	return nil, nil
}

func (c *client) receive(_ context.Context, queue string, _ json.RawMessage) (any, error) {
	delivery, ok, err := c.channel.Get(queue, *autoAck)
	if !ok {
		return nil, err
	}
	if !*autoAck {
		c.held[queue] = append(c.held[queue], delivery)
	}
	return value(delivery), nil
}

func (c *client) ack(_ context.Context, queue string, _ json.RawMessage) (any, error) {
	return c.settle(queue, func(delivery amqp.Delivery) error { return delivery.Ack(false) })
}

func (c *client) requeue(_ context.Context, queue string, _ json.RawMessage) (any, error) {
	return c.settle(queue, func(delivery amqp.Delivery) error { return delivery.Reject(true) })
}

func (c *client) settle(queue string, settle func(amqp.Delivery) error) (any, error) {
	deliveries := c.held[queue]
	c.held[queue] = nil
	values := []any{}
	for _, delivery := range deliveries {
		if err := settle(delivery); err != nil {
			return nil, err
		}
		values = append(values, value(delivery))
	}
	return values, nil
}

// read receives all messages, from this node's replica, and requeues them by closing the channel.
// It relies on no other client starting to receive meanwhile.
func (c *client) read(_ context.Context, queue string, _ json.RawMessage) (any, error) {
	defer c.channel.Close()
	count, err := c.awaitIdle(queue)
	if err != nil {
		return nil, gateway.Fail(err)
	}
	values, consumers := []any{}, 0
	for ; len(values) < count; consumers++ {
		size := min(count-len(values), math.MaxUint16)
		if err := c.channel.Qos(size, 0, false); err != nil {
			return nil, gateway.Fail(err)
		}
		deliveries, err := c.channel.Consume(queue, "", false, false, false, false, nil)
		if err != nil {
			return nil, gateway.Fail(err)
		}
		for range size {
			delivery, ok := <-deliveries
			if !ok {
				return nil, gateway.Fail(amqp.ErrClosed)
			}
			values = append(values, value(delivery))
		}
	}
	// The counts may be stale, or 0 without a leader. Only a get goes through the Raft log.
	if _, hasMore, err := c.channel.Get(queue, false); hasMore || err != nil {
		return nil, gateway.Fail(cmp.Or(err, errChanged))
	}
	// Now that there is a leader, its counts show any messages that were held during the get.
	if state, err := c.declare(queue); err != nil || state.Consumers != consumers || state.Messages > 0 {
		return nil, gateway.Fail(cmp.Or(err, errChanged))
	}
	return values, nil
}

// awaitIdle waits until the messages of closed channels are back in a queue, and returns its length.
// A channel counts as a consumer while it holds a message.
func (c *client) awaitIdle(queue string) (int, error) {
	for {
		state, err := c.declare(queue)
		if err != nil || state.Consumers == 0 {
			return state.Messages, err
		}
		time.Sleep(pollInterval)
	}
}

// value decodes the number in a message. Anything else is passed on, for the checks to report.
func value(delivery amqp.Delivery) any {
	if number, err := strconv.ParseInt(string(delivery.Body), 10, 64); err == nil {
		return number
	}
	return string(delivery.Body)
}
