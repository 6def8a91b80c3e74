package main

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/nats-io/nats.go/jetstream"
	"labrys/gateway"
)

const (
	stream = "labrys"

	// A server without a leader often ignores a request instead of refusing it.
	requestTimeout = 5 * time.Second
)

// token makes a key usable as a consumer name and as one token of a subject.
var token = strings.NewReplacer(".", "_", "/", "_").Replace

func subject(key, suffix string) string { return stream + "." + token(key) + "." + suffix }

func dataSubject(key string) string { return subject(key, "data") }

// publish appends a message without retries, and returns its sequence number.
func (c *client) publish(ctx context.Context, subject string, data []byte, options ...jetstream.PublishOpt) (uint64, error) {
	ack, err := c.js.Publish(ctx, subject, data, append(options, jetstream.WithRetryAttempts(0))...)
	switch {
	case errors.Is(err, jetstream.ErrNoStreamResponse):
		return 0, gateway.Fail(err)
	case err != nil:
		return 0, err
	case ack.Duplicate:
		return 0, errors.New("the message reached more than one leader")
	}
	return ack.Sequence, nil
}

type storedMessage struct {
	Subject string
	Seq     uint64
	Data    []byte
}

// scan returns the messages of a key after a sequence number, up to the present. JetStream's reads
// may be stale, so it appends a marker, and succeeds only when it has read that far.
// It asks for up to window sequence numbers at once.
func (c *client) scan(ctx context.Context, key string, after, window uint64) ([]storedMessage, error) {
	marker, err := c.publish(ctx, subject(key, "marker"), nil)
	var messages []storedMessage
	for err == nil && after < marker {
		var found []storedMessage
		found, err = c.successors(ctx, key, after, min(window, marker-after))
		for _, message := range found {
			if message.Seq > after && message.Subject == dataSubject(key) {
				messages = append(messages, message)
			}
			after = max(after, message.Seq)
		}
	}
	return messages, gateway.Fail(err)
}

// successors returns the next message of a key after each of count consecutive sequence numbers.
func (c *client) successors(ctx context.Context, key string, first, count uint64) ([]storedMessage, error) {
	messages, errs := make([]storedMessage, count), make([]error, count)
	var requests sync.WaitGroup
	for i := range count {
		requests.Go(func() {
			messages[i], errs[i] = c.message(ctx, object{"seq": first + i + 1, "next_by_subj": subject(key, "*")})
		})
	}
	requests.Wait()
	return messages, cmp.Or(errs...)
}

// message reads from the replica of the stream's leader.
func (c *client) message(ctx context.Context, query object) (storedMessage, error) {
	var reply struct{ Message storedMessage }
	err := c.request(ctx, "STREAM.MSG.GET."+stream, query, &reply)
	return reply.Message, err
}

// isDeleted reports whether the cluster says that the stream does not exist. A member that is still
// restoring the stream says so too, so the leader of the metadata must confirm it.
func (c *client) isDeleted(ctx context.Context) bool {
	if _, err := c.js.Stream(ctx, stream); !errors.Is(err, jetstream.ErrStreamNotFound) {
		return false
	}
	names := c.js.StreamNames(ctx)
	isListed := false
	for name := range names.Name() {
		isListed = isListed || name == stream
	}
	return !isListed && names.Err() == nil
}

type object = map[string]any

// request calls a part of the JetStream API that the library does not expose. The body and the
// reply may be nil.
func (c *client) request(ctx context.Context, endpoint string, body object, reply any) error {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	var data []byte
	if body != nil {
		data, _ = json.Marshal(body)
	}
	response, err := c.js.Conn().RequestWithContext(ctx, jetstream.DefaultAPIPrefix+endpoint, data)
	if err != nil {
		return err
	}
	var failure struct{ Error *jetstream.APIError }
	if json.Unmarshal(response.Data, &failure) == nil && failure.Error != nil {
		return failure.Error
	}
	return json.Unmarshal(response.Data, &reply)
}

// fetch returns up to count of the messages that are ready for a consumer.
func fetch(consumer jetstream.Consumer, count int) ([]jetstream.Msg, error) {
	batch, err := consumer.FetchNoWait(count)
	if err != nil {
		return nil, err
	}
	var messages []jetstream.Msg
	for message := range batch.Messages() {
		messages = append(messages, message)
	}
	return messages, batch.Error()
}

// value decodes the number in a message. Anything else is passed on, for the checks to report.
func value(data []byte) any {
	if number, err := strconv.ParseInt(string(data), 10, 64); err == nil {
		return number
	}
	return string(data)
}
