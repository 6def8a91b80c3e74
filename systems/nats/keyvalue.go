package main

import (
	"context"
	"crypto/rand"
	"errors"

	"github.com/nats-io/nats.go/jetstream"
	"labrys/gateway"
)

// As in JetStream's own buckets, the value of a key is the last message on its subject.

var absent = storedMessage{Data: []byte("-")}

func (c *client) get(ctx context.Context, args []string) (string, error) {
	last, err := c.last(ctx, args[0])
	return string(last.Data), gateway.Fail(err)
}

func (c *client) put(ctx context.Context, args []string) (string, error) {
	// A message reaches every server that believes it leads. With an ID, only one copy is stored.
	_, err := c.publish(ctx, dataSubject(args[0]), []byte(args[1]), jetstream.WithMsgID(rand.Text()))
	return "", err
}

func (c *client) cas(ctx context.Context, args []string) (string, error) {
	key, expected, replacement := args[0], args[1], args[2]
	last, err := c.last(ctx, key)
	if err != nil || string(last.Data) != expected {
		return "false", gateway.Fail(err)
	}
	// A conflict is no definite failure: a deposed leader may report it while its successor accepts.
	_, err = c.publish(ctx, dataSubject(key), []byte(replacement), jetstream.WithExpectLastSequencePerSubject(last.Seq))
	return "true", err
}

func (c *client) last(ctx context.Context, key string) (storedMessage, error) {
	if *reads == "direct" {
		return c.lastOnAnyReplica(ctx, key)
	}
	last, err := c.message(ctx, object{"last_by_subj": dataSubject(key)})
	if errors.Is(err, jetstream.ErrMsgNotFound) {
		last = absent
	} else if err != nil {
		return absent, err
	}
	later, err := c.scan(ctx, key, last.Seq, 1)
	if len(later) > 0 {
		last = later[len(later)-1]
	}
	return last, err
}

func (c *client) lastOnAnyReplica(ctx context.Context, key string) (storedMessage, error) {
	if c.stream == nil {
		var err error
		if c.stream, err = c.js.Stream(ctx, stream); err != nil {
			return absent, err
		}
	}
	last, err := c.stream.GetLastMsgForSubject(ctx, dataSubject(key))
	if errors.Is(err, jetstream.ErrMsgNotFound) {
		return absent, nil
	} else if err != nil {
		return absent, err
	}
	return storedMessage{Seq: last.Sequence, Data: last.Data}, nil
}
