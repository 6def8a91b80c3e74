package main

import (
	"bytes"
	"encoding/gob"
	"reflect"
	"strings"
	"testing"
)

type testEntry struct {
	Term    int
	Command interface{}
}

type testRequest struct {
	Term    int
	Entries []testEntry
}

type testCommand struct{ Key string }

// Encoders and decoders are reused, but any message may be lost or reordered.
func TestEachMessageDecodesWithoutTheEarlierOnes(t *testing.T) {
	gob.Register(testCommand{})
	requests := []testRequest{
		{Term: 1},
		{2, []testEntry{{1, strings.Repeat("a long command", 100)}}},
		{3, []testEntry{{1, testCommand{"defines a type"}}}},
		{4, []testEntry{{1, testCommand{"needs it again"}}, {2, 7}}},
		{Term: 5},
	}
	var messages [][]byte
	for _, request := range requests {
		messages = append(messages, encode(nil, request))
	}
	for _, i := range []int{3, 4, 1, 1, 2, 0, 3} {
		var reused, fresh testRequest
		decode(messages[i], &reused)
		if err := gob.NewDecoder(bytes.NewReader(messages[i])).Decode(&fresh); err != nil {
			t.Fatalf("message %d: %v", i, err)
		}
		if !reflect.DeepEqual(reused, requests[i]) || !reflect.DeepEqual(fresh, requests[i]) {
			t.Errorf("message %d: got %v and %v, want %v", i, reused, fresh, requests[i])
		}
	}
}
