package main

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"time"

	"github.com/nats-io/nats.go/jetstream"
	"labrys/gateway"
)

// A queue is a durable consumer that all clients share. Its state has its own Raft group.

// ackWait is the time after which an unacknowledged message is delivered again.
const ackWait = time.Second

func (c *client) enqueue(ctx context.Context, key string, value json.RawMessage) (any, error) {
	_, err := c.publish(ctx, dataSubject(key), value)
	return nil, err
}

func (c *client) receive(ctx context.Context, key string, _ any) (any, error) {
	consumer, err := c.consumer(ctx, key)
	if err != nil {
		return nil, gateway.Fail(err)
	}
	messages, err := fetch(consumer, 1)
	if len(messages) == 0 {
		return nil, gateway.Fail(err)
	}
	message := messages[0]
	if message.Subject() != dataSubject(key) {
		return nil, message.Ack() // It is the marker of a read.
	}
	if *autoAck {
		return value(message.Data()), message.Ack()
	}
	c.held[key] = append(c.held[key], message)
	return value(message.Data()), nil
}

func (c *client) ack(ctx context.Context, key string, _ any) ([]any, error) {
	return c.settle(key, func(message jetstream.Msg) error { return message.DoubleAck(ctx) })
}

func (c *client) requeue(_ context.Context, key string, _ any) ([]any, error) {
	return c.settle(key, jetstream.Msg.Nak)
}

func (c *client) settle(key string, settle func(jetstream.Msg) error) ([]any, error) {
	defer delete(c.held, key)
	values := []any{}
	for _, message := range c.held[key] {
		if err := settle(message); err != nil {
			return nil, err
		}
		values = append(values, value(message.Data()))
	}
	return values, nil
}

func (c *client) readQueue(ctx context.Context, key string, _ any) ([]any, error) {
	values := []any{}
	messages, err := c.receiveAll(ctx, key)
	if err != nil && c.isDeleted(ctx) {
		return values, nil
	}
	for _, sequence := range slices.Sorted(maps.Keys(messages)) {
		message := messages[sequence]
		_ = message.Nak() // This only spares the next read the wait for its redelivery.
		if message.Subject() == dataSubject(key) {
			values = append(values, value(message.Data()))
		}
	}
	return values, gateway.Fail(err)
}

// receiveAll receives from this server's replica, if any, until it has a new marker and as many
// messages as the consumer counts as unacknowledged.
func (c *client) receiveAll(ctx context.Context, key string) (map[uint64]jetstream.Msg, error) {
	consumer, err := c.consumer(ctx, key)
	if err != nil {
		return nil, err
	}
	err = c.moveLeader(ctx, group{"CONSUMER", stream + "." + token(key)}, c.js.Conn().ConnectedServerName())
	if err != nil && !errors.Is(err, errNoReplica) {
		return nil, err
	}
	before, err := consumer.Info(ctx)
	if err != nil {
		return nil, err
	}
	marker, err := c.publish(ctx, subject(key, "marker"), nil)
	if err != nil {
		return nil, err
	}
	received := map[uint64]jetstream.Msg{}
	start := time.Now()
	return received, await(ctx, func() (bool, error) {
		messages, err := fetch(consumer, 10*batchSize)
		if err != nil {
			return false, err
		}
		for _, message := range messages {
			metadata, err := message.Metadata()
			if err != nil {
				return false, err
			}
			received[metadata.Sequence.Stream] = message
		}
		if before.Delivered.Stream >= marker {
			// The stream has lost messages that the consumer had passed, so only redeliveries can arrive.
			return len(messages) == 0 && time.Since(start) > 2*ackWait, nil
		}
		info, err := consumer.Info(ctx)
		return err == nil && received[marker] != nil && len(received) >= info.NumAckPending, err
	})
}

func (c *client) consumer(ctx context.Context, key string) (jetstream.Consumer, error) {
	if consumer, ok := c.consumers[key]; ok {
		return consumer, nil
	}
	consumer, err := c.js.Consumer(ctx, stream, token(key))
	if errors.Is(err, jetstream.ErrConsumerNotFound) {
		consumer, err = c.createConsumer(ctx, key)
	}
	if err == nil {
		c.consumers[key] = consumer
	}
	return consumer, err
}

// createConsumer creates the consumer of a queue only once, because a new one would hide its loss.
func (c *client) createConsumer(ctx context.Context, key string) (jetstream.Consumer, error) {
	created := subject(key, "consumer.created")
	if _, err := c.message(ctx, object{"last_by_subj": created}); !errors.Is(err, jetstream.ErrMsgNotFound) {
		return nil, cmp.Or(err, errors.New("the durable consumer was created, but is not found"))
	}
	consumer, err := c.js.CreateConsumer(ctx, stream, jetstream.ConsumerConfig{
		Durable:       token(key),
		FilterSubject: subject(key, "*"),
		AckWait:       ackWait,
		MaxAckPending: -1,
	})
	if err == nil {
		_, err = c.publish(ctx, created, nil)
	}
	return consumer, err
}
