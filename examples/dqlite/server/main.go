// The server under test: a node of dqlite with an HTTP API for lists, sets and bank accounts.
//
// A response of 409 means that a transaction was not committed. After any other error, it may be.
package main

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"log"
	"net/http"
	"os/signal"
	"strings"
	"syscall"
	"time"

	"github.com/canonical/go-dqlite/app"
	"github.com/canonical/go-dqlite/client"
)

const schema = `
CREATE TABLE IF NOT EXISTS items (key TEXT, value INTEGER);
CREATE INDEX IF NOT EXISTS items_by_key ON items (key);
CREATE TABLE IF NOT EXISTS accounts (key TEXT, name TEXT, balance INTEGER, PRIMARY KEY (key, name));
CREATE TABLE IF NOT EXISTS clock (id INTEGER PRIMARY KEY, ticks INTEGER);`

// Every operation is one transaction, which returns the body of the response.
type operation func(tx *sql.Tx, key string, input *json.Decoder) (any, error)

type server struct {
	db *sql.DB
}

var isAtomic = flag.Bool("atomic", true, "false commits the two halves of a transfer separately, as a control")

func main() {
	data := flag.String("data", "", "the data directory")
	peer := flag.String("peer", "", "the address for other nodes")
	api := flag.String("api", "", "the address for clients")
	join := flag.String("join", "", "the addresses of other nodes, unless this one creates the cluster")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()
	node, err := app.New(*data, app.WithAddress(*peer), app.WithRolesAdjustmentFrequency(time.Second),
		app.WithCluster(strings.FieldsFunc(*join, func(r rune) bool { return r == ',' })),
		app.WithNetworkLatency(20*time.Millisecond),
		app.WithLogFunc(func(_ client.LogLevel, format string, args ...any) { log.Printf(format, args...) }))
	if err != nil {
		log.Fatal(err)
	}
	defer node.Close()
	db, err := sql.Open(node.Driver(), "test")
	if err != nil {
		log.Fatal(err)
	}
	s := server{db}
	http.Handle("/txn", s.transaction(txn))
	http.Handle("/add", s.transaction(add))
	http.Handle("/set", s.transaction(func(tx *sql.Tx, key string, _ *json.Decoder) (any, error) { return items(tx, key) }))
	http.Handle("/transfer", s.transaction(transfer))
	http.Handle("/balances", s.transaction(balances))
	http.Handle("/schema", handler(func(r *http.Request) (any, error) { return db.ExecContext(r.Context(), schema) }))
	http.Handle("/leader", admin(node.Client, func(r *http.Request, c *client.Client) (any, error) { return c.Leader(r.Context()) }))
	http.Handle("/role", admin(node.Leader, role))
	http.Handle("/remove", admin(node.Leader, remove))
	go func() { log.Fatal(http.ListenAndServe(*api, nil)) }()
	<-ctx.Done()
}

type aborted struct{ error }

type handler func(*http.Request) (any, error)

func (h handler) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	switch result, err := h(r); {
	case errors.As(err, new(aborted)):
		http.Error(w, err.Error(), http.StatusConflict)
	case err != nil:
		http.Error(w, err.Error(), http.StatusInternalServerError)
	default:
		json.NewEncoder(w).Encode(result)
	}
}

func (s server) transaction(perform operation) handler {
	return func(r *http.Request) (any, error) {
		tx, err := s.begin(r.Context())
		if err != nil {
			return nil, aborted{err}
		}
		defer tx.Rollback()
		result, err := perform(tx, r.FormValue("key"), json.NewDecoder(r.Body))
		if err != nil {
			return nil, aborted{err}
		}
		return result, tx.Commit()
	}
}

// begin waits for the write lock. A transaction that writes goes through the log, so a deposed
// leader can't complete it.
func (s server) begin(ctx context.Context) (*sql.Tx, error) {
	for {
		tx, err := s.db.BeginTx(ctx, nil)
		if err != nil {
			return nil, err
		}
		if _, err = tx.Exec("INSERT INTO clock VALUES (1, 1) ON CONFLICT (id) DO UPDATE SET ticks = ticks + 1"); err == nil {
			return tx, nil
		}
		tx.Rollback()
		time.Sleep(5 * time.Millisecond)
	}
}

func txn(tx *sql.Tx, key string, input *json.Decoder) (any, error) {
	var steps [][3]any
	input.UseNumber()
	err := input.Decode(&steps)
	for i := 0; i < len(steps) && err == nil; i++ {
		list := fmt.Sprint(key, "/", steps[i][1])
		if steps[i][0] == "append" {
			_, err = tx.Exec("INSERT INTO items VALUES (?, ?)", list, fmt.Sprint(steps[i][2]))
		} else {
			steps[i][2], err = items(tx, list)
		}
	}
	return steps, err
}

func add(tx *sql.Tx, key string, input *json.Decoder) (any, error) {
	var value int64
	if err := input.Decode(&value); err != nil {
		return nil, err
	}
	_, err := tx.Exec("INSERT INTO items VALUES (?, ?)", key, value)
	return nil, err
}

func items(tx *sql.Tx, key string) (json.RawMessage, error) {
	return queryJSON(tx, "SELECT json_group_array(value) FROM (SELECT value FROM items WHERE key = ? ORDER BY rowid)", key)
}

func transfer(tx *sql.Tx, key string, input *json.Decoder) (any, error) {
	var request struct {
		From, To string
		Amount   int64
	}
	const credit = "INSERT INTO accounts VALUES (?, ?, ?) ON CONFLICT (key, name) DO UPDATE SET balance = balance + excluded.balance"
	if err := input.Decode(&request); err != nil {
		return nil, err
	}
	if _, err := tx.Exec(credit, key, request.From, -request.Amount); err != nil {
		return nil, err
	}
	if !*isAtomic {
		if _, err := tx.Exec("COMMIT; BEGIN"); err != nil {
			return nil, err
		}
	}
	_, err := tx.Exec(credit, key, request.To, request.Amount)
	return true, err
}

func balances(tx *sql.Tx, key string, _ *json.Decoder) (any, error) {
	return queryJSON(tx, "SELECT json_group_object(name, balance) FROM accounts WHERE key = ?", key)
}

func queryJSON(tx *sql.Tx, query, key string) (json.RawMessage, error) {
	var text string
	err := tx.QueryRow(query, key).Scan(&text)
	return json.RawMessage(text), err
}

func admin(connect func(context.Context) (*client.Client, error), perform func(*http.Request, *client.Client) (any, error)) handler {
	return func(r *http.Request) (any, error) {
		connection, err := connect(r.Context())
		if err != nil {
			return nil, err
		}
		defer connection.Close()
		return perform(r, connection)
	}
}

// member returns the node with the address in the request; its ID is 0 if there is none.
func member(r *http.Request, leader *client.Client) (client.NodeInfo, error) {
	nodes, err := leader.Cluster(r.Context())
	for _, node := range nodes {
		if node.Address == r.FormValue("address") {
			return node, nil
		}
	}
	return client.NodeInfo{Role: client.Spare}, err
}

func role(r *http.Request, leader *client.Client) (any, error) {
	node, err := member(r, leader)
	return node.Role.String(), err
}

func remove(r *http.Request, leader *client.Client) (any, error) {
	node, err := member(r, leader)
	if err != nil || node.ID == 0 {
		return nil, err
	}
	return nil, leader.Remove(r.Context(), node.ID)
}
