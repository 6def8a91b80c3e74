package gateway

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"net"
	"strings"
	"testing"
)

func dial(handlers Handlers) net.Conn {
	client, server := net.Pipe()
	go serve(server, func(context.Context) Handlers { return handlers })
	return client
}

func TestAnswersEachRequestWithOneLine(t *testing.T) {
	conn := dial(Handlers{
		"echo": Words(1, func(_ context.Context, args []string) (string, error) { return args[0], nil }),
		"lose": func(context.Context, string) (string, error) { return "", errors.New("timed\nout") },
		"deny": func(context.Context, string) (string, error) {
			return "", fmt.Errorf("put: %w", Fail(errors.New("full")))
		},
		"list.size": Operation(func(_ context.Context, key string, items []int) (map[string]int, error) {
			return map[string]int{key: len(items)}, nil
		}),
	})
	defer conn.Close()
	reader := bufio.NewReader(conn)
	long := strings.Repeat("x", 1<<20)
	for _, each := range [][2]string{
		{"echo " + long, "ok " + long},
		{"echo", "fail expected 1 arguments, got 0"},
		{"lose", "unknown timed out"},
		{"deny", "fail put: full"},
		{"list.size k [1, 2]", `ok {"k":2}`},
		{"list.size k [", "fail unexpected end of JSON input"},
		{"status", "fail unsupported request status"},
	} {
		fmt.Fprintln(conn, each[0])
		if reply, _ := reader.ReadString('\n'); reply != each[1]+"\n" {
			t.Errorf("%.40s: got %.40q, want %.40q", each[0], reply, each[1])
		}
	}
}

func TestCancelsPendingRequestWhenClientDisconnects(t *testing.T) {
	canceled := make(chan struct{})
	conn := dial(Handlers{"wait": func(ctx context.Context, _ string) (string, error) {
		<-ctx.Done()
		close(canceled)
		return "", ctx.Err()
	}})
	fmt.Fprintln(conn, "wait")
	conn.Close()
	<-canceled
}
