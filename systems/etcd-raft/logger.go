package main

import (
	"log"
	"strings"

	"go.etcd.io/raft/v3"

	"labrys.invalid/labrys/labrys-go"
)

// logger writes the library's messages to the log of a node.
type logger struct{ *raft.DefaultLogger }

type logWriter struct{ *labrys.Env }

func newLogger(env *labrys.Env) logger {
	l := logger{&raft.DefaultLogger{Logger: log.New(logWriter{env}, "", 0)}}
	if env.Settings["log-level"] == "debug" {
		l.EnableDebug()
	}
	return l
}

// Fatal panics, because an exit would lose the stack.
func (l logger) Fatal(values ...interface{}) { l.Panic(values...) }

func (l logger) Fatalf(format string, values ...interface{}) { l.Panicf(format, values...) }

func (w logWriter) Write(line []byte) (int, error) {
	w.Print(strings.TrimSpace(string(line)))
	return len(line), nil
}
