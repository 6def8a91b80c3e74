// The gateway of one dqlite-demo node. The demo has get and put, but no compare-and-set.
package main

import (
	"context"
	"errors"
	"flag"
	"log"
	"net/http"
	"strings"

	"labrys/gateway"
)

func main() {
	listen := flag.String("listen", "", "the address of the line protocol")
	address := flag.String("node", "", "the address of the node's API")
	flag.Parse()
	node, err := gateway.NewHTTP(*address)
	if err != nil {
		log.Fatal(err)
	}
	handlers := gateway.Handlers{
		"get": gateway.Words(1, func(ctx context.Context, args []string) (string, error) {
			return result(node.Send(ctx, http.MethodGet, "/"+args[0], ""))
		}),
		"put": gateway.Words(2, func(ctx context.Context, args []string) (string, error) {
			_, err := result(node.Send(ctx, http.MethodPut, "/"+args[0], args[1]))
			return "", err
		}),
	}
	log.Fatal(gateway.ListenAndServe(*listen, func(context.Context) gateway.Handlers { return handlers }))
}

// result interprets a response. The node retries a put after losing the leader, so every error
// leaves the outcome unknown, even "database is locked".
func result(_ int, body string, err error) (string, error) {
	switch {
	case body == "Error: sql: no rows in result set":
		return "-", err
	case strings.HasPrefix(body, "Error: "):
		return "", errors.New(body)
	}
	return body, err
}
