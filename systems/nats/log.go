package main

import (
	"context"
	"encoding/json"
	"errors"
	"sync"
	"time"

	"github.com/nats-io/nats.go/jetstream"
	"labrys/gateway"
)

const (
	batchSize  = 500
	readWindow = 32
)

type record struct {
	Offset uint64 `json:"offset"`
	Value  any    `json:"value"`
}

type batch struct {
	After    uint64   `json:"after"`
	Messages []record `json:"messages"`
}

// A subscription is an ephemeral consumer, which the cluster places on any replica.
type subscription struct {
	consumer jetstream.Consumer
	last     jetstream.SequencePair
}

func (c *client) append(ctx context.Context, key string, value json.RawMessage) (uint64, error) {
	return c.publish(ctx, dataSubject(key), value)
}

// poll continues the subscription to a log. After an error, a new one starts from the beginning.
func (c *client) poll(ctx context.Context, key string, _ any) (batch, error) {
	if c.subscriptions[key] == nil {
		consumer, err := c.js.CreateConsumer(ctx, stream, jetstream.ConsumerConfig{
			FilterSubject:     dataSubject(key),
			AckPolicy:         jetstream.AckNonePolicy,
			Replicas:          1,
			MemoryStorage:     true,
			InactiveThreshold: 10 * time.Second,
		})
		if err != nil {
			return batch{}, gateway.Fail(err)
		}
		c.subscriptions[key] = &subscription{consumer: consumer}
	}
	next, err := c.subscriptions[key].next()
	if err != nil {
		delete(c.subscriptions, key)
	}
	return next, gateway.Fail(err)
}

func (s *subscription) next() (batch, error) {
	result := batch{After: s.last.Stream, Messages: []record{}}
	messages, err := fetch(s.consumer, batchSize)
	for _, message := range messages {
		metadata, err := message.Metadata()
		if err != nil {
			return result, err
		}
		// The network may lose deliveries. They are numbered so that clients can tell.
		if metadata.Sequence.Consumer != s.last.Consumer+1 {
			return result, errors.New("the subscription was interrupted")
		}
		s.last = metadata.Sequence
		result.Messages = append(result.Messages, record{s.last.Stream, value(message.Data())})
	}
	return result, err
}

// reading makes long reads take turns, because together they could all time out.
var reading sync.Mutex

func (c *client) readLog(ctx context.Context, key string, _ any) ([]record, error) {
	reading.Lock()
	defer reading.Unlock()
	records := []record{}
	messages, err := c.scan(ctx, key, 0, readWindow)
	if err != nil && c.isDeleted(ctx) {
		return records, nil
	}
	for _, message := range messages {
		records = append(records, record{message.Seq, value(message.Data)})
	}
	return records, err
}
