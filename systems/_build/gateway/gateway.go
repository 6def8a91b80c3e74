// Package gateway serves the line protocol, so that a gateway only has to translate each request
// into calls of a server's client library.
package gateway

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"strings"
)

// A Handler gets the text after the first word of a request, and returns the text after "ok". Its
// context ends when it returns or the client disconnects. An error means that the outcome is
// unknown, unless it comes from [Fail].
type Handler func(ctx context.Context, args string) (string, error)

// Handlers maps the first word of each request to its handler.
type Handlers map[string]Handler

// ListenAndServe serves the clients of a TCP address. It calls connect for each connection, with a
// context that ends when the client disconnects. The handlers of a connection run one at a time, so
// they can share a watch or a consumer.
func ListenAndServe(address string, connect func(context.Context) Handlers) error {
	listener, err := net.Listen("tcp", address)
	if err != nil {
		return err
	}
	defer listener.Close()
	for {
		conn, err := listener.Accept()
		if err != nil {
			return err
		}
		go serve(conn, connect)
	}
}

// Words returns a handler for a request with count arguments, or any number if count is negative.
func Words(count int, handle func(ctx context.Context, args []string) (string, error)) Handler {
	return func(ctx context.Context, args string) (string, error) {
		words := strings.Fields(args)
		if count >= 0 && len(words) != count {
			return "", Fail(fmt.Errorf("expected %d arguments, got %d", count, len(words)))
		}
		return handle(ctx, words)
	}
}

// Operation returns a handler for a request of the form "MODEL.FUNCTION KEY JSON".
func Operation[In, Out any](handle func(ctx context.Context, key string, input In) (Out, error)) Handler {
	return func(ctx context.Context, args string) (string, error) {
		key, text, _ := strings.Cut(args, " ")
		var input In
		if err := json.Unmarshal([]byte(text), &input); err != nil {
			return "", Fail(err)
		}
		output, err := handle(ctx, key, input)
		if err != nil {
			return "", err
		}
		encoded, err := json.Marshal(output)
		return string(encoded), err
	}
}

// Fail marks the error of a request that has not taken effect and never will. Fail(nil) is nil.
func Fail(err error) error {
	if err == nil {
		return nil
	}
	return failure{err}
}

// NotLeader returns a [Fail] after which the client tries another node.
func NotLeader(reason string) error {
	return Fail(fmt.Errorf("not-leader: %s", reason))
}

// IsFailure reports whether an error comes from [Fail].
func IsFailure(err error) bool {
	return errors.As(err, new(failure))
}

type failure struct{ error }

func (f failure) Unwrap() error { return f.error }

func serve(conn net.Conn, connect func(context.Context) Handlers) {
	defer conn.Close()
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	// Reading concurrently detects a client that gives up on a pending request.
	requests := make(chan string)
	go func() {
		defer close(requests)
		defer cancel()
		reader := bufio.NewReader(conn)
		for {
			line, err := reader.ReadString('\n')
			if err != nil {
				return
			}
			select {
			case requests <- strings.TrimSpace(line):
			case <-ctx.Done():
				return
			}
		}
	}()
	handlers := connect(ctx)
	for request := range requests {
		line := strings.ReplaceAll(handlers.reply(ctx, request), "\n", " ")
		if _, err := fmt.Fprintln(conn, strings.TrimSpace(line)); err != nil {
			return
		}
	}
}

func (h Handlers) reply(ctx context.Context, request string) string {
	name, args, _ := strings.Cut(request, " ")
	handle, ok := h[name]
	if !ok {
		return "fail unsupported request " + name
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	result, err := handle(ctx, args)
	switch {
	case err == nil:
		return "ok " + result
	case IsFailure(err):
		return "fail " + err.Error()
	default:
		return "unknown " + err.Error()
	}
}
