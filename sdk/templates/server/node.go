// An example node that serves get, put and cas requests, one per line.
//
// This is not a Raft yet: the first node stores all data, and the others reject every request. To
// test your implementation, make put and cas append a command to its log and respond once the
// command is applied. If the leader is deposed before that, respond with "unknown", never "fail".
// A get must be linearizable.
package main

import (
	"bufio"
	"fmt"
	"log"
	"net"
	"os"
	"strings"
	"sync"
)

var (
	node   = os.Args[1]
	mutex  sync.Mutex
	values = map[string]string{}
	file   *os.File
)

func main() {
	client, path, afterCrash := os.Args[2], os.Args[3], os.Args[4]
	if afterCrash == "kept" {
		load(path)
	}
	var err error
	if file, err = os.OpenFile(path, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600); err != nil {
		log.Fatal(err)
	}
	listener, err := net.Listen("tcp", client)
	if err != nil {
		log.Fatal(err)
	}
	for {
		connection, err := listener.Accept()
		if err != nil {
			log.Fatal(err)
		}
		go serve(connection)
	}
}

func load(path string) {
	text, _ := os.ReadFile(path)
	end := strings.LastIndex(string(text), "\n") + 1
	for _, line := range strings.Split(string(text[:end]), "\n") {
		if key, value, found := strings.Cut(line, " "); found {
			values[key] = value
		}
	}
	os.Truncate(path, int64(end)) // A crash may have left a partial last line.
}

func serve(connection net.Conn) {
	defer connection.Close()
	reader := bufio.NewReader(connection)
	for {
		line, err := reader.ReadString('\n')
		if err != nil {
			return
		}
		fmt.Fprintln(connection, reply(strings.Fields(line)))
	}
}

func reply(request []string) string {
	mutex.Lock()
	defer mutex.Unlock()
	switch {
	case node != "n1":
		return "fail not-leader"
	case request[0] == "get":
		return "ok " + get(request[1])
	case request[0] == "put":
		put(request[1], request[2])
		return "ok"
	case request[0] == "cas":
		if get(request[1]) != request[2] {
			return "ok false"
		}
		put(request[1], request[3])
		return "ok true"
	}
	return "fail unknown-request"
}

func get(key string) string {
	if value, found := values[key]; found {
		return value
	}
	return "-"
}

func put(key, value string) {
	fmt.Fprintln(file, key, value)
	if err := file.Sync(); err != nil {
		log.Fatal(err)
	}
	values[key] = value
}
